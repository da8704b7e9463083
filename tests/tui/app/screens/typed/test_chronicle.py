"""The level `chronicle`, played by keys."""

import pytest

from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.game.moves import Dispatch, Write
from levels.game.opening import open_session
from levels.store.home import Home
from tests.tui.app.screens.player import player
from tests.tui.app.screens.typed.blank_page_helpers import run, screen_text

RAFT = page_of(shipped().level("chronicle")).solutions[0]


@pytest.mark.soak
@pytest.mark.usefixtures("quick_pages")
async def test_raft_wins_and_two_deaths_stop_it(tmp_path):
    async with player(tmp_path, start="chronicle") as you:
        await you.press("enter f2")
        assert "× Crowd" in screen_text(you)
        await you.press("escape f8")
        assert "asks again, with the same ticket" in screen_text(you)
        await you.press("enter")
        await run(you, RAFT)
        assert "Tested, not proved" in screen_text(you)
        assert "A leader and a log" in screen_text(you)
        await you.press("d")
        assert "This protocol ◆ 4 ◆ 2 ◆ 6 16" in screen_text(you)
        assert you.home.progress().stars("chronicle") == 2
        await you.press("enter")
        assert "S3 is gone" in screen_text(you)
        await you.press("x")
        assert "You have blocked it." in screen_text(you)


@pytest.mark.soak
@pytest.mark.usefixtures("short_attacks")
async def test_one_key_brings_the_protocol_that_won_the_road(tmp_path):
    road = shipped().level("road")
    session = open_session(road, home=Home(tmp_path))
    session.play(Write(page_of(road).solutions[0]))
    session.play(Dispatch())
    async with player(tmp_path, start="chronicle") as you:
        await you.press("enter f9")
        text = you.screen.editor.text
        assert "scribe, on request(ticket, word):" in text
        assert "scribe, on REPORT(asked, held_rank, road):" in text
        assert "general," not in text
