"""The information needed for a bet is shown beside it, even on a small screen."""

from pathlib import Path

import pytest
from textual.widgets import Static

from tests.earlier_levels import earlier_level, earlier_pack
from tests.tui.app.screens.player import BriefingScreen, PlayScreen, player
from tui.app.widgets.choice_list import Choices
from tui.view.game_board import bet_panel


@pytest.mark.parametrize("id", ["live-with-it", "spot-the-mutant"])
async def test_briefing_fits_without_scrolling(tmp_path: Path, id: str) -> None:
    async with player(tmp_path, level=earlier_level(id)) as reader:
        await reader.settled()
        assert isinstance(reader.screen, BriefingScreen)
        assert "read on" not in reader.footer.values()
        page = reader.screen.query_one("#page").region
        for part in ("#text", "#figure", "#question", "#bet"):
            assert page.contains_region(reader.screen.query_one(part).region), part
        panel = bet_panel(reader.session)
        assert panel is not None
        shown = str(reader.screen.query_one("#figure", Static).content)
        rows = panel.body.text()
        last = rows[-1] if isinstance(rows[-1], str) else rows[-1].rows[-1][0]
        assert last in shown


@pytest.mark.soak
async def test_a_bet_is_placed_with_the_mouse_and_survives_a_restart(tmp_path: Path) -> None:
    pack = earlier_pack("retreat-to-be-safe")
    async with player(tmp_path, pack=pack, lesson=(), start="retreat-to-be-safe") as traitor:
        assert isinstance(traitor.screen, BriefingScreen)
        await traitor.pilot.click(Choices, offset=(6, 1))
        await traitor.click_key("enter")
        assert isinstance(traitor.screen, PlayScreen)
    async with player(tmp_path, pack=pack, lesson=()) as again:
        await again.press("g")
        assert again.session.bet_made == "only from a lieutenant's"
