"""A homework mark, as the student sees it."""

from collections.abc import Mapping
from dataclasses import dataclass, field, fields
from typing import Final, NamedTuple
from weakref import WeakKeyDictionary

from levels.store.progress import Progress

SELECTED: Final = WeakKeyDictionary[object, object]()
"""The homework that each `Home` has selected. A home itself knows only its ID."""


class OwnMark(NamedTuple):
    """What `grade` gives for a level, before any late penalty. `text` is the export's line for it.

    A win that today's judge does not confirm keeps its `stars`, but not its `points`.
    """

    solved: bool
    stars: int
    points: int | float
    text: str
    maximum: float

    @property
    def sentence(self) -> str:
        return f"Your mark: {self.text}."


@dataclass(frozen=True, slots=True)
class _MarkedProgress(Progress):
    marks: Mapping[str, OwnMark] = field(default_factory=dict)


def with_marks(progress: Progress, marks: Mapping[str, OwnMark]) -> Progress:
    """The progress with the stars of these marks, in place of those that the games record."""
    values = {each.name: getattr(progress, each.name) for each in fields(Progress)}
    values["_stars"] = {id: each.stars for id, each in marks.items() if each.solved}
    return _MarkedProgress(**values, marks=marks)


def marks_of(progress: Progress) -> Mapping[str, OwnMark] | None:
    """The marks by level; None if the games have not been replayed."""
    return progress.marks if isinstance(progress, _MarkedProgress) else None
