"""Lets the player pin or hide the variables on a board. The choices last until the game is closed."""

from collections.abc import Callable, Sequence
from typing import Any, Final
from weakref import WeakKeyDictionary

from textual.app import App

from tui.app.screens.base import GameScreen
from tui.app.screens.menu import Menu
from tui.app.widgets.choice_list import Choices
from tui.view.debugger.board.board import ProtocolBoard
from tui.view.debugger.board.pins import Pins, cycle

_PINS: Final = WeakKeyDictionary[App[Any], dict[str, Pins]]()


def pins_of(app: App[Any], level: str) -> Pins:
    """The variables that the player has pinned or hidden in a level. All of its boards share them."""
    return _PINS.setdefault(app, {}).setdefault(level, {})


class PinMenu(Menu):
    def __init__(self, names: Sequence[str], pins: Pins) -> None:
        self._names, self._pins = names, pins
        super().__init__("Variables", self._texts(), "")
        self.KEYS = (("enter", "pin, hide or reset"), ("up down", "choose"), ("esc", "close"))

    def _texts(self) -> tuple[str, ...]:
        size = max(map(len, self._names))
        return tuple(f"{name:<{size}}  {self._pins.get(name, 'automatic'):<9}" for name in self._names)

    def action_choose(self) -> None:
        choices = self.query_one(Choices)
        cycle(self._pins, self._names[choices.cursor])
        choices.options = self.options = self._texts()
        choices.draw()


def choose_pins(screen: GameScreen, board: ProtocolBoard, redraw: Callable[[], object]) -> None:
    def closed(_: int | None) -> None:
        redraw()

    if board.variable_names:
        screen.app.push_screen(PinMenu(board.variable_names, board.pins), closed)
    else:
        screen.announce("This protocol has no variables.")
