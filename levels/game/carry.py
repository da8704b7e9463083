"""`carry`: a stage reuses the plan submitted in the previous stage."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any, Protocol, runtime_checkable

from pydantic import ValidationError

from engine.model.actions import Say
from engine.model.run import Run
from engine.oracle.question import SearchLimits
from levels.format.cast import CastEntry
from levels.format.level import Level
from levels.format.scenario import Scenario
from levels.format.script_lines import Says
from levels.format.stage_checks import stage_problems
from levels.format.validate import problems_of
from levels.game.move_rules import Refused


@runtime_checkable
class Planner(Protocol):
    """A task whose answer can be carried over. An answer is the index of each choice's option."""

    def carried_keys(self, picks: tuple[int, ...], scenario: Scenario) -> dict[str, Any] | None:
        """The keys of a scenario with this plan applied; None if that changes nothing."""

    def winning_plans(self, limits: SearchLimits) -> Iterator[tuple[tuple[int, ...], str]]:
        """Every plan that holds, with its description."""


def carry_over(level: Level, number: int, plan: Planner, picks: tuple[int, ...]) -> Level:
    """Apply a plan to stage `number`, or raise `Refused`. Returns the same level if nothing changes."""
    stage = level.stages[number]
    keys = plan.carried_keys(picks, stage.scenario)
    if keys is None:
        return level
    try:
        scenario = Scenario.model_validate(keys).called(stage.names)
        stage = stage.model_copy(update={"scenario": scenario, "reference": None})
        problems = list(stage_problems(stage))
    except ValidationError as error:
        problems = list(problems_of(error, Scenario, keys))
    if problems:
        raise Refused(f"Stage {number + 1} cannot be played with this plan: {problems[0].message}.")
    return replace(level, stages=(*level.stages[:number], stage, *level.stages[number + 1 :]))


# `carry` after a traitor's stage: the player becomes a general whom they fooled, and faces their own lies.


def carry_lies(level: Level, number: int, run: Run[Any]) -> Level:
    """Script the traitors of stage `number` as they played in `run`, and seat the player with a victim."""
    stage = level.stages[number]
    scripts: dict[str, list[Says]] = {}
    victims = []
    for choice, pick in zip(run.choices, run.picks, strict=True):
        about, option = choice.subject, choice.options[pick]
        if isinstance(option.action, Say):
            line = Says(general=about.process, heard=about.path, to=about.receiver, says=option.label)
            scripts.setdefault(str(choice.owner), []).append(line)
            is_lie = about.process in level.stages[number - 1].player.seats and pick != choice.honest
            if is_lie and option.action.payload is not None and about.receiver not in run.now.traitors:
                victims.append(about.receiver)
    cast = {owner: CastEntry(says=tuple(lines)) for owner, lines in scripts.items()}
    player = stage.player.model_copy(update={"seats": tuple(victims[:1]) or stage.player.seats})
    stage = stage.model_copy(update={"cast": cast, "player": player})
    return replace(level, stages=(*level.stages[:number], stage, *level.stages[number + 1 :]))
