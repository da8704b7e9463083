"""The views of tasks. The module `NAME` draws `levels.tasks.NAME`, and is imported when it is first shown.

A view is a module that defines some of the functions of `TaskView`, or of `judges.JudgeView` for a judge. It
inherits the others from the views of the base classes.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, fields
from functools import cache
from importlib import import_module
from importlib.util import find_spec
from types import ModuleType
from typing import Any

from levels.format.task_tables import PACKAGE
from levels.stage.snapshot import Snapshot
from tui.view.board.key_action import KeyAction
from tui.view.board.model import Board
from tui.view.board.scene import Scene

EXTERNAL_VIEWS: dict[type, object] = {}
"""The views of classes that a program defines outside `levels/tasks`."""


def _no_board(snapshot: Snapshot, task: object) -> Board:
    raise NotImplementedError(f"{type(task).__name__} needs a view with `board` in {__name__}")


@dataclass(frozen=True)
class TaskView:
    """The functions in a task's view. Their second argument is the task.

    If `build_scene` returns None, the main panel is shown. `letter_keys` adds to the keys derived from the
    choices' labels.
    """

    board: Callable[[Snapshot, Any], Board] = _no_board
    build_scene: Callable[[Snapshot, Any], Scene | None] = lambda snapshot, task: None
    letter_keys: Callable[[Any, Any], tuple[KeyAction, ...]] = lambda now, task: ()


def task_view(task: object) -> TaskView:
    return TaskView(**view_functions(views_of(task), TaskView))


def views_of(owner: object, package: str = __name__) -> Iterator[object]:
    """The views of an object's class and of its base classes in a package, the most specific first."""
    for cls in type(owner).__mro__:
        yield from filter(None, (EXTERNAL_VIEWS.get(cls), _view_module(package, cls.__module__)))


def view_functions(views: Iterator[object], interface: Any) -> dict[str, Any]:
    """For each field of the dataclass `interface`, the function from the first view that defines it."""
    names = [field.name for field in fields(interface)]
    members = ((name, getattr(view, name, None)) for view in reversed([*views]) for name in names)
    return {name: value for name, value in members if callable(value)}


@cache
def _view_module(package: str, rules: str) -> ModuleType | None:
    name = package + rules.removeprefix(PACKAGE)
    return import_module(name) if rules.startswith(f"{PACKAGE}.") and find_spec(name) else None
