"""Limits the simulator by work, so that its result is the same on every machine."""

from collections.abc import Callable
from typing import Final

from engine.checker.world.transitions import World

OPERATIONS_PER_STEP: Final = 400
"""How many operations of the protocol's code count as one more step. So heavy handlers get fewer steps."""


class OutOfStepsError(Exception):
    """Raised when a `Budget` is used up, or its search is cancelled."""


class Budget:
    def __init__(self, steps: int, world: World, is_cancelled: Callable[[], bool] = bool) -> None:
        self.steps, self._limit, self._world, self._is_cancelled = 0, steps, world, is_cancelled
        self._earlier_work, self._next_check = self._work(), 0

    def _work(self) -> int:
        return self._world.machine.meter.used - self._world.goal_work

    def spend(self, steps: int = 1) -> None:
        """Count steps. Raises `OutOfStepsError` soon after the limit is passed or the search is cancelled."""
        self.steps += steps
        if self.steps >= self._next_check:
            self._next_check = self.steps + 16
            extra = (self._work() - self._earlier_work) // OPERATIONS_PER_STEP
            if self.steps + extra > self._limit or self._is_cancelled():
                raise OutOfStepsError

    def stop_if_cancelled(self) -> None:
        """Raise `OutOfStepsError` if the search is cancelled. This is for work that the limit must not end."""
        if self._is_cancelled():
            raise OutOfStepsError
