"""A claim with `play`: once the oracle agrees, the stage is replaced by the cases that back the claim up."""

from dataclasses import replace

from levels.format.level import Level
from levels.format.stage_tables import Goal, Player, Reference, StageText
from levels.format.task_tables import task_form
from levels.stage.task import ClaimTask


def with_cases(level: Level, number: int) -> Level:
    """The level with the cases of its claim in place of stage `number`."""
    stage = level.stages[number]
    claim = stage.claim
    assert claim is not None
    rules, won = claim.text.rules if claim.text else None, stage.text.won if stage.text else None
    tables: dict[str, object] = {
        "task": ClaimTask.model_construct(kind="cases", stage=stage),
        "player": Player(role=task_form("cases").roles[0]),
        "goal": Goal(make="cases", do=claim.question, done=stage.goal.done),
        "text": StageText(rules=rules, won=won),
        "reference": Reference(),
        "cast": {},
        "names": {},
        "undo": True,
        **dict.fromkeys(("claim", "hall", "repair")),
    }
    stages = (*level.stages[:number], stage.model_copy(update=tables), *level.stages[number + 1 :])
    return replace(level, stages=stages, hints=(), text=level.text.model_copy(update={"rules": None}))
