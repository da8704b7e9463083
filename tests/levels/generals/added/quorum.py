"""The rules of an example task: how many copies to write and to read, so that each read sees the last write.

Gifford 1979: with n copies, r read and w written, this holds if r + w > n.
"""

from collections.abc import Callable, Collection, Mapping
from typing import Any, Literal, Self

from pydantic import Field

from engine.model.configuration import Choice, Option, Owner, Subject
from engine.model.journal import Entry
from engine.model.run import Run
from levels.format.level import Stage
from levels.format.task_tables import TaskTables
from levels.stage.task import Judgement, OracleHint, Task, Tier

Picks = tuple[int, ...]
"""How many copies are written, then how many are read."""


class QuorumTables(TaskTables):
    """`[task]` of the archivist."""

    kind: Literal["quorum"]
    copies: int = Field(ge=1, le=9, description="How many copies there are.")


class Quorum(Task[Picks]):
    """Write w copies and read r copies. Each copy costs a step."""

    kind = "quorum"
    tables = QuorumTables
    roles = ("archivist",)
    results = ("overlap",)
    act = "try it"

    def __init__(self, copies: int) -> None:
        self.copies = copies

    @classmethod
    def from_stage(cls, stage: Stage, deal: Callable[[], Run[Any]]) -> Self:
        assert isinstance(stage.task, QuorumTables)
        return cls(stage.task.copies)

    def initial(self) -> Picks:
        return ()

    def batch(self, configuration: Picks, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        if owners is not None and "archivist" not in owners:
            return ()
        options = tuple(Option(str(count), count) for count in range(1, self.copies + 1))
        choices = [
            Choice(Owner("archivist"), Subject("spinner", text=text), options, 0, "steps")
            for text in ("copies to write", "copies to read")
        ]
        return tuple(choices[len(configuration) :])

    def advance(self, configuration: Picks, option: int) -> tuple[Picks, tuple[Entry, ...]]:
        return (*configuration, option + 1), ()

    def sentence(self) -> str:
        return "every read sees the last write"

    def judge(self, now: Picks, over: bool) -> Judgement:
        if len(now) < 2:
            return Judgement(None, "nothing was tried")
        return Judgement(sum(now) > self.copies, f"{now[0]} written and {now[1]} read, of {self.copies}")

    def hint(self, run: Run[Picks], drafts: Mapping[int, str], tier: Tier) -> OracleHint:
        return OracleHint(tier, f"The two numbers must come to more than {self.copies}.")
