"""Finds the homework mark for a level in which the player first attacks a protocol, and then fixes it."""

from typing import Final

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.level import Level
from levels.store.home import Home
from levels.store.progress import OwnMark

FIX_ALONE: Final = "A fix alone earns no stars: they also need the attack by hand."


def is_marked_by_part(level: Level) -> bool:
    return bool(level.deal) and "attack" in level.data


def attack_mark(level: Level, home: Home | None, limits: SearchLimits = DEFAULT_LIMITS) -> OwnMark | None:
    """The homework's mark, which may draw on other attempts; None for other pages, or if nothing is saved."""
    if home is None or not is_marked_by_part(level):
        return None
    from levels.course.export import own_mark

    return own_mark(home, level.id, limits)
