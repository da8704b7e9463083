"""A new player goes from the title screen to the end of the exam, with keys alone, at 80x24."""

import pytest

from levels.format.campaign import shipped
from levels.format.page.page import page_of
from tests.tui.screens.attacker import break_it
from tests.tui.screens.generals.test_exam import answer
from tests.tui.screens.pages.test_blank_page import run
from tests.tui.screens.player import player
from tests.tui.screens.reference_keys import win_stage
from tui.screens.campaign.chapter_end import ChapterEnd
from tui.screens.campaign.lesson_end import LessonEnd
from tui.screens.campaign.path_end import PathEnd
from tui.view.campaign.cards import main_path

pytestmark = pytest.mark.usefixtures("shared_answers", "quick_pages")


def level_of(you):
    """The level that is open, perhaps under a dialog or a replay."""
    return next(each.match.level for each in you.app.screen_stack if getattr(each, "match", None))


async def win(you, level):
    if level.is_page:
        page = page_of(level)
        if page.target:
            await break_it(you)
            await you.press("enter")
        await you.press("enter")
        await run(you, page.solutions[0])
        return
    for stage in range(shipped().nights_to_win(level.id) or len(level.stages)):
        if stage:
            await you.onwards()
        await win_stage(you)


async def go_on(you):
    """Press enter until the next level opens, and return the text of each kind of screen on the way."""
    won, seen = level_of(you).id, {}
    for _ in range(8):
        seen[type(you.screen)] = you.shown()
        await you.press("enter")
        if level_of(you).id != won:
            return seen
    raise AssertionError(f"Enter leads to no level:\n{you.shown()}")


async def test_enter_leads_from_each_win_to_the_next_level_and_then_to_the_exam(tmp_path):
    async with player(tmp_path) as you:
        await you.press("enter")
        for id in main_path(shipped()):
            assert level_of(you).id == id
            await win(you, level_of(you))
            seen = await go_on(you)
            assert you.home.progress().won(id)
            assert (LessonEnd in seen) == (id == "your-own-lies")
        assert "Middleware" in seen[ChapterEnd]
        assert "I resign" in seen[PathEnd]
        assert any("enter the ending" in text for text in seen.values())
        await you.begin()
        for _ in range(10):
            await answer(you)
        assert you.screen.result.debrief.headline == "10 of 10 answers are right."
