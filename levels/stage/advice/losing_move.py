"""Finds the move that lost a stage."""

from collections.abc import Callable, Sequence
from typing import Any

from engine.model.run import Run
from levels.stage.entry import Entry
from levels.stage.solution import Solution
from levels.stage.tree import Tree


def last_winnable(
    tree: Tree, is_armed: Callable[[Entry], bool], solution: Callable[[Run[Any]], Solution]
) -> Entry | None:
    """The last position before a dispatch from which the goal could still be reached.

    `tree` ends in a lost position. If the oracle finds no winnable one, return the last that undo can reach, or
    None. `is_armed` tests whether a position differs from its parent only by drafts for pending letters.
    """
    before = [each.parent for each in tree.now.ancestors() if each.parent and each.dispatched]
    mine = [_unanswered(entry, is_armed) for entry in before if not entry.run.over]
    open_ones = [entry for entry in mine if tree.can_reach(entry)]
    winnable = (entry for entry in open_ones if solution(entry.run).verdict == "winnable")
    return next(winnable, open_ones[0] if open_ones else None)


def losing_step(runs: Sequence[Run[Any]], solution: Callable[[Run[Any]], Solution]) -> int | None:
    """The index of the last step that turned a winnable position into a lost one; None if none is known.

    `runs` has the run after each step, in chronological order. Undone moves count, so even a won stage can have
    a losing step.
    """
    after = ""
    for at in range(len(runs) - 1, -1, -1):
        verdict = solution(runs[at]).verdict
        if verdict == "winnable" and after == "impossible":
            return at + 1
        after = verdict
    return None


def _unanswered(node: Entry, is_armed: Callable[[Entry], bool]) -> Entry:
    """The position before any letter was answered, so that one key press does not dispatch all of them."""
    while is_armed(node) and node.parent is not None:
        node = node.parent
    return node
