"""Tells when a proof is plainly out of reach, because repeating one event gives a process ever new states."""

from typing import Final

from engine.checker.search.asynchronous.steps import Steps
from engine.checker.search.calm_runs import calm_run
from engine.checker.search.giving_up import is_exhausted
from engine.checker.world.acts import Event, act_of
from engine.checker.world.transitions import World
from engine.language.setup import TIMER

REPEATS: Final = 2_000
"""The repeats after which a counter is taken to be unbounded. The simulator's longest outage is longer."""


def has_endless_states(world: World) -> bool:
    """Whether the state space looks infinite.

    It repeats each message and timeout that a fault-free run offers.
    """
    steps, calm = Steps(world, world.setup.bounds), calm_run(world)
    locals = list(steps.initial)
    for state, move in zip(calm.states, calm.moves, strict=False):
        process, event, _ = act_of(world, state, move)
        locals[process] = steps.step(locals[process], event, None).after
        events: list[Event] = [event, TIMER] if isinstance(event, int) else [TIMER]
        if any(_never_repeats(steps, locals[process], each) for each in events):
            return True
    return False


def _never_repeats(steps: Steps, local: int, event: Event) -> bool:
    seen = set[int]()
    while local not in seen and len(seen) < REPEATS:
        if is_exhausted(steps.world):
            return True  # A search would run out of work too.
        seen.add(local)
        if event == TIMER and not steps.locals[local].timer:
            return False
        choices = [each for each in steps.choices(local, event) if each.act.crash is None]
        if not choices:  # It changes nothing, or goes beyond the bounds.
            return False
        local = choices[0].after
        own = steps.locals[local]
        if steps.world.machine.is_out_of_room(own.process, steps.world.values_of(own.variables)):
            return True
    return len(seen) == REPEATS
