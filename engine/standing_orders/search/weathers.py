"""Decides which weathers a typed protocol survives. A weather is a fault model, with a setup for each input."""

import gc
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Final, Literal, NamedTuple

from engine.oracle.question import SearchLimits
from engine.standing_orders.parse.syntax import CodeError
from engine.standing_orders.run.handler_cache import forget_handler_runs
from engine.standing_orders.run.typed_machine import IN_PROTOCOL
from engine.standing_orders.search.asynchronous.card_search import STEPS_PER_STATE, LimitError
from engine.standing_orders.search.asynchronous.progress import PATIENT_STEPS
from engine.standing_orders.search.asynchronous.steps import Act
from engine.standing_orders.search.asynchronous.typed_search import Storm
from engine.standing_orders.search.calm_runs import judged_run
from engine.standing_orders.search.giving_up import largest_variable
from engine.standing_orders.search.renamed_inputs import is_renaming
from engine.standing_orders.search.rounds.typed_search import verdict_in_rounds
from engine.standing_orders.search.verdicts import STATE_FACTOR, Verdict, gc_paused
from engine.standing_orders.setup import Enemy, Orders, Setup
from engine.standing_orders.world.transitions import World

Weather = Sequence[Setup]

QUICK_RUNS: Final = 2
LONG_RUNS: Final = 9
"""The random runs for each input: before the exhaustive search, and after one that has bounds or gives up."""
SHORT_RUNS: Final = 400
"""The short runs before those. With bounds, runs are costly, so all of them use the first input."""
SHORTENING: Final = 1_500
"""The limit in states on the search for a shorter failure: with the same input, and again with the others."""
OUT_OF_REACH: Final = 15
"""That search cannot get as far as a failure of this many steps, so it gets less for such."""
COLLECTED: Final = 5_000
"""After a search of this many states, its memory is freed before the next begins."""
ROUGH_RUNS: Final = 25
ROUGH_STATES: Final = 600
"""The number of short runs that `judge_roughly` tries, and its limit in states on each search."""


class _Attack(NamedTuple):
    """Acts that fail in the weather and for the input with these numbers."""

    weather: int
    input: int
    acts: list[Act]


class _OnlySlowError(Exception):
    """The attack that was found is none: the work gets done, if the enemy waits longer."""


@gc_paused()
def judge(weathers: Sequence[Weather], orders: Orders, limits: SearchLimits) -> tuple[int, Verdict]:
    """The number of weathers before the first that does not hold, and the verdict on that one, or on all."""
    trial = _Trial(weathers, orders, replace(limits, states=limits.states * STATE_FACTOR))
    try:
        passed, found = trial.run()
    except CodeError as error:
        return 0, Verdict(None, trial.states, error=error)
    return (0, Verdict(None, trial.states)) if limits.stopped else (passed, trial.completed(found))


@gc_paused()
def judge_roughly(
    weathers: Sequence[Weather], orders: Orders, limits: SearchLimits
) -> tuple[int, Verdict] | None:
    """What `judge` returns, but sooner, and with any failing run in place of a short one.

    None if small searches cannot tell.
    """
    if _may_fail_on_restart(weathers[0][0]):
        return None
    trial = _Trial(weathers, orders, replace(limits, states=limits.states * STATE_FACTOR))
    forget_handler_runs()  # A class has thousands of protocols, and none is judged twice.
    try:
        result = trial.rough()
    except CodeError:
        return None
    return result and (result[0], trial.completed(result[1]))


def _may_fail_on_restart(setup: Setup) -> bool:
    """Whether the player's first values read a variable. An error in one costs every weather in `judge`."""
    return any(
        code.origin[:1] == (IN_PROTOCOL,) and not code.reads.isdisjoint(role.variables)
        for role in setup.roles.values()
        for code in role.variables.values()
    )


def _is_calm(setup: Setup) -> bool:
    return not setup.rounds and replace(setup.enemy, victims=()) == Enemy()


def _covers(hard: Setup, easy: Setup) -> bool:
    """Whether every run of one weather is a run of the other."""
    more, less = hard.enemy, easy.enemy
    crashes = not less.crashes or (more.crashes, more.victims, more.restarts) == (
        less.crashes,
        less.victims,
        less.restarts,
    )
    deaths = set(less.deaths) <= set(more.deaths)
    return more.asynchronous and less.asynchronous and hard.bounds == easy.bounds and crashes and deaths


def _is_only_slow(storm: Storm, acts: list[Act]) -> bool:
    with storm.fresh_limits(PATIENT_STEPS // STEPS_PER_STATE):
        return storm.is_only_slow(acts)
    return False


class _Trial:
    """The searches of one protocol. Each weather and input has the whole of the limits."""

    def __init__(self, weathers: Sequence[Weather], orders: Orders, limits: SearchLimits) -> None:
        self._weathers, self._orders, self._limits = weathers, orders, limits
        self._storms: dict[Setup, Storm] = {}
        self._other_states, self._saturated, self._is_patient = 0, set[str](), False

    @property
    def states(self) -> int:
        return self._other_states + sum(each.visited for each in self._storms.values())

    def completed(self, verdict: Verdict) -> Verdict:
        """A verdict with the totals of all the searches."""
        saturated = self._saturated.union(*(each.world.saturated_deeds for each in self._storms.values()))
        return replace(verdict, states=self.states, saturated=tuple(sorted(saturated)))

    def run(self) -> tuple[int, Verdict]:
        """Most calm runs that go on for long never finish, so the enemy waits longer only if one does."""
        with suppress(_OnlySlowError):
            return self._run()
        for setup in list(self._storms):
            self._forget(setup)
        self._is_patient = True
        return self._run()

    def _run(self) -> tuple[int, Verdict]:
        """Storms are searched from the hardest down, since one needs no search if a harder one holds."""
        passed, found, attack = len(self._weathers), Verdict(True, 0), None
        for number, weather in enumerate(self._weathers):
            if not weather[0].enemy.asynchronous and not (result := self._synchronous(weather)).holds:
                passed, found = number, result
                break
        held, undecided = list[Setup](), list[int]()
        for number in reversed(range(passed)):
            setup = self._weathers[number][0]
            if number >= passed or not setup.enemy.asynchronous or any(_covers(each, setup) for each in held):
                continue
            if isinstance(outcome := self._attack(number), _Attack):
                attack = self._in_mildest_weather(outcome)
                passed = attack.weather
            elif outcome.holds:
                held.append(setup)
            elif attack or found.attack:  # A run that fails says more than a search that gave up.
                undecided.append(number)
            else:
                passed, found = number, outcome
        milder = tuple(sorted(each for each in undecided if each < passed))
        return passed, replace(self._verdict(attack) if attack else found, undecided=milder)

    def rough(self) -> tuple[int, Verdict] | None:
        """Starts with the mildest weather. Gives up at one with bounds, where `run` may miss an attack."""
        for number, weather in enumerate(self._weathers):
            if _is_calm(weather[0]):
                if not (found := self._synchronous(weather)).holds:
                    return number, found
            elif weather[0].bounds or not weather[0].enemy.asynchronous:
                return None
            elif isinstance(attack := self._small_search(number), _Attack):
                with (storm := self._storm(number, attack.input)).fresh_limits():
                    acts = storm.shrunk(attack.acts, rough=True)
                    trace = storm.trace(acts)
                    return None if _is_only_slow(storm, acts) else (number, Verdict(False, self.states, trace))
                return None
            elif attack is None:
                return None
        return len(self._weathers), Verdict(True, self.states)

    def _small_search(self, weather: int) -> _Attack | Literal[True] | None:
        """True if every run was tried. Crashes are costly to search, so a few short runs go first.

        Without them, a search that does not end at once suggests a counter of retries, which long runs refute.
        """
        crashes = self._weathers[weather][0].enemy.crashes
        with (storm := self._storm(weather, 0)).fresh_limits():
            if crashes and (acts := storm.short_attack(ROUGH_RUNS)) is not None:
                return _Attack(weather, 0, acts)
        found = None if crashes else self._every_run(weather, ROUGH_STATES // 10)
        if not (found or crashes):
            found = self._random(weather, QUICK_RUNS, seed=0)
        return found or self._every_run(weather, ROUGH_STATES)

    def _every_run(self, weather: int, states: int) -> _Attack | Literal[True] | None:
        """None if a search reaches this limit."""
        for input, setup in enumerate(self._weathers[weather]):
            with (storm := self._storm(weather, input)).fresh_limits(states):
                if (acts := storm.exhaustive_attack()) is not None:
                    return _Attack(weather, input, acts)
                continue
            self._forget(setup)  # No proof may rest on what a search left half done.
            return None
        return True

    def _storm(self, weather: int, input: int) -> Storm:
        if (setup := self._weathers[weather][input]) not in self._storms:
            report = self._limits.on_progress
            limits = replace(self._limits, on_progress=report and (lambda _: report(self.states)))
            self._storms[setup] = Storm(World(setup, self._orders), limits, 0)
            if self._is_patient:
                self._storms[setup].wait_longer()
        return self._storms[setup]

    def _synchronous(self, weather: Weather) -> Verdict:
        if not _is_calm(weather[0]):
            found = verdict_in_rounds(weather, self._orders, self._limits)
            self._other_states += found.states
            self._saturated.update(found.saturated)
            return found
        runs = [judged_run(World(setup, self._orders)) for setup in weather]
        self._saturated.update(*(each.world.saturated_deeds for each in runs))
        self._other_states += sum(len(each.states) for each in runs)
        failed = min((each for each in runs if each.failure), key=lambda each: len(each.moves), default=None)
        return Verdict(failed is None, 0, failed)

    def _attack(self, weather: int) -> _Attack | Verdict:
        setups, result = self._weathers[weather], Verdict(True, 0)
        if attack := self._quick(weather):
            return attack
        left = list(range(len(setups)))
        while left and result.holds:
            world = self._storm(weather, input := left.pop(0)).world
            try:
                if (acts := self._storm(weather, input).exhaustive_attack()) is not None:
                    return _Attack(weather, input, acts)
                left = [each for each in left if not is_renaming(world, self._storm(weather, each).world)]
            except LimitError:
                result = Verdict(None, 0, grew=largest_variable(world))
            del world
            self._forget_if_large(setups[input])
        if result.holds and not setups[0].bounds:
            return result
        with (storm := self._storm(weather, 0)).fresh_limits():
            if (acts := storm.late_attack()) is not None:
                return _Attack(weather, 0, acts)
        with storm.fresh_limits():
            if setups[0].bounds and (acts := storm.duel_attack() or storm.text_attack()):
                return _Attack(weather, 0, acts)
        return self._random(weather, LONG_RUNS, seed=1_000) or result

    def _quick(self, weather: int) -> _Attack | None:
        """Long runs come before any search, because a counter of retries makes a search endless."""
        setups = self._weathers[weather]
        inputs = range(1 if setups[0].bounds else len(setups))
        for input in inputs:
            with (storm := self._storm(weather, input)).fresh_limits():
                if (acts := storm.short_attack(SHORT_RUNS // len(inputs))) is not None:
                    return _Attack(weather, input, acts)
        with (storm := self._storm(weather, 0)).fresh_limits():
            if setups[0].bounds and (acts := storm.blackout_attack()) is not None:
                return _Attack(weather, 0, acts)
        return self._random(weather, QUICK_RUNS, seed=0)

    def _forget(self, setup: Setup) -> None:
        storm = self._storms.pop(setup)
        self._other_states += storm.visited
        self._saturated |= storm.world.saturated_deeds

    def _forget_if_large(self, setup: Setup) -> None:
        if self._storms[setup].visited > COLLECTED:
            self._forget(setup)
            gc.collect(0)  # Its caches refer to each other. Collection is paused, so they are all young.

    def _random(self, weather: int, runs: int, seed: int) -> _Attack | None:
        """So many runs for each input. They have limits of their own, even if a search has used those up."""
        for input in range(len(self._weathers[weather])):
            with (storm := self._storm(weather, input)).fresh_limits():
                if (acts := storm.random_attack(runs, seed + input * runs)) is not None:
                    return _Attack(weather, input, acts)
        return None

    def _in_mildest_weather(self, attack: _Attack) -> _Attack:
        """The attack without needless acts, in the first weather that allows it."""
        weather, input, acts = attack
        with (storm := self._storm(weather, input)).fresh_limits():
            acts = storm.shrunk(acts)
        for milder in range(weather):
            if _covers(self._weathers[weather][0], self._weathers[milder][0]):
                with (other := self._storm(milder, input)).fresh_limits():
                    if (same := other.adopted(acts, storm)) is not None:
                        return _Attack(milder, input, other.shrunk(same))
        return _Attack(weather, input, acts)

    def _verdict(self, attack: _Attack) -> Verdict:
        """With the shortest failure for any input, if the breadth-first search gets that far."""
        weather, first, acts = attack
        storm, others = self._storm(weather, first), set(range(len(self._weathers[weather]))) - {first}
        length = len(acts)
        with storm.fresh_limits():
            length = storm.length(acts)
        for input in (first, *sorted(others)):
            limit = SHORTENING if input == first else SHORTENING // len(others)
            with (other := self._storm(weather, input)).fresh_limits(limit // (1 + length // OUT_OF_REACH)):
                for shorter in other.shorter_attacks(length):
                    storm, (acts, length) = other, shorter
        if _is_only_slow(storm, acts):
            if not self._is_patient:
                raise _OnlySlowError
            return Verdict(None, 0, grew="after a fault, the work takes too many timeouts to follow")
        with storm.fresh_limits():
            return Verdict(False, 0, storm.trace(acts))
        return Verdict(None, 0)
