"""A letter that two generals have agreed on in advance."""

from typing import Literal, NamedTuple


class PlannedLetter(NamedTuple):
    """One copy of a letter. Its `bundle` counts from 0, and its `end` is "" if it has not been sent."""

    bundle: int
    sender: int
    text: str
    end: Literal["", "captured", "delivered"]
