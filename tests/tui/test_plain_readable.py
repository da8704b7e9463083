"""Plain mode tells what the screen tells: at each stage's first prompt, after a failed try, and on the way."""

import io
import re
from contextlib import suppress

import pytest

from levels.format.campaign import shipped
from levels.session.level_session import LevelSession
from levels.session.move_rules import Refused
from tests.levels.page.ids import ON_A_BOARD
from tests.levels.session.test_predictions import level_of
from tests.soak import soak_except
from tests.tui.keyboard_input import Typed
from tests.tui.readable.checks import FORECASTS
from tests.tui.readable.moments import steps
from tui.plain import Ended, PlainGame
from tui.plain._words import with_words
from tui.view.ending import ending
from tui.view.game_board import board_of

pytestmark = pytest.mark.usefixtures("shared_answers")

SCREEN_TALK = re.compile(r"\b((?<!archer is out of )arrows?|arrow keys|cursor|space|press)\b", re.IGNORECASE)
TWO_NUMBERS = re.compile(r"^ +\d+  \d+ [A-Z]", re.MULTILINE)


def printed(session, *lines):
    out = io.StringIO()
    with suppress(Ended):
        PlainGame(Typed("".join(f"{line}\n" for line in lines)), out, Refused).play(session)
    return out.getvalue()


def words(text):
    return " ".join(with_words(text).split())


def last_screen(out):
    """What a terminal of 80x24 shows at the last prompt."""
    rows = [line[at : at + 80] for line in out.splitlines() for at in range(0, len(line) or 1, 80)]
    return words(" ".join(rows[-24:]))


@pytest.mark.parametrize("id", soak_except(ON_A_BOARD, "retreat-to-be-safe", "the-receipt", "columns-of-truth"))
def test_every_prompt_has_the_story_the_goal_and_the_rule_but_no_verdict(id):
    session = LevelSession(shipped().level(id))
    moments = dict(steps(session))
    for name, step in moments.items():
        if name.endswith("won"):
            continue
        session.commit(step)
        board, out = board_of(step), printed(session)
        screen, scene = last_screen(out), board.scene
        assert not SCREEN_TALK.search(out), name
        assert not TWO_NUMBERS.search(out), name
        if step.position.status == "lost":
            assert words(ending(step).headline) in screen, name
            continue
        attacks = session.level.has_nights and session.run.now.phase == "attacking"
        attacks = attacks and not session.run.model.night.attack_wins
        goal = "Break these orders" if attacks else step.position.snapshot.sentence
        assert words(f"Goal: {goal}") in screen, name
        assert words(f"Rule: {board.rules}" if board.rules else "") in screen, name
        if step.feedback:
            assert words(scene.status(step.feedback) if scene else step.feedback) in screen, name
            continue
        assert words((scene and scene.story) or board.story) in screen, name
        assert not FORECASTS.search(out), name
        won = ending(moments[f"{name.partition(',')[0]}, won"]).headline
        assert words(won) not in words(out), name


def test_the_goal_and_the_rule_are_repeated_only_once_they_have_scrolled_off():
    level = shipped().level("retreat-to-be-safe")
    for count in range(12):
        screen = last_screen(printed(LevelSession(level), *["undo"] * count))
        assert (screen.count("Goal: "), screen.count("Rule: ")) == (1, 1)


def test_a_win_is_short_and_more_prints_the_rest():
    level = shipped().level("the-order")
    short, long = (printed(LevelSession(level), "a", "decide", *more) for more in ((), ("more",)))
    assert len(short[short.index("Won. ") :].splitlines()) <= 12
    assert words(level.theorem) not in words(short)
    assert words(level.theorem) in words(long)


def test_a_letter_keeps_its_number_in_the_menu():
    session = LevelSession(shipped().level("written-in-pencil"))
    out = printed(session, "5", "5", "6")
    assert [fault.line for fault in session.run.now.mishaps] == [5, 6]
    assert "That is not one of the choices: 1 to 4, 6 to " in out


@pytest.mark.parametrize("after", ["first-change", "first-try"])
def test_a_prediction_waits_for_the_first_submission(after):
    session = LevelSession(level_of("retreat-to-be-safe", after=after))
    assert "Predict:" not in printed(session, "2", "go", "2")
    assert session.step.position.changed
    assert "Predict: Will it rain?" in printed(session, "1", "go", "back")
