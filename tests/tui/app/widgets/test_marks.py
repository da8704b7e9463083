"""Marks that must stay readable: under the cursor, in narrow lines, in ASCII."""

import pytest

from tui.view.draw.body import RenderContext
from tui.view.draw.glyphs import ASCII, UNICODE
from tui.view.draw.grid import Grid, GridCell, GridRow
from tui.view.draw.lines import plain

MARKS = ("fixed", "wrong", "right", "own", "lie", "blank")
ROW = tuple(GridCell("A" if mark != "blank" else "", at, ("A",), mark) for at, mark in enumerate(MARKS))


@pytest.mark.parametrize(
    ("at", "shown"),
    [
        (0, "L1[A!]A× A✓(A) A  _"),
        (1, "L1 A![A×]A✓(A) A  _"),
        (2, "L1 A! A×[A](A) A  _"),
        (3, "L1 A! A× A✓[A] A  _"),
        (4, "L1 A! A× A✓(A)[A] _"),
        (5, "L1 A! A× A✓(A) A [_]"),
    ],
)
def test_selected_cell_has_matching_brackets(at: int, shown: str) -> None:
    table = Grid("", ("", "", "", "", "", "x"), (GridRow("L1", ROW),))
    line = plain(table.draw(RenderContext(21, 4, UNICODE, (0, at))).lines[1])
    assert line.rstrip() == shown


def test_a_lie_and_a_fixed_cell_differ_in_ascii() -> None:
    table = Grid("", ("", "", "", "", "", "x"), (GridRow("L1", ROW),))
    line = plain(table.draw(RenderContext(21, 4, ASCII)).lines[1])
    assert line.split() == ["L1", "A!", "Ax", "A+(A)", "A", "_"]
    assert "v" not in (ASCII.check, ASCII.dagger)
