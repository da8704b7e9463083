"""Parses and formats the values of the war room's form, with its examples and error messages."""

import re
from collections.abc import Mapping, Sequence
from functools import reduce
from operator import getitem
from typing import Any, Final

from engine.model.protocol_spec import Parameter
from levels.format.io.problems import Problem
from levels.format.io.sanitize import clean
from levels.format.parameter_values import parameter_problems, short_value
from levels.phrases import format_sentence
from levels.war_room.examples import example

_LETTERS = {"a": "attack", "r": "retreat"}
_FLAGS: Final = dict.fromkeys(("yes", "y", "true", "on", "1"), True) | dict.fromkeys(
    ("no", "n", "false", "off", "0"), False
)
_PROCESSES: Final = frozenset({"a", "b", "from", "senders"})
"""The parameters and columns of the kinds `number` and `numbers` whose values are processes."""


def takes_names(parameter: Parameter) -> bool:
    """Whether the numbers in a value are processes, or some of them for a table."""
    return parameter.kind in ("processes", "rows") or parameter.name in _PROCESSES


def format_value(parameter: Parameter, value: Any, names: Sequence[str] = ()) -> str:
    """The text that a player would type for a value, with `names` for processes. Invalid parts are kept."""
    if value is None:
        return ""
    match parameter.kind:
        case "flag" if isinstance(value, bool):
            return "yes" if value else "no"
        case "orders" | "words" if isinstance(value, list | tuple):
            return " ".join(str(item) for item in value)
        case "numbers" | "processes" if isinstance(value, list | tuple):
            return ", ".join(_name(item, names if takes_names(parameter) else ()) for item in value)
        case "rows" if isinstance(value, list | tuple):
            return ", ".join(_format_row(parameter, row, names) for row in value)
        case _:
            return _name(value, names if takes_names(parameter) else ())


def _name(value: Any, names: Sequence[str]) -> str:
    return names[value] if isinstance(value, int) and 0 <= value < len(names) else str(value)


def _format_row(parameter: Parameter, row: Any, names: Sequence[str]) -> str:
    if isinstance(row, Mapping):
        return ":".join(
            format_value(each, row.get(each.name, each.absent), names) for each in parameter.columns
        )
    if isinstance(row, list | tuple):
        return ("-" if names else ":").join(_name(cell, names) for cell in row)
    return str(row)


def placeholder(parameter: Parameter) -> str:
    """What the form shows for a parameter that has no value."""
    if default := format_value(parameter, parameter.absent) or parameter.placeholder:
        return default
    return "none" if parameter.kind in ("processes", "numbers", "rows") else "not set"


def parse_value(parameter: Parameter, text: str, names: Sequence[str] = ()) -> Any:
    """Parse what the player typed; None if it is empty or asks for the default.

    Commas or spaces separate the items of a list, and a and r are enough for orders. Hyphens or colons separate
    the cells of a row. Processes can be given by their `names` instead of their numbers.
    Text that cannot be parsed is returned unchanged, and fails validation later.
    """
    text = " ".join(clean(text, 1_000).split())
    unset = {"", "none", "default", "not set", placeholder(parameter) if parameter.absent is None else ""}
    if text.lower() in unset.difference(parameter.words):
        return None
    match parameter.kind:
        case "number":
            return _number(re.sub(r"(?<=\d)[, ](?=\d{3}\b)|(?<=\d) ?%$", "", text))
        case "flag":
            return _FLAGS.get(text.lower(), text)
        case "order":
            return _order(text)
        case "orders":
            return _orders(parameter, text)
        case "numbers" | "processes":
            among = names if takes_names(parameter) else ()
            return [_process(item, among) for item in _items(_joined(text, among))]
        case "rows":
            rows = _rows(_joined(text, names), len(parameter.columns) or 2)
            return [_row(parameter, row, names) for row in rows]
        case "words":
            words = _items(text.lower())
            return words[0] if len(words) == 1 else words
        case "word":
            word = re.sub("[ _]", "-", text.lower())
            return word if word in parameter.words else text


def _items(text: str) -> list[str]:
    return [item for item in re.findall(r"""[^\s,;\[\]()"']+""", text) if item.lower() != "and"]


def _rows(text: str, width: int) -> list[str]:
    """Split text into rows with colons between their cells. Loose cells are grouped `width` at a time."""
    text = re.sub(r"(?<=\w)(?:-| - | ?(?:–|<?->) ?)(?=\w)| ?: ?", ":", text)
    text = re.sub(r"[\])][ ,]*[\[(]", ";", text)
    groups = [_items(group) for group in text.split(";" if ";" in text else ",")]
    if ":" not in text and all(len(group) < 2 for group in groups):
        groups = [_items(text)]
    rows = []
    for group in groups:
        step = 1 if any(":" in item for item in group) else width
        rows += [":".join(group[at : at + step]) for at in range(0, len(group), step)]
    return rows


def _number(text: str) -> Any:
    digits = text.removeprefix("-")
    return int(text) if digits.isascii() and digits.isdecimal() and len(digits) <= 12 else text


def _joined(text: str, names: Sequence[str]) -> str:
    """The text with an underscore for each space in a name, as in “Old_camp”, since spaces separate values."""
    for name in names:
        if " " in name:
            text = re.sub(re.escape(name), name.replace(" ", "_"), text, flags=re.IGNORECASE)
    return text


def _process(text: str, names: Sequence[str]) -> Any:
    known = [name.replace(" ", "_").lower() for name in names]
    return known.index(text.lower()) if text.lower() in known else _number(text)


def _order(text: str) -> str:
    return _LETTERS.get(text.lower(), text.lower())


def _orders(parameter: Parameter, text: str) -> Any:
    words = _items(text)
    if len(words) == 1 and len(text) > 1 and set(text.lower()) <= set(_LETTERS):
        words = list(text)
    orders = [_order(word) for word in words]
    return orders[0] if len(orders) == 1 and parameter.name != "inputs" else orders


def _row(parameter: Parameter, text: str, names: Sequence[str]) -> Any:
    cells = text.split(":")
    if not parameter.columns:
        return [_process(cell, names) for cell in cells] if len(cells) == 2 else text
    if len(cells) > len(parameter.columns):
        return text
    return {
        column.name: _process(cell, names) if column.name in _PROCESSES else parse_value(column, cell)
        for column, cell in zip(parameter.columns, cells, strict=False)
        if cell
    } or text


# The examples and error messages of the war room's form.


def example_text(protocol: str, parameter: Parameter, names: Sequence[str]) -> str:
    """A value as it can be typed: the one in the protocol's example, or else a small one."""
    found = example(protocol)
    value = found.setting.scenario.get(parameter.name) if found else None
    return format_value(parameter, value or parameter.absent or _sample(parameter, len(names)), names)


def _sample(parameter: Parameter, processes: int) -> Any:
    match parameter.kind:
        case "number":
            return min(max(parameter.least or 0, 1), 1 if parameter.most is None else parameter.most)
        case "numbers":
            return [max(parameter.least or 0, 1)] * 2
        case "processes":
            return [1, 2][: max(1, processes - 1)]
        case "rows" if parameter.columns:
            return [{column.name: at for at, column in enumerate(parameter.columns)}]
        case "rows":
            return [[0, 1], [1, 2]][: max(1, processes - 1)]
        case "flag":
            return True
        case _:
            return parameter.words[-1] if parameter.words else "attack"


def advice(
    protocol: str, parameter: Parameter, value: Any, error: str, names: Sequence[str], sample: str
) -> str:
    """Reword an error that is meant for a scenario file, and add an example."""
    if parameter.kind == "number" and isinstance(value, int):
        # The message states the bounds, and an example could contradict another field.
        return error
    label = field_label(protocol, parameter.name)
    problems = parameter_problems(parameter, value)
    problem = next((each for each in problems if each.message == error), Problem((), error))
    lacks_column = problem.missing in problem.path
    wrong = reduce(getitem, problem.path[1:], value) if problem.expected else None
    if problem.expected == "number" and isinstance(wrong, str) and names and takes_names(parameter):
        known = f"{names[0]} to {names[-1]}, or 0 to {len(names) - 1}"
        error = f"there is no process {short_value(wrong)}: use {known}"
    elif parameter.columns and (problem.expected == "table" or lacks_column or value is None):
        error = f"write each entry as {':'.join(column.name for column in parameter.columns)}"
    elif problem.expected == "list" and parameter.kind == "rows":
        error = "a link connects two processes"
    return f"{format_sentence(error.replace(f'“{parameter.name}”', f'“{label}”'))} Example: {sample}"


# Readable names for the protocols and parameters in the war room's form.

_TITLES: Final = {
    "acknowledgements": "Two generals: receipts",
    "flooding-messengers": "Two generals: copies",
    "act-on-acknowledgement": "Two generals: one reply",
    "messenger-plan": "Two generals: your plan",
    "information-levels": "Two generals: random",
    "oral-messages": "Byzantine generals",
    "oral-messages-on-graph": "Generals on a graph",
    "flood-set": "FloodSet consensus",
    "naming": "Name service",
    "remote-call": "Remote procedure call",
    "publish-subscribe": "Publish and subscribe",
    "lamport-mutex": "Lamport's mutex",
    "ricart-agrawala": "Ricart-Agrawala mutex",
    "ben-or": "Ben-Or's consensus",
    "pbft": "PBFT",
    "heartbeats": "Failure detector",
}

_LABELS: Final = {
    "acks": "Acknowledgements", "answers": "Last one replies", "beats": "Heartbeats",
    "bound": "Require n > 3f", "brief_from": "Short TTL from", "brief_to": "Short TTL until",
    "capacity": "Link capacity", "captures": "Lost messages", "choice": "Tie-break rule",
    "cuts": "Link failures", "default": "Default order", "delay": "Longest delay",
    "delays": "Delayed messages", "depth": "Relay rounds", "edges": "Links",
    "entries": "Crossings each", "eventual": "Adaptive timeout", "fair": "Longest wait",
    "fanout": "Peers per round", "faults": "Faults tolerated", "fencing": "Fencing tokens",
    "fifo": "In-order delivery", "finders": "First blocks by", "fresh": "Dated messages",
    "inputs": "Initial orders", "interpreters": "Translators", "late": "Late subscribers",
    "lease": "Leases expire", "letters": "Messages each", "marches": "Needed to attack",
    "marshalled": "Common encoding", "mirrored": "Swapped encoding", "model": "Fault model",
    "moves": "Server moves at", "mutant": "Planted bug", "mutants": "Who has the bug",
    "north": "North's slots", "notice": "Expiry notice", "overflow": "When a link is full",
    "paid": "Pay per", "patience": "Timeouts allowed", "price": "Messenger's price",
    "proxies": "Indirect pings", "purse": "Budget in gold", "quality": "Quality of service",
    "register": "Registration delay", "registration": "Entry lifetime", "renew": "Renewal interval",
    "replays": "Replayed messages", "retained": "Keep last message", "rewrites": "Altered messages",
    "rules": "Rules version", "seals": "Signatures", "seed": "Random seed",
    "share": "Attacker's share", "shown": "Gets own seal back", "spare": "Misses allowed",
    "stolen": "Stolen seals", "style": "Call semantics", "table": "Duplicate table",
    "target": "Whom to ping", "terms": "Highest term", "ttl": "Cache lifetime",
    "variant": "Rounds per phase", "void": "Revoked seals", "whispers": "Lies out of turn",
    "acknowledgements.depth": "Letters",
}  # fmt: skip
"""A key is a parameter's name, or `PROTOCOL.NAME` where it has another meaning."""


def protocol_title(protocol: str) -> str:
    return _TITLES.get(protocol) or protocol.replace("-", " ").capitalize()


def field_label(protocol: str, name: str) -> str:
    return _LABELS.get(f"{protocol}.{name}") or _LABELS.get(name) or name.replace("_", " ").capitalize()
