"""Arguments: the reasoning behind a result, as a series of cases in which the player points at the reason.

Each module has a subclass of `Argument`, which `levels/plugins.py` lists. The task `cases` plays them.
"""

from abc import ABC, abstractmethod
from dataclasses import dataclass
from typing import ClassVar

from levels import registry
from levels.format.level import Stage
from levels.format.stage_fields import StageTables

Marks = frozenset[int]
"""Indices into `Case.targets`."""


@dataclass(frozen=True)
class Case(ABC):
    """One situation. Subclasses add the facts that its picture shows.

    Attributes:
        story: the situation and what to point at, in about 18 words.
        targets: the names of everything that the player can point at. Saved games store them.
        answer: a right answer.
        lesson: what a right answer shows, in one or two sentences.
    """

    story: str
    targets: tuple[str, ...]
    answer: Marks
    lesson: str

    @abstractmethod
    def objection(self, marks: Marks) -> str:
        """Why an answer is wrong, in one sentence about this case; "" if it is right."""

    def unfinished(self, marks: Marks) -> str:
        """Why these marks are not an answer at all, so that the screen does not submit them; "" if they are."""
        return ""

    def rivals(self, target: int) -> Marks:
        """The targets whose mark is replaced by marking this one."""
        return frozenset()


class Argument(ABC):
    """Deals the cases for one stage. They depend on nothing but the stage, so that saved games replay.

    Attributes:
        name: the value of `play` in a level file.
        role, goal, rule: the player's part ("the defender"), the goal in the header, and the rule on screen.
        traitor: whether that part is a traitor's.
        hints: the first two hints. The third gives the answer.
        several: whether the player marks any number of targets, rather than picking one.
        length: how many cases in a row win, unless the level sets `cases`.
        proves: whether it shows that the stage's goal is impossible, so that a `[claim]` can use it.
    """

    name: ClassVar[str]
    role: str
    traitor = False
    goal: str
    rule: str
    hints: tuple[str, str]
    several: bool = False
    length: int = 3
    proves: ClassVar[bool] = True

    def __init__(self, stage: Stage) -> None:
        self.stage = stage

    @classmethod
    @abstractmethod
    def mismatch(cls, stage: StageTables) -> str:
        """What a stage lacks for this argument, as in "the protocol pbft"; "" if it fits."""

    @abstractmethod
    def case(self, series: int, number: int) -> Case:
        """A case of a series. Both count from 0 without limit, and each mistake starts a new series."""


def arguments() -> tuple[str, ...]:
    return tuple(registry.table.ARGUMENTS)


def argument_class(name: str) -> type[Argument]:
    """The argument with this name. Raises `KeyError` if there is none."""
    return registry.table.argument(name)
