"""In the campaign a player may move on from a series of cases. Homework and grading need all of it."""

import io
import json
from contextlib import suppress
from pathlib import Path

import pytest

from levels.course.homework import open_homework, select_homework
from levels.format.campaign import shipped
from levels.game import moves, practice
from levels.game.move_rules import Refused
from levels.game.opening import open_session, replay, resume
from levels.game.practice import FULL_SERIES, NO_SERIES, NOT_PASSED
from levels.game.replays import open_replay
from levels.generals.tasks.cases import Cases
from levels.store.home import Home
from levels.store.transcript import read_transcript
from tests.levels.game.practice_helpers import LEVEL, SERIES, answer
from tests.levels.stages import at_stage, win
from tests.sessions import previewed, take_hint
from tests.soak import soak_except
from tui.cli.entry import run
from tui.plain import Ended, PlainGame
from tui.view.game_board import board_of
from tui.view.results.ending import ending


def one_right(game):
    if not isinstance(game.turns.model, Cases):
        game.claim()
    answer(game)
    return game


@pytest.fixture
def home(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path / "home"))
    return Home(tmp_path / "home")


def homework(format):
    Path("week").mkdir()
    Path("week/pack.toml").write_text(f'format = {format}\nid = "week"\ntitle = "W"\norder = ["{LEVEL}"]\n')
    return open_homework("week")


def saved(home):
    (file,) = home.plays()
    return file


def graded(file, capsys):
    Path("work").mkdir()
    Path("work/ada.jsonl").write_bytes(file.read_bytes())
    capsys.readouterr()
    run(["grade", "work", "--levels", "week", "--json"])
    (result,) = map(json.loads, capsys.readouterr().out.splitlines())
    return result


@pytest.mark.parametrize("stage", soak_except(SERIES, f"{LEVEL} 1", "one-last-letter 4", "one-administrator 2"))
def test_moving_on_wins_the_stage_and_costs_the_last_star(stage):
    id, number = stage.split()
    game = one_right(at_stage(id, int(number)))
    if game.turns.model.length == 1:
        assert game.status != "playing"
        return
    assert board_of(game).stake == "Finish the series for the last star, or move on without it"
    game.play(moves.MoveOn())
    assert game.status in ("between", "won")
    assert ending(game.step).headline
    assert "in a row" not in previewed(game).why
    win(game)
    assert [star.earned for star in game.debrief.stars] == [True, True, False]
    assert game.stars[2].why == "you moved on before the end of a series"


def test_the_whole_series_earns_the_last_star():
    win(game := at_stage(LEVEL, 1))
    assert all(star.earned for star in game.stars)


def test_a_corrected_answer_is_not_enough_and_a_later_mistake_does_no_harm():
    game = at_stage(LEVEL, 1)
    assert not practice.may_move_on(game.step.position)
    with pytest.raises(Refused, match=NO_SERIES):
        game.play(moves.MoveOn())
    game.claim()
    answer(game, right=False)
    answer(game)
    with pytest.raises(Refused, match=NOT_PASSED):
        game.play(moves.MoveOn())
    game.dispatch()
    answer(game)
    passed = game.run
    game.dispatch()
    answer(game, right=False)
    game.play(moves.MoveOn())
    assert (game.status, game.run) == ("won", passed)


def test_no_star_is_promised_once_it_is_lost():
    game = at_stage(LEVEL, 1)
    take_hint(game)
    assert board_of(one_right(game)).stake == "The rest is practice: you may move on"


def test_the_move_is_saved_and_replayed(home):
    level = shipped().level(LEVEL)
    one_right(open_session(level, home=home)).play(moves.MoveOn())
    transcript = read_transcript(saved(home))
    replayed = replay(transcript, level)
    assert (replayed.line, replayed.won, replayed.stars, home.progress().stars(LEVEL)) == (0, True, 2, 2)
    assert open_replay(transcript, level).step.position.viewing.moments[-1].title == "moves on"


@pytest.mark.parametrize("format", [1, 2])
def test_homework_refuses_it_even_in_an_edited_file(home, format, capsys):
    select_homework(home, pack := homework(format))
    game = one_right(open_session(pack.level(LEVEL), home=home, student="ada"))
    home.student = "ada"
    assert not board_of(game).stake
    with pytest.raises(Refused, match=FULL_SERIES):
        game.play(moves.MoveOn())
    for recorder in list(home._recorders):
        recorder.close()
    file = saved(home)
    assert not practice.may_move_on(resume(file, pack.level(LEVEL), home).step.position)
    file.write_text(file.read_text() + '{"move":"move-on"}\n{"move":"end","won":true,"stars":2}\n')
    assert replay(read_transcript(file), shipped().level(LEVEL)).reason == FULL_SERIES
    result = graded(file, capsys)
    assert (result["verdict"], result["solved"]) == ("edited", False)


def test_a_campaign_game_that_moved_on_is_neither_exported_nor_graded_as_won(home, capsys):
    homework(1)
    one_right(open_session(shipped().level(LEVEL), home=home)).play(moves.MoveOn())
    assert run(["export", LEVEL, "-o", "mine.jsonl"]) == 1
    assert "only if you finish every series" in capsys.readouterr().err
    result = graded(saved(home), capsys)
    assert (result["verdict"], result["solved"]) == ("unfinished", False)
    assert "moved on before the end of a series" in result["reason"]


def test_plain_mode_offers_it():
    game, out = one_right(at_stage(LEVEL, 1)), io.StringIO()
    with suppress(Ended):
        PlainGame(io.StringIO("move on\n"), out, Refused).play(game)
    assert "move on (costs a star)" in " ".join(out.getvalue().split())
    assert "no star: practice, you moved on before the end of a series" in out.getvalue()
