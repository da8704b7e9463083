"""The view of the task "page", for replays. The game itself has screens of its own."""

from collections.abc import Iterator

from levels.stage.snapshot import Snapshot
from levels.typed.attack.progress import position_after
from levels.typed.attack.words import log
from levels.typed.rulings import Ruling
from levels.typed.task import BlankPage
from tui.view.board.model import Board, Panel
from tui.view.draw.body import Prose
from tui.view.draw.lines import Line
from tui.view.stage import goal
from tui.view.stage.assemble import as_tab, assemble_board
from tui.view.stage.task_view import TaskView
from tui.view.typed.report import paragraphs


def board(snapshot: Snapshot, task: BlankPage) -> Board:
    now = snapshot.run.now
    code = Prose(tuple(Line(f"{at:>3}  {each}") for at, each in enumerate(now.text.rstrip().split("\n"), 1)))
    result = Prose(tuple(_result(now.last if now.last and now.last.text == now.text else None)))
    panels = [
        Panel("code", "Protocol", code, "main", "The text on the page.", first=True),
        Panel("outcome", "Outcome", result, "more", "What the enemy made of it."),
        as_tab(goal.panel(snapshot, None)),
    ]
    if task.page.target and now.attack.decisions and now.last is None and now.text == task.initial().text:
        told = Prose(tuple(map(Line, log(position_after(task.page.target, now.attack.decisions)))))
        panels[1] = Panel("outcome", "Outcome", told, "more", "The attack so far.")
    return assemble_board(snapshot, None, panels, "Write a protocol.")


def _result(ruling: Ruling | None) -> Iterator[Line]:
    yield from map(Line, paragraphs(ruling)) if ruling else [Line("This text has not run yet.", "muted")]


VIEW = TaskView(board)
