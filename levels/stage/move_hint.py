"""The last hint of a position whose drafts may need several changes. It names one at a time."""

from collections.abc import Sequence
from typing import Final, NamedTuple

from levels.stage.task import Hint

ASK_AGAIN: Final = "There is more to change, so then ask for a hint again."


class Change(NamedTuple):
    """A draft to set, and the sentence that tells the player so."""

    place: int
    label: str
    text: str


def move_hint(changes: Sequence[Change], done: str) -> Hint:
    """Name the first change, and warn if it is not enough. `done` is the hint if nothing needs to change."""
    if not changes:
        return Hint(3, done)
    place, label, text = changes[0]
    return Hint(3, f"{text} {ASK_AGAIN}" if changes[1:] else text, place=place, label=label)
