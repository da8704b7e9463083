"""The tables of a file of standing orders. `load` checks their code, and what they say about each other."""

from typing import Annotated, Literal, Self

from pydantic import Field, StringConstraints, model_validator

from levels.format.field_types import Id, Label, Prose, Sentence, Table, Title

Name = Annotated[str, StringConstraints(pattern=r"^[A-Za-z][A-Za-z0-9_]*$", max_length=24)]
"""A name that code can use."""
Names = Annotated[tuple[Name, ...], Field(max_length=16)]
Ids = Annotated[tuple[Id, ...], Field(max_length=64)]
Assignments = Annotated[dict[Name, str], Field(max_length=32)]
"""Name -> an expression."""
Budget = Annotated[int, Field(ge=0, le=8)]
OrdersTable = dict[Label, tuple[Label, ...]]
"""A block, such as "clerk.PAY" -> its lines, each "card" or "card: setting"."""


class RoleTable(Table):
    """`blocks` maps an event or a kind of letter to its heading. A crash erases `memory`, but not `kept`."""

    blocks: dict[Name, Title]
    memory: Assignments = Field(default_factory=dict)
    kept: Assignments = Field(default_factory=dict)
    lies: dict[Name, Assignments] = Field(default_factory=dict)


class CardTable(Table):
    """A setting is a label, which replaces the "…" in `text`, and code, which replaces the "…" in `code`."""

    role: Name
    text: Sentence
    code: str
    settings: Annotated[tuple[tuple[Label, str], ...], Field(max_length=8)] = ()
    only: Names = ()


class GoalTable(Table):
    """A condition that must `never` hold, or must not hold `at_the_end`, and what it `says` if it does."""

    says: Sentence
    never: str | None = None
    at_the_end: str | None = None
    each: str | None = None

    @model_validator(mode="after")
    def _one_condition(self) -> Self:
        if (self.never is None) == (self.at_the_end is None):
            raise ValueError("needs exactly one of “never” and “at_the_end”")
        return self


class DiagnosisTable(Table):
    """The cause of a failed `goal`, if `when` holds for a `step`. `line` is the card to mark in that step."""

    goal: Ids
    when: str
    says: Sentence
    assumption: Sentence
    line: Id | None = None
    block: Label | None = None


class EnemyTable(Table):
    """See `Enemy`. Its `constants` replace the night's, so that orders can be tried in several situations."""

    captures: Budget | Literal["any"] = 0
    delays: Budget = 0
    reorders: bool = False
    crashes: Budget = 0
    victims: Names = ()
    restarts: bool = True
    traitors: Names = ()
    lies: Budget = 0
    constants: Assignments = Field(default_factory=dict)


class NightTable(Table):
    """One stage. A key whose default is None keeps its value from the night before."""

    title: Title
    story: Prose
    lesson: Prose
    goal: Sentence | None = None
    attack: Sentence | None = None
    cast: Annotated[dict[Name, Name], Field(min_length=1, max_length=8)] | None = None
    rounds: Budget | None = None
    road: Annotated[int, Field(ge=1, le=32)] | None = None
    goals: Annotated[Ids, Field(min_length=1)] | None = None
    enemies: Annotated[tuple[EnemyTable, ...], Field(min_length=1, max_length=8)] | None = None
    open: Annotated[tuple[Label, ...], Field(min_length=1)] | None = None
    constants: Assignments = Field(default_factory=dict)
    new: Ids = ()
    retire: Ids = ()
    cards: dict[Id, CardTable] = Field(default_factory=dict)
    given: OrdersTable = Field(default_factory=dict)
    solution: OrdersTable
    wrong: Annotated[dict[Title, OrdersTable], Field(max_length=32)] = Field(default_factory=dict)


class OrdersFile(Table):
    format: Literal[1]
    id: Id
    title: Title
    letters: Annotated[dict[Name, Names], Field(max_length=16)]
    roles: Annotated[dict[Name, RoleTable], Field(max_length=8)]
    cards: Annotated[dict[Id, CardTable], Field(max_length=64)]
    goals: Annotated[dict[Id, GoalTable], Field(max_length=16)]
    diagnosis: Annotated[tuple[DiagnosisTable, ...], Field(max_length=64)] = ()
    night: Annotated[tuple[NightTable, ...], Field(min_length=1, max_length=12)]
