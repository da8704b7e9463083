"""Chooses the next symbol or term to explain. Each is explained once, when it first appears."""

from collections.abc import Container, Sequence

from tui.view.draw.signs import Meaning


class FirstSeen:
    """Chooses what to explain on each board. `known` holds the ids already explained."""

    def __init__(self, known: Container[str]) -> None:
        self._known = known
        self._before: frozenset[str] | None = None
        """The IDs on the previous board, if there was one."""

    def next(self, board: Sequence[Meaning], *, lit: int = -1, go_on: bool = True) -> list[Meaning]:
        """Return the unexplained items in order of priority, starting with those that just appeared.

        Args:
            board: all symbols and terms on the board.
            lit: the index of the panel that just got the focus; its symbols come first.
            go_on: whether the player has read the last explanation. If not, only new items may replace it.
        """
        before = self._before
        self._before = frozenset(each.id for each in board)
        unknown = [each for each in board if each.id not in self._known]
        fresh = [each for each in unknown if before is not None and each.id not in before]
        if not go_on:
            return fresh
        rest = sorted((each for each in unknown if each not in fresh), key=lambda each: each.panel != lit)
        return fresh + rest
