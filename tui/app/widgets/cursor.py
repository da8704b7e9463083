"""Positions the terminal's cursor, which screen magnifiers and braille displays follow."""

from typing import Any

from textual.geometry import Offset
from textual.screen import Screen
from textual.widget import Widget

SHOW, HIDE = "\x1b[?25h", "\x1b[?25l"


def cell_of(widget: Widget, x: int = 0, y: int = 0) -> Offset:
    """The screen position of a cell of a widget, or the nearest visible one if it is scrolled out of view."""
    frame = (widget.parent if isinstance(widget.parent, Widget) else widget).content_region
    cell = widget.content_region.offset + Offset(x, y)
    return frame.offset + frame.size.clamp_offset(cell - frame.offset)


def cursor_of(screen: Screen[Any]) -> Offset:
    """The position of the text cursor, of the selection, or else of the start of the screen's text.

    A screen with a selection has the property `cursor_screen_offset`, as Textual's input fields do.
    """
    for owner in (screen.focused, screen):
        offset: Offset | None = getattr(owner, "cursor_screen_offset", None)
        if offset is not None:
            return offset
    return cell_of(next(iter(screen.query("Static")), screen))
