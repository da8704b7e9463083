"""The JSON Schema of `[scenario]`, generated from the protocol specifications."""

from collections import Counter
from typing import Any

from engine.model.orders import ORDERS
from engine.model.protocol_spec import Parameter, Protocol
from engine.protocols import PROTOCOLS
from engine.util.grammar import upper
from levels.format.network import KNOBS
from levels.format.parameter_values import MAX_ROWS

Schema = dict[str, Any]

_ORDER: Schema = {"type": "string", "enum": list(ORDERS)}


def scenario_schema() -> Schema:
    """The schema of `[scenario]`.

    It lists the keys of all protocols, so that editors can complete them. Conditions on `protocol` then allow
    only the keys and values of the protocol that is named.
    """
    sentences: dict[str, Counter[str]] = {}
    for protocol in PROTOCOLS.values():
        for parameter in protocol.parameters:
            free = parameter.only is None and (parameter.least is None or parameter.least != parameter.most)
            sentences.setdefault(parameter.name, Counter())[parameter.sentence] += free
    # Some protocols describe a shared key for their own case only: "always 2 here".
    keys = {name: {"description": f"{upper(found.most_common(1)[0][0])}."} for name, found in sentences.items()}
    network = {knob.name: parameter_schema(knob) for knob in KNOBS}
    return {
        "type": "object",
        "description": "A protocol, its parameters, its inputs, and the faults.",
        "properties": {
            "protocol": {
                "type": "string",
                "enum": list(PROTOCOLS),
                "description": "The protocol to run.",
            },
            **keys,
            "network": {
                "type": "object",
                "description": "Network settings.",
                "properties": network,
                "additionalProperties": False,
            },
        },
        "required": ["protocol"],
        "additionalProperties": False,
        "allOf": [_protocol_condition(protocol) for protocol in PROTOCOLS.values()],
    }


def property_names() -> list[str]:
    """The property names of all protocols, without duplicates."""
    return list(dict.fromkeys(name for protocol in PROTOCOLS.values() for name in protocol.promises))


def _protocol_condition(protocol: Protocol) -> Schema:
    required: list[Schema] = [
        {"anyOf": [{"required": [name]} for name in (parameter.name, parameter.instead) if name]}
        for parameter in protocol.parameters
        if parameter.required
    ]
    return {
        "if": {"properties": {"protocol": {"const": protocol.id}}, "required": ["protocol"]},
        "then": {
            "propertyNames": {"enum": ["protocol", *protocol.names, "network"]},
            "properties": {parameter.name: parameter_schema(parameter) for parameter in protocol.parameters},
            **({"allOf": required} if required else {}),
        },
    }


def parameter_schema(parameter: Parameter) -> Schema:
    return {"description": f"{upper(parameter.sentence)}.", **_kind(parameter)}


def _kind(parameter: Parameter) -> Schema:
    if parameter.only is not None:
        return {"const": list(parameter.only) if isinstance(parameter.only, tuple) else parameter.only}
    number: Schema = {"type": "integer"}
    if parameter.least is not None:
        number["minimum"] = parameter.least
    if parameter.most is not None:
        number["maximum"] = parameter.most
    match parameter.kind:
        case "number":
            return number
        case "word":
            return {"type": "string", "enum": list(parameter.words)}
        case "words":
            word: Schema = {"type": "string", "enum": list(parameter.words)}
            return {"anyOf": [word, _list(word)]}
        case "order":
            return _ORDER
        case "orders":
            each = _list(_ORDER)
            return each if parameter.name == "inputs" else {"anyOf": [_ORDER, each]}
        case "flag":
            return {"type": "boolean"}
        case "numbers" | "processes":
            return _list(number)
        case "rows":
            return _list(_row(parameter) if parameter.columns else _list(number))


def _row(parameter: Parameter) -> Schema:
    return {
        "type": "object",
        "properties": {column.name: parameter_schema(column) for column in parameter.columns},
        "required": [column.name for column in parameter.columns if column.required],
        "additionalProperties": False,
    }


def _list(items: Schema) -> Schema:
    return {"type": "array", "items": items, "maxItems": MAX_ROWS}
