"""The menu of cards, as the player sees it."""

from tests.tui.stories.player import player


async def test_a_card_on_offer_is_not_also_listed_as_unfit(tmp_path):
    """Both generals have a card that reads “Decide to march”."""
    async with player(tmp_path) as you:
        await you.play("march-at-dawn")
        await you.press("a")
        menu = you.app.screen
        assert "Decide to march" in menu.options
        assert menu._others
        assert set(menu._others).isdisjoint(menu.options)
