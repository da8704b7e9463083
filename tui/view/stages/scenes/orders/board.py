"""Gives the keys of a level of cards the board behind its scene, which has no public name for it."""

from tui.view.board.cards.board import CardsBoard
from tui.view.stages.scenes.orders.scene import OrdersScene


def board_in(scene: OrdersScene) -> CardsBoard:
    return scene._board
