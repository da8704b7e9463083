"""Help closes with the keys that open it, and scrolls to both ends."""

from pathlib import Path

import pytest
from textual.containers import VerticalScroll

from tests.soak import soak
from tests.tui.app.screens.player import CampaignScreen, PlayScreen, player
from tui.app.screens.help import HelpScreen


@pytest.mark.parametrize(("keys", "opens"), [(None, "?"), soak(None, "f1"), ({"help": "f7"}, "f7")])
async def test_the_help_key_closes_the_help_and_esc_then_leaves(
    tmp_path: Path, keys: dict[str, str] | None, opens: str
) -> None:
    async with player(tmp_path, keys=keys, start="last-word") as somebody:
        await somebody.press(opens)
        assert isinstance(somebody.screen, HelpScreen)
        await somebody.press(opens)
        assert isinstance(somebody.screen, PlayScreen)
        await somebody.press("escape")
        assert isinstance(somebody.screen, CampaignScreen)


@pytest.mark.soak
async def test_home_and_end_scroll_the_help(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        await somebody.press("?")
        text = somebody.screen.query_one(VerticalScroll)
        await somebody.press("end")
        assert text.scroll_y == text.max_scroll_y > 0
        await somebody.press("home")
        assert text.scroll_y == 0
        await somebody.press("space*20")
        assert text.scroll_y == text.max_scroll_y
        assert isinstance(somebody.screen, HelpScreen)
