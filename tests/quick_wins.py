"""Spares the long attack in tests that need a win, but are not about whether it is deserved."""

from collections.abc import Iterator
from contextlib import contextmanager
from unittest.mock import patch

from engine.standing_orders.search._enemy import schedule
from engine.standing_orders.search._enemy.workers import cores
from levels.page import rulings

_STEPS = {
    "GLANCE_STEPS": 2_400,
    "TEST_STEPS": 2_000,
    "LONGER_STEPS": 2_000,
    "INPUT_STEPS": 50,
    "JOB_STEPS": 4_000,
    "FIXED_JOB_STEPS": 4_500,
    "BALLOT_STEPS": 2_000,
    "HARASSMENT_STEPS": 2_000,
}


@contextmanager
def quick_wins() -> Iterator[None]:
    """Give each strategy of the simulator a few thousand steps, and forget the verdicts afterwards.

    It can decorate a test. Unlike a fixture, it also works in a script that a test starts.
    """
    with patch.multiple(schedule, **_STEPS), patch.object(rulings, "_searched", {}), cores(1):
        yield
