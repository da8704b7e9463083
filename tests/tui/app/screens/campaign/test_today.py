"""The question of the day, in the campaign and in plain mode."""

from datetime import date
from pathlib import Path

import pytest

from levels.format.campaign import shipped
from levels.format.exam_file import today_id
from levels.game.today import today
from tests.tui.app.screens.board.exam_helpers import asks
from tests.tui.app.screens.plain_helpers import typed
from tests.tui.app.screens.player import BriefingScreen, CampaignScreen, PlayScreen, player
from tests.tui.app.screens.reference_keys import choose, win_stage
from tui.app.screens.friend import ToFriend
from tui.cli.entry import run
from tui.view.game_board import board_of


@pytest.mark.soak
async def test_the_question_is_asked_once_and_the_result_can_be_pasted(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("levels.game.today.today", lambda: date(2027, 1, 4))
    async with player(tmp_path) as student:
        assert "today" not in student.screen.inactive_commands()
        await student.press("t")
        assert isinstance(student.screen, BriefingScreen)
        await student.press("enter space")
        # The game ends at once, the window is closed.
    async with player(tmp_path) as student:
        await student.press("t")
        assert isinstance(student.screen, PlayScreen)
        assert student.session.drafts
        for place, (right, _) in enumerate(asks(student)):
            await choose(student, place, student.session.batch[place].options[right].label)
        await student.press("enter")
        assert student.is_over
        assert "5 of 5 are right." in student.shown()
        await student.press("R")
        assert student.sentence == "You can answer this only once."
        await student.press("f")
        assert student.app.clipboard == "Strategikon, 4 January 2027: [+++++]"
        await student.press("enter*2")
        assert isinstance(student.screen, CampaignScreen)
        await student.press("t")
        assert isinstance(student.screen, ToFriend)
        assert "[+++++]" in student.shown()


def test_question_is_asked_in_plain_mode(tmp_path: Path) -> None:
    level = shipped().level(today_id(today()))
    told = typed(tmp_path, lines="today\nquit\n")
    # At the weekend it is a level of the campaign, which has its own title.
    chapter = "Question of the day: " if today().weekday() >= 5 else ""
    assert f"\n> {chapter}{level.title}\n" in told


@pytest.mark.soak
async def test_weekend_question_is_a_short_level(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("levels.game.today.today", lambda: date(2027, 1, 2))
    async with player(tmp_path) as student:
        await student.press("t")
        assert "Question of the day" in board_of(student.session).header.chapter
        await win_stage(student)
        assert student.is_over
        await student.press("f")
        assert student.app.clipboard == "Strategikon, 2 January 2027: [+++]"


@pytest.mark.parametrize("command", ["play", "present"])
def test_future_questions_are_refused(command: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert run([command, "today-9000-01-02", "--plain"]) == 2
    told = "strategikon: the question for 2 January 9000 cannot be played before that day\n"
    assert capsys.readouterr() == ("", told)
