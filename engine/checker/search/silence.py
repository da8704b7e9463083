"""Measures how long a protocol takes if one process is a silent traitor, such as the first leader."""

from dataclasses import replace
from typing import Final

from engine.checker.search.asynchronous.progress import PATIENT_STEPS
from engine.checker.search.costs import TIMEOUT_HOURS
from engine.checker.world.acts import act_of
from engine.checker.world.state import Move
from engine.checker.world.transitions import World
from engine.language.setup import Enemy, Orders, Setup

SILENT_HOURS: Final = "silent_hours"
"""The name of this measure in a level's code."""


def silent_hours(setup: Setup, orders: Orders) -> int | None:
    """The longest time to finish, in message delays, over each choice of one silent process.

    None if any such run does not finish.
    """
    worst = 0
    for name in (each for each in setup.cast if each not in setup.away):
        hours = _hours(World(replace(setup, enemy=Enemy(traitors=(name,))), orders))
        if hours is None:
            return None
        worst = max(worst, hours)
    return worst


def _hours(world: World) -> int | None:
    """The simulated hours until the goals are met, or None if the run fails or does not finish.

    A message takes an hour, or none if it is to oneself. Timers run side by side, and messages win ties.
    """
    state, now = world.initial(), 0
    arrivals, timeouts = list[int](), dict[int, int]()
    for _ in range(PATIENT_STEPS):
        if world.violation(state):
            return None
        if not (state.agenda or world.unmet(state)):
            return now
        due = [(hour, Move("deliver", at)) for at, hour in enumerate(arrivals)]
        due += ((timeouts[each], Move("timeout", each)) for each in state.timers)
        if not (due or state.agenda):
            return None
        now, move = (now, Move("event")) if state.agenda else min(due)
        process, event, _ = act_of(world, state, move)
        if move.kind == "deliver":
            del arrivals[move.subject]
        if world.effects((process, state.locals[process], event, 0), None)[2]:
            timeouts[process] = now + TIMEOUT_HOURS
        state = world.after(state, move)
        arrivals += (now + (world.envelope(each).receiver != process) for each in state.road[len(arrivals) :])
    return None
