"""The editor of a blank page: Textual's `TextArea`, with colours and Python's indentation."""

import re
from typing import Final

from rich.text import Text
from textual import events
from textual.binding import Binding
from textual.widgets import TextArea

from engine.standing_orders.parse.outline import HEADING
from levels.page.rulings import cleaned
from tui.look.theme import ink_for
from tui.view.page.highlight import highlighted

_STEP: Final = 4
_ENDS_BLOCK: Final = re.compile(r"\s*(return|pass|break|continue)\b")
_BRANCH: Final = re.compile(r"\s*(else|elif\b.*):")

_CONDITION: Final = re.compile(r"\s*(if|elif)\b")


def _indent(line: str) -> int:
    return len(line) - len(line.lstrip(" "))


class CodeEditor(TextArea):
    BINDINGS = [
        Binding("enter", "new_line", show=False),
        Binding("tab", "shift(1)", show=False),
        Binding("shift+tab", "shift(-1)", show=False),
        Binding("ctrl+a", "select_all", show=False),
        Binding("ctrl+home", "far(0)", show=False),
        Binding("ctrl+end", "far(1)", show=False),
    ]

    def __init__(self, text: str) -> None:
        self._mistake = 0
        super().__init__(
            text, show_line_numbers=True, compact=True, highlight_cursor_line=False, max_checkpoints=500
        )
        self.cursor_blink = False

    def mark(self, line: int) -> None:
        """Mark the line with this number as wrong; 0 for none."""
        self._mistake = line
        self.notify_style_update()
        self.refresh()

    def go_to(self, line: int) -> None:
        row = max(0, min(line, self.document.line_count) - 1)
        self.move_cursor((row, _indent(self.document[row])), center=True)

    def set_text(self, text: str) -> None:
        """Unlike `load_text`, this can be undone."""
        self.history.checkpoint()
        self.replace(text, self.document.start, self.document.end)
        self.history.checkpoint()

    def get_line(self, line_index: int) -> Text:
        ink, line = ink_for(self.app), self.document[line_index]
        spans = [(line, "lie bold under")] if line_index + 1 == self._mistake else highlighted(line)
        return Text.assemble(*((text, ink(style)) for text, style in spans), end="", no_wrap=True)

    async def _on_key(self, event: events.Key) -> None:
        """Textual calls the base class's handler too, unless that is prevented."""
        if event.key == "enter":
            event.prevent_default()
        elif event.character == ":":
            self.call_next(self._align)

    async def _on_paste(self, event: events.Paste) -> None:
        event.text = cleaned(event.text)

    def _type(self, text: str, start: tuple[int, int], end: tuple[int, int]) -> None:
        self.replace(text, start, end, maintain_selection_offset=False)

    def _align(self) -> None:
        """After a colon, move a heading to the margin, or an `else` back to its `if`."""
        row = self.cursor_location[0]
        line, lines = self.document[row], reversed(self.document.lines[:row])
        above = next(filter(str.strip, lines), "")
        if HEADING.fullmatch(line.strip()):
            self.delete((row, 0), (row, _indent(line)))
        elif (
            _BRANCH.fullmatch(line) and _indent(line) == _indent(above) > _STEP and not _CONDITION.match(above)
        ):
            self.delete((row, 0), (row, _STEP))

    def action_new_line(self) -> None:
        (row, column), end = sorted(self.selection)
        before = self.document[row][:column]
        opens = before.partition("#")[0].rstrip().endswith(":")
        indent = _indent(before)
        if opens:
            indent += _STEP
        elif _ENDS_BLOCK.match(before):
            indent -= _STEP
        rest = _indent(self.document[end[0]][end[1] :]) if before.strip() else 0
        self._type("\n" + " " * indent, (row, len(before.rstrip())), (end[0], end[1] + rest))

    def action_delete_left(self) -> None:
        """In the indentation, it deletes a whole level."""
        row, column = self.cursor_location
        if self.selection.is_empty and 0 < column <= _indent(self.document[row]):
            self._type("", (row, column - 1 - (column - 1) % _STEP), (row, column))
        else:
            super().action_delete_left()

    def action_shift(self, direction: int) -> None:
        """Indent or unindent the selected lines."""
        (first, _), (last, column) = sorted(self.selection)
        for row in range(first, last + (column > 0 or first == last)):
            indent = _indent(self.document[row])
            if direction > 0:
                self.insert(" " * (_STEP - indent % _STEP), (row, 0))
            elif indent:
                self.delete((row, 0), (row, 1 + (indent - 1) % _STEP))

    def action_far(self, is_end: int) -> None:
        self.move_cursor(self.document.end if is_end else self.document.start)
