"""Follows a value back through the assignments and messages that only passed it on."""

import ast
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import islice
from typing import Any, Final, NamedTuple

from engine.language.library import CHANGES
from engine.language.parse.sharing.nodes import CellCall
from engine.language.run.recording.executions import ABSENT, Evaluation, Execution
from levels.explain.why.dataflow import access, ending, is_field, source, written_from
from levels.explain.why.paths import Member, is_collection, paths_to
from levels.explain.why.questions import Value
from levels.explain.why.record import Change, Record

_CHOOSING: Final = ("max", "min", "next", "get", "pop", "setdefault")
"""The functions and methods whose simple result is one of their operands, or an item of one."""
_ADDING: Final = ("add", "append", "extend", "update")
"""The methods that move none of a collection's items, and return none."""


class Trail(NamedTuple):
    """The statements that passed a value on, the latest first.

    `origin` is where it was before them: an input, a first value, or a field from a traitor or a client. It is
    None if the last of the statements computed the value, or could have taken it from several places.
    A write that gives a variable the value that it already has is no part of a trail.
    """

    statements: list[Execution]
    origin: Value | None


def trail(record: Record, value: Value) -> Trail:
    """Trace a value back through the assignments and messages that copied it."""
    wanted, statements = record.read(value), list[Execution]()
    place: Value | None = value
    while place:
        change = source(record, place)
        if change and change.write:
            statements.append(change.write.execution)
            expressions = _stored(change, place, wanted)
        elif not change and is_field(record, place) and (sender := record.cause_of(record.step(place.step))):
            statements.append(sender)
            expressions = sent_as(record, place, sender)
        else:
            break
        place = copied_from(record, expressions, wanted)
    return Trail(list(dict.fromkeys(statements)), place)


def _stored(change: Change, place: Value, wanted: Any) -> list[Evaluation]:
    """The expressions from which a write can have copied a value; none if it computes or may move it."""
    write, given = change.write, [each for each in written_from(change) if each.time < change.time]
    if not (write and given) or write.argument:
        return given
    if write.old is not ABSENT and any(type(key) is int and key < -1 for key in place.path):
        return []
    match write.execution.site.node:
        case ast.AugAssign(value=operand):
            return [e for e in given if e.node is operand and is_collection(e.value) and e.value != wanted]
        case ast.Assign() if not any(isinstance(each.node, ast.Slice) for each in given):
            may_be_key = any(isinstance(key, Member) for key in place.path)
            return [given[0], *(e for e in given[1:] if may_be_key and getattr(e.node, "id", "") != place.name)]
    return given


def sent_as(record: Record, field: Value, sender: Execution) -> list[Evaluation]:
    """The argument of `send` that became a field. After a `*`, it could be any of them."""
    names = list(record.story.fields(record.step(field.step)))
    if sender.site.command != "send" or any(
        isinstance(e, ast.Starred) for e in ast.iter_child_nodes(sender.site.node)
    ):
        return sender.evaluations
    return [sender.evaluations[2 + names.index(field.name[1:])]]


def copied_from(record: Record, expressions: Iterable[Evaluation], wanted: Any) -> Value | None:
    """The variable, field or item from which expressions copied `wanted`; None unless there is just one."""
    carriers = _carriers(record, expressions, wanted)
    first = next(carriers, None)
    return first if first and all(e and replace(e, time=first.time) == first for e in carriers) else None


def _function(node: ast.AST) -> str:
    """The name of the function or method that a node calls, also on a shared collection; "" if none."""
    match node:
        case ast.Call(ast.Name(name) | ast.Attribute(_, name)) | CellCall("change" | "view", (*_, name)):
            return name
    return ""


def _computes(expression: Evaluation, wanted: Any) -> bool:
    """Whether `enumerate`, `+=` or the like computes `wanted`. An operand may then equal it by chance."""
    node, value = expression.node, expression.value
    if _function(node) == "enumerate" and is_collection(value):
        return any(number == wanted for number, _ in value)
    return isinstance(node, CellCall) and node.operation == "update" and value == wanted


def _carriers(record: Record, expressions: Iterable[Evaluation], wanted: Any) -> Iterator[Value | None]:
    """The places from which a value can get into these expressions, and None for one that computes it."""
    for each in expressions:
        node, paths = each.node, list(islice(paths_to(each.value, wanted), 2))
        name = _function(node)
        if name in _ADDING:
            added = (
                [e for e in each.parts if e.node in node.args] if isinstance(node, ast.Call) else each.parts[1:]
            )
            yield from _carriers(record, added, wanted)
        elif _computes(each, wanted):
            yield None
        elif isinstance(node, CellCall) or name in CHANGES:
            yield from _carriers(record, each.parts, wanted)
        elif not paths or (isinstance(node, ast.Name) and node.id.endswith("'")):
            continue
        elif (found := access(record, each)) and record.read(found[0]) == each.value:
            yield from [None] if isinstance(node, ast.Compare) else (found[0].inside(*path) for path in paths)
        elif each.body:
            yield from _carriers(record, ending(each).evaluations, wanted)
        elif isinstance(node, ast.IfExp | ast.BoolOp):
            yield from _carriers(record, each.parts[-1:], wanted)
        elif name in _CHOOSING or isinstance(node, ast.Subscript) or (is_collection(each.value) and paths[0]):
            is_made_here = all(next(paths_to(part.value, wanted), None) is None for part in each.parts)
            yield from [None] if is_made_here else _carriers(record, each.parts, wanted)
        else:
            yield None
