"""Subsumption: finds out whether a known state allows all that a new one does."""

from collections import defaultdict
from collections.abc import Iterable
from functools import cache

from engine.checker.search.asynchronous.bits import bits_of
from engine.checker.search.asynchronous.steps import Locals


class Cover:
    """An index of known states, which tells whether any of them covers a new one.

    An entry covers a state if it has all of its messages, and each of its processes' states as an option.

    Each message and each option has a bitmap of the entries that include it, so a query is one intersection.
    """

    def __init__(self) -> None:
        self.size = 0
        self._with_option, self._with_letter = defaultdict[int, int](int), defaultdict[int, int](int)
        self._letters = cache(lambda road: tuple(bits_of(road))[::-1])

    def add(self, options: Iterable[int], road: int) -> None:
        bit, self.size = 1 << self.size, self.size + 1
        for local in options:
            self._with_option[local] |= bit
        for letter in self._letters(road):
            self._with_letter[letter] |= bit

    def covers(self, locals: Locals, road: int, first: int = 0) -> bool:
        """Whether any entry, from number `first` on, covers this state."""
        entries = -1
        for local in locals:
            entries &= self._with_option[local]
        for letter in self._letters(road) if entries.bit_length() > first else ():
            if (entries := entries & self._with_letter[letter]).bit_length() <= first:
                break
        return entries.bit_length() > first
