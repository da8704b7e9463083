"""The releases recorded mostly the same protocols, so a run searches each of them only once."""

import json
from hashlib import sha256
from pathlib import Path
from typing import Any

import pytest

from tests import shared_replies


class SharedRulings:
    """Replaces the game's cache of verdicts on typed protocols with files, which all processes can read."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder

    def _file(self, key: str) -> Path:
        return self._folder / sha256(key.encode()).hexdigest()

    def get(self, key: str) -> Any:
        return self[key] if self._file(key).exists() else None

    def __getitem__(self, key: str) -> Any:
        return json.loads(self._file(key).read_bytes())

    def __setitem__(self, key: str, data: Any) -> None:
        shared_replies.save(self._file(key), json.dumps(data))

    def __len__(self) -> int:
        """The game clears a cache that takes too much memory, and this one takes none."""
        return 0


@pytest.fixture(autouse=True)
def _shared_searches(shared_verdicts: None, _shared_folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The processes that grade inherit these caches if they are forked."""
    monkeypatch.setattr("levels.typed.rulings._searched", SharedRulings(_shared_folder))
