"""An exam question's table is drawn as a table and not as prose."""

from levels.generals.exam_paper.question import DataTable
from tui.view.draw.grid import Grid
from tui.view.draw.rows import Rows
from tui.view.generals.tasks.exam import exhibit_body


def test_a_table_has_rows_and_with_headings_a_grid():
    rows = (("L1", "ATTACK"), ("L2", "RETREAT"))
    assert [row.cells for row in exhibit_body(DataTable(rows)).rows] == list(rows)
    assert isinstance(exhibit_body(DataTable(rows)), Rows)
    assert isinstance(exhibit_body(DataTable(rows, ("", "of C"))), Grid)
