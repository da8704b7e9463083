"""The slides of the task "rows": a lieutenant's table, as it grows."""

from collections.abc import Iterator

from levels.game.position import Position
from levels.generals.tasks.rows import RowExchange
from levels.stage.solution import Solution
from tui.view.generals.tasks.rows_text import as_lines, bottom_row, table, tallies
from tui.view.hall.pages import HallSlide
from tui.view.hall.task_view import HallView
from tui.view.stage.visibility import full_visibility


def situation_facts(position: Position, task: RowExchange, voted: bool) -> list[str]:
    rows = table(full_visibility(position.snapshot, task.dealt), task.general)
    return ["Your row of notes (A is ATTACK, R is RETREAT):", *as_lines(rows[0], rows[task.general])]


def winning_pages(position: Position, task: RowExchange, solution: Solution) -> Iterator[HallSlide]:
    sight = full_visibility(position.snapshot, task.dealt)
    if task.exposed:
        yield HallSlide("text", "Which column gives a liar away?", table=as_lines(*table(sight, task.general)))
        yield HallSlide("text", lines=tuple(map(task.evidence, task.exposed)))
    for p in (task.general, task.opposite):
        rows = *table(sight, p), tallies(sight, p), bottom_row(sight, p)
        yield HallSlide("text", f"{task.name(p)}'s table: he {sight.decided[p]}s", table=as_lines(*rows))


VIEW = HallView(situation_facts=situation_facts, winning_pages=winning_pages)
