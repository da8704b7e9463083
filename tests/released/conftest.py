"""The releases recorded mostly the same protocols, so a run searches each of them only once."""

from pathlib import Path

import pytest

from tests.shared_verdicts import SharedRulings


@pytest.fixture(autouse=True)
def _shared_searches(shared_verdicts: None, _shared_folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The processes that grade inherit these caches if they are forked."""
    monkeypatch.setattr("levels.typed.rulings._searched", SharedRulings(_shared_folder, trusts_forks=True))
