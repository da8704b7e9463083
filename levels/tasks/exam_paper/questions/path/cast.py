"""What the picture of a question shows, if it has no facts of its own to draw."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Cast:
    """A camp with roads to some others. `traitors` are those whom the question names as such."""

    head: str
    others: tuple[str, ...]
    traitors: tuple[str, ...] = ()
