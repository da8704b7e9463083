"""The versions of a level that students may have been given.

A pack can name campaign levels instead of containing them, so an update may change them while homework is out.
"""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace

from levels.course.assignment import without_solution
from levels.course.exchange import Exchange, seat_groups
from levels.course.seat_tables import NotExchangeable
from levels.format import campaign
from levels.format.level import Level
from levels.format.upgrade.archived_levels import earlier_versions, released_versions


def versions(level: Level) -> Iterator[Level]:
    """The level, and then its earlier versions if it is an unedited campaign level."""
    yield level
    shipped = campaign.shipped()
    if shipped.has(level.id):
        current = shipped.level(level.id)
        released = list(released_versions(current))
        earlier = earlier_versions(level.id)
        if any(level.play_digest == each.play_digest for each in (current, *released, *earlier)):
            # A pack's own copy keeps its texts, and so its variants, in every update.
            # An autograder's copy has no solutions, so they are left out of the comparison.
            named = without_solution(level, move_hints=False) == without_solution(current, move_hints=False)
            yield from (each for each in released if named or each.play_digest != level.play_digest)
            yield from (each for each in earlier if each.digest != level.digest)


def played_versions(level: Level) -> Iterator[Level]:
    """The versions to grade by: `versions`, and `unrestricted`."""
    yield from versions(level)
    yield from unrestricted(level)


def unrestricted(level: Level) -> Iterator[Level]:
    """The level with all its variants, if a text rules some out. It may have been written after `assign`."""
    free = replace(level, seat_groups=seat_groups(level), digest=f"{level.digest} unrestricted")
    if _groups(free) != _groups(level):
        yield free


def _groups(level: Level) -> tuple[tuple[int, ...], ...]:
    with suppress(NotExchangeable):
        return Exchange(level).groups
    return ()
