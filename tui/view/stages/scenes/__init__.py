"""The scenes of protocol runs, and the drawing code that the views of tasks share."""

from dataclasses import replace
from importlib import import_module

from levels.stage.snapshot import Snapshot
from tui.view.board.model import Board
from tui.view.draw.scene import Scene
from tui.view.stages.tasks import task_view

_RUN_SCENES = ("hills", "decide.dawn", "schedule.steps", "ring")
"""The modules with `build(snapshot, board) -> Scene | None`, tried in order and imported lazily."""


def build(snapshot: Snapshot, board: Board) -> Scene | None:
    if snapshot.over:
        snapshot = replace(snapshot, batch=())
    if snapshot.task:
        return task_view(snapshot.model).build_scene(snapshot, snapshot.model)
    # A player who sits in a tent never gets the chart, which would import most protocols.
    seated = snapshot.part.role in ("traitor", "general")
    modules = (module for module in _RUN_SCENES if not (seated and module == "schedule.steps"))
    scenes = (import_module(f"{__name__}.{module}").build(snapshot, board) for module in modules)
    return next((scene for scene in scenes if scene is not None), None)
