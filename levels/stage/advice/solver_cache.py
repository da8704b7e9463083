"""Caches the oracle's answers for the positions of a game.

The oracle works on its own copy of the model, so it can run in another thread while play continues. Its
limits count positions, not time, so that a replay gets the same answers. If it is stopped, there is no answer.
"""

from collections.abc import Callable, Sequence
from threading import Lock
from typing import Any, Final

from engine.model.run import Run
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.stage.solution import Solution
from levels.stage.tree import Tree, TreeNode
from levels.stage.turns import Stopped, Turns

MAX_CACHED: Final = 500
"""The maximum number of cached answers, which is more than a game has positions."""


class SolverCache[W: Turns, A]:
    """Caches the oracle's answers for one game.

    `make` creates a copy of the game on first use, and `answer` solves a run of that copy.
    """

    def __init__(self, make: Callable[[], W], answer: Callable[[W, Run[Any], SearchLimits], A]) -> None:
        self._make, self._answer = make, answer
        self._turns: W | None = None
        self._answers: dict[tuple[int, ...], A] = {}
        self._last: Run[Any] | None = None
        self._lock = Lock()

    def known(self, run: Run[Any]) -> A | None:
        return self._answers.get(run.picks)

    def ask(self, run: Run[Any], limits: SearchLimits = DEFAULT_LIMITS) -> A:
        """The cached answer for a position, computed if necessary. Raises `Stopped` if cancelled."""
        known = self.known(run)
        if known is not None:
            return known
        stopped = False

        def stop() -> bool:
            nonlocal stopped
            stopped = stopped or limits.stopped
            return stopped

        with self._lock:
            if self._turns is None:
                self._turns = self._make()
            here = self._run_for(self._turns, run.picks)
            found = self._answer(self._turns, here, SearchLimits(limits.states, stop, limits.on_progress))
        if stopped:
            raise Stopped
        while len(self._answers) >= MAX_CACHED:
            self._answers.pop(next(iter(self._answers)))
        self._answers[run.picks] = found
        return found

    def _run_for(self, turns: W, picks: tuple[int, ...]) -> Run[Any]:
        """The run of the copy with these picks. Usually it extends the previous one."""
        last, known = self._last, len(self._last.picks) if self._last is not None else 0
        if last is None or picks[:known] != last.picks:
            self._last = Run(turns.model, picks)
        elif picks[known:]:
            self._last = last.then(*picks[known:])
        assert self._last is not None
        return self._last


# Finds the move that lost a stage.


def last_winnable(
    tree: Tree, is_armed: Callable[[TreeNode], bool], solution: Callable[[Run[Any]], Solution]
) -> TreeNode | None:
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


def _unanswered(node: TreeNode, is_armed: Callable[[TreeNode], bool]) -> TreeNode:
    """The position before any letter was answered, so that one key press does not dispatch all of them."""
    while is_armed(node) and node.parent is not None:
        node = node.parent
    return node
