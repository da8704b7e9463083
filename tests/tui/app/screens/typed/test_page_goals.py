"""A page's goal is shown whole."""

from tests.tui.app.screens.player import player
from tests.tui.app.screens.typed.blank_page_helpers import screen_text


async def test_the_longest_goal_is_whole_above_the_editor(tmp_path):
    async with player(tmp_path, start="sealed-orders", size=(80, 24)) as you:
        await you.press("enter")
        assert "Obey one order, although two of the four may be traitors" in screen_text(you)
