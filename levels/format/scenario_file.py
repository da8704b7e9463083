"""Scenario files, which `strategikon simulate` and `solve` read. They have no player."""

import os
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any, Literal

from pydantic import Field, model_validator

from engine.model.configuration import Owner
from engine.model.protocol_spec import MAX_GENERALS
from engine.protocols import PROTOCOLS
from levels.format.cast import Cast, cast_problems
from levels.format.clock_table import ClockTable, clock_problems
from levels.format.field_types import Table
from levels.format.io.errors import LevelErrors, file_error
from levels.format.io.problems import Problem, report
from levels.format.io.toml_source import Source, read_source
from levels.format.load import LEVEL_ONLY_KEYS, is_scenario, level_in, with_plain_words
from levels.format.scenario import MAX_REACHED, Scenario
from levels.format.stage_checks import property_problems
from levels.format.stage_tables import Goal
from levels.format.upgrade.timer_rules import as_written
from levels.format.validate import tables_of


@dataclass(frozen=True, slots=True)
class ScenarioFile:
    """A validated scenario file. Roles missing from `cast` are loyal; `goal` is the question for `solve`."""

    file: str
    scenario: Scenario
    cast: Cast
    goal: Goal | None
    clock: ClockTable | None = None


class _Tables(Table):
    scenario: Scenario
    cast: Cast = Field(default_factory=dict)
    goal: Goal | None = None
    clock: ClockTable | None = None

    @model_validator(mode="after")
    def _cross_check(self) -> _Tables:
        report(self.contradictions(dict(self)))
        return self

    @classmethod
    def contradictions(cls, sound: Mapping[str, Any]) -> Iterator[Problem]:
        scenario, cast, goal = sound.get("scenario"), sound.get("cast"), sound.get("goal")
        if scenario is None:
            return
        free = frozenset(scenario.traitors)
        yield from (problem.below(("cast",)) for problem in cast_problems(cast or {}, scenario, free))
        for owner, entry in (cast or {}).items():
            asked = "general" in scenario.table.roles or entry.agent == "loyal"
            if Owner.of(owner).role == "general" and not asked:
                message = "a loyal general chooses nothing here: he follows the protocol"
                yield Problem(("cast", owner), message, key=True)
        if (clock := sound.get("clock")) is not None:
            yield from clock_problems(
                clock, scenario, {owner: each.agent for owner, each in (cast or {}).items()}
            )
        if goal is not None:
            yield from (problem.below(("goal",)) for problem in property_problems(goal, scenario))


def _is_count(value: Any) -> bool:
    return type(value) is int and 0 <= value <= MAX_GENERALS


def with_crashes(source: Source) -> Source:
    """The source of a scenario file, with `crashes` equal to `faults` where the faults are crashes.

    Only files without a player are read like this: in a level or a saved game, no `crashes` means none.
    """
    scenario = source.data.get("scenario")
    if not isinstance(scenario, dict) or "crashes" in scenario or not isinstance(scenario.get("protocol"), str):
        return source
    faults, protocol = scenario.get("faults"), PROTOCOLS.get(scenario["protocol"])
    if protocol is None or protocol.parameter("crashes") is None or not _is_count(faults):
        return source
    if protocol.parameter("traitors") is not None:
        kind = protocol.parameter("model")
        if kind is None or scenario.get("model", kind.absent) != "crash":
            return source
    generals = scenario.get("generals")
    if type(generals) is int and generals > MAX_REACHED + 1:
        return source
    return replace(source, data={**source.data, "scenario": {**scenario, "crashes": faults}})


def read_scenario(path: str | os.PathLike[str]) -> ScenarioFile:
    """Load a scenario file, or the scenario and cast of a single-stage level, or raise `LevelErrors`."""
    source = read_source(path)
    if (LEVEL_ONLY_KEYS - {"player"}).isdisjoint(source.data):
        # A lone `[player]` does not make it a level, so it is reported as an unknown key.
        return scenario_in(source)
    stages = level_in(source).stages
    if len(stages) > 1 or stages[0].task is not None:
        message = f"this level cannot be simulated: run strategikon play {source.file}"
        raise file_error(source.file, message)
    return ScenarioFile(source.file, stages[0].scenario, stages[0].cast, None)


def kind_of(path: str | os.PathLike[str]) -> Literal["scenario", "level", ""]:
    """What kind of file this is; "" if it cannot be read, or is neither."""
    try:
        source = read_source(path)
    except LevelErrors:
        return ""
    if is_scenario(source):
        return "scenario"
    return "" if LEVEL_ONLY_KEYS.isdisjoint(source.data) else "level"


def scenario_in(source: Source) -> ScenarioFile:
    """Validate a parsed scenario file, or raise `LevelErrors`."""
    tables = tables_of(_Tables, with_crashes(with_plain_words(source)))
    scenario = as_written(tables.scenario, tables.cast)
    return ScenarioFile(source.file, scenario, tables.cast, tables.goal, tables.clock)
