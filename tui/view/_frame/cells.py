"""A compact table of styled cells, some of which the cursor can select."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import zip_longest
from typing import NamedTuple

from tui.view.panels.body import Body, RenderContext, Table
from tui.view.panels.cells import cell_len
from tui.view.panels.drawing import Drawing, Spot
from tui.view.panels.lines import Place
from tui.view.scenes.sketch import Sketch, paste


class Cell(NamedTuple):
    """A cell, highlighted while the cursor is `at` its position. A `button` has brackets, and takes clicks."""

    text: str = ""
    style: str = "plain"
    at: Place | None = None
    button: bool = False
    min_width: int = 0

    @property
    def width(self) -> int:
        return max(self.min_width, cell_len(self.text)) + 2 * self.button


@dataclass(frozen=True)
class Cells(Body):
    """Left-aligned columns, with `gap` spaces between them."""

    rows: tuple[tuple[Cell, ...], ...]
    gap: int = 1

    @property
    def _widths(self) -> list[int]:
        return [max(cell.width for cell in column) for column in zip_longest(*self.rows, fillvalue=Cell())]

    @property
    def width(self) -> int:
        return sum(width + self.gap for width in self._widths) - self.gap

    def draw(self, room: RenderContext) -> Drawing:
        sheet, widths = Sketch(room, len(self.rows)), self._widths
        for y, row in enumerate(self.rows):
            x = 0
            for cell, width in zip(row, widths, strict=False):
                _draw_cell(sheet, x, y, cell)
                x += width + self.gap
        return sheet.drawing()

    def text(self) -> Sequence[Table]:
        heads, *rows = (
            [cell.text.strip() for cell in row] + [""] * (len(self._widths) - len(row)) for row in self.rows
        )
        return [Table(rows, heads)]


@dataclass(frozen=True)
class Beside(Body):
    """Two columns of bodies, with a line between them."""

    left: tuple[Body, ...]
    right: tuple[Body, ...]
    left_width: int
    right_width: int

    @property
    def width(self) -> int:
        return self.left_width + 1 + self.right_width

    def draw(self, room: RenderContext) -> Drawing:
        left, right = (
            [line for part in parts for line in part.draw(replace(room, width=width)).lines]
            for parts, width in ((self.left, self.left_width), (self.right, self.right_width))
        )
        sheet = Sketch(room, max(len(left), len(right)))
        paste(sheet, Drawing(left), 0, 0)
        for y in range(sheet.height):
            sheet.put(self.left_width, y, room.glyphs.wall, "line")
        paste(sheet, Drawing(right), self.left_width + 1, 0)
        return sheet.drawing()

    def text(self) -> Sequence[str | Table]:
        return [each for part in (*self.left, *self.right) for each in part.text()]


def _draw_cell(sheet: Sketch, x: int, y: int, cell: Cell) -> None:
    selected = cell.at is not None and cell.at == sheet.room.cursor
    if cell.button and cell.at:
        frame = ("‹{}›" if selected else "[{}]").format(cell.text)
        sheet.stamp(x, y, frame, "gold bold" if selected else "muted")
        sheet.spots.append(Spot(cell.at, y, x, cell_len(frame)))
    sheet.stamp(x + cell.button, y, cell.text, cell.style + (" chosen" if selected else ""))
