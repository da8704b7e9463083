"""A new player goes from the title screen to the end of the exam at 80x24.

Two levels ask for code. It is pasted over the starter, and checked with a click on the footer.
"""

import re

import pytest
from textual.events import Paste
from textual.widgets import TextArea

from levels.format.campaign import shipped
from levels.format.page.page import page_of
from tests.tui.screens.attacker import break_it
from tests.tui.screens.generals.test_exam import answer
from tests.tui.screens.hands import ARROWS, Keys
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
            await press_enter(you)
        await press_enter(you)
        you.screen.query_one(TextArea).select_all()
        you.app.post_message(Paste(page.solutions[0]))
        await you.settled()
        await you.click_key("F2")
        return
    for stage in range(shipped().nights_to_win(level.id) or len(level.stages)):
        if stage:
            await you.onwards()
        assert_frame(you)
        await win_stage(you)


async def press_enter(you):
    await you.hands.run()
    await you.settled()


def assert_frame(you):
    """Orders, and below them the three panels in their order."""
    lines = you.shown().splitlines()
    [orders] = [at for at, line in enumerate(lines) if line.startswith("─ Orders ─")]
    [panels] = [
        at for at, line in enumerate(lines) if re.match(r"─ Messages .*┬ (Votes|State).*┬ Outcome ", line)
    ]
    assert 1 < orders < panels, you.shown()
    assert [you.footer[key] for key in ("enter", "space", "u", "h")] == ["run", "change", "undo", "hint"]


async def go_on(you):
    """Press enter until the next level opens, and return the text of each kind of screen on the way."""
    won, seen = level_of(you).id, {}
    for _ in range(8):
        seen[type(you.screen)] = you.shown()
        await press_enter(you)
        if level_of(you).id != won:
            return seen
    raise AssertionError(f"Enter leads to no level:\n{you.shown()}")


async def test_the_usual_keys_win_the_path_and_the_exam(tmp_path):
    assert await play_everything(tmp_path, Keys) <= {*ARROWS, "space", "enter", "tab"}


async def play_everything(home, hands):
    """Returns the keys that were pressed. Enter leads from each win to the next level, and then to the exam."""
    pressed = set()
    async with player(home) as you:
        strike, you.hands = you.strike, hands(you)
        you.strike = lambda *names: (pressed.update(names), strike(*names))[1]
        await press_enter(you)
        for id in main_path(shipped()):
            assert level_of(you).id == id
            await win(you, level_of(you))
            seen = await go_on(you)
            assert you.home.progress().won(id)
            assert (LessonEnd in seen) == (id == "your-own-lies")
        assert "Middleware" in seen[ChapterEnd]
        assert "I resign" in seen[PathEnd]
        assert any("enter the ending" in text for text in seen.values())
        await press_enter(you)
        for _ in range(10):
            await answer(you)
        assert you.screen.result.debrief.headline == "10 of 10 answers are right."
    return pressed
