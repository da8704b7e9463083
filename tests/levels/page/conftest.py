import pytest

from engine.standing_orders.search._enemy.workers import cores


@pytest.fixture(autouse=True)
def _one_simulator():
    """Most searches here take less time than starting a second Deno process. The verdicts are the same."""
    with cores(1):
        yield
