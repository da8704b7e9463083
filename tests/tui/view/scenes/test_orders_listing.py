"""The player's own blocks come first, and the fixed ones give way."""

from engine.checker.setup import Block
from levels.format.campaign import shipped
from levels.tasks.orders import OrdersState
from tui.view.panels.body import RenderContext
from tui.view.panels.lines import plain
from tui.view.scenes.orders.listing import Listing, place_of
from tui.view.scenes.orders.scene import OrdersScene


def shown(id, height):
    night = shipped().level(id).stages[-1].task.night
    scene = OrdersScene(night, OrdersState("writing", night.solution), None)
    return "\n".join(map(plain, scene.draw(RenderContext(80, height)).lines))


def test_fixed_blocks_give_way_before_the_players_own_are_folded():
    text = shown("three-scribes", 15)
    assert "lines)" not in text
    assert "Fixed orders" not in text
    assert "Fixed orders" in shown("three-scribes", 40)


def test_the_blamed_block_stays_open_while_the_cursor_is_in_another():
    night = shipped().level("three-scribes").stages[4].task.night
    listing = Listing(night, night.solution, editable=True, blamed=(Block("general", "REPORT"), 1))
    blocks = [each for each in night.open if each.role == "general"]
    for block in blocks:
        lines = listing.collapsed(blocks, RenderContext(39, 14, cursor=place_of(night, block, 0))).lines
        assert any("!2 Keep it." in plain(line) for line in lines)
