"""Searches a protocol of cards in an asynchronous network, from the quickest method to the most thorough."""

from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import replace
from functools import cache, cached_property
from typing import Final

from engine.checker.liveness.fault_free import play
from engine.checker.liveness.progress import Progress
from engine.checker.search.asynchronous.failing_runs import unfinished_run, unsafe_run
from engine.checker.search.asynchronous.long_runs import PHASE, long_runs
from engine.checker.search.asynchronous.safety import ALL, Reduction, Safety
from engine.checker.search.asynchronous.steps import Locals, Steps
from engine.checker.search.giving_up import is_exhausted, largest_variable
from engine.checker.search.simplest_attack import SimplestSearch
from engine.checker.world.goals import JAM
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.oracle.question import SearchLimits

NARROW_STATES: Final = 4_000
"""The limit in states on the first search, for a simple run with few faults. It never grants a win."""
STEPS_PER_STATE: Final = 32
"""How many steps count as one state in the limits. A step is cheap, since it is looked up in a table."""
_SHORT_RUN: Final = 16
"""A run of so many moves fits the board, so no shorter one is looked for."""


class LimitError(Exception):
    """Ends a search that has used up its limits, or is cancelled."""


class AsynchronousSearch:
    def __init__(self, world: World, limits: SearchLimits, earlier: int) -> None:
        """Prepare a search. `earlier` is how many states of these limits other searches have used."""
        self._world, self._limits, self._earlier, self._steps_taken = world, limits, earlier, 0
        self.visited, self.stopped, self.grew = 0, False, ""

    @cached_property
    def _free(self) -> Steps:
        return Steps(self._world, {})

    @cached_property
    def _bounded(self) -> Steps:
        return Steps(self._world, self._world.setup.bounds)

    @cached_property
    def _progress(self) -> Progress:
        return Progress(self._free, self._spend)

    def run(self) -> Trace | None:
        try:
            return self.simple_attack() or self._or_shorter(self.long_attack()) or self.attack_within_bounds()
        except LimitError:
            self.stopped, self.grew = True, largest_variable(self._world)
            return None

    def _spend(self, steps: int) -> None:
        self._steps_taken += steps
        while self._steps_taken >= STEPS_PER_STATE:
            self._steps_taken, self.visited = self._steps_taken - STEPS_PER_STATE, self.visited + 1
            if self._limits.should_stop(self._earlier + self.visited) or is_exhausted(self._world):
                raise LimitError

    def simple_attack(self) -> Trace | None:
        """The run with the fewest faults, if it needs no held message and at most two early timers."""
        world = self._world
        narrow = replace(world.setup, enemy=replace(world.enemy, asynchronous=False, any_time=False, delays=2))
        limits = replace(self._limits, states=min(NARROW_STATES, self._limits.states))
        search = SimplestSearch(World(narrow, world.orders), limits, self._earlier)
        attack = search.run()
        self.visited += search.visited
        if self._limits.stopped:
            raise LimitError
        # This enemy can always jam the road, or keep two processes duelling, so neither is a failure.
        if not attack or (attack.tricks and attack.failure and attack.failure.goal == JAM):
            return None
        with suppress(ValueError):
            return trace if (trace := play(world, attack.moves)).failure else None
        return None

    def attack_within_bounds(self, reductions: frozenset[Reduction] = ALL) -> Trace | None:
        safety, bounded = Safety(self._bounded, self._spend, reductions), self._bounded
        if broken := safety.violation():
            return unsafe_run(self._free, broken.run())
        free = self._unbounded(bounded)
        for locals, acts in safety.stops():
            if self._is_stuck(free(locals)):
                return unfinished_run(self._free, self._progress, acts())
        return None

    def _unbounded(self, steps: Steps) -> Callable[[Iterable[int]], Locals]:
        """A function that maps the states of `steps` to the same states without bounds."""
        free = cache(lambda local: self._free.number(steps.locals[local]._replace(written=0, spare=0)))
        return lambda locals: tuple(map(free, locals))

    def long_attack(self, *runs_and_seed: int) -> Trace | None:
        for acts, locals in long_runs(self._free, *runs_and_seed):
            self._spend(PHASE)
            if self._free.violation(locals):
                return unsafe_run(self._free, acts)
            if self._is_stuck(locals):
                return unfinished_run(self._free, self._progress, acts)
        return None

    def _or_shorter(self, attack: Trace | None) -> Trace | None:
        """An unsafe random run, or a shorter one if a brief search within the bounds finds it."""
        if not attack or attack.ending != "violation" or len(attack.moves) <= _SHORT_RUN:
            return attack
        brief = AsynchronousSearch(self._world, replace(self._limits, states=NARROW_STATES), 0)
        with suppress(LimitError):
            if broken := Safety(brief._bounded, brief._spend, ALL).violation():
                return min(attack, unsafe_run(brief._free, broken.run()), key=lambda run: len(run.moves))
        return attack

    def _is_stuck(self, locals: Locals) -> bool:
        """Whether a fault-free run from here fails, or is cut off with its work undone."""
        return self._progress.failure(locals) is not None
