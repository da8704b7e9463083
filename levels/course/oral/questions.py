"""A question with its answer, as plain data, and the choice of each student's questions."""

from collections.abc import Iterable, Iterator, Sequence
from random import Random
from typing import Literal, NamedTuple

from pydantic import BaseModel

from levels.course.assignment_folder import versions
from levels.course.grading.graded import Attempt, Winner
from levels.course.grading.homework import Homework
from levels.course.oral.flaws import QUESTIONS, Protocol
from levels.typed.rulings import without_comments


class DrawnStep(NamedTuple):
    """A row of a run's drawing. `process` is -1 if it concerns nobody in particular."""

    number: int
    process: int
    note: str = ""
    fault: Literal["", "crashes", "stops"] = ""


class Arrow(NamedTuple):
    """A message. `sent` and `arrived` are numbers of steps, or 0 if the run has no such step."""

    text: str
    sender: int
    receiver: int
    sent: int
    arrived: int
    kind: Literal["plain", "lost", "copy", "lie"] = "plain"


class ModelAnswer(BaseModel):
    """What the examiner is told.

    Attributes:
        goal: the ID of the broken goal.
        turn: the number of the step to look at first, or 0. `difference` says what the change does there.
        words: the run, line by line.
        names, steps, arrows: its drawing.
        attack: the run as `verdict_data` saves it, to replay it.
        code: the friend code that opens an attack by hand; "" if none fits.
    """

    goal: str
    consequence: str
    faults: str
    cause: str
    turn: int
    difference: str
    words: list[str]
    names: list[str]
    steps: list[DrawnStep]
    arrows: list[Arrow]
    attack: dict[str, object]
    code: str


class OralQuestion(BaseModel):
    """See `Removal`."""

    line: int
    old: str
    new: str
    is_check: bool
    is_own: bool
    answer: ModelAnswer


class Pool(BaseModel):
    """The questions about one protocol.

    `rules` are the level's goal and the enemy's powers. `listing` has the protocol's lines, each with its
    number or 0 for a heading.
    """

    level: str
    night: int
    title: str
    rules: list[str]
    listing: list[tuple[int, str]]
    questions: list[OralQuestion]


def winners_to_examine(homework: Homework, attempts: Iterable[Attempt]) -> list[tuple[str, Winner]]:
    """A student's winning protocols without their comments, each with its level's ID.

    Pages come before cards, and later levels and nights before earlier ones.
    """
    counted = (each for each in attempts if each.counts and each.winners)
    best = {
        each.level: each for each in sorted(counted, key=lambda each: (homework.points_of(each), each.began))
    }
    found = [
        (id, each._replace(orders=without_comments(each.orders)) if isinstance(each.orders, str) else each)
        for id in reversed([*homework.expected, *sorted(best.keys() - homework.expected)])
        for each in (sorted(best[id].winners, reverse=True) if id in best else ())
    ]
    return sorted(found, key=lambda each: each[1].night > 0)


def protocol_of(homework: Homework, id: str, winner: Winner) -> Protocol:
    """The protocol, with the version of the level that it has won."""
    copies = (level for each in (homework, *homework.earlier) if (level := each.level(id)))
    level = next(each for copy in copies for each in versions(copy) if each.play_digest == winner.digest)
    return Protocol(level, winner.night, winner.orders)


def chosen(pools: Iterable[Pool], random: Random) -> Iterator[tuple[Pool, OralQuestion]]:
    """Up to `QUESTIONS`, from as few pools as possible. Short runs and removed checks are more likely."""
    asked = set[tuple[str, object]]()
    for pool in pools:
        for each in sorted(pool.questions, key=lambda each: (not each.is_own, random.random() * _length(each))):
            # The nights of a level share most of their cards.
            line = pool.level, each.old if pool.night else each.line
            if len(asked) < QUESTIONS and line not in asked:
                asked.add(line)
                yield pool, each


def _length(question: OralQuestion) -> int:
    return len(question.answer.steps) * (1 if question.is_check else 2)


class OralSheet(NamedTuple):
    """A student's questions. `pools` has every protocol of theirs that was searched."""

    student: str
    name: str
    pools: Sequence[Pool]
    asked: Sequence[tuple[Pool, OralQuestion]]

    @property
    def label(self) -> str:
        return f"{self.name} ({self.student})" if self.name else self.student

    @property
    def by_pool(self) -> list[tuple[Pool, list[OralQuestion]]]:
        """The questions on each protocol, from top to bottom."""
        own = ((pool, [each for source, each in self.asked if source is pool]) for pool in self.pools)
        return [(pool, sorted(questions, key=lambda each: each.line)) for pool, questions in own if questions]

    @property
    def shortage(self) -> str:
        """Why there are too few questions; "" if there are enough."""
        if len(self.asked) == QUESTIONS:
            return ""
        if not self.pools:
            return "No questions: there is no winning protocol."
        many = ("No question", "Only one question", "Only two questions")[len(self.asked)]
        rest = "no other line" if self.asked else "no line"
        return f"{many}: the search found {rest} whose removal only the enemy exposes."
