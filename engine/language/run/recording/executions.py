"""One recorded run of a handler: its statements, expressions and writes, and the conditions behind them.

Each has a `time`, which counts up with everything that is recorded.
"""

import ast
from collections.abc import Iterator, Sized
from dataclasses import dataclass, field
from enum import Enum
from typing import Any, Final, NamedTuple

from engine.language.run.recording.sites import Exit, Site


class _Absent(Enum):
    ABSENT = "absent"


ABSENT: Final = _Absent.ABSENT
"""The value of an item that is not there, or of an expression that an error has cut short."""


@dataclass(eq=False, slots=True)
class Evaluation:
    """An expression with its value. `parts` are its computed operands, and `body` is a helper's run."""

    node: ast.AST
    execution: Execution = field(repr=False)
    time: int
    value: Any = ABSENT
    parts: list[Evaluation] = field(default_factory=list)
    body: list[Execution] = field(default_factory=list)

    def walk(self) -> Iterator[Evaluation]:
        yield self
        for each in self.parts:
            yield from each.walk()


@dataclass(eq=False, slots=True)
class Execution:
    """One run of a statement.

    Attributes:
        block: it and the executions beside it, in the `body` of its parent or of a call of a helper.
        entry: the index of its last entry among `TypedMachine.effects`; -1 if it has none.
        arguments: those of its command, once that has been given.
        guard: `guards` saves its result here.
    """

    site: Site
    recording: Recording = field(repr=False)
    parent: Execution | None = field(repr=False)
    block: list[Execution] = field(repr=False)
    time: int
    evaluations: list[Evaluation] = field(default_factory=list)
    body: list[Execution] = field(default_factory=list)
    entry: int = -1
    arguments: tuple[Any, ...] | None = None
    guard: Guard | None = field(default=None, repr=False)

    @property
    def line(self) -> int:
        return self.site.line

    @property
    def outcome(self) -> bool | None:
        """The result of the statement's condition; None if it has none, or has not finished it."""
        if not (self.site.test and self.evaluations) or self.evaluations[0].value is ABSENT:
            return None
        return bool(self.evaluations[0].value)

    @property
    def calls(self) -> list[Evaluation]:
        """The calls of helper functions that this statement has made."""
        if all(each.branch != "helper" for each in self.site.children):
            return []
        return [part for each in self.evaluations for part in each.walk() if part.body]

    @property
    def overruns(self) -> bool:
        """Whether this begins a `while` loop that runs out of work. The machine undoes all its iterations."""
        is_loop = isinstance(self.site.node, ast.While) and self is self.recording.interrupted
        return is_loop and bool(self.outcome)

    @property
    def unfinished_call(self) -> Evaluation | None:
        """The call of a helper that never returns, because the handler ends inside it."""
        if not self.evaluations or self.evaluations[-1].value is not ABSENT:
            return None
        return next((each for each in reversed(self.calls) if each.value is ABSENT), None)


@dataclass(eq=False, slots=True)
class Guard:
    """A linked list of conditions, the latest first. The turns of a long loop share most of theirs."""

    test: Execution
    earlier: Guard | None = field(repr=False)


class Write(NamedTuple):
    """An assignment to a name, or a change of its collection.

    Attributes:
        old: the value before it; `ABSENT` for a new local variable, a parameter or a loop's next item.
        entry: the index of the log's entry with which it takes effect.
        argument: for a helper's parameter, the expression that was passed.
        is_in_place: whether a shared collection was changed, perhaps under another name.
    """

    name: str
    old: Any
    value: Any
    execution: Execution
    time: int
    entry: int
    argument: Evaluation | None = None
    is_in_place: bool = False


@dataclass(eq=False)
class Recording:
    """The statements and the writes of one run of a handler.

    `names` has the values at the start. The first of the `executions` stands for the whole handler.

    `interrupted` is the statement that a crash, an error or the end of the run has kept from taking effect.
    It may have begun with some writes to variables. Those are `undone`, and not among the `writes`.
    """

    names: dict[str, Any]
    executions: list[Execution] = field(default_factory=list)
    writes: list[Write] = field(default_factory=list)
    undone: list[Write] = field(default_factory=list)
    interrupted: Execution | None = None


# Control dependence: the conditions that let a statement run, and those that kept one from running.


def guards(execution: Execution, seen: set[Guard] | None = None) -> list[Execution]:
    """The conditions and loops that let a statement run, in their order.

    They are the ones around it, and the earlier ones that could have skipped it, such as `if ...: return`.
    Calls that share a set `seen` leave out what an earlier call has returned.
    """
    seen = set() if seen is None else seen
    found, guard = list[Execution](), _guard(execution)
    while guard.earlier and guard not in seen:
        seen.add(guard)
        found.append(guard.test)
        guard = guard.earlier
    return found[::-1]


def _guard(execution: Execution) -> Guard:
    """The linked list of the conditions that let a statement run.

    It is computed for a whole block at once. Every list ends with the handler, which is no condition.
    """
    parent, call = execution.parent, execution.site.call
    if parent and not execution.guard:
        guard = _guard(parent)
        if call in parent.site.conditional_calls if call else parent.evaluations:
            guard = Guard(parent, guard)
        for each in execution.block:
            each.guard = guard
            for test, _ in _exits_avoided(each):
                guard = Guard(test, guard)
    return execution.guard or Guard(execution, None)


def _inner(execution: Execution) -> list[Execution]:
    return [*(each for call in execution.calls for each in call.body), *execution.body]


def _exits_avoided(execution: Execution) -> Iterator[tuple[Execution, Exit]]:
    """The conditions in a statement whose other result could have skipped what follows it."""
    site = execution.site
    avoided = Exit.STOP if isinstance(site.node, ast.Assert) else Exit.NONE
    for each in _not_taken(execution):
        avoided |= each.beyond_parent(each.exits)
    if isinstance(site.node, ast.While) and site.test:
        avoided |= Exit.BREAK
    if avoided:
        yield execution, avoided
    for inner in _inner(execution):
        for test, exits in _exits_avoided(inner):
            if beyond := inner.site.beyond_parent(exits):
                yield test, beyond
    if site.branch == "turn" and site.exits:
        yield from _exits_bypassed(execution)


def _exits_bypassed(turn: Execution) -> Iterator[tuple[Execution, Exit]]:
    """Yields the conditions of a `continue` or `break` that bypassed an exit that skips more, like `return`."""
    last, exits = _last_inside(turn)[-1], turn.site.exits
    if isinstance(last.site.node, ast.Continue):
        is_bypass = any(each.exits & exits for each in turn.site.walk() if each.line > last.line)
    else:
        is_bypass = isinstance(last.site.node, ast.Break)
    guard = _guard(last)
    while is_bypass and guard.earlier and guard.test.time > turn.time:
        yield guard.test, exits
        guard = guard.earlier


def _not_taken(execution: Execution) -> list[Site]:
    """The statements directly inside one that other values could have made it run, or run again."""
    site = execution.site
    if not execution.evaluations:
        return []
    called = {each.node for each in execution.calls}
    taken = {True: "body", False: "else", None: ""}[execution.outcome]
    return [each for each in site.children if each.branch != taken and each.call not in called]


def obstacles(recording: Recording, site: Site) -> list[Execution]:
    """What kept a statement from running, once for each turn of a loop in which it did not run.

    Each is a condition, an empty loop, an exit without a condition, or the statement that was interrupted.
    """
    return list(dict.fromkeys(_obstacles(recording.executions[0], site.ancestry[1:])))


def _obstacles(reached: Execution, ahead: tuple[Site, ...]) -> Iterator[Execution]:
    if not ahead:
        yield from () if has_run(reached) else _way_out(reached)
        return
    wanted = ahead[0]
    if wanted.call:
        blocks = [each.body for each in reached.calls if each.node is wanted.call]
    else:
        blocks = [reached.body] if any(each.site.branch == wanted.branch for each in reached.body[:1]) else []
    if not blocks:
        yield from _way_out(reached) if reached.unfinished_call else [reached]
    for block in blocks:
        found = [each for each in block if each.site is wanted]
        for each in found:
            yield from _obstacles(each, ahead[1:])
        if not found:
            yield from _way_out(block[-1])
    if blocks and wanted.branch == "turn" and _ends_early(reached):
        yield from (each for each in _way_out(reached.body[-1]) if each.site not in ahead)


def has_run(execution: Execution) -> bool:
    """Whether a statement that has begun also takes effect."""
    return execution is not execution.recording.interrupted and not execution.unfinished_call


def _last_inside(execution: Execution) -> list[Execution]:
    """The path from a statement down through the last statement that ran at each level inside it."""
    call = execution.unfinished_call
    inner = [] if execution is execution.recording.interrupted else call.body if call else execution.body
    return [execution, *(_last_inside(inner[-1]) if inner else ())]


def _ends_early(loop: Execution) -> bool:
    """Whether an exit in a loop's last turn may have prevented further turns."""
    path = _last_inside(loop.body[-1])
    exits = Exit.NONE if path[-1].site.test or path[-1].site.is_loop else path[-1].site.exits
    for each in reversed(path[1:]):
        exits = each.site.beyond_parent(exits)
    items = loop.evaluations[0].value if len(loop.evaluations) == 1 else None
    return bool(exits) and not (isinstance(items, Sized) and len(items) == len(loop.body))


def _way_out(last: Execution) -> list[Execution]:
    """The conditions inside a statement that led to its exit."""
    path = _last_inside(last)
    if path[-1] is last.recording.interrupted:
        return path[-1:]
    return [each for each in path if each.outcome is not None] or path[-1:]


def deciding(test: Evaluation) -> tuple[Evaluation, list[ast.expr]]:
    """The operand that decides an `and` or an `or`, and the operands after it, which were not computed."""
    if isinstance(test.node, ast.BoolOp) and bool(test.value) == isinstance(test.node.op, ast.Or):
        operand, skipped = deciding(test.parts[-1])
        return operand, [*skipped, *test.node.values[len(test.parts) :]]
    return test, []
