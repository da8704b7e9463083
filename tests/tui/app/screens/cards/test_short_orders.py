"""The stars of a level of cards, on the screen."""

import pytest

from levels.store.progress import Progress
from tests.levels.game.short_orders_helpers import write_long_orders
from tests.tui.app.screens.player import player
from tui.view.campaign import summaries

pytestmark = pytest.mark.usefixtures("shared_answers")


async def win_with_long_orders(you):
    await you.play("urn")
    write_long_orders(you.session)
    you.screen.redraw()
    await you.press("enter")


async def delete_the_extra_line(you):
    await you.press("end up x enter")


@pytest.mark.soak
async def test_a_won_night_invites_shorter_orders(tmp_path):
    async with player(tmp_path) as you:
        await win_with_long_orders(you)
        assert you.says("Can you win it with 4 lines instead of 5, for a star?")
        assert "for a star?" in you.screen.result.pages[0].text()[-1]
        assert you.footer["R"] == "shorten the orders"
        await you.press("R")
        assert you.says("You won with 5 lines. Can you do it with 4?")
        await delete_the_extra_line(you)
        assert you.says("Stage 1 of 4 won: 4 lines, as short as the best known")
        assert "R" not in you.footer


@pytest.mark.soak
async def test_the_victory_leads_back_to_the_long_night_alone(tmp_path):
    async with player(tmp_path) as you:
        await win_with_long_orders(you)
        await you.skip_to_result()
        assert you.says("Can you win stage 1 with 4 lines instead of 5, for a star?")
        assert not you.says("You missed")
        assert you.says("missed: short orders")
        assert (you.stars, you.footer["R"]) == (2, "shorten stage 1")
        await you.press("R")
        assert you.session.stage == 0
        await delete_the_extra_line(you)
        assert you.stars == you.home.progress().stars("urn") == 3


@pytest.mark.soak
async def test_only_the_hint_that_gives_a_move_asks_first(tmp_path):
    async with player(tmp_path) as you:
        await you.play("urn")
        for _ in range(2):
            await you.press("h")
            assert you.says("This hint is free.")
            await you.press("escape")
        await you.press("h")
        assert you.says("The next hint may give you a move")


@pytest.mark.soak
def test_the_lessons_total_counts_the_stars_of_a_retired_level(monkeypatch):
    monkeypatch.setattr(type(summaries.shipped()), "versions", lambda _, id: (id, f"old-{id}"))
    progress = Progress(_stars={"a": 1, "old-a": 3, "old-b": 2})
    assert summaries.total_stars(("a", "b"), progress) == "You earned 5 of 6 stars."
