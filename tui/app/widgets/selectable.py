"""What widgets that render their own lines share: their symbols, the terminal's cursor, and mouse selection."""

from collections.abc import Callable, Sequence
from itertools import groupby
from operator import itemgetter
from typing import Any

from rich.segment import Segment
from textual.geometry import Offset, Region
from textual.screen import Screen
from textual.selection import Selection
from textual.strip import Strip
from textual.widget import Widget

from tui.app.look.theme import ink_for
from tui.view.draw.glyphs import UNICODE, Glyphs
from tui.view.draw.lines import InkLine


class Selectable(Widget):
    """A base for widgets that override `render_line`. By default, Textual would copy the class name."""

    _painting = False

    def render_lines(self, crop: Region) -> list[Strip]:
        """Render for painting. This skips text offsets, which only mouse selection needs."""
        self._painting = True
        try:
            return super().render_lines(crop)
        finally:
            self._painting = False

    def strip_of(self, line: InkLine, width: int, y: int) -> Strip:
        """A line in the theme's colours, padded or cut to the width."""
        ink = ink_for(self.app)
        strip = Strip([Segment(text, ink(style)) for text, style in line])
        return self.with_selection(strip.adjust_cell_length(width, ink.blank), y)

    def with_selection(self, strip: Strip, y: int) -> Strip:
        """Highlight the selected part of a line, and add the offsets needed for mouse selection."""
        span = self.text_selection.get_span(y) if self.text_selection is not None else None
        if span is not None:
            start, end = span[0], strip.cell_length if span[1] < 0 else span[1]
            before, chosen, after = (strip.crop(0, start), strip.crop(start, end), strip.crop(end))
            style = self.screen.get_component_rich_style("screen--selection")
            strip = Strip.join([before, chosen.apply_style(style), after])
        return strip if self._painting else strip.apply_offsets(0, y)

    def get_selection(self, selection: Selection) -> tuple[str, str] | None:
        lines = [self.render_line(y).text.rstrip() for y in range(self.content_size.height)]
        return selection.extract("\n".join(lines)), "\n"


# A widget that shows whatever a function draws for its size.


class Drawn(Selectable):
    """`draw` takes the width and the height. Call `refresh` when its result may have changed."""

    def __init__(self, draw: Callable[[int, int], Sequence[InkLine]], id: str) -> None:
        super().__init__(id=id)
        self._draw = draw
        self._lines: Sequence[InkLine] = ()
        self._width = 0

    def render_lines(self, crop: Region) -> list[Strip]:
        self._width, height = self.content_size
        self._lines = self._draw(self._width, height)
        return super().render_lines(crop)

    def render_line(self, y: int) -> Strip:
        # A chart has a span for each cell, and Textual pays for each span several times.
        runs = groupby(self._lines[y] if y < len(self._lines) else (), itemgetter(1))
        line = tuple(("".join(text for text, _ in spans), style) for style, spans in runs)
        return self.strip_of(line, self._width, y)


# Positions the terminal's cursor, which screen magnifiers and braille displays follow.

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


# The symbols with which a widget draws.


def glyphs_of(widget: Widget) -> Glyphs:
    return getattr(widget.app, "glyphs", UNICODE)
