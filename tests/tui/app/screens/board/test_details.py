"""The details of a result, and what the traitor among three generals sees of his own lies."""

from tests.tui.app.screens.player import player


async def test_escape_closes_the_details_of_a_loss_and_stays_in_the_level(tmp_path):
    async with player(tmp_path, start="one-last-letter") as you:
        await you.press("enter")
        screen = you.screen
        await you.press("d")
        assert screen.result.page == 1
        await you.press("escape")
        assert you.screen is screen
        assert (screen.result.page, you.session.status) == (0, "lost")
