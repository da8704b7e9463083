"""Shares the simulator's steps among the inputs and the strategies, in seeded batches."""

import gc
from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from itertools import count
from random import Random
from typing import Final

from engine.checker._earlier.enemy.run import FailingRunError
from engine.checker._earlier.enemy.strategies import Strategies
from engine.checker.replay.budget import Budget, OutOfStepsError
from engine.checker.replay.counterexample import Counterexample, simulated_world
from engine.checker.replay.plans import plan_of
from engine.checker.setup import Orders, Setup

BATCH: Final = 60_000
"""The most steps in one world. A world remembers every state, so a new one keeps the memory flat."""
PLAYBOOK_SHARE: Final = 0.25
"""The part of the steps of short runs that goes to the playbook."""

Strategy = Callable[[Strategies], None]


def _share(setup: Setup, setups: Sequence[Setup], steps: int) -> int:
    """A traitor's own inputs are not varied, so equal shares would neglect the traitor who can do most harm."""
    if not setup.has_open_lies:
        return steps // len(setups)
    inputs = Counter(each.enemy.traitors for each in setups)
    return steps // (len(inputs) * inputs[setup.enemy.traitors])


class Simulator:
    """Attacks one protocol. Each call tries new runs. `steps` is the total so far."""

    def __init__(self, orders: Orders, is_cancelled: Callable[[], bool] = bool, seed: int = 0) -> None:
        self._orders, self._is_cancelled, self._seeds = orders, is_cancelled, count(seed)
        self.steps, self.saturated = 0, set[str]()

    def short_runs(self, setups: Sequence[Setup], steps: int) -> Counterexample | None:
        """The inputs share the steps."""
        each = steps // len(setups)
        if not setups[0].enemy.asynchronous:
            strategy = Strategies.lie if setups[0].rounds else Strategies.keep_time
            if setups[0].enemy.reliable:
                strategy = Strategies.schedule
            return self._first((setup, strategy, _share(setup, setups, steps)) for setup in setups)
        plays = int(each * PLAYBOOK_SHARE) if setups[0].simulation.playbook else 0
        found = self._first((setup, Strategies.follow_playbook, plays) for setup in setups)
        return found or self._first((setup, Strategies.explore, each - plays) for setup in setups)

    def outages(self, setup: Setup) -> Counterexample | None:
        return self._batches(setup, Strategies.outlast, BATCH) if setup.enemy.asynchronous else None

    def last_words(self, setup: Setup) -> Counterexample | None:
        """Kills a process right after it has sent. Only on a map, where that can lengthen the routes."""
        applies = setup.links and setup.enemy.asynchronous and setup.enemy.deaths
        return self._batches(setup, Strategies.last_words, BATCH) if applies else None

    def silences(self, setups: Sequence[Setup]) -> Counterexample | None:
        """Looks for a process that withholds its input. Only on a map, where that saves many letters."""
        mapped = (each for each in setups if each.links and each.enemy.asynchronous and not each.service)
        return self._first((setup, Strategies.silence, BATCH) for setup in mapped)

    def stragglers(self, setups: Sequence[Setup]) -> Counterexample | None:
        loyal = (each for each in setups if each.enemy.reliable and not (each.service or each.enemy.traitors))
        return self._first((setup, Strategies.straggle, BATCH) for setup in loyal)

    def runs_after_outages(self, setup: Setup, steps: int) -> Counterexample | None:
        return self._batches(setup, Strategies.explore_after_outages, steps if setup.enemy.asynchronous else 0)

    def _first(self, shares: Iterable[tuple[Setup, Strategy, int]]) -> Counterexample | None:
        return next(filter(None, (self._batches(*each) for each in shares)), None)

    def _batches(self, setup: Setup, strategy: Strategy, steps: int) -> Counterexample | None:
        for done in range(0, steps, BATCH):
            found = self._batch(setup, strategy, min(BATCH, steps - done))
            gc.collect(0)  # If collection is paused, all that the batch has left is young.
            if found:
                return found
        return None

    def _batch(self, setup: Setup, strategy: Strategy, steps: int) -> Counterexample | None:
        world = simulated_world(setup, self._orders)
        budget = Budget(steps, world, self._is_cancelled)
        try:
            strategy(Strategies(world, budget, Random(next(self._seeds))))
        except FailingRunError as failing:
            return Counterexample(setup, plan_of(world, failing.run.acts))
        except OutOfStepsError:
            pass
        finally:
            self.steps += budget.steps
            self.saturated |= world.saturated_deeds
            world.close()
        return None
