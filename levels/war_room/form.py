"""The form of the war room as data: the fields of a protocol, with their values and errors.

The fields come from the protocol's specification. The values are checked like a scenario file, so the error
messages are those of `strategikon simulate`.
"""

import json
from collections.abc import Mapping
from copy import copy
from dataclasses import dataclass, replace
from functools import cache
from typing import Any, Final

from pydantic import Field as Entry
from pydantic import ValidationError

from engine.model.machine import Machine, Timing
from engine.model.orders import ORDERS
from engine.model.protocol_spec import VERSION, Kind, Parameter
from engine.protocols import PROTOCOLS
from levels.format.clock_table import why_no_clock
from levels.format.field_types import Table
from levels.format.io.problems import Problem
from levels.format.network import KNOBS
from levels.format.scenario import NETWORK, Scenario
from levels.format.validate import problems_of
from levels.war_room.examples import example
from levels.war_room.setting import Controller, PartField, Setting, parts
from levels.war_room.typed import (
    advice,
    example_text,
    field_label,
    format_value,
    parse_value,
    placeholder,
    takes_names,
)

Values = Mapping[str, Any]

_CLOCK_PARTS: Final = ("scheduler", "network")


@dataclass(frozen=True, slots=True)
class Field:
    """One field of the form.

    Attributes:
        name: the key in `[scenario]`, or in `[scenario.network]`.
        sentence: what it means, with its unit.
        text: the value as the player types it; "" if there is none.
        value: the value as data; None if there is none.
        least, most: the bounds of numbers; None if there are none.
        words: the possible values, for orders, words, and yes or no.
        absent: the default value as text; "" if there is none.
        network: whether it is a setting of the network.
        fixed: whether the protocol allows only one value.
        error: what is wrong with the value, in one sentence; "" if nothing is.
        label: its name on screen.
        shown: the value with the names of processes, or what applies if there is no value.
        example: a value as it can be typed.
        advice: `error` in the form's own words, with an example.
        untimed: whether it has no effect when the clock runs.
    """

    name: str
    sentence: str
    kind: Kind
    text: str
    value: Any
    least: int | None
    most: int | None
    words: tuple[str, ...]
    required: bool
    absent: str
    network: bool
    fixed: bool
    error: str
    label: str = ""
    shown: str = ""
    example: str = ""
    advice: str = ""
    untimed: bool = False


@dataclass(frozen=True, slots=True)
class Form:
    """The form of a protocol.

    Attributes:
        protocol, sentence, source: the protocol's id, description and source.
        fields: its parameters, then the settings of the network.
        parts: who plays each part; () while a field has an error.
        error: an error that belongs to no single field; "" if there is none.
        setting: the setting to play; None while there are errors.
        asynchronous: whether the protocol can run by the clock.
        no_clock: why these values cannot; "" if they can.
    """

    protocol: str
    sentence: str
    source: str
    fields: tuple[Field, ...]
    parts: tuple[PartField, ...]
    error: str
    setting: Setting | None
    asynchronous: bool = False
    no_clock: str = ""


class _Form(Table):
    scenario: Scenario = Entry()


def fields(protocol: str, values: Values) -> tuple[Field, ...]:
    """The fields of a protocol's form. Raises `KeyError` for an unknown protocol.

    `values` is the `[scenario]` table, with network settings nested as in `{"network": {"price": 3}}`.
    """
    return _fields(protocol, values, _problems(protocol, values))


def form(
    protocol: str, values: Values, setting: Setting | None = None, new_traitors: Controller | None = None
) -> Form:
    """The form of a protocol. See `fields` for `values` and errors.

    Everything but the scenario comes from `setting`. `new_traitors` plays the traitors that `setting` does not
    name; None leaves them loyal. A clock takes over the scheduler and the network.
    """
    table = PROTOCOLS[protocol]
    errors = _problems(protocol, values)
    lines = _fields(protocol, values, errors)
    shown = {line.error for line in lines}
    rest = next((problem.message for problem in errors if problem.message not in shown), "")
    base = setting or Setting({})
    made: Setting | None = None
    offered: tuple[PartField, ...] = ()
    no_clock = ""
    if not errors:
        scenario = {"protocol": protocol, **values}
        checked = Scenario.model_validate_json(json.dumps(scenario))
        plays = dict(base.plays)
        if new_traitors is not None:
            plays = {f"traitor:{p}": new_traitors for p in checked.traitors} | plays
        offered = parts(checked, plays, base.scripts, base.sends)
        known = {str(part.owner): part.who for part in offered if part.owner in plays and not part.error}
        no_clock = why_no_clock(checked)
        clock = None if no_clock else base.clock
        if clock is not None:
            offered = tuple(part for part in offered if part.owner not in _CLOCK_PARTS)
            known = {owner: who for owner, who in known.items() if owner not in _CLOCK_PARTS or who == "you"}
        scripts = {owner: base.scripts[owner] for owner, who in known.items() if who == "script"}
        made = Setting(scenario, known, scripts, base.sees, base.sends, base.title, clock=clock)
        problems = made.faults
        if problems:
            rest, made = problems[0].message, None
    return Form(
        table.id, table.sentence, table.source, lines, offered, rest, made, not _has_rounds(protocol), no_clock
    )


def _problems(protocol: str, values: Values) -> tuple[Problem, ...]:
    data = {"scenario": {"protocol": protocol, **values}}
    try:
        _Form.model_validate_json(json.dumps(data))
    except ValidationError as error:
        return tuple(problems_of(error, _Form, data))
    return ()


def _fields(protocol: str, values: Values, errors: tuple[Problem, ...]) -> tuple[Field, ...]:
    network = values.get(NETWORK, {})
    knobs = network if isinstance(network, Mapping) else {}
    # The version of the rules matters only to files.
    shown = (p for p in PROTOCOLS[protocol].parameters if p is not VERSION or p.name in values)
    found = [(p, _field(p, values.get(p.name), errors, ("scenario", p.name))) for p in shown]
    found += [
        (k, _field(k, knobs.get(k.name), errors, ("scenario", NETWORK, k.name), network=True))
        for k in KNOBS
        if k.name in knobs or k.name == "edges" or _has_rounds(protocol)
    ]
    names = _names(protocol, values)
    return tuple(
        replace(
            field,
            label=field_label(protocol, field.name),
            shown=format_value(p, field.value, names) or placeholder(p),
            example=(sample := example_text(protocol, p, names)),
            advice=field.error and advice(protocol, p, field.value, field.error, names, sample),
            untimed=field.name in _untimed(protocol),
        )
        for p, field in found
    )


def _machine(protocol: str, values: Values) -> Machine | None:
    """The protocol's machine; None if the values are invalid."""
    try:
        return Scenario.model_validate_json(json.dumps({"protocol": protocol, **values})).machine
    except ValidationError:
        return None


@cache
def _has_rounds(protocol: str) -> bool:
    """Whether the protocol has rounds. Without them, `edges` is the only setting of the network."""
    machine = _machine(protocol, initial(protocol))
    return machine is None or machine.timing is Timing.ROUNDS


@cache
def _untimed(protocol: str) -> frozenset[str]:
    """The limits that a clock lifts; see `engine.model.cluster.clock.without_limits`."""
    machine = _machine(protocol, initial(protocol))
    endless = machine and copy(machine).without_limits()
    lifted = (n for n in PROTOCOLS[protocol].names if getattr(machine, n, None) != getattr(endless, n, None))
    return frozenset(("captures", "crashes", "restarts", "fair", *lifted))


def _field(
    parameter: Parameter, value: Any, errors: tuple[Problem, ...], path: tuple[str, ...], network: bool = False
) -> Field:
    shown = parameter.only if parameter.only is not None else value
    words = {"order": ORDERS, "flag": ("yes", "no")}.get(parameter.kind, parameter.words)
    return Field(
        name=parameter.name,
        sentence=parameter.sentence,
        kind=parameter.kind,
        text=format_value(parameter, shown),
        value=shown,
        least=parameter.least,
        most=parameter.most,
        words=words,
        required=parameter.required,
        absent=format_value(parameter, parameter.absent),
        network=network,
        fixed=parameter.only is not None,
        error=next((problem.message for problem in errors if _is_about(problem, path, parameter.name)), ""),
    )


def _is_about(problem: Problem, path: tuple[str, ...], name: str) -> bool:
    if problem.path[: len(path)] == path:
        return True
    # Errors about missing keys have the path of the protocol.
    return problem.path == ("scenario", "protocol") and problem.missing == name


def with_value(protocol: str, values: Values, name: str, text: str, network: bool = False) -> dict[str, Any]:
    """The values after the player typed into one field. Raises `KeyError` for an unknown field."""
    table = KNOBS if network else PROTOCOLS[protocol].parameters
    parameter = next((each for each in table if each.name == name), None)
    if parameter is None:
        raise KeyError(name)
    # The names need the protocol's machine, which can be slow to build.
    named = takes_names(parameter) and any(map(str.isalpha, text))
    value = parse_value(parameter, text, _names(protocol, values) if named else ())
    after = dict(values)
    inner = dict(after.get(NETWORK, {})) if network else after
    inner.pop(name, None)
    if value is not None:
        inner[name] = value
        # One order for everybody replaces the list of orders, and the reverse.
        for other in table:
            if other.instead == name or other.name == parameter.instead:
                inner.pop(other.name, None)
    if network:
        after.pop(NETWORK, None)
        if inner:
            after[NETWORK] = inner
    return after


def _names(protocol: str, values: Values) -> tuple[str, ...]:
    """The names of the processes. If the values that decide them are invalid, those of the example."""
    lists = {p.name for p in PROTOCOLS[protocol].parameters if takes_names(p) and not p.required}
    rest = {key: value for key, value in values.items() if key not in (*lists, NETWORK)}
    found = example(protocol)
    machine = _machine(protocol, rest) or (found and found.setting.checked.scenario.machine)
    return tuple(machine.names) if machine else ()


# The initial values.


def initial(protocol: str) -> dict[str, Any]:
    """Small initial values for a protocol's required parameters. Raises `KeyError` for an unknown protocol."""
    table = PROTOCOLS[protocol]
    values: dict[str, Any] = {}
    for parameter in table.parameters:
        if not parameter.required or parameter.only is not None:
            continue
        parameter = table.parameter(parameter.instead) or parameter
        values[parameter.name] = _initial_value(parameter)
    return values


def _initial_value(parameter: Parameter) -> Any:
    least = parameter.least or 0
    if parameter.absent is not None:
        return parameter.absent
    match parameter.kind:
        case "number":
            wanted = 4 if parameter.name == "generals" else 1
            return min(max(wanted, least), wanted if parameter.most is None else parameter.most)
        case "word":
            return parameter.words[0]
        case "order" | "orders":
            return "attack"
        case "flag":
            return False
        case "numbers" | "processes":
            return [least, max(least, 1)]
        case "rows":
            return [
                {c.name: _initial_value(c) if c.kind != "number" else c.least or 0 for c in parameter.columns}
            ]
