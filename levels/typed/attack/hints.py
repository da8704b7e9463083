"""The enemy's hint: the next decision of the shortest attack that it finds from the player's position."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import NamedTuple

from engine.checker.by_hand.decisions import Decision
from engine.checker.by_hand.position import Position
from engine.judge.hand_attacks import known_wins, searched_wins
from engine.simulator.host import EnemyUnavailableError
from levels.format.page.attack import Target
from levels.typed.attack.progress import position_after

Attack = tuple[Decision, ...]


class Advice(NamedTuple):
    """A hint: take back `undo` decisions, and then make the `rest`, which is empty if no attack was found."""

    undo: int
    rest: Attack


class Adviser:
    """Finds hints for an attack.

    It remembers the attacks that it has found, so that a player who follows one is led to its end.
    """

    def __init__(self, target: Target) -> None:
        self._target, self.found = target, list[Attack]()

    def advice(self, made: Attack, is_cancelled: Callable[[], bool] = bool) -> Advice:
        """Find a way to win after the moves `made`, undoing some if necessary.

        Raises `EnemyUnavailableError`, unless the page's own solution can stand in.
        """
        if following := [each for each in self.found if each[: len(made)] == made]:
            return Advice(0, min(following, key=len)[len(made) :])
        known = list(filter(None, (self._target.solution, *self.found[-2:])))
        for undo, now in enumerate(reversed(position_after(self._target, made).path)):
            wins = [] if is_cancelled() else known_wins(now, known)
            if not now.is_over and not (undo and (wins or now.previous)):
                with suppress(*([EnemyUnavailableError] if known else [])):
                    wins += searched_wins(now, is_cancelled)
            if best := self._shortest(wins):
                self.found.append(best)
                return Advice(undo, best[len(made) - undo :])
        return Advice(0, ())

    def _shortest(self, wins: Sequence[Position]) -> Attack:
        attacks = (each.decisions for each in wins)
        return min((each for each in attacks if len(each) <= self._target.table.limit), key=len, default=())
