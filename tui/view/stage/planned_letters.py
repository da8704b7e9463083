"""The letters that two generals have agreed on in advance."""

from dataclasses import dataclass
from typing import Literal, NamedTuple


@dataclass(frozen=True, slots=True)
class LetterBundle:
    """A message and its copies.

    Attributes:
        numbers: the 1-based numbers of the copies on screen.
        after: the index of the message that must arrive before this one is sent.
        serials: the engine's serial numbers of the copies that were sent.
    """

    numbers: range
    sender: int
    receiver: int
    words: str
    after: int | None
    serials: tuple[int, ...]

    @property
    def name(self) -> str:
        first, last = self.numbers[0], self.numbers[-1]
        return str(first) if first == last else f"{first}-{last}"

    @property
    def subject(self) -> str:
        """The name in a sentence: "Letter 4" or "Letters 1 to 5"."""
        first, last = self.numbers[0], self.numbers[-1]
        return f"Letter {first}" if first == last else f"Letters {first} to {last}"


class PlannedLetter(NamedTuple):
    """One copy of a letter. Its `bundle` counts from 0, and its `end` is "" if it has not been sent."""

    bundle: int
    sender: int
    text: str
    end: Literal["", "captured", "delivered"]
