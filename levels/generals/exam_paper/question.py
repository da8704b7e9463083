"""An exam question as data: its text, its options and the correct answer."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field, replace
from hashlib import sha256
from typing import Any, Final

from engine.model.faults import Faults
from engine.model.orders import Order
from engine.model.play_out import play
from engine.model.run import Run
from engine.model.scripted_agents import Says, Script
from engine.model.timing.synchronous import Rounds
from engine.protocols import machine
from levels.phrases import columns

# Seeded random numbers that are the same on every machine and Python version.

_ALL: Final = 2**64


class SeededRandom:
    """A random number generator based on SHA-256.

    Python only guarantees that `random.random()` is stable across versions, not the functions built on it.
    """

    def __init__(self, seed: str) -> None:
        self._seed = seed
        self._drawn = 0

    def below(self, limit: int) -> int:
        """A uniformly distributed integer from 0 to `limit` - 1."""
        while True:
            digest = sha256(f"{self._seed}/{self._drawn}".encode()).digest()
            self._drawn += 1
            number = int.from_bytes(digest[:8], "big")
            if number < _ALL - _ALL % limit:
                return number % limit

    def between(self, first: int, last: int) -> int:
        """An integer from `first` to `last`, inclusive."""
        return first + self.below(last - first + 1)

    def choice[T](self, among: Sequence[T]) -> T:
        return among[self.below(len(among))]

    def sample[T](self, among: Sequence[T], count: int) -> tuple[T, ...]:
        """Sample without replacement, in random order."""
        left = list(among)
        return tuple(left.pop(self.below(len(left))) for _ in range(count))


@dataclass(frozen=True, slots=True)
class QuestionPart:
    """One part of a question.

    Attributes:
        about: the subject of this part, such as a general's name; "" if the question has only one part.
        notes: a text beside each option; () for none.
        ordered: whether to keep the options in order. Use it only if the generator already makes each option
            equally likely to be correct.
    """

    options: tuple[str, ...]
    right: str
    about: str = ""
    notes: tuple[str, ...] = ()
    ordered: bool = False


@dataclass(frozen=True, slots=True)
class Statements:
    """Facts for a question, one sentence each."""

    sentences: tuple[str, ...]

    def lines(self) -> list[str]:
        return list(self.sentences)


@dataclass(frozen=True, slots=True)
class DataTable:
    """Facts for a question, in rows. With column `headings`, the first cell of each row is its label."""

    rows: tuple[tuple[str, ...], ...]
    headings: tuple[str, ...] = ()

    def lines(self) -> list[str]:
        return columns([self.headings, *self.rows] if self.headings else self.rows)


@dataclass(frozen=True, slots=True)
class ExamQuestion:
    """An exam question.

    Attributes:
        title: its topic, used as the panel's title.
        text: the situation that the question is about.
        asked: the question itself, in one sentence.
        why: the explanation of the correct answer, in one sentence.
        level: the id of the campaign level that teaches it.
        exhibit: the statements or the table below the text.
        facts: the generator's data, from which the scene draws a picture.
    """

    title: str
    text: str
    asked: str
    asks: tuple[QuestionPart, ...]
    why: str
    level: str
    _: KW_ONLY
    exhibit: Statements | DataTable
    facts: object = field(default=None, compare=False, repr=False)

    def __post_init__(self) -> None:
        for ask in self.asks:
            assert ask.right in ask.options, f"{self.title}: {ask.right!r} is not among {ask.options}"
            assert len(set(ask.options)) == len(ask.options) > 1, f"{self.title}: {ask.options}"


def rotated(question: ExamQuestion, draw: SeededRandom) -> ExamQuestion:
    """Rotate the options by a random offset.

    Every position is then equally likely to be correct, and a list such as "letter 1, letter 2, ..." stays easy
    to read. Saved games store answers as text, so rotation does not affect them.
    """
    first: dict[tuple[str, ...], int] = {}
    asks = []
    for ask in question.asks:
        if not ask.ordered:
            if ask.options not in first:
                first[ask.options] = draw.below(len(ask.options))
            at = first[ask.options]
            options, notes = ask.options, ask.notes
            ask = replace(ask, options=options[at:] + options[:at], notes=notes[at:] + notes[:at])
        asks.append(ask)
    return replace(question, asks=tuple(asks))


def numbers(right: int, others: Collection[int], most: int = 5) -> tuple[str, ...]:
    """Numeric options: the correct number and the closest of the others.

    The count of smaller options depends on the correct number, so that it is not always in the middle.
    """
    smaller = sorted((other for other in {*others} if other < right), reverse=True)
    larger = sorted(other for other in {*others} if other > right)
    below = max(right % most, most - 1 - len(larger))
    found = smaller[:below]
    found += larger[: most - 1 - len(found)]
    return tuple(str(number) for number in sorted([right, *found]))


# Builds runs of oral messages with given votes, for the questions about them.


def run_from_reports(votes: Mapping[int, Order]) -> Run[Any]:
    """A run of OM(1) in which each lieutenant (numbered from 1) reports the order given in `votes`.

    The lieutenants cannot know who lied. C is the traitor here, because only C can cause any set of reports.
    """
    army = len(votes) + 1
    faults = Faults(traitors=(0,))
    built = machine("oral-messages", generals=army, depth=1)
    orders = Script.of([Says(0, (), lieutenant, order) for lieutenant, order in votes.items()])
    return play(Rounds(built, (votes[1], *(None,) * (army - 1)), faults), {"traitor": orders})


# What the picture of a question shows, if it has no facts of its own to draw.


@dataclass(frozen=True, slots=True)
class Cast:
    """A camp with roads to some others. `traitors` are those whom the question names as such."""

    head: str
    others: tuple[str, ...]
    traitors: tuple[str, ...] = ()
