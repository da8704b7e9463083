"""Adding lines to standing orders, and the keys that must not edit them."""

import pytest

from engine.standing_orders.setup import Block
from tests.soak import soak
from tests.tui.stories.player import player


def cards(you):
    return [line.card for line in you.match.run.now.orders[Block("leader", "start")]]


async def test_lines_go_in_the_order_typed_and_where_the_menu_shows(tmp_path):
    async with player(tmp_path, start="march-at-dawn") as you:
        await you.press("a down enter")
        assert you.footer["a"] == "add next"
        await you.press("a down*2")
        rows = [line.strip(" │") for line in you.shown().splitlines()[1:4]]
        assert rows == ["1 Decide to march", "+ 2 Decide to stay in camp", "3 If the omens are bad, stop"]
        await you.press("enter a left*3 enter")
        assert cards(you) == ["order", "march", "stay", "omens", "order"]


@pytest.mark.parametrize("size", [(80, 24), soak((60, 20)), soak((120, 36))])
async def test_the_menu_shows_settings_and_the_failure_and_cuts_no_line(tmp_path, size):
    async with player(tmp_path, size, start="pay-once") as you:
        await you.press("enter enter right")
        failure = next(y for y, line in enumerate(you.shown().splitlines()) if "The city captured" in line)
        await you.press("a")
        box = you.screen.query_one(".dialog").region
        assert (box.x, box.width) == (0, size[0])
        assert "[stop | answer DONE and stop]" in " ".join(you.shown().replace("│", "").split())
        assert box.bottom <= failure


async def test_no_number_of_spaces_for_the_animation_reaches_a_line(tmp_path):
    async with player(tmp_path, start="the-urn") as you:
        you.screen.animator.manual = True
        await you.press("enter")
        run = you.match.run
        assert "no key edits" in you.footer["any key"]
        await you.press("space space")
        assert you.says(you.screen.board.scene.cause)
        await you.press("space space")
        assert you.says("space only skips to the end")
        assert (you.match.run, you.footer["enter"]) == (run, "edit the orders")
