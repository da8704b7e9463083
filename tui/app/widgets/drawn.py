"""A widget that shows whatever a function draws for its size."""

from collections.abc import Callable, Sequence
from itertools import groupby
from operator import itemgetter

from textual.geometry import Region
from textual.strip import Strip

from tui.app.widgets.selectable import Selectable
from tui.view.draw.lines import InkLine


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
