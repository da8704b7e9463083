"""The settings of the war room: a scenario, and who plays each part."""

import hashlib
import json
import os
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any, Final, Literal

from pydantic import Field, ValidationError

from engine.model.configuration import NETWORK, SCHEDULER, Owner
from engine.model.machine import RULES, Timing
from levels.format.cast import Cast, CastEntry, cast_problems
from levels.format.clock_table import ClockTable, clock_problems
from levels.format.field_types import Table
from levels.format.io.problems import Problem
from levels.format.io.sanitize import is_clean
from levels.format.io.toml_source import read_source
from levels.format.load import with_plain_words
from levels.format.scenario import Scenario
from levels.format.scenario_file import scenario_in, with_crashes
from levels.format.upgrade.timer_rules import as_written
from levels.format.validate import problems_of

# The parts of a scenario, and who can play each of them.

Controller = Literal["you", "loyal", "silent", "flip", "split", "seeded", "oracle", "script"]

_SEATED: Final[tuple[Controller, ...]] = ("you", "loyal", "silent", "flip", "split", "seeded", "oracle")
_DECIDING: Final[tuple[Controller, ...]] = ("you", "loyal", "flip", "seeded", "oracle")
"""Who can play a loyal general who only decides. Agents that choose messages make no sense there."""
_OTHERS: Final[tuple[Controller, ...]] = ("you", "loyal", "seeded", "oracle")
_COIN: Final[tuple[Controller, ...]] = ("seeded", "you", "loyal")


@dataclass(frozen=True, slots=True)
class PartField:
    """A part of a scenario, for the form of the war room.

    Attributes:
        owner: its key in `Setting.plays`.
        name: its name on screen, such as "L3, a traitor" or "the network".
        who: who plays it.
        choices: who can play it.
        error: why `who` cannot play it; "" if there is no problem.
    """

    owner: Owner
    name: str
    who: Controller
    choices: tuple[Controller, ...]
    error: str = ""


def owners_of(scenario: Scenario) -> tuple[Owner, ...]:
    """The owners of all possible choices. Owners that can cause faults come first."""
    table, machine = scenario.table, scenario.machine
    traitors = tuple(sorted(scenario.traitors))
    owners = [Owner.of("traitor", p) for p in traitors]
    if "network" in table.roles or scenario.captures or scenario.network.can_tamper:
        owners.append(NETWORK)
    if machine.timing is Timing.ASYNC or scenario.crashes:
        owners.append(SCHEDULER)
    if "nature" in table.roles:
        owners.append(Owner.of("nature"))
    return (*owners, *(Owner.of("general", p) for p in range(machine.processes) if p not in traitors))


def controllers_by_owner(scenario: Scenario, sends: bool = False) -> dict[str, tuple[Controller, ...]]:
    """Owner -> who can play the part. `sends` says whether loyal generals choose their messages."""
    known = {"traitor": _SEATED, "general": _SEATED if sends else _DECIDING, "nature": _COIN}
    return {owner: known.get(owner.role, _OTHERS) for owner in owners_of(scenario)}


def part_name(scenario: Scenario, owner: str) -> str:
    role, seat = Owner.of(owner).role, Owner.of(owner).seat
    if seat is None:
        return f"the {role}" if role != "nature" else "nature"
    name = scenario.machine.names[seat]
    return f"{name}, a traitor" if role == "traitor" else name


def parts(
    scenario: Scenario, plays: Mapping[str, Any], scripts: Mapping[str, Any], sends: bool = False
) -> tuple[PartField, ...]:
    found = []
    for owner, choices in controllers_by_owner(scenario, sends).items():
        offered: tuple[Controller, ...] = (*choices, "script") if owner in scripts else choices
        default = "seeded" if owner == "nature" else "loyal"
        who = plays.get(owner, default)
        error = "" if who in offered else f"{owner} cannot be {who}: choose {' or '.join(offered)}"
        found.append(PartField(Owner.of(owner), part_name(scenario, owner), who, offered, error))
    return tuple(found)


# The setting.

Sees = Literal["everything", "own-view"]

SLOW_MOVE_THRESHOLD = 50_000
"""If a run sends more values than this, its moves can take seconds."""

SLOW_BOARD_THRESHOLD = 5_000
"""If a run sends more values than this, its board can take over 0.1 s to build."""

MAX_TEXT = 4_000


class InvalidSetting(ValueError):
    """A setting cannot be played. The message is that of the first problem.

    `faults` has all problems, with paths relative to the setting, as in ("plays", "traitor:3").
    """

    def __init__(self, faults: tuple[Problem, ...]) -> None:
        self.faults = faults
        super().__init__(faults[0].message if faults else "this cannot be played")


class _Tables(Table):
    """The tables of a setting in a transcript."""

    scenario: Scenario
    plays: dict[str, Controller] = Field(default_factory=dict, max_length=100)
    scripts: Cast = Field(default_factory=dict, max_length=100)
    sees: Sees = "everything"
    sends: bool = False
    title: str = Field("", max_length=100)
    clock: ClockTable | None = None


@dataclass(frozen=True)
class Setting:
    """A scenario and who plays its parts, as plain data.

    Attributes:
        scenario: the table `[scenario]`.
        plays: owner -> who plays the part, as in `{"traitor:3": "you", "network": "loyal"}`. Missing parts are
            loyal, and nature chooses at random.
        scripts: owner -> the table `[cast.OWNER]`, for the parts that follow a script.
        sees: "own-view" hides what the player's generals have not seen, until the run is over. It has no effect
            if the player also plays the city, the scheduler or nature.
        sends: whether the messages of generals who are not played as loyal are choices too.
        title: the title; "" for the protocol's name.
        rules: the version of the rules of this game. A transcript stores it beside the setting.
        clock: the table `[clock]`, if the cluster runs by itself.
    """

    scenario: Mapping[str, Any]
    plays: Mapping[str, Controller] = field(default_factory=dict)
    scripts: Mapping[str, Any] = field(default_factory=dict)
    sees: Sees = "everything"
    sends: bool = False
    title: str = ""
    rules: int = RULES
    clock: Mapping[str, Any] | None = None

    @property
    def data(self) -> dict[str, Any]:
        return {
            "scenario": dict(self.scenario),
            "plays": dict(self.plays),
            "scripts": dict(self.scripts),
            "sees": self.sees,
            "sends": self.sends,
            "title": self.title,
            **({} if self.clock is None else {"clock": dict(self.clock)}),
        }

    @classmethod
    def of(cls, data: Any) -> Setting:
        """Validate JSON data from a transcript, or raise `InvalidSetting`."""
        names = {"scenario", "plays", "scripts", "sees", "sends", "title", "clock"}
        with suppress(RecursionError):  # The data may be nested too deeply for a setting.
            if isinstance(data, Mapping) and set(data) <= names and _is_clean(data):
                _checked(data)
                return cls(**data)
        raise InvalidSetting((Problem((), "this is not a setting of the war room"),))

    @property
    def digest(self) -> str:
        """The SHA-256 of the setting, in hexadecimal."""
        text = json.dumps(self.data, ensure_ascii=False, sort_keys=True, separators=(",", ":"))
        return hashlib.sha256(text.encode()).hexdigest()

    @cached_property
    def checked(self) -> ValidatedSetting:
        """Validate the scenario and scripts, or raise `InvalidSetting`."""
        checked = _checked(self.data)
        return replace(checked, scenario=checked.scenario.with_rules(self.rules))

    @property
    def faults(self) -> tuple[Problem, ...]:
        """All problems that make the setting unplayable; () if there are none."""
        try:
            _ = self.checked
        except InvalidSetting as wrong:
            return wrong.faults
        return ()

    @property
    def is_pbft_cluster(self) -> bool:
        """Whether PBFT runs by the clock, which is all that version 5 of the rules changed."""
        return self.clock is not None and self.scenario["protocol"] == "pbft"

    @property
    def uses_oracle(self) -> bool:
        """Whether the oracle plays a part, which may be slow."""
        return "oracle" in self.plays.values()

    @property
    def large(self) -> bool:
        """Whether a run sends so many values that a move can take seconds."""
        return self.checked.scenario.machine.values > SLOW_MOVE_THRESHOLD

    @property
    def many(self) -> bool:
        """Whether a run sends so many values that its board is slow to build."""
        return self.checked.scenario.machine.values > SLOW_BOARD_THRESHOLD

    @property
    def mine(self) -> tuple[Owner, ...]:
        return tuple(Owner.of(owner) for owner, who in self.plays.items() if who == "you")


@dataclass(frozen=True, slots=True)
class ValidatedSetting:
    """A validated setting. Unlike in `Setting`, `plays` lists every part."""

    scenario: Scenario
    plays: Mapping[str, Controller]
    scripts: Cast
    clock: ClockTable | None = None


def _checked(data: Mapping[str, Any]) -> ValidatedSetting:
    try:
        tables = _Tables.model_validate_json(json.dumps(data))
    except ValidationError as error:
        raise InvalidSetting(tuple(problems_of(error, _Tables, dict(data)))) from None
    scenario = tables.scenario
    free = frozenset(scenario.traitors)
    if tables.sends:
        free |= {o.seat for o in map(Owner.of, tables.plays) if o.role == "general" and o.seat is not None}
    problems = [problem.below(("scripts",)) for problem in cast_problems(tables.scripts, scenario, free)]
    offered = controllers_by_owner(scenario, tables.sends)
    for owner, who in tables.plays.items():
        path = ("plays", owner)
        if owner not in offered:
            message = f"there is no part {owner} here: the parts are {', '.join(offered)}"
            problems.append(Problem(path, message, key=True))
        elif who == "script" and owner not in tables.scripts:
            problems.append(Problem(path, f"{owner} has no script"))
        elif who != "script" and who not in offered[owner]:
            problems.append(Problem(path, f"{owner} cannot be {who}: choose {' or '.join(offered[owner])}"))
    if tables.clock is not None:
        problems += clock_problems(tables.clock, scenario, tables.plays)
    if problems:
        raise InvalidSetting(tuple(problems))
    default: dict[str, Controller] = {owner: "seeded" if owner == "nature" else "loyal" for owner in offered}
    used = {owner: script for owner, script in tables.scripts.items() if tables.plays.get(owner) == "script"}
    return ValidatedSetting(
        as_written(scenario, used), {**default, **tables.plays}, tables.scripts, tables.clock
    )


def _is_clean(value: Any) -> bool:
    if isinstance(value, str):
        return is_clean(value, MAX_TEXT)
    if isinstance(value, Mapping):
        return all(_is_clean(part) for pair in value.items() for part in pair)
    if isinstance(value, list | tuple):
        return all(_is_clean(part) for part in value)
    return True


def setting_of_file(path: str | os.PathLike[str]) -> Setting:
    """The setting of a scenario file.

    The player gets every part that can cause faults and has no agent in the file's `[cast]`.

    Raises:
        LevelErrors: all errors in the file.
    """
    read = with_crashes(with_plain_words(read_source(path)))
    file, source = scenario_in(read), read.data
    plays: dict[str, Controller] = {}
    scripts: dict[str, Any] = {}
    for owner in owners_of(file.scenario):
        role = owner.role
        named = owner if owner in file.cast else role
        if named not in file.cast:
            if role in ("traitor", "scheduler") or (role == "network" and _has_network_faults(file.scenario)):
                plays[owner] = "you"
            continue
        entry = file.cast[named]
        plays[owner] = entry.agent
        if entry.agent == "script":
            scripts[owner] = _script_of(owner, entry, source["cast"][named])
    if "nature" in owners_of(file.scenario) and not file.cast and "you" not in plays.values():
        # Nobody can cause faults, so the player chooses the results of the coins.
        plays["nature"] = "you"
    name = os.path.basename(os.fspath(path)).removesuffix(".toml")
    title = name if is_clean(name, 60) else ""
    setting = Setting(source["scenario"], plays, scripts, title=title, clock=source.get("clock"))
    pokes = file.clock.pokes(file.scenario) if file.clock else ()
    if setting.is_pbft_cluster and any(cue.poke.kind in ("timeout", "drop") for cue in pokes):
        # The script names a timer or a message, which later rules may not have.
        setting = replace(setting, scenario={"rules": 4, **setting.scenario})
    _ = setting.checked
    return setting


def _has_network_faults(scenario: Scenario) -> bool:
    return scenario.models_message_loss or bool(scenario.captures) or scenario.network.can_tamper


def _script_of(owner: Owner, entry: CastEntry, table: Mapping[str, Any]) -> dict[str, Any]:
    """The part of a role's script that belongs to one general."""
    if owner.seat is None or not entry.says:
        return dict(table)
    says = [dict(row) for row in table["says"] if row["general"] == owner.seat]
    return {**table, "agent": "script", "says": says}
