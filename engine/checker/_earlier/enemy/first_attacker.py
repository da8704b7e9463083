"""The enemy of version 0.4.0, which had no simulator."""

from collections.abc import Callable, Iterator
from functools import cache, partial
from typing import Final

from engine.checker._earlier.enemy.attacker import PythonAttacker
from engine.checker._simulator.attacker import Weather
from engine.checker.replay.counterexample import Counterexample
from engine.checker.search.asynchronous._earlier_storm import Storm
from engine.checker.setup import Orders
from engine.checker.world.acts import Act
from engine.checker.world.transitions import World
from engine.oracle.question import SearchLimits

QUICK_RUNS: Final = 2
LONG_RUNS: Final = 9
"""The random runs for each input: before the exhaustive search, and after one that has bounds or gives up."""
SHORT_RUNS: Final = 400
"""The short runs before those. With bounds, runs are costly, so all of them use the first input."""


class FirstAttacker(PythonAttacker):
    """Reports a failure that the simulator finds only if the attacks of 0.4.0 find one too.

    In rounds, that version had only the exact search, so its traitors invented no lies.
    """

    def __init__(self, orders: Orders, limits: SearchLimits) -> None:
        super().__init__(orders, lambda: limits.stopped)
        self._fell = cache(partial(_falls, orders, limits))

    def glance(self, weather: Weather) -> Counterexample | None:
        return self._if_known(weather, super().glance)

    def test(self, weather: Weather) -> Counterexample | None:
        return self._if_known(weather, super().test)

    def test_longer(self, weather: Weather, effort: int, has_failed: bool) -> Counterexample | None:
        return self._if_known(weather, partial(super().test_longer, effort=effort, has_failed=has_failed))

    def _if_known(
        self, weather: Weather, attack: Callable[[Weather], Counterexample | None]
    ) -> Counterexample | None:
        found = None if weather[0].rounds else attack(weather)
        return found if found and self._fell(tuple(weather)) else None


def _falls(orders: Orders, limits: SearchLimits, weather: Weather) -> bool:
    storms = [Storm(World(each, orders), limits, 0) for each in weather]
    for storm, attack in _attacks(storms, bool(weather[0].bounds)):
        with storm.fresh_limits():
            if attack(storm) is not None:
                return True
    return False


def _attacks(
    storms: list[Storm], has_bounds: bool
) -> Iterator[tuple[Storm, Callable[[Storm], list[Act] | None]]]:
    first = storms[:1] if has_bounds else storms
    for storm in first:
        yield storm, partial(Storm.short_attack, runs=SHORT_RUNS // len(first))
    for at, storm in enumerate(storms):
        yield storm, partial(Storm.random_attack, runs=QUICK_RUNS, seed=at * QUICK_RUNS)
    if has_bounds:
        yield from ((storms[0], each) for each in (Storm.blackout_attack, Storm.duel_attack, Storm.text_attack))
        for at, storm in enumerate(storms):
            yield storm, partial(Storm.random_attack, runs=LONG_RUNS, seed=1_000 + at * LONG_RUNS)
