"""The player's own blocks come first, and the fixed ones give way."""

from engine.checker.setup import Block
from levels.format.campaign import shipped
from levels.tasks.orders import OrdersState
from tui.view.panels.body import RenderContext
from tui.view.panels.lines import plain
from tui.view.scenes.orders.listing import Listing, place_of
from tui.view.scenes.orders.run import Run
from tui.view.scenes.orders.scene import OrdersScene


def shown(id, height):
    night = shipped().level(id).stages[-1].task.night
    scene = OrdersScene(night, OrdersState("writing", night.solution), None)
    return "\n".join(map(plain, scene.draw(RenderContext(80, height)).lines))


def test_fixed_blocks_give_way_before_the_players_own_are_folded():
    text = shown("three-scribes", 15)
    assert "lines)" not in text
    assert "fixed blocks not shown" in text
    assert "Fixed orders" in shown("three-scribes", 40)


def test_the_blamed_block_stays_open_while_the_cursor_is_in_another():
    night = shipped().level("three-scribes").stages[4].task.night
    listing = Listing(night, night.solution, editable=True, blamed=(Block("general", "REPORT"), 1))
    blocks = [each for each in night.open if each.role == "general"]
    for block in blocks:
        lines = listing.collapsed(blocks, RenderContext(39, 14, cursor=place_of(night, block, 0))).lines
        assert any("!2 Keep it." in plain(line) for line in lines)


def test_two_groups_of_fixed_blocks_have_different_titles():
    night = shipped().level("granary-key").stages[3].task.night
    scene = OrdersScene(night, OrdersState("writing", night.solution), None)
    titles = set()
    for height in range(14, 40):
        text = "\n".join(map(plain, scene.draw(RenderContext(120, height)).lines))
        titles.add((text.count("Fixed orders"), text.count("More fixed orders")))
    assert (1, 1) in titles
    assert titles <= {(0, 0), (1, 0), (1, 1)}


def test_the_story_stays_below_the_orders_once_a_run_has_replaced_it():
    night = shipped().level("march-at-dawn").stages[5].task.night
    attack = night.verdict(night.wrong["no head start"]).attack
    room = RenderContext(80, 17, cursor=place_of(night, night.open[0], 0))
    for run in (None, Run(night, attack)):
        scene = OrdersScene(night, OrdersState("writing", night.solution, run and attack), run)
        text = " ".join(" ".join(map(plain, scene.draw(room).lines)).split())
        assert (night.story in text) == (run is not None)
