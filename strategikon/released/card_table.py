"""Draws the table that sums up a run, and moves the cursor among its boxes."""

from typing import Final, NamedTuple

from levels.cards.outcome_table import Cell, FilledTable
from tui.view.panels.body import RenderContext
from tui.view.panels.cells import cell_len
from tui.view.panels.drawing import Drawing, Spot
from tui.view.panels.lines import wrap
from tui.view.scenes.orders.run import BOXES
from tui.view.scenes.sketch import Sketch

_WIDEST: Final = 28
_LIE: Final = "!"
"""Marks a lie where there is no colour."""


class _Piece(NamedTuple):
    """A text in a cell. It appears in `step` of the film, or else only at the end."""

    text: str
    style: str
    step: int | None = None
    is_box: bool = False
    x: int = 0
    y: int = 0


def draw_table(
    table: FilledTable, room: RenderContext, note: str, *, boxes: bool = False, until: int | None = None
) -> Drawing:
    """Draw a table, with its headings on a rule and the `note` below its rows.

    During an animation, only the marks up to step `until` are shown.
    """
    left = 2 + max(cell_len(label) for label, _ in table.rows)
    widest = _WIDEST if len(table.headings) > 1 else room.width  # A single column holds sentences.
    size = max(4, min(widest, (room.width - left) // len(table.headings)))
    rows = [[_laid_out(_pieces(cell, size - 2, boxes), size - 2) for cell in cells] for _, cells in table.rows]
    heights = [1 + max((piece.y for cell in row for piece in cell), default=0) for row in rows]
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
            for piece in cell:
                if until is None or (piece.step is not None and piece.step <= until):
                    _draw_piece(sketch, left + at * size + 2 + piece.x, top + piece.y, piece)
        top += height
    for y, line in enumerate(notes, top):
        sketch.stamp(1, y, line, "muted")
    return sketch.drawing()


def _draw_piece(sketch: Sketch, x: int, y: int, piece: _Piece) -> None:
    text, style = piece.text, piece.style
    if piece.is_box:
        place = len(sketch.spots), BOXES
        sketch.spots.append(Spot(place, y, x, cell_len(text)))
        if place == sketch.room.cursor:
            text, style = f"‹{text[1:-1]}›", f"{'gold bold' if style == 'muted' else style} chosen"
    sketch.stamp(x, y, text, style)


def _pieces(cell: Cell, width: int, boxes: bool) -> list[_Piece]:
    """Split a cell into pieces: its checkboxes for lies, the marks that have no checkbox, and its text."""
    pieces = [
        _Piece(f"[{each.text}{_LIE}]", "lie bold", is_box=True)
        if each.switch.is_on
        else _Piece(f"[{each.text} ]", "muted", is_box=True)
        for each in (cell.boxes if boxes else ())
    ]
    marks = [each for each in cell.marks if not (each.is_lie and pieces)]
    pieces += [
        _Piece(part, "lie bold" if each.is_lie else "plain", each.step)
        for each in marks
        for part in wrap(each.text + (_LIE if each.is_lie else ""), width)
    ]
    return pieces + [_Piece(each, "gold bold") for each in (wrap(cell.says, width) if cell.says else ())]


def _laid_out(pieces: list[_Piece], width: int) -> list[_Piece]:
    """Position pieces from left to right, wrapping at `width`. Boxes need no space between them."""
    placed, x, y = list[_Piece](), 0, 0
    for piece in pieces:
        x += bool(placed) and not piece.is_box
        if x and x + cell_len(piece.text) > width:
            x, y = 0, y + 1
        placed.append(piece._replace(x=x, y=y))
        x += cell_len(piece.text)
    return placed


def next_box(table: FilledTable, index: int, dx: int, dy: int) -> int | None:
    """The index of the box that an arrow key moves to; None if there is none in that direction."""
    places = [
        (y, x, at)
        for y, (_, row) in enumerate(table.rows)
        for x, cell in enumerate(row)
        for at in range(len(cell.boxes))
    ]
    y, x, at = places[index]
    if dx:
        return index + dx if 0 <= index + dx < len(places) and places[index + dx][0] == y else None
    ahead = [
        (abs(e[0] - y), abs(e[1] - x), abs(e[2] - at), n) for n, e in enumerate(places) if (e[0] - y) * dy > 0
    ]
    # Stay in the column, even past a cell without boxes.
    return min([each for each in ahead if not each[1]] or ahead)[-1] if ahead else None
