"""A won page opens without a search, until an update may have changed the judge."""

import json
import shutil

import pytest

from engine.judge import driver
from engine.oracle.question import SearchLimits
from levels.course.export import best_attempt
from levels.game.best_scores import Best, best_scores
from levels.game.moves import Dispatch, Write
from levels.game.opening import open_session, replay
from levels.store import verdict_cache
from levels.store.home import Home
from levels.store.transcript import read_transcript
from levels.typed import rulings
from tests.small_pages import ALWAYS_LIGHTS, RIGHT, blank_page

pytestmark = pytest.mark.slow

LEVEL = blank_page()


@pytest.fixture(scope="module")
def won_folder(tmp_path_factory):
    home = Home(tmp_path_factory.mktemp("won"))
    game = open_session(LEVEL, home=home)
    for text in (ALWAYS_LIGHTS, RIGHT):
        game.play(Write(text))
        game.play(Dispatch())
    home._release(*home.plays())
    return home.path


@pytest.fixture
def home(won_folder, tmp_path):
    return Home(shutil.copytree(won_folder, tmp_path / "home"))


@pytest.fixture
def searches(monkeypatch):
    """The searches since the game was started again."""
    made = []
    monkeypatch.setattr(rulings, "_searched", {})
    monkeypatch.setattr(rulings, "check", lambda *asked: made.append(asked) or driver.check(*asked))
    return made


def update(monkeypatch, searches):
    monkeypatch.setattr(verdict_cache, "engine_digest", lambda: "newer")
    rulings._searched.clear()
    searches.clear()


def test_a_won_page_and_its_scores_need_no_search(home, searches):
    best = best_scores(LEVEL, home.plays(), home.verdicts, SearchLimits(stop=lambda: True))
    assert best == Best({"letters": 2}, "proved", "proved for 2 inputs")
    game = open_session(LEVEL, home=home)
    assert (game.status, game.run.now.last.scores, searches) == ("won", {"letters": 2}, [])


def test_without_a_cache_only_the_win_is_searched_and_only_once(home, searches):
    shutil.rmtree(home.path / "verdicts")
    assert open_session(LEVEL, home=home).status == "won"
    rulings._searched.clear()
    assert best_scores(LEVEL, home.plays(), home.verdicts)
    assert len(searches) == 1


def test_after_an_update_the_win_is_judged_again(home, searches, monkeypatch):
    update(monkeypatch, searches)
    assert open_session(LEVEL, home=home).status == "won"
    assert len(searches) == 1


def replace_the_winner(home):
    (file,) = home.plays()
    right, wrong = (json.dumps(each.strip())[1:-1] for each in (RIGHT, ALWAYS_LIGHTS))
    file.write_text(file.read_text(encoding="utf-8").replace(right, wrong), encoding="utf-8")
    return file


def test_an_edited_game_is_not_won(home):
    replace_the_winner(home)
    assert best_scores(LEVEL, home.plays(), home.verdicts) is None
    assert open_session(LEVEL, home=home).status != "won"


def test_an_edited_cache_earns_no_mark(home, searches, monkeypatch):
    file, verdicts = replace_the_winner(home), list((home.path / "verdicts").iterdir())
    (win,) = (each.read_bytes() for each in verdicts if json.loads(each.read_bytes())["holds"])
    for each in verdicts:
        each.write_bytes(win)
    assert open_session(LEVEL, home=home).status == "won"
    assert not replay(read_transcript(file), LEVEL).won
    update(monkeypatch, searches)
    assert not best_attempt(LEVEL, home.plays(), home).won
