"""Searches a protocol of cards in an asynchronous network, from the quickest method to the most thorough."""

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from functools import cache, cached_property
from random import Random
from typing import Final

from engine.checker.liveness.fault_free import play
from engine.checker.liveness.progress import Progress
from engine.checker.search.asynchronous.failing_runs import unfinished_run, unsafe_run
from engine.checker.search.asynchronous.safety import ALL, Reduction, Safety
from engine.checker.search.asynchronous.steps import Locals, Steps
from engine.checker.search.giving_up import is_exhausted, largest_variable
from engine.checker.search.simplest_attack import SimplestSearch
from engine.checker.world.acts import Act
from engine.checker.world.goals import JAM
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.language.setup import TIMER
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
        narrow = replace(
            world.setup, faults=replace(world.faults, asynchronous=False, any_time=False, delays=2)
        )
        limits = replace(self._limits, states=min(NARROW_STATES, self._limits.states))
        search = SimplestSearch(World(narrow, world.handlers), limits, self._earlier)
        attack = search.run()
        self.visited += search.visited
        if self._limits.stopped:
            raise LimitError
        # This adversary can always jam the network, or keep two processes duelling, so neither is a failure.
        if not attack or (attack.fault_count and attack.failure and attack.failure.goal == JAM):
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


# Seeded random runs of cards, far beyond the bounds of the search. They refute "give up after 40 tries".
#
# A night's rule states these runs, and its saved games need the same verdicts, so cards do not use the
# simulator.

RUNS: Final = 24
LENGTH: Final = 400
PHASE: Final = 25
"""The number of runs, the most steps in each, and the steps between changes of strategy."""
OUTAGE: Final = 200
"""The number of timeouts for which a process hears nothing, in one run of three."""


def long_runs(steps: Steps, runs: int = RUNS, seed: int = 0) -> Iterator[tuple[list[Act], Locals]]:
    """The acts so far and their state, after each phase of each run, and at any violation."""
    for number in range(runs):
        rng, run = Random(seed + number), _Run(steps)
        outage = rng.randrange(1 + number // 3) if number % 3 == 1 else None
        # A run that keeps some kinds of message out does not finish early. One in three keeps to the same kind.
        kinds = list(steps.world.setup.messages)
        siege = [kinds[number // 3 % len(kinds)]] if kinds and number % 3 == 2 else None
        first_crash = rng.choice((0, rng.randrange(LENGTH // PHASE), LENGTH)) if siege is None else LENGTH
        for phase in range(LENGTH // PHASE):
            muted, haste = rng.sample(kinds, min(len(kinds), rng.randrange(3))), rng.choice((0.02, 0.1, 0.5))
            muted, haste = (siege, 0.02) if siege else (muted, haste)
            if phase == outage:
                run.time_out(rng)
            for _ in range(rng.randint(1, PHASE) if phase < 4 else PHASE):
                run.take_a_step(rng, muted, haste, phase >= first_crash)
            yield run.acts, run.locals


class _Run:
    """A random run in progress.

    It takes no more steps after a violation, and never stops before a start or a restart.
    """

    def __init__(self, steps: Steps) -> None:
        self._steps, self.locals, self.acts = steps, steps.initial, list[Act]()
        self._fresh, self._old = list[int](), list[int]()
        self._catch_up()

    def _take(self, act: Act) -> None:
        steps = self._steps
        if not (steps.violation(self.locals) or steps.locals[self.locals[act.process]].down):
            step = steps.step(self.locals[act.process], act.event, act.crash)
            self.locals = steps.taken(self.locals, step)
            self.acts.append(act)
            self._fresh += step.sent
            self._catch_up()

    def _catch_up(self) -> None:
        if (process := self._steps.urgent(self.locals)) is not None:
            self._take(Act(process, self._steps.locals[self.locals[process]].due))

    def waiting(self) -> list[int]:
        return [process for process, local in enumerate(self.locals) if self._steps.locals[local].timer]

    def time_out(self, rng: Random) -> None:
        process = rng.choice(self.waiting() or [0])
        for _ in range(OUTAGE):
            if process in self.waiting():
                self._take(Act(process, TIMER))
        self._fresh.clear()

    def take_a_step(self, rng: Random, muted: list[str], haste: float, may_crash: bool) -> None:
        steps, world = self._steps, self._steps.world
        if (waiting := self.waiting()) and (rng.random() < haste or not self._fresh):
            act = Act(rng.choice(waiting), TIMER)
        elif self._fresh or self._old:
            if not self._fresh or (self._old and rng.random() < 0.15):
                message = rng.choice(self._old)
            else:
                self._old.append(message := self._fresh.pop(rng.randrange(len(self._fresh))))
            if world.envelope(message).payload.kind in muted or rng.random() < 0.15:
                return
            act = Act(steps.receivers[message], message)
        else:
            return
        may_crash = (
            may_crash and act.process in steps.victims and steps.crashes(self.locals) < world.faults.crashes
        )
        if may_crash and rng.random() < 0.05:
            variables = steps.locals[self.locals[act.process]].variables
            act = act._replace(crash=rng.randint(0, world.line_count((act.process, variables, act.event, 0))))
        self._take(act)
