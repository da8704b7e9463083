"""Judges a fault-free run within the limits of a verdict."""

from engine.checker.search.asynchronous.progress import (
    MAX_LETTERS,
    MAX_TIMEOUTS,
    PATIENCE,
    PATIENT_STEPS,
)
from engine.checker.world.calm import WATCHED_STEPS, follow
from engine.checker.world.calm_run import CalmRun, Limits
from engine.checker.world.state import State
from engine.checker.world.transitions import World


def judged_from(world: World, start: State, effort: int = 1) -> CalmRun:
    """Follow the fault-free run from `start`, and again with higher limits if it is cut off.

    If it then still fails without ending, the shorter run is returned.

    `effort` multiplies the steps for which finished work is watched.
    """
    limits = Limits(MAX_TIMEOUTS, MAX_LETTERS, PATIENT_STEPS, effort * WATCHED_STEPS)
    run = follow(world, start, limits)
    if run.trace.ending != "cut":
        return run
    patient = limits._replace(timeouts=PATIENCE * MAX_TIMEOUTS, letters=PATIENCE * MAX_LETTERS)
    longer = follow(world, start, patient)
    fails_either_way = run.trace.failure and longer.trace.failure
    return run if fails_either_way and longer.trace.ending != "quiet" else longer
