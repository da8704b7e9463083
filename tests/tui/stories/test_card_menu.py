"""Adding lines to standing orders, and the keys that must not edit them."""

import re

import pytest

from engine.standing_orders.setup import Block
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from tests.soak import soak
from tests.tui.stories.player import player
from tui.view.panels.body import RenderContext
from tui.view.panels.lines import plain
from tui.view.scenes.orders.listing import Listing


def cards(you):
    return [line.card for line in you.match.run.now.orders[Block("leader", "start")]]


async def test_lines_go_in_the_order_typed_and_where_the_menu_shows(tmp_path):
    async with player(tmp_path, start="march-at-dawn") as you:
        await you.press("a left down enter")
        await you.press("a down*2")
        rows = [line.strip(" │") for line in you.shown().splitlines()[1:4]]
        assert rows == ["1 Decide to march", "+ 2 Decide to stay in camp", "3 If the omens are bad, stop"]
        await you.press("enter a left*3 enter")
        assert cards(you) == ["order", "march", "stay", "omens", "order"]


async def test_the_menu_lists_the_whole_hand_and_no_stray_key_adds_a_line_or_leaves(tmp_path):
    async with player(tmp_path, start="pay-once") as you:
        board, orders = you.screen, you.match.run.now.orders
        await you.press("x a")
        assert "Remember that I have paid" in you.shown()
        assert "Remember that I have paid" not in you.screen.options
        await you.press("escape escape")
        assert you.screen is board
        assert "+ add a line with a" in you.shown()
        await you.press("enter")
        assert you.screen is board
        assert you.match.run.now.trace.world.orders == orders | {Block("client", "start"): ()}


def test_a_long_block_has_a_space_after_each_number():
    night = nights_of(shipped().level("pay-once"))[0]
    block = night.open[0]
    listing = Listing(night, {block: night.offered(block)[:1] * 12})
    assert plain(listing.draw([block], RenderContext(60, 20)).lines[12]).startswith("  12 Send")


@pytest.mark.parametrize("size", [(80, 24), soak((60, 20)), soak((120, 36))])
async def test_the_menu_shows_settings_and_the_failure_and_cuts_no_line(tmp_path, size):
    async with player(tmp_path, size, start="pay-once") as you:
        await you.press("enter enter right")
        failure = next(y for y, line in enumerate(you.shown().splitlines()) if "The city captured" in line)
        await you.press("a")
        box = you.screen.query_one(".dialog").region
        assert (box.x, box.width) == (0, size[0])
        assert "[stop | answer DONE and stop]" in " ".join(re.sub("[│▁-█]", "", you.shown()).split())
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
