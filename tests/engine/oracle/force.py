"""Bit-parallel brute force for oral messages: bit b of each number is the value in behaviour b."""

from functools import reduce

from engine.model.orders import ATTACK
from tests.engine.reference import Path, bit_vote, by_recursion, column, slots

MAX_WORDS = 20
"""The base-2 logarithm of the maximum number of behaviours."""


class Behaviours:
    """All assignments of ATTACK and RETREAT to these traitors' messages, including those between them.

    Attributes:
        words: (path that ends with a traitor, receiver): the bit of that number in b is what is said there.
        decisions: lieutenant -> its decision, by behaviour.
        lies: how many of the words are lies, in binary, the ones first, each place by behaviour.
    """

    def __init__(self, n: int, m: int, traitors: tuple[int, ...], order: str) -> None:
        self.traitors = traitors
        self.words = slots(n, m, traitors)
        self.ones = (1 << (1 << len(self.words))) - 1
        self.lies: list[int] = []
        self.order = self.ones if order == ATTACK else 0
        said = {word: column(place, len(self.words)) for place, word in enumerate(self.words)}

        def told(path: Path, to: int, honest: int) -> int:
            word = said.get((path, to))
            if word is None:
                return honest
            self._count(word ^ honest)
            return word

        self.decisions = by_recursion(
            range(n), 0, m, self.order, told, lambda value, i: value, lambda votes, i: bit_vote(votes)
        )

    def _count(self, lie: int) -> None:
        for place, digit in enumerate(self.lies):
            self.lies[place], lie = digit ^ lie, digit & lie
        if lie:
            self.lies.append(lie)

    def fewest_lies(self, condition: str) -> int | None:
        """The fewest lies among the behaviours that violate a condition."""
        loyal = [made for p, made in self.decisions.items() if p not in self.traitors]
        if condition == "validity":
            broken = reduce(lambda some, made: some | made ^ self.order, loyal, 0) if self.stated else 0
        else:
            broken = reduce(lambda some, made: some | made, loyal, 0)
            broken &= ~reduce(lambda all_, made: all_ & made, loyal, self.ones)
        if not broken:
            return None
        total = 0
        for place in range(len(self.lies) - 1, -1, -1):
            without = broken & ~self.lies[place]
            broken = without or broken
            total += 0 if without else 1 << place
        return total

    @property
    def stated(self) -> bool:
        """Whether validity applies, which requires a loyal commander."""
        return 0 not in self.traitors
