"""The functions that make a task's own slides."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any

from levels.game.position import Position
from levels.stage.solution import Solution
from levels.stage.task import Task
from tui.view.draw.rows import Rows
from tui.view.hall.pages import HallSlide
from tui.view.stage import registry


@dataclass(frozen=True)
class HallView:
    """The second argument of each function is the task.

    Attributes:
        situation_facts: the facts that go with the goal, given whether the stage is voted on.
        panel_facts: the main panel's rows as lines.
        winning_pages: the pages that demonstrate a solution.
    """

    situation_facts: Callable[[Position, Any, bool], list[str]] | None = None
    panel_facts: Callable[[Position, Any, Rows], list[str]] | None = None
    winning_pages: Callable[[Position, Any, Solution], Iterator[HallSlide]] | None = None


def hall_view(task: object) -> HallView:
    return (isinstance(task, Task) and registry.table.hall_view(task.kind)) or HallView()
