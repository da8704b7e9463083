"""The editor of a blank page: Textual's `TextArea`, with colours, Python's indentation and completion.

It holds a text exactly as it was typed, pasted or loaded, even characters that cannot be drawn.
"""

import keyword
import re
import unicodedata
from collections.abc import Callable, Collection
from math import inf
from typing import Final

from rich.text import Text
from textual import events, on
from textual.actions import SkipAction
from textual.binding import Binding
from textual.widgets import TextArea
from textual.widgets.text_area import Edit, EditResult, Selection

from engine.language.parse.outline import HEADING
from levels.format.io.text_encoding import with_plain_newlines
from tui.app.look.theme import ink_for
from tui.view.draw.code_lines import highlighted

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


def _toggled(lines: dict[int, str]) -> dict[int, str]:
    """The lines as comments, or as code if they are all comments. Blank lines stay as they are."""
    filled = {row: line for row, line in lines.items() if line.strip()}
    if all(line.lstrip().startswith("#") for line in filled.values()):
        return lines | {row: re.sub("# ?", "", line, count=1) for row, line in filled.items()}
    column = min(len(_margin(line)) for line in filled.values())
    return lines | {row: f"{line[:column]}# {line[column:]}" for row, line in filled.items()}


class CodeEditor(TextArea):
    """`complete` gets the text before and after the cursor, and returns what tab would insert.

    `typed_line` is the number of the line that the player has edited and not left since; 0 if there is none.
    """

    BINDINGS = [
        Binding("enter", "new_line", show=False),
        Binding("tab", "tab", show=False),
        Binding("shift+tab", "shift(-1)", show=False),
        Binding("ctrl+right_square_bracket", "shift(1)", show=False),  # For a button. Tab may also type.
        Binding("ctrl+slash", "toggle_comment", show=False),  # The kitty protocol's name for ctrl+/.
        Binding("f6,f7", "leave_to_screen", show=False),
        Binding("ctrl+a", "select_all", show=False),
        Binding("ctrl+home", "far(0)", show=False),
        Binding("ctrl+end", "far(1)", show=False),
    ]

    def __init__(self, text: str, complete: Callable[[str, str], str] = lambda *_: "") -> None:
        self._complete = complete
        self._mistake = self.typed_line = 0
        self._untested: Collection[int] = ()
        self._before_toggle: dict[int, str] = {}
        self._last_key = ("", -inf)
        self._is_pasting = False
        self._last_height = 0
        super().__init__(
            text, show_line_numbers=True, compact=True, highlight_cursor_line=False, max_checkpoints=500
        )
        self.cursor_blink = False

    def mark(self, line: int, untested: Collection[int] = ()) -> None:
        """Mark the line with this number as wrong (0 for none), and the `untested` ones in gold."""
        if (line, untested) != (self._mistake, self._untested):
            self._mistake, self._untested = line, untested
            self.notify_style_update()
            self.refresh()

    def go_to(self, line: int) -> None:
        row = max(0, min(line, self.document.line_count) - 1)
        self.move_cursor((row, len(_margin(self.document[row]))), center=True)

    @on(events.Resize)
    def _keep_cursor_in_view(self) -> None:
        """Scroll if the editor has just lost the cursor's row, to a longer status or a smaller terminal."""
        row = self.cursor_screen_offset.y - self.content_region.y
        if self.size.height <= row < self._last_height:
            self.call_after_refresh(self.scroll_cursor_visible)
        self._last_height = self.size.height

    def set_text(self, text: str) -> None:
        """Unlike `load_text`, this can be undone. The cursor stays where it is, if it can."""
        cursor = self.cursor_location
        self._type_alone(text, self.document.start, self.document.end)
        self.move_cursor(self.clamp_visitable(cursor))
        self.typed_line = 0

    def get_cursor_line_start_location(self, smart_home: bool = False) -> tuple[int, int]:
        """Home, end and the keys that delete up to them apply to the whole line, even if it is wrapped."""
        row, column = self.cursor_location
        code = len(_margin(self.document[row]))
        return row, code if smart_home and (column == 0 or column > code) else 0

    def get_cursor_line_end_location(self) -> tuple[int, int]:
        row, _ = self.cursor_location
        return row, len(self.document[row])

    def edit(self, edit: Edit) -> EditResult:
        result = super().edit(edit)
        self.typed_line = self.cursor_location[0] + 1
        return result

    def update_suggestion(self) -> None:
        if self.selection.is_empty:
            cursor, document = self.cursor_location, self.document
            before, after = (self.get_text_range(cursor, end) for end in (document.start, document.end))
            self.suggestion = self._complete(before, after)

    def watch_selection(self, selection: Selection) -> None:
        self.suggestion, self._before_toggle = "", {}
        if selection.end[0] + 1 != self.typed_line:
            self.typed_line = 0

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool:
        edits = action in ("new_line", "tab", "shift", "delete_left", "toggle_comment", "undo", "redo")
        return not (edits and self.read_only)

    def get_line(self, line_index: int) -> Text:
        ink, line = ink_for(self.app), self.document[line_index]
        if not line.isprintable():
            line = "".join(map(_visible, line))
        spans = [(line, "lie bold under")] if line_index + 1 == self._mistake else highlighted(line)
        if line_index + 1 in self._untested:
            spans = [(_margin(line), "plain"), (line.lstrip(" \t"), "gold under")]
        return Text.assemble(*((text, ink(style)) for text, style in spans), end="", no_wrap=True)

    def _recompute_cursor_offset(self) -> None:
        """An undo that removes the scrollbar calls this while the cursor is still past the end of the text."""
        self._cursor_offset = self.wrapped_document.location_to_offset(
            self.clamp_visitable(self.cursor_location)
        )

    async def _on_key(self, event: events.Key) -> None:
        """Textual calls the base class's handler too, unless that is prevented."""
        if self.read_only:
            return
        if event.key != "tab" or event.time - self._last_key[1] < _PASTE_PAUSE:
            self.suggestion = ""  # Textual would accept it with the right arrow, and a pasted tab would too.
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

    def _type_alone(self, text: str, start: tuple[int, int], end: tuple[int, int]) -> None:
        """An edit that is undone separately from those before and after it."""
        self.history.checkpoint()
        self._type(text, start, end)
        self.history.checkpoint()

    def _margin_for(self, indent: int, row: int) -> str:
        """Indentation with tabs if this line has them, or, if it is not indented, the first line that is."""
        model = _margin(self.document[row]) or next(filter(None, map(_margin, self.document.lines)), "")
        spaces = " " * indent
        return spaces.replace(" " * _STEP, "\t") if "\t" in model else spaces

    def _align(self) -> None:
        """After a colon at the end of a line, move a heading or `def` left, or an `else` back to its `if`."""
        row, column = self.cursor_location
        line, lines = self.document[row], reversed(self.document.lines[:row])
        above = next(filter(str.strip, lines), "")
        if line[column:].strip():
            return
        if _is_heading(line.strip()) or line.lstrip().startswith("def "):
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
        """Accept the suggestion, or indent, or within a line's code, insert spaces up to the next tab stop."""
        row, column = self.cursor_location
        before = self.document[row][:column]
        if self.suggestion:
            self._type_alone(self.suggestion, *self.selection)
        elif self.selection.is_empty and before.strip():
            self._type(" " * (_STEP - len(before.expandtabs(_STEP)) % _STEP), (row, column), (row, column))
        else:
            self.action_shift(1)

    def action_shift(self, direction: int) -> None:
        """Indent or unindent the selected lines, as one edit."""
        is_one_line = self.selection.start[0] == self.selection.end[0]
        lines = self._selected_lines().items()
        self._rewrite(
            {row: self._shifted(row, direction) if line or is_one_line else "" for row, line in lines}
        )

    def action_toggle_comment(self) -> None:
        """A second toggle restores the lines, even those like `#a` that would otherwise come back as `# a`."""
        self._before_toggle = self._rewrite(self._before_toggle or _toggled(self._selected_lines()))

    def _selected_lines(self) -> dict[int, str]:
        (first, _), (last, last_column) = sorted(self.selection)
        return {
            row: self.document[row] for row in range(first, last + 1 if last_column or first == last else last)
        }

    def _rewrite(self, new: dict[int, str]) -> dict[int, str]:
        """Replace consecutive rows in one edit, and keep the selection. Returns what they were before."""
        selection, old = self.selection, {row: self.document[row] for row in new}

        def moved(row: int, column: int) -> tuple[int, int]:
            if row not in new or not (column or selection.is_empty):
                return row, column
            return row, max(0, column + len(new[row]) - len(old[row]))

        if new != old:
            self._type_alone("\n".join(new.values()), (min(new), 0), (max(new), len(old[max(new)])))
            self.selection = Selection(moved(*selection.start), moved(*selection.end))
        return old

    def _shifted(self, row: int, direction: int) -> str:
        line = self.document[row]
        level = _indent(line) // _STEP + 1 if direction > 0 else (_indent(line) - 1) // _STEP
        return self._margin_for(level * _STEP, row) + line.lstrip(" \t")

    def action_leave_to_screen(self) -> None:
        """`TextArea` would select text with these keys."""
        raise SkipAction

    def action_far(self, is_end: int) -> None:
        self.move_cursor(self.document.end if is_end else self.document.start)
