"""Behaviour shared by all screens: Home and End, and dialog keys."""

from pathlib import Path

import pytest

from tests.tui.app.screens.player import player
from tui.app.widgets.clickable_footer import KeyLine


@pytest.mark.soak
async def test_home_and_end_jump_to_the_ends_of_every_list(tmp_path: Path) -> None:
    async with player(tmp_path) as someone:
        road = someone.screen.road
        await someone.press("end")
        assert road.cursor == len(road.ids) - 1
        await someone.press("home")
        assert road.cursor == 0

        await someone.press("w f end")
        form = someone.screen
        assert form.desk.protocol == form.names[-1]
        await someone.press("home")
        assert form.desk.protocol == form.names[0]
        await someone.press("tab end")
        assert form.desk.here.kind == "begin"
        await someone.press("escape end")
        assert someone.screen.selected == someone.screen.ids[-1]
        await someone.press("escape")

        await someone.play("post-office")
        lines = list(someone.panel.choices)
        for key, cursor in (("end", lines[-1]), ("home", lines[0])):
            await someone.press(key)
            assert someone.panel.cursor == cursor


async def test_footer_shows_the_same_keys_as_the_dialog(tmp_path: Path) -> None:
    async with player(tmp_path, start="hold-the-line") as someone:
        await someone.begin()
        await someone.press("d")
        under = someone.app.screen_stack[-2].query_one(KeyLine)
        assert under._keys[0] == someone.screen.key_hints()[0] == ("enter", "close")
        await someone.press("enter")
        assert under.screen.is_current
