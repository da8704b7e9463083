"""Compares the fault models of a page, so that one can save work on another, and makes their edge cases."""

from collections.abc import Sequence
from dataclasses import dataclass, fields, replace

from engine.checker.search.rounds.forgery import possible_messages
from engine.language.setup import FaultModel, Handlers, Setup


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


# Makes the setups for a level's edge cases: inputs with ties, repeats, zeros or empty values.
#
# They are attacked as a separate group, so the usual inputs keep their steps, their seeds and their lies.


@dataclass(frozen=True, eq=False)
class EdgeSetup(Setup):
    """A setup with the level's edge case number `case`. It has this `index` in `edge_setups(group)`."""

    group: Sequence[Setup] = ()
    index: int = 0
    case: int = 0


def edge_setups(group: Sequence[Setup]) -> list[EdgeSetup]:
    """Combine each edge case with each of a fault model's choices of traitors."""
    found = list[EdgeSetup]()
    for number, case in enumerate(group[0].simulation.edge_cases):
        for usual in {each.faults.traitors: each for each in group}.values():
            own = {each.name: getattr(usual, each.name) for each in fields(Setup)}
            own |= {"constants": case.constants, "service": case.service}
            found.append(EdgeSetup(**own, group=group, index=len(found), case=number))
    return found


def edge_group(group: Sequence[Setup], handlers: Handlers) -> list[EdgeSetup]:
    """The `edge_setups`, with lies that are made of their own values. Raises `CodeError`."""
    setups = edge_setups(group)
    forged = possible_messages(setups, handlers) if setups and group[0].forged else ()
    return [replace(each, forged=forged) for each in setups]
