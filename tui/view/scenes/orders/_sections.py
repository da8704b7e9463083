"""Draws a night's table in its sections: Messages, Votes and Outcome."""

from contextlib import suppress
from functools import lru_cache
from itertools import groupby
from typing import Literal, get_args

from engine.checker.parse.syntax import CodeError
from levels.cards._tally import Tally, tally
from levels.cards.outcome_table import Cell
from levels.format.orders.night import Night
from tui.view.panels.body import RenderContext
from tui.view.panels.cells import cell_len
from tui.view.panels.drawing import Drawing
from tui.view.scenes.orders.run import Run
from tui.view.scenes.orders.table import _draw_piece, _laid_out, _Piece, _pieces
from tui.view.scenes.orders.worlds import rule
from tui.view.scenes.sketch import Sketch

Density = Literal["roomy", "tight", "folded"]
"""How tightly the sections are packed.

If tight, a section of one row shares the line of its title. If folded, the first section also loses its rows.
"""


@lru_cache(maxsize=64)
def tally_of(run: Run, steps: int | None = None) -> Tally | None:
    """The night's table, filled in from a run or its first `steps`; None unless it has sections.

    It is also None if the table's code has a mistake, which `strategikon check` reports.
    """
    with suppress(CodeError):
        return tally(run.night, run.trace, steps) if run.night.sections else None
    return None


def draw_titles(night: Night, room: RenderContext) -> Drawing:
    """Draw the titles of the empty sections, before the first run."""
    titles = dict.fromkeys(night.sections)
    sketch = Sketch(room, len(titles))
    for y, title in enumerate(titles):
        rule(sketch, y, title, "plain bold")
        sketch.stamp(room.width // 4, y, " none yet ", "muted")
    return sketch.drawing()


def draw_sections(
    run: Run, room: RenderContext, steps: int | None = None, *, boxes: bool = False, if_folded: str = ""
) -> Drawing:
    """Draw a run's table in the roomiest layout that fits.

    The first section is folded only if there is an `if_folded` text, which says where to look instead.
    """
    for density in get_args(Density)[: 2 + bool(if_folded)]:
        drawing = _draw(run, room, steps, boxes, density, if_folded)
        if len(drawing.lines) <= room.height:
            break
    return drawing


def _draw(
    run: Run, room: RenderContext, steps: int | None, boxes: bool, density: Density, if_folded: str
) -> Drawing:
    """Draw the sections at one density.

    Rows have their final heights from the start, so that nothing moves while the table fills up.
    """
    final, world = tally_of(run), run.trace.world
    assert final is not None
    table, sections = tally_of(run, steps) or final
    left = 2 + max(cell_len(each) for each in (*dict(table.rows), f" {sections[0]} "))
    if len(table.headings) + 1 == world.machine.processes:  # Each column can stand below its figure.
        left = max(left, min(room.width // world.machine.processes, room.width // 4))
    size = max(4, (room.width - left) // len(table.headings))

    def laid_out(cell: Cell) -> list[_Piece]:
        if boxes and cell.boxes and not world.enemy.repeats:
            return [_Piece(f"[ {cell.boxes[0].text} ]", "plain bold", is_box=True)]
        return _laid_out(_pieces(cell, size - 2, boxes), size - 2)

    heights = [
        1 + max((piece.y for cell in (*now, *last) for piece in laid_out(cell)), default=0)
        for (_, now), (_, last) in zip(table.rows, final.table.rows, strict=True)
    ]
    sketch, y = Sketch(room, sum(heights) + len(sections) + 1), 0
    for title, group in groupby(range(len(sections)), sections.__getitem__):
        rows, is_first = list(group), y == 0
        shares_line = density != "roomy" and len(rows) == 1 and not is_first
        rule(sketch, y, title, "plain bold")
        for at, heading in enumerate(table.headings * is_first):
            sketch.stamp(left + at * size + 1, y, f" {'to ' * (len(heading) + 6 <= size)}{heading} ", "plain")
        y += not shares_line
        if is_first and density == "folded":
            sketch.stamp(1, y, if_folded, "muted")
            rows, y = [], y + 1
        for row in rows:
            label, cells = table.rows[row]
            sketch.stamp(1, y, label * (not shares_line), "muted")
            for at, cell in enumerate(cells):
                x = left + at * size
                for down in range(heights[row]):
                    sketch.stamp(x, y + down, "│".ljust(room.width - x), "line")
                for piece in laid_out(cell):
                    _write(sketch, x + 2 + piece.x, y + piece.y, piece, is_first)
            y += heights[row]
    return Drawing(sketch.lines()[:y], sketch.spots)


def _write(sketch: Sketch, x: int, y: int, piece: _Piece, is_message: bool) -> None:
    """Write one piece of a cell, with orders in their colours.

    In the Messages section, a piece that is not a message is only a remark, and is muted.
    """
    if piece.is_box:
        _draw_piece(sketch, x, y, piece)
    elif piece.step is not None:
        sketch.write(x, y, piece.text, piece.style)
    elif is_message:
        sketch.stamp(x, y, piece.text, "muted")
    else:
        sketch.write(x, y, piece.text, "plain bold")
