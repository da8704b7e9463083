"""A homework mark, as the student sees it."""

from typing import NamedTuple


class OwnMark(NamedTuple):
    """What `grade` gives for a level, before any late penalty. `text` is the export's line for it."""

    solved: bool
    stars: int
    points: int | float
    text: str

    @property
    def sentence(self) -> str:
        return f"Your mark: {self.text}."
