"""Runs the exact search that fits a fault model, for each of its inputs."""

import gc
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Final

from engine.checker.liveness.typed_runs import fault_free_run
from engine.checker.replay.counterexample import (
    Counterexample,
    replayed_once,
    simulated_world,
    translated,
    with_deaths,
)
from engine.checker.replay.paths import path_of_acts
from engine.checker.replay.run import AbandonedRunError
from engine.checker.search.asynchronous.card_search import LimitError
from engine.checker.search.asynchronous.exact_search import SMALL_SEARCH, WITHOUT_GRAPH, ExactSearch
from engine.checker.search.asynchronous.steps import Steps
from engine.checker.search.giving_up import grew_without_crashing, is_exhausted, largest_variable
from engine.checker.search.reliable_links import ReliableSearch
from engine.checker.search.rounds.typed_search import verdict_in_rounds
from engine.checker.search.slicing import is_renaming, sliced, unsliced
from engine.checker.world.acts import DEATH, Act, Event, act_of
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CARD_LIMITS, Code
from engine.language.setup import TIMER, Handlers, Setup
from engine.oracle.question import SearchLimits

NEARBY: Final = 30
"""The most steps of a failure that `nearest` looks for."""
SHORTENING: Final = 1_500
"""The limit in states on the search for a shorter failure: with the same input, and again with the others."""
OUT_OF_REACH: Final = 15
"""The steps of a failure that add 1 to the divisor of `SHORTENING`, since the search cannot get so deep."""
COLLECTED: Final = 5_000
"""The number of searched states after which memory is freed before the next search."""


@dataclass(frozen=True)
class Proved:
    """No run within the bounds fails."""


@dataclass(frozen=True)
class GaveUp:
    """The search reached a limit, with neither a proof nor a failure.

    Attributes:
        reason: what grew, if that is known.
        despite_crashes: whether it would grow just as much without crashes.
    """

    reason: str = ""
    despite_crashes: bool = False


Finding = Counterexample | Proved | GaveUp


class Prover:
    """Runs exact searches on one protocol. Each gets the full limits.

    `states` is their total, and `saturated` has the counted outputs that have reached their limit.
    """

    def __init__(self, handlers: Handlers, limits: SearchLimits) -> None:
        self._handlers, self._limits = handlers, limits
        self.states, self.saturated, self._collected = 0, set[str](), 0
        self._has_tried_lost_attempts = False

    def small_search(self, setups: Sequence[Setup]) -> Finding:
        """A quick search with a low limit, which is enough for most protocols without bounds."""
        if not setups[0].provable:
            return GaveUp()
        if setups[0].rounds:
            return self._in_rounds(setups, small=True)
        if setups[0].faults.reliable:
            return self._on_reliable_links(setups, SMALL_SEARCH)
        return GaveUp() if setups[0].bounds else self._for_each_input(setups, SMALL_SEARCH)

    def full_search(self, setups: Sequence[Setup], may_stop_early: bool) -> Finding:
        """Prove the protocol in one fault model, find a failing run, or give up at the limits.

        If `may_stop_early`, an asynchronous state space that looks infinite gets only a short search.
        """
        if not setups[0].provable:
            return GaveUp()
        if setups[0].rounds:
            return self._in_rounds(setups, small=False)
        if setups[0].faults.reliable:
            return self._on_reliable_links(setups, self._limits.states)
        if may_stop_early and has_endless_states(world := World(sliced(setups[0]), self._handlers)):
            # A search cannot end then, but it can still find a failure near the start.
            found = self._for_each_input(setups, WITHOUT_GRAPH)
            return GaveUp(largest_variable(world)) if isinstance(found, GaveUp) else found
        found = self._for_each_input(setups, None)
        if isinstance(found, Counterexample) or not setups[0].bounds or self._has_tried_lost_attempts:
            return found
        self._has_tried_lost_attempts = True  # It checks only safety, and the hardest fault model comes first.
        return self._after_lost_attempts(setups[0]) or found

    def _in_rounds(self, setups: Sequence[Setup], small: bool) -> Finding:
        searched = list(map(sliced, setups))
        verdict = verdict_in_rounds(
            searched, self._handlers, self._limits_with_progress(self._limits.states), small
        )
        self.states += verdict.states
        self.saturated.update(verdict.saturated)
        if not (attack := verdict.attack):
            return Proved() if verdict.holds else GaveUp(verdict.grew)
        acts = [act_of(attack.world, *each) for each in zip(attack.states, attack.moves, strict=False)]
        return self._confirmed(setups[searched.index(attack.world.setup)], attack.world, acts) or GaveUp()

    def _on_reliable_links(self, setups: Sequence[Setup], states: int) -> Finding:
        for setup in setups:
            search = ReliableSearch(simulated_world(setup, self._handlers), self._limits_with_progress(states))
            try:
                acts = search.attack()
            except LimitError:
                return GaveUp()
            finally:
                self._count(search)
            if acts is not None:
                return self._confirmed(setup, search.world, acts) or GaveUp()
        return Proved()

    def _for_each_input(self, setups: Sequence[Setup], plain_states: int | None) -> Finding:
        """Search each input until one is not proved.

        Renamings of a proved input are skipped. `plain_states` selects the search without the costly
        reductions, and is its limit in states.
        """
        left = list(setups)
        while left:
            found, world = self._one_input(left.pop(0), plain_states)
            if not isinstance(found, Proved):
                return found
            left = [each for each in left if not is_renaming(world, World(sliced(each), self._handlers))]
            del world
        return Proved()

    def _one_input(self, setup: Setup, plain_states: int | None) -> tuple[Finding, World]:
        """Search one input, and return the finding and the world that was searched.

        It starts with small limits on time and values, unless `plain_states` is set. If a counterexample cannot
        be confirmed, it searches again with the full limits.
        """
        for has_full_limits in (False, True):
            searched = sliced(setup) if has_full_limits or plain_states else _with_small_limits(sliced(setup))
            search = self._search(searched, plain_states or self._limits.states)
            if has_full_limits:
                search.wait_longer()
            try:
                acts = search.plain_attack() if plain_states else search.exhaustive_attack()
            except LimitError:
                return GaveUp(largest_variable(search.world), grew_without_crashing(search.world)), search.world
            finally:
                self._count(search)
            found = Proved() if acts is None else self._confirmed(setup, search.world, search.possible(acts))
            if found:
                return found, search.world
        return GaveUp("the search met a run that is too long to follow"), search.world

    def _after_lost_attempts(self, setup: Setup) -> Counterexample | None:
        search, acts = self._search(_with_small_limits(sliced(setup)), self._limits.states), None
        with suppress(LimitError):
            acts = search.late_attack()
        self._count(search)
        return None if acts is None else self._confirmed(setup, search.world, search.possible(acts))

    def shortest(self, found: Counterexample, setups: Sequence[Setup]) -> Counterexample:
        """A shorter failure for any input, if a small breadth-first search gets that far."""
        if not found.setup.provable:
            return found
        if found.setup.rounds or found.setup.faults.reliable:
            simplest = self.small_search(setups)
            return simplest if isinstance(simplest, Counterexample) else found
        run, _ = replayed_once(simulated_world(found.setup, self._handlers), found.path)
        search, length = self._search(found.setup, self._limits.states), len(run.acts)
        with suppress(LimitError):
            length = search.length(
                translated([a for a in run.acts if a.event != DEATH], run.world, search.world)
            )
        others = [each for each in setups if each is not found.setup]
        for setup in (found.setup, *others):
            limit = SHORTENING // len(others) if setup in others else SHORTENING
            search, acts = self._search(setup, limit // (1 + length // OUT_OF_REACH)), None
            with suppress(LimitError):
                for acts, length in search.shorter_attacks(length):  # noqa: B007, B020  # The last is the best.
                    pass
            self._count(search)
            if acts is not None:
                found = self._confirmed(setup, search.world, acts) or found
        return found

    def nearest(self, setups: Sequence[Setup]) -> Counterexample | None:
        """A short failure for any input, for want of a simulator. A proof gives up at its first hard input."""
        if not setups[0].provable or setups[0].rounds or setups[0].faults.reliable:
            return None
        for setup in setups:
            search, acts = self._search(setup, SHORTENING), None
            with suppress(LimitError):
                for acts, _ in search.shorter_attacks(NEARBY):  # noqa: B007  # The last is the best.
                    pass
            self._count(search)
            if acts is not None and (found := self._confirmed(setup, search.world, acts)):
                return found
        return None

    def _confirmed(self, setup: Setup, searched: World, acts: list[Act]) -> Counterexample | None:
        """Confirm a failure by replaying it. None if the work is only slow, or the run too long to count."""
        world = simulated_world(setup, self._handlers)
        with suppress(AbandonedRunError):
            path = with_deaths(world, path_of_acts(world, unsliced(acts, searched, world)))
            return None if path is None else Counterexample(setup, path)
        return None

    def _search(self, setup: Setup, states: int) -> ExactSearch:
        self.free_memory()
        return ExactSearch(World(setup, self._handlers), self._limits_with_progress(states), 0)

    def free_memory(self) -> None:
        """Collect the garbage of earlier searches, if they were large.

        A search's caches refer to each other, and the garbage collector is paused while it runs.
        """
        if self.states - self._collected > COLLECTED:
            self._collected = self.states
            gc.collect()

    def _limits_with_progress(self, states: int) -> SearchLimits:
        """The limits of one search. Its progress is reported on top of that of the earlier ones."""
        report, earlier = self._limits.on_progress, self.states
        on_progress = report and (lambda count: report(earlier + count))
        return replace(self._limits, states=min(states, self._limits.states), on_progress=on_progress)

    def _count(self, search: ExactSearch | ReliableSearch) -> None:
        self.states += search.visited
        self.saturated |= search.world.saturated_outputs


def _with_small_limits(setup: Setup) -> Setup:
    """A copy of a setup with the smaller limits of cards on values and work.

    If no run reaches those, none reaches larger ones.

    A process that is explored alone can often fill a list that stays short in every real run.
    """
    return replace(
        setup, cards={block: tuple(map(_with_card_limits, own)) for block, own in setup.cards.items()}
    )


@lru_cache(maxsize=100)
def _with_card_limits(code: Code) -> Code:
    """A copy of code with the limits of cards.

    It is cached, because a handler's runs are cached by identity.
    """
    return replace(code, limits=CARD_LIMITS)


# Tells when a proof is plainly out of reach, because repeating one event gives a process ever new states.

REPEATS: Final = 2_000
"""The repeats after which a counter is taken to be unbounded. The simulator's longest outage is longer."""


def has_endless_states(world: World) -> bool:
    """Whether the state space looks infinite.

    It repeats each message and timeout that a fault-free run offers.
    """
    steps, fault_free = Steps(world, world.setup.bounds), fault_free_run(world)
    locals = list(steps.initial)
    for state, move in zip(fault_free.states, fault_free.moves, strict=False):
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
