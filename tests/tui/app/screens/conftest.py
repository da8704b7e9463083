"""Shared fixtures for story tests: no painting, and keys stay in order on a busy machine."""

import pytest


@pytest.fixture(autouse=True)
def _steady(unpainted: None, monkeypatch: pytest.MonkeyPatch) -> None:
    """See `unpainted`."""
    monkeypatch.setattr("tui.app.input.order.MAX_WAIT_SECONDS", 20.0)
