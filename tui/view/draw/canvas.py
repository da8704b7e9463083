"""A grid of styled characters to draw on."""

from itertools import groupby
from operator import itemgetter

from tui.view.draw.cells import cell_len
from tui.view.draw.lines import InkLine, Span


class Canvas:
    """A blank canvas. Anything drawn outside it is clipped."""

    def __init__(self, width: int, height: int) -> None:
        self.width = max(0, width)
        self.height = max(0, height)
        self._cells: list[list[Span]] = [[(" ", "plain")] * self.width for _ in range(self.height)]

    def put(self, x: int, y: int, text: str, style: str) -> None:
        """Write text. A double-width character is dropped if only half of it fits."""
        if not 0 <= y < self.height:
            return
        row = self._cells[y]
        if text.isascii() and 0 <= x <= self.width - len(text):
            row[x : x + len(text)] = [(char, style) for char in text]
            return
        for char in text:
            size = cell_len(char)
            if size and x >= 0 and x + size <= self.width:
                row[x] = (char, style)
                if size == 2:
                    row[x + 1] = ("", style)
            x += size

    def put_if_empty(self, x: int, y: int, text: str, style: str) -> bool:
        """Write a character if the cell is empty, and return whether it was written."""
        if self.at(x, y) != " ":
            return False
        self.put(x, y, text, style)
        return True

    def at(self, x: int, y: int) -> str:
        """Return the character in a cell, or "#" outside the canvas."""
        if 0 <= y < self.height and 0 <= x < self.width:
            return self._cells[y][x][0]
        return "#"

    def lines(self) -> list[InkLine]:
        """Return the canvas as lines, without trailing spaces."""
        lines: list[InkLine] = []
        for row in self._cells:
            runs = groupby(row, key=itemgetter(1))
            spans = [("".join(map(itemgetter(0), cells)), style) for style, cells in runs]
            while spans and not spans[-1][0].strip():
                spans.pop()
            if spans:
                spans[-1] = (spans[-1][0].rstrip(), spans[-1][1])
            lines.append(tuple(spans))
        return lines
