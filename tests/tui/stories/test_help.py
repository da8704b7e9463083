"""Help closes with the keys that open it, scrolls to both ends and guards against leaving by accident."""

from pathlib import Path

import pytest
from textual.containers import VerticalScroll

from tests.soak import soak
from tests.tui.stories.player import CampaignScreen, PlayScreen, player
from tui.screens import base
from tui.screens.help import HelpScreen


@pytest.mark.parametrize(("keys", "opens"), [(None, "?"), soak(None, "f1"), ({"help": "f7"}, "f7")])
async def test_esc_right_after_closing_help_does_not_leave(
    tmp_path: Path, keys: dict[str, str] | None, opens: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(base, "_AFTER_HELP", 9)
    async with player(tmp_path, keys=keys, start="last-word") as somebody:
        await somebody.press(opens)
        assert isinstance(somebody.screen, HelpScreen)
        await somebody.press(f"{opens} escape")
        assert isinstance(somebody.screen, PlayScreen)
        assert somebody.sentence == "The help is closed. esc leaves."
        await somebody.press("escape")
        assert isinstance(somebody.screen, CampaignScreen)


async def test_esc_leaves_once_the_delay_after_help_has_passed(tmp_path: Path) -> None:
    async with player(tmp_path, start="last-word") as somebody:
        await somebody.press("? ? escape")
        assert isinstance(somebody.screen, CampaignScreen)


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
