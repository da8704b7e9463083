"""Outside homework, a series of cases is practice: one right answer lets the player move on, for a star."""

from dataclasses import replace
from typing import Final

from levels.game.move_rules import Refused
from levels.game.position import Position
from levels.stage.task import Task
from levels.stage.tree import TreeNode

FULL_SERIES: Final = "Homework needs the whole series of cases."
NO_SERIES: Final = "There is no series of cases to move on from."
NOT_PASSED: Final = "Get one case right at the first try, and you may move on."


def _last_passed(position: Position, task: Task[object]) -> TreeNode | None:
    return next((entry for entry in position.node.back() if task.passed(entry.run.now)), None)


def refusal(position: Position) -> str | None:
    """Why the player cannot move on; None if they can."""
    task, level = position.turns.model, position.origin.level
    in_series = isinstance(task, Task) and task.is_series and position.status == "playing"
    if not in_series or level is None or position.viewing:
        return NO_SERIES
    if level.homework:
        return FULL_SERIES
    assert isinstance(task, Task)
    return None if _last_passed(position, task) else NOT_PASSED


def may_move_on(position: Position) -> bool:
    return refusal(position) is None


def offer(position: Position) -> str:
    """What moving on would cost; "" if it is not possible."""
    if refusal(position):
        return ""
    if position.asking_costs:
        return "Finish the series for the last star, or move on without it"
    return "The rest is practice: you may move on"


def move_on(position: Position) -> Position:
    """Win the stage. The board goes back to the last case that was answered right."""
    if why := refusal(position):
        raise Refused(why)
    task, score = position.turns.model, position.score
    assert isinstance(task, Task)
    passed = _last_passed(position, task)
    assert passed is not None
    spent = None if position.claimant else 0
    score = replace(score, spent=(*score.spent, spent), moved_on=True)
    return position.updated(tree=position.tree.visit(passed), score=score, feedback="")
