"""Keeps saved games and files that were made under earlier rules (`engine.model.machine.RULES`) working."""

from typing import Any, Final

from engine.model.properties import find_property
from engine.model.protocol_spec import VERSION
from engine.model.run import Run
from levels.format.build_model import build
from levels.format.cast import Cast
from levels.format.scenario import Scenario
from levels.format.stage_fields import StageTables
from levels.format.stage_tables import Goal, Reference


def leaves_rules_open(scenario: Scenario) -> bool:
    """Whether versions 3 and 4 play a scenario differently, and its file does not say which it is for."""
    return scenario.table.parameter(VERSION.name) is not None and VERSION.name not in scenario.given


def as_written(
    scenario: Scenario, cast: Cast, goal: Goal | None = None, reference: Reference | None = None
) -> Scenario:
    """The scenario under version 3 if its file names no rules and depends on which timers are running.

    Version 4 cancels and restarts timers. That changes which timer a scripted `timeout` means, what a seeded
    scheduler draws, how many steps a run takes, and in Raft who calls the next election.
    """
    if not leaves_rules_open(scenario):
        return scenario
    scripts = [script for script in (*cast.values(), reference) if script is not None]
    depends = (
        any(step.timeout is not None for script in scripts for step in script.steps)
        or ("scheduler" in cast and cast["scheduler"].agent == "seeded")
        or (goal is not None and goal.measure == "steps")
        or (scenario.protocol == "raft" and any(script.steps or script.capture for script in scripts))
    )
    return scenario.with_rules_at_most(3) if depends else scenario


# Tells which version of the rules a `[reference]` of `picks` was written for.
#
# `check --fix` wrote `picks` under version 3 and under version 4, and did not record which.

_MAX_STEPS: Final = 5_000
_OWNERS: Final = {"city": "network"}


def as_picked(scenario: Scenario, stage: StageTables) -> Scenario:
    """The scenario under version 3 if the stage's `picks` win only there."""
    if stage.task or not stage.reference or not stage.reference.picks or not leaves_rules_open(scenario):
        return scenario
    earlier = scenario.with_rules_at_most(3)
    return earlier if not _wins(scenario, stage) and _wins(earlier, stage) else scenario


def _wins(scenario: Scenario, stage: StageTables) -> bool:
    """Whether every pick can be made and the goal is reached, if everybody else is honest."""
    assert stage.reference is not None
    model, goal = build(scenario.symbolic, stage.player, stage.cast), stage.goal
    role, labels = _OWNERS.get(stage.player.role, stage.player.role), list(stage.reference.picks)
    run: Run[Any] = Run(model)
    while (choice := run.pending) is not None and len(run.picks) < _MAX_STEPS:
        if choice.owner.role != role or not labels:
            run.extend(choice.honest)
        elif labels[0] in choice.labels:
            run.extend(choice.labels.index(labels.pop(0)))
        else:
            return False
    verdict = find_property(model, goal.name).judge(model, run.now)
    return not labels and verdict.stated and verdict.holds is not (goal.verb == "break")
