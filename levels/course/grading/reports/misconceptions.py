"""Groups a class's failed orders by their cause, night by night. The order of the submissions never matters."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace
from typing import Final, NamedTuple

from engine.language.setup import Handlers
from levels.course.grading.graded import Attempt, Graded
from levels.course.grading.homework import Homework
from levels.course.grading.replaying.failed_tries import UNDECIDED, FailedTry
from levels.course.identity import same_id
from levels.course.roster import Roster
from levels.format.level import Level

CANDIDATES: Final = 20
"""The typical orders are the most common among this many shortest, so that memory does not grow."""

_WORD: Final = re.compile(r"[A-Z]{3,}(?![a-z])|[^\W\d_][^\W\d_A-Z]{2,}|\d{4,}")


@dataclass(frozen=True)
class Mistake:
    """One cause of failure in a night.

    Attributes:
        students: how many made it.
        stuck: how many never won the night, and made this mistake last.
        example: typical orders; None if it was made only on another version of the level.
        is_anonymous: whether the example's code is free of its author's name and ID.
    """

    title: str
    students: int
    stuck: int
    example: FailedTry | None
    is_anonymous: bool = True


@dataclass(frozen=True)
class NightMistakes:
    """`night` is `Night.number`, or 0 for a blank page. `students` ran orders in it.

    The most common of the `mistakes` comes first. `undecided` are the students with orders that got no verdict.
    """

    level: Level
    night: int
    title: str
    students: int
    mistakes: tuple[Mistake, ...]
    undecided: tuple[str, ...] = ()


class WrongOrders(NamedTuple):
    """Cards for the night with this number, or for night 0, a typed protocol without its comments."""

    level: Level
    night: int
    orders: Handlers | str
    mistake: str
    students: int


class _Rank(NamedTuple):
    is_outdated: bool
    names_author: bool
    size: int
    text: str


@dataclass
class _Cause:
    students: set[str] = field(default_factory=set)
    candidates: dict[_Rank, tuple[FailedTry, set[str]]] = field(default_factory=dict)

    def add(self, student: str, rank: _Rank, failed: FailedTry) -> None:
        self.students.add(student)
        self.candidates.setdefault(rank, (failed, set()))[1].add(student)
        if len(self.candidates) > CANDIDATES:
            del self.candidates[max(self.candidates)]

    def mistake(self, stuck: int) -> Mistake:
        rank = min(self.candidates, key=lambda each: (each[:2], -len(self.candidates[each][1]), each))
        typical = self.candidates[rank][0]
        example = None if rank.is_outdated else typical
        title = typical.cause if rank.names_author else typical.title  # A title may quote the code's strings.
        return Mistake(title, len(self.students), stuck, example, not rank.names_author)


@dataclass
class _Night:
    students: set[str] = field(default_factory=set)
    winners: set[str] = field(default_factory=set)
    causes: dict[str, _Cause] = field(default_factory=dict)
    last: dict[str, tuple[str, str]] = field(default_factory=dict)
    """Student -> when their latest attempt began, and the cause of its last failure."""


class Misconceptions:
    """Needs submissions from a `Grader` with `courses=True`."""

    def __init__(self, homework: Homework, roster: Roster | None = None) -> None:
        self._homework, self._roster = homework, roster
        self._nights: dict[tuple[str, int, str], _Night] = {}

    def take(self, graded: Graded) -> Graded:
        """Count a submission's failed orders, and return it without them, to save memory."""
        for attempt in graded.attempts:
            if attempt.counts and (level := self._homework.level(attempt.level)):
                self._count(graded, attempt, level)
        rest = (replace(e, course=e.course and replace(e.course, nights=())) for e in graded.attempts)
        return replace(graded, attempts=tuple(rest))

    def _count(self, graded: Graded, attempt: Attempt, level: Level) -> None:
        if not attempt.course or not attempt.course.nights:
            return
        student = same_id(attempt.player or graded.student) or graded.file
        ids = (attempt.player, graded.student, *graded.teammates)
        known = self._roster.by_id if self._roster else {}
        names = _words(" ".join((*ids, *(known[id].name for id in ids if id in known))))
        names -= _words(str(level.data.get("page")))  # A student may be called Anna too.
        for tries in attempt.course.nights:
            night = self._nights.setdefault((level.id, tries.night, tries.title), _Night())
            night.students.add(student)
            night.winners |= {student} if tries.won else set()
            for failed in tries.failed:
                orders = failed.orders
                text = orders if isinstance(orders, str) else repr(sorted(orders.bodies))
                names_author = isinstance(orders, str) and not names.isdisjoint(_words(text))
                rank = _Rank(attempt.course.digest != level.play_digest, names_author, failed.size, text)
                night.causes.setdefault(failed.cause, _Cause()).add(student, rank, failed)
            for failed in tries.failed[-1:]:
                night.last[student] = max(night.last.get(student, ("", "")), (attempt.began, failed.cause))

    def nights(self) -> Iterator[NightMistakes]:
        """The nights in which orders failed, in the order of the homework."""
        places = {id: place for place, id in enumerate(self._homework.expected)}
        for id, number, title in sorted(self._nights, key=lambda key: (places.get(key[0], 0), key)):
            night, level = self._nights[id, number, title], self._homework.level(id)
            stuck = [cause for student, (_, cause) in night.last.items() if student not in night.winners]
            causes = sorted(night.causes.items())
            found = [each.mistake(stuck.count(cause)) for cause, each in causes if cause != UNDECIDED]
            found.sort(key=lambda each: (-each.students, -each.stuck))
            undecided = sorted(night.causes.get(UNDECIDED, _Cause()).students)
            if level and causes:
                yield NightMistakes(level, number, title, len(night.students), tuple(found), tuple(undecided))


def most_common(nights: Iterable[NightMistakes], limit: int) -> list[tuple[NightMistakes, Mistake]]:
    every = ((night, each) for night in nights for each in night.mistakes)
    return sorted(every, key=lambda pair: -pair[1].students)[:limit]


def _words(text: str) -> set[str]:
    return {each.casefold() for each in _WORD.findall(text)}


def typical_wrong_orders(
    homework: Homework, submissions: Iterable[Graded], roster: Roster | None = None
) -> list[WrongOrders]:
    """The typical orders for each mistake: night by night, and the most common first. None names its author.

    The submissions come from a `Grader` with `courses=True`.
    """
    found = Misconceptions(homework, roster)
    for graded in submissions:
        found.take(graded)
    return [
        WrongOrders(night.level, night.night, each.example.orders, each.title, each.students)
        for night in found.nights()
        for each in night.mistakes
        if each.example and each.is_anonymous
    ]
