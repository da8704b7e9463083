"""Draws the board of a run of cards, without the app."""

from levels.tasks.orders import OrdersState
from tui.view.draw.body import RenderContext
from tui.view.draw.glyphs import UNICODE
from tui.view.draw.lines import plain
from tui.view.stages.scenes.orders.scene import OrdersScene


def drawn(run, size=(120, 400), cursor=None, glyphs=UNICODE, phase="writing", page=0):
    scene = OrdersScene(run.night, OrdersState(phase, run.trace.world.orders, run.trace, "refuted"), run)
    return scene.draw(RenderContext(*size, glyphs, cursor, page=page))


def board_text(run, *more, **named):
    return "\n".join(map(plain, drawn(run, *more, **named).lines))
