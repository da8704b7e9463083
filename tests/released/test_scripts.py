"""The last release's random wins (see `record_scripts.py`) still win, in plain mode and through the API."""

import io
import json

import pytest

from levels.format.load import load
from levels.format.upgrade.archived_levels import FOLDER
from levels.store.home import Home
from strategikon import moves, play, shipped, start
from tests.released.scripts_helpers import WINS
from tests.soak import soak_except
from tui.cli.entry import run

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shared_answers")]

QUICK = ("march-at-dawn", "the-order")
CHANGED = {
    "buried-alive": "b8e2003bfedfda1c",
    "columns-of-truth": "6fa5f52c235ed4c5",
    "honest-for-profit": "d0e92c245d946a4b",
    "the-last-hand": "3f68d68de2d2c58e",
    "toss-a-coin": "eb66a0ce9b272eab",
}
"""The levels that now need other moves, as the changelog says, and their versions in the archive."""


CASES = soak_except(WINS, *QUICK)


def move_of(word):
    if word == "!":
        return moves.Dispatch()
    if word.startswith("{"):
        record = json.loads(word)
        # A program's number is translated into a played proof, but that of a transcript is not.
        return moves.Argue(record["number"]) if record["move"] == "argue" else moves.from_record(record)
    place, is_draft, label = word.partition("=")
    return moves.Draft(int(place), label) if is_draft else moves.from_record({"move": word})


@pytest.mark.parametrize("id", CASES)
def test_random_wins_still_win(id, tmp_path, monkeypatch):
    """Only the API still starts a retired level."""
    level = load(FOLDER / f"{id}.{CHANGED[id]}.toml") if id in CHANGED else shipped().level(id)
    for win in WINS[id]:
        position = start(level)
        for move in map(move_of, win.moves):
            position = play(position, move).position
        assert position.status == "won"
        if id not in shipped().successors and id not in CHANGED:
            monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / str(win.seed)))
            monkeypatch.setattr(
                "sys.stdin", io.StringIO("".join(f"{e.removeprefix('?')}\n" for e in win.lines))
            )
            assert run(["play", id, "--plain"]) == 0
            assert Home.default().progress().won(id)
