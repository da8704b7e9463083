"""The view of the example task. It has no `build_scene`, so the main panel fills the screen."""

from levels.stage.snapshot import Snapshot
from tui.view.board.letter_keys import choice_row
from tui.view.board.model import Board, Panel
from tui.view.draw.rows import Rows
from tui.view.stage.assemble import assemble_board
from tui.view.stage.task_view import TaskView


def board(snapshot: Snapshot, task: object) -> Board:
    values = [snapshot.drafts.get(place, choice.labels[0]) for place, choice in enumerate(snapshot.batch)]
    rows = tuple(
        choice_row((choice.subject.text, value), place, value, choice.labels, why="")
        for place, (choice, value) in enumerate(zip(snapshot.batch, values, strict=True))
    )
    panel = Panel("plan", "Copies", Rows((), rows), "main", "How many copies to write and to read.")
    return assemble_board(snapshot, None, [panel], "Set both numbers.")


VIEW = TaskView(board)
