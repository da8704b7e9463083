"""The view of the example task. It has no `build_scene`, so the main panel fills the screen."""

from levels.stage.snapshot import Snapshot
from tui.view.board.model import Board, Panel
from tui.view.draw.body import Row
from tui.view.draw.rows import Rows
from tui.view.stage.assemble import assemble_board
from tui.view.stage.task_view import TaskView


def board(snapshot: Snapshot, task: object) -> Board:
    rows = tuple(
        Row((choice.subject.text, snapshot.drafts.get(place, "1")), place=place)
        for place, choice in enumerate(snapshot.batch)
    )
    panel = Panel("plan", "Copies", Rows((), rows), "main", "How many copies to write and to read.")
    return assemble_board(snapshot, None, [panel], "Set both numbers.")


VIEW = TaskView(board)
