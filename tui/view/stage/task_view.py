"""The functions that draw a task."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from levels.stage.snapshot import Snapshot
from levels.stage.task import Task
from tui.view.board.key_action import KeyAction
from tui.view.board.model import Board
from tui.view.board.scene import Scene
from tui.view.stage import registry


@dataclass(frozen=True)
class TaskView:
    """The second argument of each function is the task.

    Attributes:
        board: the header and the panels.
        build_bands: the scene, if the stage suits the bands. Its last argument is the level's `overview`.
        build_scene: the scene otherwise. If it is None too, the main panel is shown.
        letter_keys: adds to the keys that are derived from the choices' labels.
    """

    board: Callable[[Snapshot, Any], Board]
    build_bands: Callable[[Snapshot, Any, bool], Scene | None] = lambda snapshot, task, has_overview: None
    build_scene: Callable[[Snapshot, Any], Scene | None] = lambda snapshot, task: None
    letter_keys: Callable[[Any, Any], tuple[KeyAction, ...]] = lambda now, task: ()


def task_view(task: Task[Any]) -> TaskView:
    view: TaskView = registry.table.task_view(task.kind)
    return view
