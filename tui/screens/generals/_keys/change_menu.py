"""The menu that opens on a letter, a line or a dial with more than three values."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from textual import events

from tui.input.keymap import BY_ID
from tui.screens.menu import Menu
from tui.widgets.choice_list import Choices

FEW_VALUES = 3
"""In the frame, space cycles through this many values. More open a menu."""


class Option(NamedTuple):
    """An entry of the menu. `command` is the id of its shortcut, which also works without the menu."""

    text: str
    choose: Callable[[], object]
    command: str = ""


class ChangeMenu(Menu):
    """Calls the chosen option once the menu has closed. `key_of` names the key of a command."""

    def __init__(
        self, title: str, options: Sequence[Option], key_of: Callable[[str], str], cursor: int = 0
    ) -> None:
        width = max((len(each.text) for each in options if each.command), default=0)
        texts = [
            f"{each.text:<{width}}   {key_of(each.command)}" if each.command else each.text for each in options
        ]
        super().__init__(title, texts, "choose")
        self.KEYS = (("enter", "choose"), ("up down", "move"), ("esc", "cancel"))
        self.entries, self._cursor = tuple(options), cursor

    def on_mount(self) -> None:
        for _ in range(self._cursor):
            self.action_move(1)

    def on_key(self, event: events.Key) -> None:
        for each in self.entries:
            if each.command and event.key in self.game.keyring.keys(BY_ID[each.command]):
                event.stop()
                self._close(each)
                return

    def action_choose(self) -> None:
        self._close(self.entries[self.query_one(Choices).cursor])

    def _close(self, option: Option) -> None:
        self.dismiss(None)
        # A dialog that the option opens reports to the caller, which must outlive this menu.
        self.app.call_next(option.choose)
