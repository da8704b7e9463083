"""Shows a watched file's errors on top of its last valid version."""

from collections.abc import Sequence

from textual.app import ComposeResult
from textual.containers import Vertical, VerticalScroll
from textual.content import Content
from textual.widgets import Static

from engine.util.grammar import quantity
from levels.format.io.errors import LevelError
from tui.app.look.rich_text import keys_line
from tui.app.screens.dialogs import Notice
from tui.app.screens.window import titled_box

_RELOAD = "Save the file to reload it.", "$muted"


class FileErrors(Notice):
    """Lists a file's errors with line and column. Closes once the file is valid."""

    def __init__(self, errors: Sequence[LevelError]) -> None:
        super().__init__("", ())
        self._errors = tuple(errors)

    def compose(self) -> ComposeResult:
        with titled_box(self._heading(), "wide"):
            with VerticalScroll(can_focus=False):
                yield Static(self._text(), id="errors")
            yield Static(Content.assemble(keys_line(("enter", "close")), _RELOAD), classes="keys")

    def _heading(self) -> Content:
        return Content(f"{self._errors[0].file}: {quantity(len(self._errors), 'error')}")

    def _text(self) -> Content:
        parts: list[str | tuple[str, str]] = []
        for error in self._errors:
            if error.line:
                parts.append((f"line {error.line}, column {error.column}: ", "$gold"))
            parts.append(f"{error.message}\n")
            if error.source_line.strip():
                before, rest = error.source_line[: error.caret], error.source_line[error.caret :]
                parts += [
                    (f"  {before}", "$muted"),
                    (rest[:1] or " ", "$lie reverse"),
                    (f"{rest[1:]}\n", "$muted"),
                ]
        return Content.assemble(*parts).rstrip()

    def show(self, errors: Sequence[LevelError]) -> None:
        self._errors = tuple(errors)
        self.query_one("#errors", Static).update(self._text())
        self.query_one(".dialog", Vertical).border_title = self._heading()
