"""What plain mode repeats, shortens and holds back. `readable/` checks the prompts of every level."""

import pytest

from levels.format.campaign import shipped
from levels.game.session import LevelSession
from tests.levels.game.predictions_helpers import level_of
from tests.tui.readable.prompts import last_screen, printed, words

pytestmark = pytest.mark.usefixtures("shared_answers")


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
