"""Compares the fault models of a page, so that what is known about one can save work on another."""

from dataclasses import replace

from engine.language.setup import FaultModel, Setup


def is_fault_free(setup: Setup) -> bool:
    """Whether there is only one run: nothing goes wrong, except that a traitor may stay silent.

    In rounds, the order of the messages varies even without faults.
    """
    return not setup.rounds and replace(setup.faults, victims=(), traitors=()) == FaultModel()


def is_timely(setup: Setup) -> bool:
    """Whether the adversary controls a service's clients, but not the order of messages and timeouts."""
    return setup.faults.clients and not (setup.faults.asynchronous or setup.faults.reliable)


def has_bounds(setup: Setup) -> bool:
    """Whether a proof leaves out some runs: those with more attempts, or with the lies that are invented."""
    return bool(setup.bounds or setup.faults.traitors)


def outgrows_proofs(setup: Setup) -> bool:
    """Whether it has runs that only the simulator tries: longer ones, or ones with other lies or inputs."""
    return not is_fault_free(setup) and (has_bounds(setup) or bool(setup.simulation.inputs))


def includes(hard: Setup, easy: Setup) -> bool:
    """Whether every run of one fault model is a run of the other, within the same bounds."""
    more, less = hard.faults, easy.faults
    has_crashes = not less.crashes or _crashes(more) == _crashes(less)
    has_deaths = set(less.deaths) <= set(more.deaths)
    if more.traitors or less.traitors or (less.outlasts and not more.outlasts):
        return False
    if less.reliable:
        return more.reliable and has_deaths and (more.reorders or not less.reorders)
    if is_timely(easy):
        return more.clients and has_deaths and (more.asynchronous or less.partitions <= more.partitions)
    return more.asynchronous and less.asynchronous and hard.bounds == easy.bounds and has_crashes and has_deaths


def has_as_many_states(setup: Setup, other: Setup, ignoring_crashes: bool) -> bool:
    """Whether one state space is about as large as another, or larger.

    Deaths add no states, since a dead process looks like a silent one until the faults stop.
    """
    if setup.rounds:
        return len(setup.faults.traitors) >= len(other.faults.traitors)
    return setup.bounds == other.bounds and (
        ignoring_crashes or _crashes(setup.faults) == _crashes(other.faults)
    )


def _crashes(faults: FaultModel) -> tuple[object, ...]:
    return (faults.crashes, faults.victims, faults.restarts) if faults.crashes else ()
