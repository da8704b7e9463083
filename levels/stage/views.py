"""Compares what somebody sees in two worlds. Each engine puts a view into words, one item for each event."""

from collections.abc import Sequence
from itertools import zip_longest

from levels.phrases import upper


def difference(name: str, fixed: Sequence[str], own: Sequence[str]) -> str:
    """A sentence on the first thing by which he can tell the player's world from the fixed one."""
    pairs = zip_longest(fixed, own, fillvalue="nothing more")
    clues = (f": in yours he gets {mine}, and in the other {other}" for other, mine in pairs if other != mine)
    return f"{upper(name)} can tell the two worlds apart{next(clues, '')}."
