"""The failing run of a try is saved in its transcript, and replayed instead of searched for."""

import json
import shutil

import pytest

from engine.checker.search.verdict_data import from_data
from engine.checker.world.transitions import World
from levels.course.export import best_attempt
from levels.game import saved_runs
from levels.game.moves import Dispatch, Write
from levels.game.opening import open_session, resume
from levels.store.home import Home
from levels.store.transcript import read_transcript
from levels.typed import rulings
from levels.typed.rulings import rule, tidied
from levels.typed.saved_tries import SavedTry, saved_ruling, saved_tries, text_with_result
from tests.levels.typed.samples import NAMES, page_for, text_of
from tests.levels.typed.saved_tries_helpers import result_of
from tests.levels.typed.treaty import ALL_TO_ALL, COUNTS_COPIES, LEVEL, PAGE


def played(folder, text):
    home = Home(folder)
    session = open_session(LEVEL, home=home)
    session.play(Write(text))
    session.play(Dispatch())
    home._release(file := next(iter(home.plays())))
    return file, session.run.now


def test_resuming_and_exporting_replay_the_saved_run_without_a_search(tmp_path, monkeypatch):
    file, before = played(tmp_path, COUNTS_COPIES)
    shutil.rmtree(tmp_path / "verdicts")
    monkeypatch.setattr(rulings, "_judged", lambda *_: pytest.fail("searched"))
    home = Home(tmp_path)
    assert best_attempt(LEVEL, home.plays(), home).reached[1] == 3
    after = resume(file, LEVEL, home).run.now
    assert (after.text, after.passed) == (before.text, before.passed) == (tidied(COUNTS_COPIES), 1)
    assert after.last.verdict.attack.moves == before.last.verdict.attack.moves


def test_for_earlier_releases_the_saved_run_is_a_comment(tmp_path):
    file, now = played(tmp_path, COUNTS_COPIES)
    moves = read_transcript(file).moves
    assert [sorted(each) for each in moves] == [["move", "text"], ["move"], ["move", "text"]]
    assert moves[2]["text"] != now.text
    assert rulings.without_comments(moves[2]["text"]) == rulings.without_comments(now.text)


def test_the_saved_run_of_a_starter_outlives_a_rewording_of_its_comments():
    old = "# An earlier wording.\n" + tidied(PAGE.file.page.starter).partition("\n")[2]
    moves = [{"move": "dispatch"}, {"move": "write", "text": text_with_result(rule(PAGE, old))}]
    (saved,) = saved_tries(PAGE, moves)
    assert saved.text == tidied(PAGE.file.page.starter) != old
    assert saved_ruling(PAGE, saved).verdict.attack


def test_a_large_transcript_gets_no_more_runs(tmp_path, monkeypatch):
    monkeypatch.setattr(saved_runs, "MAX_BYTES", 100)
    file, _ = played(tmp_path, COUNTS_COPIES)
    assert [each.result for each in saved_tries(PAGE, read_transcript(file).moves)] == [""]


def test_a_forged_or_damaged_result_is_ignored():
    text = tidied(COUNTS_COPIES)
    real = json.loads(result_of(rule(PAGE, text)))
    attack = real["attack"]
    assert saved_ruling(PAGE, SavedTry(0, text, json.dumps(real)))
    assert saved_ruling(PAGE, SavedTry(0, tidied(ALL_TO_ALL), json.dumps(real))) is None
    changes = [{"holds": True}, {"passed": 3}, {"passed": -1}, {"passed": 1.0}, {"attack": 3}]
    changes += (
        {"results": each} for each in ([], ["proved"] * 3, ["proved", "proved", "fails"], ["fails"] * 2)
    )
    changes += (
        {"attack": attack | each} for each in ({"moves": ["kill 9"]}, {"world": 999}, {"ending": "loop"})
    )
    for result in ("{", "[]", "null", "[" * 5_000, *(json.dumps(real | each) for each in changes)):
        assert saved_ruling(PAGE, SavedTry(0, text, result)) is None


@pytest.mark.parametrize("ending", ["violation", "quiet", "loop", "cut", "harassed"])
def test_a_run_that_stops_before_the_work_is_done_refutes_nothing(ending):
    text = tidied(ALL_TO_ALL)
    program = rulings.read(PAGE, text)
    world = World(program.within(PAGE.weathers[0].setups[0]), program.handlers)
    goal, item = world.unmet(world.initial())
    attack = {"world": 0, "narrow": False, "moves": ["event 0"], "ending": ending}
    data = {"holds": False, "states": 0, "grew": "", "passed": 0, "results": ["fails"]}
    result = json.dumps(data | {"attack": attack | {"failure": repr((goal, item.name))}})
    assert from_data(json.loads(result), [world.setup], program.handlers).attack
    assert saved_ruling(PAGE, SavedTry(0, text, result)) is None


@pytest.mark.soak
@pytest.mark.parametrize("name", [each for each in NAMES if "-wrong-" in each and "road" not in each][::9])
def test_the_runs_that_the_search_finds_are_accepted(name):
    found = rule(page := page_for(name), tidied(text_of(name)))
    again = saved_ruling(page, SavedTry(0, found.text, result_of(found)))
    assert (again.passed, again.verdict.attack.moves) == (found.passed, found.verdict.attack.moves)
