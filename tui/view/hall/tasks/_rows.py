"""The slides of the task "rows": a lieutenant's table, as it grows."""

from collections.abc import Iterator

from levels.session.position import Position
from levels.stage.solution import Solution
from levels.tasks._rows import RowExchange
from tui.view._frame.cells import Cell
from tui.view._frame.generals import votes
from tui.view.boards.visibility import full_visibility
from tui.view.hall.pages import Page


def situation_facts(position: Position, task: RowExchange, voted: bool) -> list[str]:
    table = votes.table(full_visibility(position.visible_snapshot, task.dealt), task.general)
    return ["Your row of notes (A is ATTACK, R is RETREAT):", *_lines(table[0], table[task.general])]


def winning_pages(position: Position, task: RowExchange, solution: Solution) -> Iterator[Page]:
    sight = full_visibility(position.visible_snapshot, task.dealt)
    if task.exposed:
        yield Page("text", "Which column gives a liar away?", table=_lines(*votes.table(sight, task.general)))
        yield Page("text", lines=tuple(map(task.evidence, task.exposed)))
    for p in (task.general, task.opposite):
        rows = *votes.table(sight, p), votes.column_tallies(sight, p), votes.bottom_row(sight, p)
        yield Page("text", f"{task.name(p)}'s table: he {sight.decided[p]}s", table=_lines(*rows))


def _lines(*rows: tuple[Cell, ...]) -> tuple[str, ...]:
    return tuple(
        f"{label.text:<8}{''.join(f'{cell.text:<5}' for cell in cells)}".rstrip() for label, *cells in rows
    )
