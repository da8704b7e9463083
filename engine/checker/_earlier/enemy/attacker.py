"""The enemy of version 0.5.0, in Python. It judges the packs that were handed out with it."""

from collections.abc import Callable
from typing import Final

from engine.checker._earlier.enemy.shrinking import replayed, shrunk
from engine.checker._earlier.enemy.simulator import Simulator
from engine.checker._simulator.attacker import Weather
from engine.checker.replay.counterexample import Counterexample, simulated_world
from engine.checker.search._reach import Reach
from engine.checker.search.fault_models import is_timely
from engine.checker.setup import Orders, Setup

FIRST_STEPS: Final = 2_400
SECOND_STEPS: Final = 20_000
"""The simulator's steps in short runs of each weather, before and after the small exact search."""
FINAL_STEPS: Final = 60_000
STEPS_AFTER_OUTAGES: Final = 40_000
"""Its steps in the longer attack, in short runs and after outages. A tested win gets twice as many."""
STEPS_PER_INPUT: Final = 400
"""Its steps in the longer attack for each generated input."""
TIMELY_SHARE: Final = 0.25
"""The part of those steps that a timely weather gets, since the enemy has far fewer choices in it."""


class PythonAttacker(Simulator):
    """An `Attacker`."""

    never_ran: tuple[int, ...] = ()
    reach = Reach()

    def __init__(self, orders: Orders, is_cancelled: Callable[[], bool]) -> None:
        super().__init__(orders, is_cancelled)
        self._has_tried_outages = False

    def glance(self, weather: Weather) -> Counterexample | None:
        return self.short_runs(weather, FIRST_STEPS)

    def test(self, weather: Weather) -> Counterexample | None:
        failure = self.last_words(weather[0]) or self.short_runs(weather, _steps_for(weather, SECOND_STEPS))
        if weather[0].enemy.asynchronous and not self._has_tried_outages:  # They are the same in each weather.
            failure, self._has_tried_outages = failure or self.outages(weather[0]), True
        return failure

    def test_inputs(self, generated: Weather, effort: int) -> Counterexample | None:
        return self.short_runs(generated, effort * STEPS_PER_INPUT * len(generated)) or self.silences(generated)

    def test_longer(self, weather: Weather, effort: int, has_failed: bool) -> Counterexample | None:
        found = self.short_runs(weather, _steps_for(weather, effort * FINAL_STEPS)) or self.stragglers(weather)
        return found or self.runs_after_outages(weather[0], effort * STEPS_AFTER_OUTAGES)

    def shortened(self, found: Counterexample) -> Counterexample:
        world = simulated_world(found.setup, self._orders)
        return found._replace(plan=shrunk(world, found.plan, self._is_cancelled))

    def in_setup(self, found: Counterexample, setup: Setup) -> Counterexample | None:
        fails = replayed(simulated_world(setup, self._orders), found.plan)[1]
        return self.shortened(Counterexample(setup, found.plan)) if fails else None


def _steps_for(weather: Weather, steps: int) -> int:
    return int(steps * TIMELY_SHARE) if is_timely(weather[0]) else steps
