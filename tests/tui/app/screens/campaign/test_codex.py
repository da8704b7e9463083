"""Keyboard navigation of the codex: from the campaign, a board or a debrief, and on to a level."""

from pathlib import Path

import pytest

from levels.format.campaign import shipped
from levels.game.session import LevelSession
from tests.earlier_levels import earlier_level
from tests.levels.stages import win
from tests.tui.app.screens.player import player
from tui.app.screens.board.play import PlayScreen
from tui.app.screens.campaign.codex import CodexScreen
from tui.app.screens.campaign.screen import CampaignScreen
from tui.app.screens.help import HelpScreen
from tui.capture.screenshots import MemoryHome, studio

pytestmark = pytest.mark.usefixtures("ordered_keys")


def codex(app) -> CodexScreen:
    assert isinstance(app.screen, CodexScreen)
    return app.screen


async def test_typing_searches_and_enter_opens_a_level() -> None:
    async with studio((80, 24)) as there:
        app, pilot = there.app, there.pilot
        await pilot.press("c", *"quokka")
        assert codex(app).found == ()
        await pilot.press("enter", "down", "escape", *"locksx", "backspace")
        assert codex(app).found[0].id == "locks"
        await pilot.press("enter", "enter")
        await app.workers.wait_for_complete()
        await pilot.pause()
        assert isinstance(app.screen, PlayScreen)
        assert app.screen.session.level.id == "granary-key"


@pytest.mark.soak
async def test_escape_leaves_the_levels_then_the_search_then_the_codex() -> None:
    async with studio((80, 24)) as there:
        app, pilot = there.app, there.pilot
        await pilot.press("c", *"paxos", "right")
        assert codex(app).level == 0
        await pilot.press("escape")
        assert (codex(app).level, codex(app).words) == (None, "paxos")
        await pilot.press("escape")
        assert codex(app).words == ""
        assert codex(app).found[codex(app).cursor].id == "paxos"
        await pilot.press("escape")
        assert isinstance(app.screen, CampaignScreen)


@pytest.mark.parametrize(("level", "entry"), [("the-receipt", "remote-calls"), ("exam-17", "take-home")])
async def test_the_help_leads_from_a_board_to_its_entry_and_back(
    tmp_path: Path, level: str, entry: str
) -> None:
    async with player(tmp_path, start=level) as there:
        app, pilot = there.app, there.pilot
        await there.settled()
        await there.begin()
        board = app.screen
        assert isinstance(board, PlayScreen)
        await pilot.press("question_mark")
        assert isinstance(app.screen, HelpScreen)
        await pilot.press("c")
        assert codex(app).found[codex(app).cursor].id == entry
        await pilot.press("escape")
        assert app.screen is board


@pytest.mark.soak
async def test_won_level_shows_its_idea() -> None:
    async with studio((120, 36), home=MemoryHome({"two-emperors": 2})) as there:
        await there.pilot.press("c", *"detector")
        page = codex(there.app).page
        assert page is not None
        assert page.theorem
        assert page.levels[0].idea


@pytest.mark.soak
async def test_click_shows_an_entry_and_double_click_opens_a_level() -> None:
    async with studio((80, 24)) as there:
        app, pilot = there.app, there.pilot
        await pilot.press("c")
        await pilot.pause()
        await pilot.click("#entries", offset=(5, 4))
        assert codex(app).found[codex(app).cursor].id == "failure-detectors"
        await pilot.pause()
        row = codex(app)._level_rows[0]
        await pilot.click("#text", offset=(6, row))
        assert codex(app).level == 0
        await pilot.click("#text", offset=(6, row))
        await app.workers.wait_for_complete()
        await pilot.pause()
        assert isinstance(app.screen, PlayScreen)


@pytest.mark.soak
async def test_the_palette_of_a_board_opens_its_entry() -> None:
    async with studio((80, 24)) as there:
        there.app.start_level("last-word")
        await there.app.workers.wait_for_complete()
        await there.pilot.pause()
        await there.pilot.press("ctrl+p", *"codex")
        await there.pilot.pause(0.3)
        await there.pilot.press("enter")
        await there.pilot.pause()
        assert codex(there.app).found[codex(there.app).cursor].id == "two-generals"


@pytest.mark.soak
async def test_codex_opens_the_entry_for_the_focused_panel(tmp_path: Path) -> None:
    async with player(tmp_path, level=earlier_level("last-word")) as there:
        app, pilot = there.app, there.pilot
        await there.begin()
        board = app.screen
        assert isinstance(board, PlayScreen)
        for page, entry in (("scene", "two-generals"), ("knowledge", "common-knowledge")):
            await there.open(page)
            await pilot.press("question_mark", "c")
            assert codex(app).found[codex(app).cursor].id == entry
            await pilot.press("escape")


@pytest.mark.soak
async def test_the_help_leads_from_a_debrief_to_its_entry() -> None:
    session = LevelSession(shipped().level("another-round"))
    win(session)
    async with studio((80, 24)) as there:
        there.app.show_board(session)
        await there.pilot.pause()
        await there.pilot.press("question_mark", "c")
        assert codex(there.app).found[codex(there.app).cursor].id == "oral-messages"


@pytest.mark.soak
async def test_the_result_of_ballot_after_ballot_leads_to_the_proof_in_the_codex(tmp_path):
    async with player(tmp_path, start="ballot-after-ballot") as you:
        win(you.session)
        you.screen.redraw()
        await you.settled()
        assert "open the help, and from there the codex" in you.session.level.text.won
        assert you.says("? help")
        await you.press("?")
        assert you.says("c opens the codex: FLP")
        await you.press("c")
        assert you.says("Some start is bivalent")
