"""What `test_home.py` shares with other tests."""

from typing import Any

from levels.store.home import Home
from levels.store.recorder import Recorder
from levels.store.transcript import Header

DIGEST = "0" * 64
GO = {"move": "dispatch"}
WON = {"move": "end", "won": True, "stars": 2}


def play(home: Home, level: str, *moves: dict[str, Any]) -> Recorder:
    recorder = home.begin(Header(level, DIGEST))
    for move in moves:
        recorder.write(move)
    return recorder
