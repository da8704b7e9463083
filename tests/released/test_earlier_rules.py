"""Homework keeps the mark that its release gave it (see `record_rules.py`), and old levels need nothing new."""

import json
from pathlib import Path

import pytest

from engine.checker._simulator.host import EnemyUnavailableError
from engine.checker.search import driver
from levels.classroom.pack import open_pack
from levels.format.load import loads
from levels.page import rulings
from levels.page.puzzle import typed_puzzle_file
from levels.player_data.home import Home
from levels.player_data.transcript import read_transcript
from levels.session import moves
from levels.session.opening import open_match, replay, resume
from tests.levels.page.doorbell import STARTER
from tests.released.record_rules import CASES, ONCE, host, level_text, mark, write_pack
from tests.soak import soak
from tui.cli.entry import run

RECORDED = {
    f"{file.stem.removeprefix('rules-')}/{name}": case
    for file in sorted(Path(__file__).parent.glob("rules-*.json"))
    for name, case in json.loads(file.read_text("utf-8")).items()
}
QUICK = ("7be87469/values-compared", "7be87469/some-weathers", "40c156d8/third-deed")


@pytest.fixture(autouse=True)
def desk(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))


@pytest.fixture
def without_deno(monkeypatch):
    def missing(*_):
        raise EnemyUnavailableError("Deno is not installed.")

    monkeypatch.setattr(driver, "compiled_attacker", missing)
    monkeypatch.setattr(rulings, "_searched", {})


def submitted(id, format=None):
    """Writes the game and its pack, and returns the level."""
    Path("ada.jsonl").write_text(RECORDED[id]["game"], encoding="utf-8")
    return write_pack(Path("week"), format or RECORDED[id]["format"], CASES[id.split("/")[1]][0]).levels[0]


@pytest.mark.parametrize("id", [each if each in QUICK else soak(each) for each in RECORDED])
def test_a_submission_keeps_its_mark_and_its_game_resumes(id):
    level, expected = submitted(id), RECORDED[id]["mark"]
    assert mark("ada.jsonl", "week") == expected
    replayed = replay(read_transcript("ada.jsonl"), level)
    assert (replayed.won, replayed.stars, replayed.reason) == (expected["solved"], expected["stars"], "")
    assert (resume("ada.jsonl", level, Home(Path("home"))).status == "won") == expected["solved"]


@pytest.mark.parametrize(("id", "format"), [(QUICK[0], 6), soak(QUICK[0], 5), soak(QUICK[2], 4)])
def test_no_file_gets_earlier_rules_in_a_later_pack(id, format):
    submitted(id, format)
    assert mark("ada.jsonl", "week") == {"verdict": "edited", "solved": False, "stars": 0, "points": 0}


def test_an_old_win_outside_a_pack_needs_no_deno(without_deno):
    submitted("7be87469/items-compared")
    assert replay(read_transcript("ada.jsonl"), loads(level_text())).stars == 3


def test_a_text_that_is_refused_after_a_win_stays_refused():
    level, home = loads(level_text()), Home(Path("home"))
    game = open_match(level, home=home)
    for text in (host("open()"), host(*ONCE)):
        game.play(moves.Write(text))
        game.play(moves.Dispatch())
    assert resume(*home.plays(), level, home).run.now.last.mistake


def test_an_old_pack_is_packed_without_deno(without_deno):
    write_pack(Path("week"), 3, {"records": "[records]\nwhen_scored = 'always'\nbest = { hours = 1 }\n"})
    assert run(["pack", "week"]) == 0
    assert open_pack("week.pack").format == 3


@pytest.mark.soak
@pytest.mark.parametrize(("format", "code"), [(3, 0), (4, 1), (6, 1)])
def test_a_later_check_is_only_a_warning_in_an_old_pack(format, code, capsys):
    write_pack(Path("week"), format, {"records": ""})
    assert run(["check", "week"]) == code
    output = "".join(capsys.readouterr())
    assert " wins: " in output
    assert ("only because the pack has an earlier format" in output) == (code == 0)


def test_a_protocol_that_was_shared_in_the_old_language_is_still_a_puzzle():
    text = STARTER.replace("open()", "if {1: 2}.values() == [2]: open()")
    assert typed_puzzle_file(loads(level_text()), text, "a friend", "Dare")["night"][0]["par"] == 1
