"""Each release's random wins (see `record_scripts.py`) still win the level with the same ID.

A win is replayed twice: as lines piped into plain mode, and as moves through the Python API.
"""

import io
import json
from collections import defaultdict
from pathlib import Path
from typing import NamedTuple

import pytest

from levels.player_data.home import Home
from strategikon import LevelSession, Refused, moves, play, shipped, start
from tests.released.script_conflicts import CONFLICTS
from tests.soak import exhaustive, soak
from tui.cli.entry import run

pytestmark = pytest.mark.usefixtures("shared_answers")

RELEASES = (
    "034dd25c",
    "73296f3e",
    "fff95b30",
    "3db329c9",
    "825033cb",
    "7be87469",
    "40c156d8",
    "1912e0c9",
    "e05eec07",
    "7db26e8c",
    "d6e8fee8",
    "2807cc6",
)
FIRST_RELEASES = RELEASES[-3:]
"""These have bets, predictions that were removed, and no function `play` in the package `strategikon`."""
QUICK = {("1912e0c9", "last-word"), ("1912e0c9", "march-at-dawn"), ("7db26e8c", "the-order")}
SLOW = "two-traitors watchtowers chain-of-seals autopilot flight-computers scribes three-scribes"
"""Their verdicts take two minutes in all, so `make attack` replays them."""


class Win(NamedTuple):
    seed: int
    lines: tuple[str, ...]
    moves: tuple[str, ...]


def recorded_wins():
    """(release, level) -> its wins."""
    wins = defaultdict(list)
    for release in RELEASES:
        file = Path(__file__).with_name("scripts") / f"{release}.tsv"
        for row in file.read_text(encoding="utf-8").splitlines():
            id, seed, lines, words = row.split("\t")
            wins[release, id].append(Win(int(seed), tuple(lines.split("|")), tuple(words.split("|"))))
    return dict(wins)


WINS = recorded_wins()


def cases():
    """Wins that a later release recorded too are replayed only once."""
    seen = set()
    for (release, id), wins in WINS.items():
        key = id, tuple(wins), release in FIRST_RELEASES
        if key in seen:
            continue
        seen.add(key)
        if id in SLOW.split():
            yield exhaustive(id, release, id)
        elif (release, id) in QUICK:
            yield release, id
        else:
            yield soak(release, id)


class Pipe(io.StringIO):
    """A script as standard input. With `upgraded`, it omits the answers to questions that are not asked."""

    def __init__(self, lines, out, upgraded):
        super().__init__()
        self._lines, self._out, self._upgraded = iter(lines), out, upgraded

    def readline(self):
        predicts = "Guessing is free" in " ".join(self._out.getvalue().split())
        self._out.seek(self._out.truncate(0))
        for line in self._lines:
            if predicts or not (self._upgraded and line.startswith("?")):
                return line.removeprefix("?") + "\n"
        return ""


def script_wins(release, id, win, folder, monkeypatch):
    out = io.StringIO()
    with monkeypatch.context() as patch:
        patch.setenv("STRATEGIKON_HOME", str(folder / str(win.seed)))
        patch.setattr("sys.stdin", Pipe(win.lines, out, upgraded=release in FIRST_RELEASES))
        patch.setattr("sys.stdout", out)
        assert run(["play", id, "--plain"]) == 0
        return Home.default().progress().won(id)


def move_of(word):
    if word == "!":
        return moves.Dispatch()
    if word.startswith("{"):
        record = json.loads(word)
        # A program's number is translated into a played proof, but that of a transcript is not.
        return moves.Argue(record["number"]) if record["move"] == "argue" else moves.from_record(record)
    place, is_draft, label = word.partition("=")
    return moves.Draft(int(place), label) if is_draft else moves.from_record({"move": word})


def program_wins(release, level, win):
    try:
        if release in FIRST_RELEASES:
            session = LevelSession(level)
            for move in map(move_of, win.moves):
                if move.kind != "predict" or session.step.position.prediction:
                    session.play(move)
            return session.status == "won"
        position = start(level)
        for move in map(move_of, win.moves):
            position = play(position, move).position
    except Refused:
        return False
    return position.status == "won"


@pytest.mark.parametrize(("release", "id"), list(cases()))
def test_random_wins_still_win(release, id, tmp_path, monkeypatch):
    level, wins = shipped().level(id), WINS[release, id]
    results = {
        "script": all(script_wins(release, id, win, tmp_path, monkeypatch) for win in wins),
        "program": all(program_wins(release, level, win) for win in wins),
    }
    lost = {way for way, won in results.items() if not won}
    assert lost == {way for way, ids in CONFLICTS.get(release, {}).items() if id in ids.split()}


def test_every_level_with_numbered_choices_has_wins():
    for release in RELEASES[:-2]:
        games = Path(__file__).with_name(f"data-{release}").glob("games/*-0001.jsonl")
        ids = {file.name.removesuffix("-0001.jsonl") for file in games}
        others = (id for id in ids if (release, id) not in WINS and not id.startswith("exam-"))
        assert all(shipped().level(id).is_page for id in others)
