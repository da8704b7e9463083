"""Data dependence: the values that a statement read, and the statements that made those values."""

import ast
from bisect import bisect_left
from collections import deque
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import islice, takewhile
from operator import attrgetter
from typing import Any, Final, NamedTuple

from engine.language.library import CHANGES
from engine.language.parse.sharing.nodes import CellCall
from engine.language.run.recording.executions import (
    ABSENT,
    Evaluation,
    Execution,
    Guard,
    Recording,
    guards,
    obstacles,
)
from engine.language.run.recording.sites import is_local
from levels.explain.scenes import StoryStep
from levels.explain.why.paths import Member, is_collection, paths_to
from levels.explain.why.questions import Value
from levels.explain.why.record import Record, VariableChange


class Inputs(NamedTuple):
    """What expressions depend on within their step, the nearest first.

    Attributes:
        values: the variables, fields and given names. Local variables are followed back to these.
        statements: those that lie between, in the handler or in a helper.
    """

    values: list[Value]
    statements: list[Execution]


def access(record: Record, expression: Evaluation) -> tuple[Value, list[Evaluation]] | None:
    """The place that an expression such as `votes[view]` or `x in acks` reads, and its other operands."""
    match expression.node, expression.parts:
        case ast.Name(name), _ if not name.endswith("'"):
            step = record.step_of(expression.execution)
            return Value(step.process, name, step.number, expression.time), []
        case ast.Subscript(slice=ast.Slice()), _:
            return None
        case (
            ast.Subscript() | ast.Call(ast.Attribute(_, "get")) | CellCall("change", ("setdefault",)),
            [owner, key, *defaults],
        ):
            index, operands = key.value, [key, *defaults]
        case ast.Compare(ops=[ast.In() | ast.NotIn()]), [key, owner]:
            index, operands = Member(key.value), [key]
        case _:
            return None
    found = access(record, owner) if is_collection(owner.value) and key.value is not ABSENT else None
    if found is None or record.read(found[0]) is ABSENT:  # Then the owner is the default of a `get`.
        return None
    return found[0].inside(index), [*found[1], *operands]


def reads(record: Record, expressions: Iterable[Evaluation]) -> Iterator[Value]:
    """The places that expressions read, outside the helpers that they call."""
    for each in expressions:
        if found := access(record, each):
            yield found[0]
        yield from reads(record, found[1] if found else each.parts)


def operands_of(execution: Execution) -> list[Evaluation]:
    """The expressions that a statement evaluated. For an iteration of a `for` loop, that is the collection."""
    if isinstance(execution.site.node, ast.For) and execution.parent and not execution.site.is_loop:
        return execution.parent.evaluations
    return execution.evaluations


def written_from(change: VariableChange) -> list[Evaluation]:
    """The expressions that a write was computed from; none if the change is a reset by a crash."""
    write = change.write
    return [] if write is None else [write.argument] if write.argument else operands_of(write.execution)


def ending(call: Evaluation) -> Execution:
    """The last statement that a helper ran. Usually that is a `return`."""
    last = call.body[-1]
    while last.body:
        last = last.body[-1]
    return last


class _Alias(NamedTuple):
    """A local name for the collection `original`. The statement `binding` selected it with these `keys`."""

    original: Value
    binding: Execution
    keys: list[Evaluation]


def _aliases(record: Record, value: Value) -> Iterator[_Alias]:
    """Follow the chain of aliases from a local name to the collection that it refers to."""
    while is_local(value.name) and is_collection(whole := record.read(replace(value, path=()))):
        binding = next(filter(_is_binding, record.writes(value)), None)
        given = written_from(binding) if binding else []
        if not (given and (found := access(record, given[0]))):
            return
        original = replace(found[0], time=value.time)
        if record.read(original) != whole or _is_rebound(record, found[0], original):
            return
        value = original.inside(*value.path)
        yield _Alias(value, given[0].execution, found[1])


def _is_binding(change: VariableChange) -> bool:
    return not (change.write and change.write.is_in_place)


def _is_rebound(record: Record, then: Value, now: Value) -> bool:
    return any(map(_is_binding, takewhile(lambda each: each[:2] > (then.step, then.time), record.writes(now))))


def resolved(record: Record, value: Value) -> Value:
    """The variable or field that a local name stands for, if it is only another name for a collection."""
    return [value, *(each.original for each in _aliases(record, value))][-1]


class _Tracer:
    """Follows expressions back within their steps. It visits each one once, so long loops take linear time."""

    def __init__(self, record: Record) -> None:
        self._record, self._queue = record, deque[Evaluation]()
        self._seen, self._guards = set[Evaluation | Execution](), set[Guard]()
        self._unvisited: dict[tuple[Recording, str], list[Execution]] = {}
        self.statements: list[Execution] = []

    def leave_out(self, execution: Execution) -> None:
        """Never follow a statement, or its guards."""
        self._seen.update((execution, *guards(execution, self._guards)))

    def follow(self, execution: Execution) -> None:
        """Queue the expressions of a statement and of its guards, the nearest first."""
        self._add([execution])
        self._follow_guards(execution)

    def _follow_guards(self, execution: Execution) -> None:
        self._add(reversed(guards(execution, self._guards)))

    def _add(self, executions: Iterable[Execution]) -> None:
        for each in executions:
            if each not in self._seen:
                self._seen.add(each)
                self.statements.append(each)
                self._queue += each.evaluations

    def values(self, expressions: Iterable[Evaluation] = ()) -> list[Value]:
        """The variables, fields and given names behind these expressions and the queued ones."""
        self._queue += expressions
        found = list[Value]()
        while self._queue:
            if (expression := self._queue.popleft()) not in self._seen:
                self._seen.add(expression)
                for read in reads(self._record, [expression]):
                    found += self._behind(expression.execution.recording, read)
                for call in (each for each in expression.walk() if each.body):
                    self.follow(ending(call))
        return list(dict.fromkeys(found))

    def _behind(self, recording: Recording, value: Value) -> list[Value]:
        """Queue the statements that computed a local variable. Any other value is returned as an input."""
        for alias in _aliases(self._record, value):
            self.statements.append(alias.binding)  # It is shown, but only its keys are read there.
            self._queue += alias.keys
            self._follow_guards(alias.binding)
            self._follow_obstacles(recording, value, alias.binding.time)
            value = alias.original
        if not is_local(value.name):
            return [value]
        last = next(self._record.writes(value), None)
        if last and last.write:
            if (given := written_from(last)) and given[-1] not in self._seen:
                self._queue += given
            if not last.write.argument:
                self.follow(last.write.execution)
        self._follow_obstacles(recording, value, last.time if last else 0)
        return [] if last else [value]

    def _follow_obstacles(self, recording: Recording, value: Value, since: int) -> None:
        """Queue what kept other statements from changing a local variable, between a time and its read."""
        time = attrgetter("time")
        if (key := (recording, value.name)) not in self._unvisited:
            sites = (each for each in recording.executions[0].site.walk() if value.name in each.changes)
            self._unvisited[key] = sorted({e for each in sites for e in obstacles(recording, each)}, key=time)
        unvisited = self._unvisited[key]
        between = slice(bisect_left(unvisited, since, key=time), bisect_left(unvisited, value.time, key=time))
        for each in unvisited[between]:
            self.follow(each)
        del unvisited[between]


def inputs(record: Record, expressions: Sequence[Evaluation]) -> Inputs:
    """Trace expressions back to the variables and fields that they depend on within their step."""
    tracer = _Tracer(record)
    for each in expressions:
        tracer.leave_out(each.execution)
    return Inputs(tracer.values(expressions), tracer.statements)


def all_inputs(record: Record, execution: Execution) -> list[Value]:
    """The `inputs` of a statement and of the conditions that let it run."""
    tracer = _Tracer(record)
    tracer.follow(execution)
    return tracer.values()


def source(record: Record, value: Value) -> VariableChange | None:
    """The change that gave a place its value; None if it has had that from the start, or is a field."""
    return next(
        record.writes(value) if is_local(value.name) and not value.path else record.changes(value), None
    )


def is_field(record: Record, value: Value) -> bool:
    return is_local(value.name) and value.name in record.recordings[record.step(value.step)].names


def producer(record: Record, value: Value) -> Execution | None:
    """The statement that wrote a value, or sent it."""
    if change := source(record, value):
        return change.write.execution if change.write else None
    return record.cause_of(record.step(value.step)) if is_field(record, value) else None


class Slice(NamedTuple):
    """The numbers of the steps that statements depend on, and the places that are read on the way."""

    steps: set[int]
    values: list[Value]


def backward_slice(record: Record, executions: Iterable[Execution]) -> Slice:
    """Follow values, conditions, messages and timers back from statements, to the start of the run."""
    found, queue, tracer = Slice(set(), []), deque(executions), _Tracer(record)
    seen: set[Execution | StoryStep | None] = {None, *queue}
    while queue:
        step = record.step_of(execution := queue.popleft())
        tracer.follow(execution)
        values = tracer.values()
        changes = [change for each in values if (change := source(record, each))]
        found.steps.update((step.number, *(each.step for each in changes)))
        found.values.extend(values)
        triggers = () if step in seen else (record.cause_of(step), *record.signings(step))
        seen.add(step)
        for cause in (*triggers, *(each.write.execution for each in changes if each.write)):
            if cause and cause not in seen:
                seen.add(cause)
                queue.append(cause)
    return found


# Follows a value back through the assignments and messages that only passed it on.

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


def _stored(change: VariableChange, place: Value, wanted: Any) -> list[Evaluation]:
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
