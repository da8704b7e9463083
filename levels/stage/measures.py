"""The cost measures of a protocol run, such as lies and captures."""

from collections.abc import Collection
from typing import Any

from engine.model.actions import Capture
from engine.model.machine import Measure, Timing
from engine.model.owner import Owner
from engine.model.run import Run
from engine.model.transitions import Model
from levels.format.io.problems import Problem, join_words
from levels.format.stage_tables import MeasureName
from levels.stage.playable import PlayableStage


def measures_of(model: Model, owners: Collection[str]) -> tuple[MeasureName, ...]:
    """The measures that apply to these owners' choices, with the default for a goal first."""
    roles = {Owner.of(owner).role for owner in owners}
    found: list[MeasureName] = []
    if "traitor" in roles:
        found.append("lies")
    if "network" in roles:
        found.append("letters" if model.faults.captures == 0 else "captures")
    if "scheduler" in roles:
        found.append("steps" if model.machine.timing is Timing.ASYNC else "crashes")
    return tuple(found)


def spent(run: Run[Any], owners: Collection[str] | None = None) -> dict[Measure, int]:
    """The cost so far by measure, for a report. Delayed and rewritten messages do not count as captures."""
    total = run.spent(owners)
    changed = sum(
        choice.options[pick].cost
        for choice, pick in zip(run.choices, run.picks, strict=True)
        if choice.measure == "captures"
        and (owners is None or choice.owner in owners)
        and not isinstance(choice.options[pick].action, Capture)
    )
    if changed:
        total["captures"] -= changed
        total["letters"] = total.get("letters", 0) + changed
    return total


def measure_problem(playing: PlayableStage) -> Problem | None:
    """Check that the goal's measure applies to the player. The problem's path is relative to the stage."""
    measure = playing.stage.goal.measure
    if measure == "none" or not isinstance(playing.model, Model):
        return None
    can = measures_of(playing.model, playing.owners)
    if measure in can:
        return None
    named = join_words([f'"{each}"' for each in can], "or")
    instead = f"write measure = {named}" if can else "leave “measure” out"
    return Problem(("goal", "measure"), f"the player cannot spend {measure} here: {instead}")
