"""Fixtures for the tests of boards."""

import pytest

from levels.game.level_game import LevelGame


@pytest.fixture
def forecast(monkeypatch: pytest.MonkeyPatch) -> None:
    """Show how the drafts would end, as after the second hint."""
    monkeypatch.setattr(LevelGame, "shows_forecast", lambda *_: True)
