"""Stars and feedback come when the player can use them, and nothing gives the answer away."""

import io
import re
from contextlib import suppress

import pytest

from levels.format.campaign import shipped
from levels.game import moves, par
from levels.game.move_rules import Refused
from levels.game.opening import open_session, replay
from levels.game.session import LevelSession
from levels.store.home import Home
from levels.store.transcript import read_transcript
from tests.levels.stages import at_stage, win
from tests.tui.app.screens.board.timely_feedback_helpers import show
from tests.tui.app.screens.player import player
from tui.plain import Ended, PlainGame
from tui.view.game_board import board_of
from tui.web.page.buttons import buttons_of

LEVELS = [level for level in map(shipped().level, shipped().ids) if not level.has_nights]


def win_dearly(game):
    """Win the first stage of the-directory above par."""
    game.set(0, "1")
    game.dispatch()
    return game


def stake_after_a_move(game):
    game.set(0, game.batch[0].options[-1].label)
    return board_of(game).stake


@pytest.mark.soak
async def test_a_prediction_is_answered_when_its_stage_is_won(tmp_path):
    async with player(tmp_path, start="last-word") as you:
        await you.press("x enter enter 1 enter c enter x enter")
        assert you.says("Stage 2 of 3 won")
        assert you.says("Who could end up marching alone? You predicted “Belisarius”; the answer is “Narses”.")
        await you.skip_to_result()
        assert you.says("V I C T O R Y")
        assert not you.says("predict")


@pytest.mark.soak
def test_every_stage_with_a_par_says_what_earns_the_star_without_giving_a_hidden_one_away():
    for level in LEVELS:
        position = LevelSession(level).step.position.updated(changed=True)
        for stage in level.stages:
            text = par.stake(position, stage)
            assert "star" in text or stage.goal.par is None, level.id
            if stage.claim or stage.goal.name == "plan":
                assert not re.search(r"\d", text), level.id
    assert stake_after_a_move(at_stage("the-bridge", 1)) == "The best possible, 2 faults, earns a star"
    assert stake_after_a_move(at_stage("echo-ready", 1)) == stake_after_a_move(at_stage("echo-ready", 2))


async def test_a_missed_par_is_reported_at_once_and_the_stage_can_be_tried_again(tmp_path):
    level, home = shipped().level("the-directory"), Home(tmp_path / "games")
    game = win_dearly(open_session(level, home=home))
    async with player(tmp_path) as you:
        await show(you, game)
        assert you.says("You used 27 lookups, but 21 are enough.")
        assert you.footer["R"] == "retry for the star"
        await you.press("R")
        assert (game.status, game.stage, game.spent_by_stage) == ("playing", 0, ())
    win(game)
    (file,) = home.plays()
    replayed = replay(read_transcript(file), level)
    assert (replayed.line, replayed.stars) == (0, 3)
    assert [score.spent for score in replayed.scores] == [(21,), (21, 13)]


def test_no_retry_is_offered_in_homework_and_no_star_is_promised_once_it_is_lost():
    game = win_dearly(LevelSession(shipped().level("the-directory").as_homework()))
    assert par.missed(game.step.position)
    assert not par.retry_helps(game.step.position)
    game.next_stage()
    assert stake_after_a_move(game) == ""
    with pytest.raises(Refused, match="above par"):
        game.play(moves.Retry())


@pytest.mark.parametrize(("scripted", "stage"), [(False, 0), (True, 1)])
def test_plain_mode_offers_the_retry_except_to_a_script(scripted, stage):
    game, out = win_dearly(at_stage("the-directory", 1)), io.StringIO()
    lines = io.StringIO("retry\n")
    lines.isatty = lambda: not scripted
    plain = PlainGame(lines, out, Refused)
    with suppress(Ended):
        plain.play(game)
    assert "You used 27 lookups, but 21 are enough." in out.getvalue()
    assert (game.status, game.stage) == ("playing", stage)


def test_the_first_hint_says_more_than_the_free_text_after_a_failure():
    """The oracle's first hint only names a general, or repeats why a plan failed."""

    def words(text):
        return set(re.findall(r"[a-z]{4,}", text.lower()))

    for level in LEVELS:
        for number, stage in enumerate(level.stages):
            hints, free = level.hints_for(number), (stage.text and stage.text.lost) or level.text.lost or ""
            assert hints or (stage.task and stage.task.kind != "plan"), (level.id, number + 1)
            assert not hints or len(words(hints[0].text) - words(free)) >= 3, (level.id, number + 1)


@pytest.mark.soak
@pytest.mark.parametrize(("id", "stage"), [("echo-ready", 2), ("crashed-or-slow", 1)])
async def test_the_claim_is_offered_only_after_a_failed_try(tmp_path, id, stage):
    async with player(tmp_path) as you:
        await show(you, at_stage(id, stage))
        assert "i" not in {*you.footer, *dict(buttons_of(you.app).actions)}
        for _ in range(9):
            if not you.says("Not yet"):
                await you.press("enter")
        assert "i" in you.footer.keys() & dict(buttons_of(you.app).actions).keys()
