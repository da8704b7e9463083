"""The editor of a blank page: Textual's `TextArea`, with colours and Python's indentation.

It holds a text exactly as it was typed, pasted or loaded, even characters that cannot be drawn.
"""

import keyword
import re
import unicodedata
from math import inf
from typing import Final

from rich.text import Text
from textual import events
from textual.binding import Binding
from textual.widgets import TextArea
from textual.widgets.text_area import Selection

from engine.standing_orders.parse.outline import HEADING
from levels.io.text_encoding import with_plain_newlines
from tui.look.theme import ink_for
from tui.view.page.highlight import highlighted

_STEP: Final = 4
_ENDS_BLOCK: Final = re.compile(r"\s*(return|pass|break|continue)\b")
_BRANCH: Final = re.compile(r"\s*(else|elif\b.*):")
_CONDITION: Final = re.compile(r"\s*(if|elif)\b")
_TERMINAL_CODE: Final = re.compile(r"\x1b\[[0-9;]*[mK]|[\x00-\x08\x0b-\x1f\x7f-\x9f]")

_SAME_READ: Final = 0.002
_PASTE_PAUSE: Final = 0.05
"""Keys this many seconds apart arrived together, and a pause this long ends a paste that arrives as keys."""


def _margin(line: str) -> str:
    return line[: len(line) - len(line.lstrip(" \t"))]


def _indent(line: str) -> int:
    return len(_margin(line).expandtabs(_STEP))


def _visible(character: str) -> str:
    """One character for another, so that the cursor stays in place. Emoji and some scripts need joiners."""
    if character.isprintable() or character in "\t\u200c\u200d" or unicodedata.category(character) == "Zs":
        return character
    return "\N{REPLACEMENT CHARACTER}"


def _is_heading(code: str) -> bool:
    """The pattern also matches `if disk:`, `if on_time:` and `on_time: bool`."""
    found = HEADING.fullmatch(code)
    if not found or found["rest"] or (found["role"] != "def" and keyword.iskeyword(found["role"] or "")):
        return False
    return bool(found["role"]) or not code.startswith("on_") or found["fields"] is not None


class CodeEditor(TextArea):
    BINDINGS = [
        Binding("enter", "new_line", show=False),
        Binding("tab", "tab", show=False),
        Binding("shift+tab", "shift(-1)", show=False),
        Binding("ctrl+a", "select_all", show=False),
        Binding("ctrl+home", "far(0)", show=False),
        Binding("ctrl+end", "far(1)", show=False),
    ]

    def __init__(self, text: str) -> None:
        self._mistake = 0
        self._last_key = ("", -inf)
        self._is_pasting = False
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
        self.move_cursor((row, len(_margin(self.document[row]))), center=True)

    def set_text(self, text: str) -> None:
        """Unlike `load_text`, this can be undone. The cursor stays where it is, if it can."""
        cursor = self.cursor_location
        self.history.checkpoint()
        self._type(text, self.document.start, self.document.end)
        self.history.checkpoint()
        self.move_cursor(self.clamp_visitable(cursor))

    def get_line(self, line_index: int) -> Text:
        ink, line = ink_for(self.app), self.document[line_index]
        if not line.isprintable():
            line = "".join(map(_visible, line))
        spans = [(line, "lie bold under")] if line_index + 1 == self._mistake else highlighted(line)
        return Text.assemble(*((text, ink(style)) for text, style in spans), end="", no_wrap=True)

    def _recompute_cursor_offset(self) -> None:
        """An undo that removes the scrollbar calls this while the cursor is still past the end of the text."""
        self._cursor_offset = self.wrapped_document.location_to_offset(
            self.clamp_visitable(self.cursor_location)
        )

    async def _on_key(self, event: events.Key) -> None:
        """Textual calls the base class's handler too, unless that is prevented."""
        self._detect_paste(event)
        if self._is_pasting:
            if event.key == "tab":
                event.stop()
                self._type("\t", *self.selection)
        elif event.key == "enter":
            event.prevent_default()
        elif event.character == ":":
            self.call_next(self._align)

    def _detect_paste(self, event: events.Key) -> None:
        """Some terminals send a paste as keys. If its lines are indented, they must not be indented again."""
        (previous, time), self._last_key = self._last_key, (event.key, event.time)
        row, column = self.cursor_location
        if self._is_pasting:
            self._is_pasting = event.time - time < _PASTE_PAUSE
        elif event.key in ("space", "tab") and event.time - time < _SAME_READ:
            is_in_margin = column <= len(_margin(self.document[row]))
            self._is_pasting = is_in_margin and (previous == "enter" or previous == event.key == "space")
            if self._is_pasting and previous == "enter":
                self._type("", (row, 0), (row, column))

    async def _on_paste(self, event: events.Paste) -> None:
        event.text = _TERMINAL_CODE.sub("", with_plain_newlines(event.text))

    def _type(self, text: str, start: tuple[int, int], end: tuple[int, int]) -> None:
        self.replace(text, start, end, maintain_selection_offset=False)

    def _margin_for(self, indent: int, row: int) -> str:
        """Indentation with tabs if this line has them, or, if it is not indented, the first line that is."""
        model = _margin(self.document[row]) or next(filter(None, map(_margin, self.document.lines)), "")
        spaces = " " * indent
        return spaces.replace(" " * _STEP, "\t") if "\t" in model else spaces

    def _align(self) -> None:
        """After a colon at the end of a line, move a heading to the margin, or an `else` back to its `if`."""
        row, column = self.cursor_location
        line, lines = self.document[row], reversed(self.document.lines[:row])
        above = next(filter(str.strip, lines), "")
        if line[column:].strip():
            return
        if _is_heading(line.strip()):
            self.delete((row, 0), (row, len(_margin(line))))
        elif (
            _BRANCH.fullmatch(line) and _indent(line) == _indent(above) > _STEP and not _CONDITION.match(above)
        ):
            self.replace(self._margin_for(_indent(line) - _STEP, row), (row, 0), (row, len(_margin(line))))

    def action_new_line(self) -> None:
        (row, column), end = sorted(self.selection)
        before = self.document[row][:column]
        if not before.strip(" \t"):  # The line moves down, and leaves an empty one.
            self._type(f"\n{before}", (row, 0), end)
            return
        indent = _indent(before)
        if before.partition("#")[0].rstrip().endswith(":"):
            indent += _STEP
        elif _ENDS_BLOCK.match(before):
            indent -= _STEP
        rest = len(_margin(self.document[end[0]][end[1] :]))
        self._type("\n" + self._margin_for(indent, row), (row, column), (end[0], end[1] + rest))

    def action_delete_left(self) -> None:
        """In an indentation of spaces, it deletes a whole level."""
        row, column = self.cursor_location
        if self.selection.is_empty and column and not self.document[row][:column].strip(" "):
            self._type("", (row, column - 1 - (column - 1) % _STEP), (row, column))
        else:
            super().action_delete_left()

    def action_tab(self) -> None:
        """Indent, or after the start of a line's code, insert spaces up to the next tab stop."""
        row, column = self.cursor_location
        before = self.document[row][:column]
        if self.selection.is_empty and before.strip():
            self._type(" " * (_STEP - len(before.expandtabs(_STEP)) % _STEP), (row, column), (row, column))
        else:
            self.action_shift(1)

    def action_shift(self, direction: int) -> None:
        """Indent or unindent the selected lines, as one edit."""
        selection = self.selection
        (first, _), (last, last_column) = sorted(selection)
        rows = range(first, last + 1 if last_column or first == last else last)
        old = {row: self.document[row] for row in rows}
        new = {row: self._shifted(row, direction) if old[row] or first == last else "" for row in rows}

        def moved(row: int, column: int) -> tuple[int, int]:
            if row not in rows or not (column or selection.is_empty):
                return row, column
            return row, max(0, column + len(new[row]) - len(old[row]))

        if new != old:
            self._type("\n".join(new.values()), (first, 0), (rows[-1], len(old[rows[-1]])))
            self.selection = Selection(moved(*selection.start), moved(*selection.end))

    def _shifted(self, row: int, direction: int) -> str:
        line = self.document[row]
        level = _indent(line) // _STEP + 1 if direction > 0 else (_indent(line) - 1) // _STEP
        return self._margin_for(level * _STEP, row) + line.lstrip(" \t")

    def action_far(self, is_end: int) -> None:
        self.move_cursor(self.document.end if is_end else self.document.start)
