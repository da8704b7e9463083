"""The contents of level, scenario, pack and transcript files, from the code that reads them."""

import json
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import fields
from typing import Any

from engine.model.protocol_spec import Parameter, Protocol
from engine.protocols import PROTOCOLS
from engine.util.grammar import upper
from levels import plugins
from levels.certification.audits.settings import NightSettings
from levels.course.folder.course_file import CourseTables
from levels.course.folder.week import WeekTables
from levels.course.pack import PackTables
from levels.format.clock_table import ClockTable
from levels.format.field_types import Table
from levels.format.json_schema import parameter_schema
from levels.format.level import Head, StagedFile
from levels.format.network import KNOBS
from levels.format.orders.tables import OrdersFile
from levels.format.page.tables import PageFile
from levels.format.parameter_values import MAX_ROWS
from levels.format.scenario_file import read_scenario
from levels.format.task_tables import task_forms
from levels.game.moves import Move
from levels.war_room.bugs import BUGS
from tools.reference.markdown import Printed, grid, names, paragraphs
from tools.reference.source import ROOT, summary

Schema = Mapping[str, Any]
HEADS = ("key", "value", "meaning")
MAX_CHOICES = 12
"""Longer lists of values, such as the names of all properties, are left to the text."""
_TYPES = {"integer": "number", "string": "text", "boolean": "true or false", "array": "list", "object": "table"}
_UNTYPED = {
    "assigned": "date",
    "time_zone": "text",
    "late_penalty": "number or text",
    "due": "date, or date and time",
}
"""The keys that have a validator of their own, and so no type in the schema."""


def models() -> dict[str, type[Table]]:
    """Every table that a person can write, by the name of its class."""
    found: dict[str, type[Table]] = {}
    pending: list[Any] = [
        Head,
        StagedFile,
        OrdersFile,
        PageFile,
        ClockTable,
        PackTables,
        CourseTables,
        WeekTables,
        NightSettings,
    ]
    pending += [task.tables for task in task_forms().values()]
    while pending:
        each = pending.pop()
        if isinstance(each, type) and issubclass(each, Table):
            found[each.__name__] = each
            pending += [field.annotation for field in each.model_fields.values()]
        else:
            pending += getattr(each, "__args__", ())
    return found


def table(name: str, *others: str) -> str:
    """The keys of a table.

    Among `others`, `KEY=CLASS` adds the keys of a nested table, as `KEY.name`. A plain class is a table that
    is described elsewhere, and the keys shared with it are left out.
    """
    nested = [each.split("=") for each in others if "=" in each]
    shared = {key for each in others if "=" not in each for key in _schema(each)["properties"]}
    rows = [row for key, row in _rows(_schema(name)) if key not in shared]
    rows += [row for key, model in nested for _, row in _rows(_schema(model), f"{key}.")]
    return grid(HEADS, rows)


def _schema(name: str) -> Schema:
    return models()[name].model_json_schema()


def _rows(schema: Schema, prefix: str = "") -> Iterator[tuple[str, tuple[str, str, str]]]:
    for key, field in schema["properties"].items():
        # A nested table without a description has a section of its own.
        if "description" in field:
            is_untyped = {} in field.get("anyOf", ())
            required, default = key in schema.get("required", ()), field.get("default")
            value = _UNTYPED[key] if is_untyped else _value(field, required, default)
            yield key, (f"`{prefix}{key}`", value, field["description"])


def _value(field: Schema, required: bool, default: object) -> str:
    if required:
        return f"{_type(field)}; required"
    if default in (None, "", [], {}) or "If omitted" in field["description"] or "const" in field:
        return _type(field)
    return f"{_type(field)}; default `{json.dumps(default, ensure_ascii=False)}`"


def _type(field: Schema) -> str:
    if options := field.get("anyOf", field.get("oneOf")):
        return " or ".join(dict.fromkeys(_type(each) for each in options if each.get("type") != "null"))
    if 0 < len(values := [field["const"]] if "const" in field else field.get("enum", ())) <= MAX_CHOICES:
        return names(values)
    if "maximum" in field:
        return f"{field.get('minimum', 0):,} to {field['maximum']:,}"
    kind = _TYPES.get(field.get("type", "object"), field.get("type", ""))
    most = field.get("maxItems", field.get("maxProperties"))
    return f"{kind} of up to {most}" if most and most < MAX_ROWS else str(kind)


def tasks() -> str:
    parts = []
    for kind, task in task_forms().items():
        job = _summary(task.__module__).partition(": ")[2]
        results = f" Results to `make`: {names(task.results)}." if task.results else ""
        keys = grid(HEADS, (row for _, row in _rows(task.tables.model_json_schema())))
        parts += [f"### {kind}", f"{upper(' '.join(job.split()))} Roles: {names(task.roles)}.{results}", keys]
    return paragraphs(*parts)


def judges() -> str:
    return _modules("judge", {name: plugins.judge(name) for name in plugins.JUDGES})


def arguments() -> str:
    return _modules("play", {name: plugins.argument(name) for name in plugins.ARGUMENTS})


def _summary(module: str) -> str:
    return summary(ROOT / f"{module.replace('.', '/')}.py")


def _modules(key: str, classes: Mapping[str, type]) -> str:
    rows = ((f"`{name}`", _summary(kind.__module__)) for name, kind in classes.items())
    return grid((f"`{key}`", "meaning"), rows)


def network() -> str:
    return _parameters(KNOBS)


def protocols() -> str:
    """The keys that many protocols share, and then each protocol with its own."""
    uses = Counter(parameter for protocol in PROTOCOLS.values() for parameter in protocol.parameters)
    commonest = {
        parameter.name: parameter
        for parameter, count in reversed(uses.most_common())
        if count > 3 and _fixed(parameter) is None
    }
    shared = sorted(commonest.values(), key=lambda parameter: parameter.name)
    printed = Printed()
    own = (_protocol(protocol, shared, printed) for protocol in PROTOCOLS.values())
    return paragraphs("### Shared keys", _parameters(shared), *own)


def _fixed(parameter: Parameter) -> object:
    """The only value that a key can have, or None if there is a choice."""
    if parameter.kind == "number" and parameter.least == parameter.most:
        return parameter.least
    return parameter.only


def _protocol(protocol: Protocol, shared: list[Parameter], printed: Printed) -> str:
    common = [parameter.name for parameter in protocol.parameters if parameter in shared]
    own = [parameter for parameter in protocol.parameters if parameter not in shared]
    fixed = [f"{each.name} = {json.dumps(_fixed(each))}" for each in own if _fixed(each) is not None]
    example = read_scenario(ROOT / f"levels/war_room/scenarios/{protocol.id}.toml").scenario.machine
    rows = _parameter_rows(parameter for parameter in own if _fixed(parameter) is None)
    return paragraphs(
        f"### {protocol.id}",
        protocol.sentence + (f" Source: {protocol.source}." if protocol.source else ""),
        f"Example processes: {', '.join(example.names)}.",
        f"Properties: {names(protocol.promises)}. Shared keys: {names(common) or 'none'}.",
        f"Fixed: {names(fixed)}." if fixed else "",
        printed.grid(protocol.id, HEADS, rows),
    )


def _parameters(parameters: Iterable[Parameter]) -> str:
    return grid(HEADS, _parameter_rows(parameters))


def _parameter_rows(parameters: Iterable[Parameter]) -> Iterator[tuple[str, str, str]]:
    for outer in parameters:
        for key, parameter in ((outer.name, outer), *((f"{outer.name}.{c.name}", c) for c in outer.columns)):
            field = parameter_schema(parameter)
            yield f"`{key}`", _value(field, parameter.required, parameter.absent), field["description"]


def moves() -> str:
    """The moves of a transcript, each with the first sentence of its docstring."""
    rows = (
        (
            f"`{move.name}`",
            names(each.name for each in fields(move)),
            re.split(r"(?<=\.)\s", move.__doc__ or "")[0],
        )
        for move in Move.__subclasses__()
        if move.name and move.__module__ == Move.__module__
    )
    return grid(("move", "other keys", "meaning"), rows)


def mutants() -> str:
    rows = ((f"`{id_}`", f"`{name}`", bug) for id_, bugs in BUGS.items() for name, bug in bugs.items())
    return grid(("protocol", "mutant", "bug"), rows)
