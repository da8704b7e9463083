"""Draws the table that sums up a run."""

from contextlib import suppress
from functools import lru_cache
from typing import Final

from engine.standing_orders.parse.syntax import CodeError
from levels.standing_orders.outcome_table import Cell, FilledTable, outcome_table
from tui.view.panels.body import RenderContext
from tui.view.panels.cells import cell_len
from tui.view.panels.drawing import Drawing
from tui.view.panels.lines import wrap
from tui.view.scenes.orders.run import Run
from tui.view.scenes.sketch import Sketch

_WIDEST: Final = 28
_LIE: Final = "!"
"""Marks a lie where there is no colour."""


@lru_cache(maxsize=4)
def table_of(run: Run) -> FilledTable | None:
    """The chart takes the place of a table with a mistake in its code, which `check` reports."""
    with suppress(CodeError):
        return outcome_table(run.night, run.trace)
    return None


def draw_table(table: FilledTable, room: RenderContext, note: str) -> Drawing:
    """The headings are on a rule, and the `note` is below the rows."""
    left = 2 + max(cell_len(label) for label, _ in table.rows)
    size = max(4, min(_WIDEST, (room.width - left) // len(table.headings)))
    rows = [[_pieces(cell, size - 2) for cell in cells] for _, cells in table.rows]
    heights = [1 + max((y for cell in row for _, y, _, _ in cell), default=0) for row in rows]
    notes = wrap(note, room.width - 2) if note else []
    sketch, top = Sketch(room, 1 + sum(heights) + len(notes)), 1
    sketch.put(0, 0, sketch.glyphs.rule * room.width, "line")
    for at, heading in enumerate(table.headings):
        sketch.stamp(left + at * size + 1, 0, f" {heading} ", "plain bold")
    for (label, _), row, height in zip(table.rows, rows, heights, strict=True):
        sketch.stamp(1, top, label, "muted")
        for at, cell in enumerate(row):
            for y in range(height):
                sketch.stamp(left + at * size, top + y, "│", "line")
            for x, y, text, style in cell:
                sketch.stamp(left + at * size + 2 + x, top + y, text, style)
        top += height
    for y, line in enumerate(notes, top):
        sketch.stamp(1, y, line, "muted")
    return sketch.drawing()


def _pieces(cell: Cell, width: int) -> list[tuple[int, int, str, str]]:
    """The position, text and style of each mark, and of what the cell says."""
    words = [(each.text + _LIE * each.is_lie, "lie bold" if each.is_lie else "plain") for each in cell.marks]
    words += [(each, "gold bold") for each in (wrap(cell.says, width) if cell.says else ())]
    pieces, x, y = [], 0, 0
    for text, style in words:
        if x and x + cell_len(text) > width:
            x, y = 0, y + 1
        pieces.append((x, y, text, style))
        x += cell_len(text) + 1
    return pieces
