"""Spares the long attack in tests that need a win, but are not about whether it is deserved."""

from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from unittest.mock import patch

from engine.simulator import schedule
from engine.simulator.deno_host import DenoHost
from levels.typed import rulings

_STEPS = {
    "GLANCE_STEPS": 2_400,
    "TEST_STEPS": 2_000,
    "LONGER_STEPS": 2_000,
    "INPUT_STEPS": 50,
    "JOB_STEPS": 4_000,
    "FIXED_JOB_STEPS": 4_500,
    "BALLOT_STEPS": 2_000,
    "SUSTAINED_LIES_STEPS": 2_000,
    "MARATHON_STEPS": 10,
}


def with_workers(count: int) -> AbstractContextManager[object]:
    """A context in which the simulator runs in this many Deno processes."""
    return patch.object(DenoHost, "capacity", lambda host: count)


@contextmanager
def quick_wins(verdicts: dict | None = None) -> Iterator[None]:
    """Give each strategy of the simulator a few thousand steps. The verdicts are cached only in `verdicts`.

    It can decorate a test. Unlike the fixture `short_attacks`, it also works in a script that a test starts.
    """
    with (
        patch.multiple(schedule, **_STEPS),
        patch.object(rulings, "_searched", {} if verdicts is None else verdicts),
        with_workers(1),
    ):
        yield
