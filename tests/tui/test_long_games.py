"""A key does no more work late in a game than early. Work is counted in executed lines, not in time."""

import sys
import threading
from collections import Counter
from pathlib import Path

import pytest

import levels
from benchmarks.long_games import GAMES, play_on_screen, play_plain
from levels.game.position import Position
from tests.soak import soak

BY_NAME = {game.name: game for game in GAMES}
ROOT = Path(levels.__file__).parents[1]
FOLDERS = tuple(str(ROOT / each) for each in ("levels/stage", "levels/game", "levels/war_room", "tui/plain"))
"""The code that can see the undo history."""
EARLY, WINDOW = 5, 3


class Work:
    """Counts the lines of each turn in two windows, in all threads."""

    def __init__(self, turns):
        self.turns, self.turn, self.lines = turns, None, Counter()
        self.windows = range(EARLY, EARLY + WINDOW), range(turns - WINDOW, turns)

    def __enter__(self):
        self.tracers = sys.gettrace(), threading.gettrace()
        threading.settrace(self.on_call)
        return self

    def __exit__(self, *_):
        sys.settrace(self.tracers[0])
        threading.settrace(self.tracers[1])

    def __call__(self, turn):
        self.turn = turn if any(turn in window for window in self.windows) else None
        sys.settrace(self.tracers[0] if self.turn is None else self.on_call)

    def on_call(self, frame, event, argument):
        return self.on_line if self.turn is not None and frame.f_code.co_filename.startswith(FOLDERS) else None

    def on_line(self, frame, event, argument):
        self.lines[self.turn] += 1
        return self.on_line

    @property
    def growth(self):
        early, late = (min(self.lines[turn] for turn in window) for window in self.windows)
        return late / early


@pytest.mark.parametrize(
    "name",
    [
        "cluster, steps",
        soak("cluster, writes"),
        "cluster, rewinds",
        "cluster, undos",
        soak("war room, undos"),
        "level, drafts",
        "level, undos",
        "level, tries",
        "level, restarts",
    ],
)
def test_a_line_costs_the_same_late_in_a_game(tmp_path, name):
    with Work(40) as work:
        session, _ = play_plain(BY_NAME[name], work.turns, tmp_path, work)
    assert session.step.position.tree.newest.number >= work.turns
    assert work.growth < 1.05


@pytest.mark.soak
@pytest.mark.parametrize(
    "name", ["cluster, steps", "level, drafts", *(soak(name) for name in ("cluster, undos", "level, tries"))]
)
async def test_a_key_costs_the_same_late_in_a_game(tmp_path, name):
    with Work(30) as work:
        session = await play_on_screen(BY_NAME[name], work.turns, tmp_path, work)
    assert session.step.position.tree.newest.number >= work.turns
    assert work.growth < 1.05


@pytest.mark.soak
def test_an_empty_line_builds_one_board_and_prints_one_story(tmp_path, monkeypatch):
    built, counts, snapshot = [], [], Position.snapshot.fget
    monkeypatch.setattr(Position, "snapshot", property(lambda self: built.append(1) or snapshot(self)))
    session, out = play_plain(BY_NAME["cluster, empty lines"], 3, tmp_path, lambda _: counts.append(len(built)))
    assert session.run.now.steps > 600
    assert counts == [2, 3, 4, 5]
    assert out.count("S1 leads term 1") == 4
