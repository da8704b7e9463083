"""The start and the end of the real first lesson."""

import pytest

from levels.format.campaign import FIRST_LESSON, shipped
from tui.app.screens.board.play import PlayScreen
from tui.app.screens.campaign.after_win import LessonEnd
from tui.app.screens.typed.blank_page import PageScreen
from tui.capture.screenshots import MemoryHome, Studio, studio


async def level_opened_by_enter(game: Studio) -> str:
    await game.pilot.press("enter")
    await game.settled()
    [board] = (each for each in game.app.screen_stack if isinstance(each, PlayScreen | PageScreen))
    assert board.session.level
    return board.session.level.id


async def test_one_key_leads_from_the_title_to_the_first_board() -> None:
    async with studio((80, 24)) as game:
        assert await level_opened_by_enter(game) == "one-last-letter"


@pytest.mark.soak
async def test_the_summary_fits_on_one_screen_and_leads_to_the_main_path() -> None:
    async with studio((80, 24), home=MemoryHome(dict.fromkeys(FIRST_LESSON, 2))) as game:
        await game.app.push_screen(LessonEnd(shipped(), FIRST_LESSON))
        text = "\n".join(line.text for line in await game.settled())
        for level in map(shipped().level, FIRST_LESSON):
            assert f"◆◆◇ {level.title} {level.recap}" in " ".join(text.split())
        assert "You earned 8 of 12 stars." in text
        assert await level_opened_by_enter(game) == "seventh-general"


async def test_the_outcome_is_hidden_until_the_letters_are_sent() -> None:
    async with studio((80, 24), start="the-fourth-general") as game:
        await game.settled()
        for shown in (False, True):
            assert any("attacks" in line.text for line in await game.settled()) == shown
            await game.pilot.press("enter")
