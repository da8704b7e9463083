"""The tables of a stage, before they are checked against each other."""

from typing import Any

from pydantic import Field

from levels.format.cast import Cast
from levels.format.field_types import Label, Sentence, Table
from levels.format.scenario import Scenario
from levels.format.stage_tables import Claim, Goal, Hall, Player, Reference
from levels.format.task_tables import TaskField


class Repair(Table):
    """`[repair]`: how a better rule would have handled the player's faults."""

    scenario: dict[Label, Any] = Field(description="The scenario keys that the improved rule changes.")
    says: Sentence = Field(description="The improved rule, in one sentence.")
    cast: Cast = Field(
        default_factory=dict,
        description="The agents for the other roles. After a plan, they play the run shown.",
    )


class StageTables(Table):
    """The tables of one stage."""

    scenario: Scenario
    player: Player
    goal: Goal
    cast: Cast = Field(default_factory=dict, description="The agents that play the other roles.")
    task: TaskField | None = Field(None, description="A task that replaces playing a protocol run.")
    claim: Claim | None = Field(None, description="Lets the player claim that the goal is impossible.")
    reference: Reference | None = Field(None, description="A solution.")
    hall: Hall | None = Field(None, description="What an audience votes on. Default: the first choice.")
    repair: Repair | None = Field(None, description="An improved rule, tested on the same faults after a win.")
    names: dict[Label, Label] = Field(
        default_factory=dict,
        max_length=31,
        description="Display names, keyed by a process's default name, or by `you` for the player. "
        "`publish-subscribe` can also name its messages and, with `subscriptions`, “topic 1” to “topic 3”.",
    )
    undo: bool = Field(True, description="Whether the player may undo moves.")
