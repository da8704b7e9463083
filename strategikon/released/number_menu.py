"""The menu of numbers that lies had before `tui.screens.cards.lie_dialog`."""

from collections.abc import Sequence

from textual.content import Content

from levels.cards.tricks import nearest
from tui.screens import menu
from tui.view.panels.glyphs import spell
from tui.widgets.choice_list import Choices


class NumberMenu(menu.Menu):
    """A long list of numbers. Typing selects the nearest one."""

    CSS = "NumberMenu .dialog VerticalScroll { max-height: 5; }"
    BINDINGS = [
        *((str(each), f"type('{each}')", "type") for each in range(10)),
        ("backspace", "type('')", "erase"),
    ]

    def __init__(self, title: str, numbers: Sequence[int], verb: str) -> None:
        super().__init__(title, [str(each) for each in numbers], verb)
        self._numbers, self._typed = numbers, ""
        self.KEYS = (("0-9", "type a number"), *self.KEYS)

    def action_move(self, step: int) -> None:
        super().action_move(step)
        self._show_typed("")

    def action_type(self, digit: str) -> None:
        """With "", erase the last digit."""
        typed = (self._typed + digit)[:8] if digit else self._typed[:-1]
        choices = self.query_one(Choices)
        choices.move(self._numbers.index(nearest(self._numbers, int(typed or 0))) - choices.cursor)
        self.action_move(0)
        self._show_typed(typed)

    def _show_typed(self, typed: str) -> None:
        self._typed, title = typed, self._title
        if typed:
            chosen = self._numbers[self.query_one(Choices).cursor]
            title += f": {typed}" + (f" (the nearest on offer is {chosen})" if chosen != int(typed) else "")
        self.query_one(".dialog").border_title = Content(spell(title, self.game.glyphs))
