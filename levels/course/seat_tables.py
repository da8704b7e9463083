"""Permutes the generals' numbers in the tables of a stage."""

import re
from collections.abc import Mapping, Sequence
from typing import Any, Final

from levels.format.io.problems import join_words
from levels.format.level import Stage
from levels.format.network import KNOBS
from levels.format.scenario import NETWORK
from levels.format.task_tables import task_form

Seats = Sequence[int]
"""Old seat -> new seat."""

OMITTED_KEYS: Final = ("reference", "hall")
"""The keys of a stage that its variants do not have: its solution, and its audience question."""

_AGENTS: Final = ("loyal", "silent", "flip", "script")
"""The agents whose behaviour does not depend on the numbers of the generals."""
_SCRIPTS: Final = ("agent", "says", "crash")
"""The keys of a script that can be exchanged. The others refer to messages by number."""
_PER_SEAT: Final = ("orders", "words")
"""The kinds of parameter that may list a value for each seat."""
_ONE_WAY: Final = 2
"""Up to this round of signed messages a traitor can sign an order in only one way."""


class NotExchangeable(Exception):
    """Why the generals of a level cannot be exchanged, as the end of a sentence."""


def check_exchangeable(stage: Stage) -> None:
    """Raise `NotExchangeable` unless the generals of a stage can be exchanged."""
    protocol = stage.scenario.protocol
    if stage.task is not None and stage.task.kind == "page":
        raise NotExchangeable("every student writes a protocol for the same weathers")
    if stage.task is not None and stage.task.kind == "orders":
        raise NotExchangeable("standing orders are the same for every student")
    if stage.task is not None and task_form(stage.task.kind).seat_keys is None:
        raise NotExchangeable(f"its task, “{stage.task.kind}”, would change if seats were swapped")
    knobs = {getattr(knob, "sets", None) for knob in getattr(stage.task, "knob", ())}
    if not knobs.isdisjoint(stage.scenario.default_names):
        raise NotExchangeable("its settings are named after generals")
    if getattr(stage.task, "world", None):
        raise NotExchangeable("its fixed world refers to generals by seat number")
    choices = (choice for knob in getattr(stage.task, "knob", ()) for choice in knob.choices)
    added = (stage.scenario.table.parameter(key) for choice in choices for key in choice.add)
    if any(each is not None and each.kind in _PER_SEAT for each in added):
        raise NotExchangeable("its settings build a list in the order of the seats")
    if stage.scenario.table.symmetric_from is None:
        raise NotExchangeable(f"each general has a distinct role in the protocol {protocol}")
    for owner, entry in stage.cast.items():
        if entry.agent not in _AGENTS:
            raise NotExchangeable(f"the agent “{entry.agent}” of {owner} may behave differently in other seats")
        unknown = sorted(entry.model_fields_set - {*_SCRIPTS})
        if unknown:
            raise NotExchangeable(
                f"the script of {owner} refers to messages by number, in {join_words(unknown)}"
            )
        names = stage.scenario.machine.names
        if any(set(re.findall(r"\w+", line.says or "")) & set(names) for line in entry.says):
            raise NotExchangeable(f"the script of {owner} mentions a general inside a message")
        if any(line.orders and line.chain is None and (line.round or 99) > _ONE_WAY for line in entry.says):
            raise NotExchangeable(f"the script of {owner} does not list the signers in “chain”")


def exchanged_stage(tables: Mapping[str, Any], stage: Stage, seats: Seats) -> dict[str, Any]:
    """The tables of a stage with the seats permuted, without those in `OMITTED_KEYS`."""
    found = {key: value for key, value in tables.items() if key not in OMITTED_KEYS}
    found["scenario"] = _scenario(found["scenario"], stage, seats)
    found["player"] = _by_key(found["player"], seats, ("seats", "choose"))
    found["goal"] = {key: value for key, value in found["goal"].items() if key != "expect"}
    if "cast" in found:
        found["cast"] = dict(sorted(_cast(found["cast"], seats).items()))
    if "claim" in found:
        found["claim"] = _by_key(found["claim"], seats, ("inside",), paths=("about",))
    if stage.task is not None:
        found["task"] = _task(found["task"], stage, seats, task_form(stage.task.kind).seat_keys or ())
    return found


def _task(table: Mapping[str, Any], stage: Stage, seats: Seats, keys: Sequence[str]) -> dict[str, Any]:
    """Permute a task's table. Some keys name generals directly, and others hold scenario settings that do."""
    kinds = {parameter.name: parameter.kind for parameter in (*KNOBS, *stage.scenario.table.parameters)}
    kinds["seats"] = "processes"
    settings = {key for key in keys if _is_setting(table.get(key))}
    found = _by_key(table, seats, [key for key in keys if key not in settings])
    return found | {key: _setting(found[key], kinds, seats) for key in settings}


def _is_setting(value: Any) -> bool:
    return isinstance(value, Mapping) or (
        isinstance(value, list) and any(isinstance(v, Mapping) for v in value)
    )


def _setting(value: Any, kinds: Mapping[str, str], seats: Seats) -> Any:
    """A table, or a list of tables, with new seats wherever a key is a parameter that holds them."""
    if isinstance(value, Mapping):
        return {
            key: _by_kind(kinds[key], item, seats)
            if isinstance(item, list) and key in kinds
            else _setting(item, kinds, seats)
            for key, item in value.items()
        }
    return [_setting(item, kinds, seats) for item in value] if _is_setting(value) else value


def _by_key(
    table: Mapping[str, Any], seats: Seats, keys: Sequence[str], paths: Sequence[str] = ()
) -> dict[str, Any]:
    """A table with new seats in these keys. Lists are sorted, except for paths."""

    def changed(key: str, value: Any) -> Any:
        if key in paths:
            return [seats[seat] for seat in value]
        if key not in keys:
            return value
        return seats[value] if isinstance(value, int) else sorted(seats[seat] for seat in value)

    return {key: changed(key, value) for key, value in table.items()}


def _cast(cast: Mapping[str, Any], seats: Seats) -> dict[str, Any]:
    found = {}
    for owner, entry in cast.items():
        role, colon, seat = owner.partition(":")
        entry = dict(entry)
        if "says" in entry:
            lines = [
                _by_key(line, seats, ("general", "to"), paths=("heard", "chain")) for line in entry["says"]
            ]
            entry["says"] = sorted(lines, key=_line_order)
        if "crash" in entry:
            lines = [_by_key(line, seats, ("general", "reaches")) for line in entry["crash"]]
            entry["crash"] = sorted(lines, key=_line_order)
        found[f"{role}:{seats[int(seat)]}" if colon else owner] = entry
    return found


def _line_order(line: Mapping[str, Any]) -> tuple[Any, ...]:
    return line["general"], line.get("round", 0), line.get("heard", []), line.get("to", 0)


def _scenario(table: Mapping[str, Any], stage: Stage, seats: Seats) -> dict[str, Any]:
    protocol = stage.scenario.table

    def kind(key: str) -> str:
        parameter = protocol.parameter(key)
        return "" if parameter is None else parameter.kind

    found = {key: _by_kind(kind(key), value, seats) for key, value in table.items()}
    if NETWORK in found:
        kinds = {knob.name: knob.kind for knob in KNOBS}
        found[NETWORK] = {key: _by_kind(kinds[key], value, seats) for key, value in found[NETWORK].items()}
    return found


def _by_kind(kind: str, value: Any, seats: Seats) -> Any:
    if kind == "processes":
        return sorted(seats[seat] for seat in value)
    if kind in _PER_SEAT and isinstance(value, list):
        return [value[seats.index(seat)] for seat in range(len(value))]
    if kind == "rows":
        return sorted((_row(row, seats) for row in value), key=str)
    return value


def _row(row: Any, seats: Seats) -> Any:
    """Permute a link or a cut. An endpoint of -1 means all links."""
    if isinstance(row, Mapping):
        return {key: seats[value] if key in ("a", "b") and value >= 0 else value for key, value in row.items()}
    return sorted(seats[seat] for seat in row)
