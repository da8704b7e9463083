"""Draws the board of a run of cards, without the app."""

from levels.cards.task import OrdersState
from tui.view.cards.board import CardsBoard
from tui.view.cards.scene import cards_scene
from tui.view.draw.body import RenderContext
from tui.view.draw.glyphs import UNICODE
from tui.view.draw.lines import plain


def scene_for(night, now, run):
    return cards_scene(
        CardsBoard(night, now, (run,) if run else (), now.phase != "attacking" or bool(now.news))
    )


def drawn(run, size=(120, 400), cursor=None, glyphs=UNICODE, phase="writing", page=0):
    scene = scene_for(run.night, OrdersState(phase, run.trace.world.handlers, run.trace, "refuted"), run)
    return scene.draw(RenderContext(*size, glyphs, cursor, page=page))


def board_text(run, *more, **named):
    return "\n".join(map(plain, drawn(run, *more, **named).lines))
