"""The player's own blocks come first, and the fixed ones give way."""

from levels.format.campaign import shipped
from levels.tasks.orders import OrdersState
from tui.view.panels.body import RenderContext
from tui.view.panels.lines import plain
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
