"""An independent count of the fewest lies, by encoding the problem as MaxSAT.

The paper's recursion is run on literals: each traitor message is a variable, and each majority is a variable
that clauses tie to the vote count. Each lie is a soft clause.

Source of the solver: Ignatiev, Morgado, Marques-Silva, "RC2: an Efficient MaxSAT Solver", 2019.
"""

from collections.abc import Mapping
from itertools import count
from typing import Any

from pysat.examples.rc2 import RC2
from pysat.formula import WCNF

from engine.model.orders import ATTACK
from tests.engine.reference import Path, by_recursion


class Clauses:
    """OM(m) among n generals as clauses. A true variable means ATTACK.

    `said` holds the messages already sent: (path that ends with a traitor, receiver) -> the order received.
    """

    def __init__(
        self,
        n: int,
        m: int,
        traitors: tuple[int, ...],
        order: str,
        said: Mapping[tuple[Path, int], str] | None = None,
    ) -> None:
        self._said = said or {}
        self._formula: Any = WCNF()
        self._fresh = count(1)
        self._true = next(self._fresh)
        self._must(self._true)
        self._traitors = traitors
        self._order = self._true if order == ATTACK else -self._true
        decisions = by_recursion(
            range(n), 0, m, self._order, self._told, lambda value, i: value, lambda votes, i: self._vote(votes)
        )
        self._loyal = [made for p, made in decisions.items() if p not in traitors]

    def _must(self, *literals: int) -> None:
        self._formula.append(list(literals))

    def _told(self, path: Path, to: int, honest: int) -> int:
        if path[-1] not in self._traitors:
            return honest
        if (path, to) in self._said:
            return self._true if self._said[path, to] == ATTACK else -self._true
        word, lie = next(self._fresh), next(self._fresh)
        self._must(-word, honest, lie)
        self._must(word, -honest, lie)
        self._formula.append([-lie], weight=1)
        return word

    def _vote(self, votes: list[int]) -> int:
        """A literal that is true exactly if more than half of these are, using a sequential counter."""
        needed = len(votes) // 2 + 1
        at_least = [self._true] + [-self._true] * needed
        for vote in votes:
            counted = [self._true]
            for k in range(1, needed + 1):
                enough = next(self._fresh)
                self._must(-at_least[k], enough)
                self._must(-at_least[k - 1], -vote, enough)
                self._must(-enough, at_least[k], at_least[k - 1])
                self._must(-enough, at_least[k], vote)
                counted.append(enough)
            at_least = counted
        return at_least[needed]

    def fewest_lies(self, condition: str) -> int | None:
        """The fewest lies that violate the condition; None if no assignment does. Call it only once."""
        if condition == "validity":
            self._must(*(-made if self._order == self._true else made for made in self._loyal))
        else:
            self._must(*self._loyal)
            self._must(*(-made for made in self._loyal))
        with RC2(self._formula) as solver:
            return None if solver.compute() is None else int(solver.cost)
