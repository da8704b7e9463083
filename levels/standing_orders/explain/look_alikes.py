"""Finds runs that a process cannot tell apart, which is how a night is proven impossible."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from engine.standing_orders.setup import Setup
from engine.standing_orders.world.state import Failure
from engine.standing_orders.world.trace import Trace, play
from engine.standing_orders.world.transitions import World
from levels.format.orders.night import Night
from levels.standing_orders.journeys import reactions_of
from levels.standing_orders.tricks import possible_part, tricks


def look_alike(trace: Trace, setups: Sequence[Setup]) -> Trace | None:
    """A run with at most one trick that fails a setup's goal, and looks like `trace` to a loyal process."""
    views = _views(trace)
    runs = (run for setup in setups for run in _simple_runs(World(setup, trace.world.orders)))
    return next((run for run in runs if run.failure and _views(run) & views), None)


def _simple_runs(world: World) -> Iterator[Trace]:
    yield (calm := play(world))
    yield from (each.applied_to(calm) for each in tricks(calm))


def _views(trace: Trace) -> set[object]:
    """Each loyal process, with every event that it has orders for, in order and with its round."""
    world, steps = trace.world, list(zip(trace.states, reactions_of(trace), strict=False))
    return {
        (process, *((s.round, e.event, e.envelope) for s, e in steps if e and e.lines and e.process == process))
        for process in range(world.machine.processes)
        if process not in world.traitors
    }


def real_failure(night: Night, trace: Trace) -> Failure | None:
    """How a run that was chosen by one of the night's `shows` fails its real goals, if it does."""
    world = World(replace(trace.world.setup, goals=night.setups[0].goals), trace.world.orders)
    return play(world, possible_part(world, trace.moves)).failure
