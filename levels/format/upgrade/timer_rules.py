"""Keeps saved games and files that were made under earlier rules (`engine.model.machine.RULES`) working."""

from engine.model.protocol_spec import VERSION
from levels.format.cast import Cast
from levels.format.scenario import Scenario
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
