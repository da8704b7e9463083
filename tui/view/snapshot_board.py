"""Builds a board from a snapshot. The panels depend on the kinds of choices, not on the protocol."""

from dataclasses import replace

from engine.model.transitions import Model
from levels.stage.snapshot import Snapshot
from levels.stage.task import Task
from tui.view.board.model import Board
from tui.view.generals.panels import run_board
from tui.view.stage.task_view import task_view
from tui.view.stage.visibility import run_visibility


def board(snapshot: Snapshot) -> Board:
    if snapshot.over:
        # A claim can end a stage in the middle of a batch, whose choices are then no longer editable.
        snapshot = replace(snapshot, batch=())
    if isinstance(snapshot.model, Task):
        return task_view(snapshot.model).board(snapshot, snapshot.model)
    assert isinstance(snapshot.model, Model)
    if snapshot.moment is not None:
        # Imported lazily, because no other board needs Raft.
        from tui.view.war_room.board import board as cluster_board

        return cluster_board(snapshot, snapshot.model, snapshot.moment)
    return run_board.board(snapshot, run_visibility(snapshot, snapshot.model))
