"""The released versions of a campaign level.

A pack can name campaign levels instead of containing them, so an update may change them while homework is out.
"""

from collections.abc import Iterator

from levels.classroom.assignment import without_solution
from levels.format import campaign
from levels.format.earlier_versions import earlier_versions, released_versions
from levels.format.level import Level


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
            named = without_solution(level) == without_solution(current)
            yield from (each for each in released if named or each.play_digest != level.play_digest)
            yield from (each for each in earlier if each.digest != level.digest)
