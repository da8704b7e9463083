"""Saves the exact search of a typed protocol work: on variables that affect nothing, and on renamed inputs.

The statements that change them still run, on their first values, so an error in one is still found. That is the
same error as in a real run, because each such statement keeps the variable's type, and depends on nothing else
of it. Only the limits on a value's size are never reached.
"""

import ast
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cache
from typing import Any

from engine.checker.replay.counterexample import translated
from engine.checker.replay.run import FailingRunError, ReplayedRun
from engine.checker.world.acts import Act
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.run.call_frame import Statement
from engine.language.run.interpreter import HandlerRun, run_handler
from engine.language.run.typed_machine import TypedMachine
from engine.language.setup import Role, Setup, level_variables
from engine.language.values import FrozenDict


def sliced(setup: Setup) -> Setup:
    """A copy of a setup whose roles do not record the variables that affect nothing."""
    roles = {id_: replace(role, unrecorded=_unread(setup, id_, role)) for id_, role in setup.roles.items()}
    return replace(setup, roles=roles)


def _unread(setup: Setup, role_id: str, role: Role) -> frozenset[str]:
    handlers = [code for block, own in setup.cards.items() if block.startswith(f"{role_id}.") for code in own]
    first_values = (code for name, code in role.variables.items() if name not in role.knows)
    nodes = [node for code in (*handlers, *first_values) for node in code.nodes]
    names = [each for each in nodes if isinstance(each, ast.Name)]
    own = role.variables.keys() - level_variables(role)

    def is_unread(name: str) -> bool:
        uses, first = {each for each in names if each.id == name}, role.variables[name].body[0]
        patterns = _overwrites(nodes), _accumulations(nodes, first), _counts_by_key(nodes)
        return any(uses <= set(each) for each in patterns)

    return frozenset(filter(is_unread, own))


def _overwrites(nodes: Iterable[ast.AST]) -> Iterator[ast.AST]:
    """The `x` in `x = value`."""
    for node in nodes:
        if isinstance(node, ast.Assign):
            yield from node.targets


def _accumulations(nodes: Iterable[ast.AST], first: ast.AST) -> Iterator[ast.AST]:
    """The `x` in `x += value`, `x = x + value` and `x.append(value)`, and in a reset to its `first` value."""
    for node in nodes:
        match node:
            case ast.AugAssign(target, ast.Add() | ast.Sub() | ast.BitOr()):
                yield target
            case ast.Assign([ast.Name(name) as target], ast.BinOp(ast.Name(read) as old, ast.Add())) if (
                name == read
            ):
                yield from (target, old)
            case ast.Assign([target], value) if _is_literal(first) and ast.dump(value) == ast.dump(first):
                yield target
            case ast.Expr(ast.Call(ast.Attribute(target, "append" | "add" | "extend"))):
                yield target


def _is_literal(node: ast.AST) -> bool:
    return isinstance(node, ast.Constant | ast.List | ast.Tuple)


def _counts_by_key(nodes: Iterable[ast.AST]) -> Iterator[ast.AST]:
    """The `x` in `x[key] += 1`, which adds no key."""
    for node in nodes:
        match node:
            case ast.AugAssign(ast.Subscript(target), ast.Add(), ast.Constant(int())):
                yield target


def unsliced(acts: Sequence[Act], source: World, target: World) -> list[Act]:
    """Translates acts to the unsliced world, where a crash point also counts writes to ignored variables."""
    run = ReplayedRun(target)
    with suppress(FailingRunError):
        for process, event, crash in translated(acts, source, target):
            role = source.setup.roles[source.machine.role_ids[process]]
            recorded = [at for at, name in enumerate(role.variables) if name not in role.unrecorded]
            before, ends = target.values_of(run.state.locals[process]), [0]
            for count, line in enumerate(target.lines(run.cause(process, event)) if crash else (), 1):
                if line.commands or any(line.variables[at] != before[at] for at in recorded):
                    ends.append(count)
                before = line.variables
            run.do(Act(process, event, crash and ends[crash]))
    return run.acts


# Carries a proof over to another input that differs only in its words, such as "north" for "south".
#
# A search knows the code and the goals only by the results that it has asked for. If all of those stay the same
# when the words are swapped, the same search proves the other input. So they are checked one by one: a protocol
# that sorts the words, or names one, gets a search for each input.


def is_renaming(searched: World, other: World) -> bool:
    """Whether all that is known of one world holds in the other, with some words swapped."""
    if isinstance(searched.machine, TypedMachine) and searched.machine.boxes_booleans:
        return False  # The comparisons below would take `True` for `1`.
    own, theirs = searched.setup, other.setup
    swaps = {
        word: to for name, value in own.constants.items() for word, to in _swaps(value, theirs.constants[name])
    }
    is_plain = swaps.keys().isdisjoint((*own.cast, *own.messages)) and sorted(swaps) == sorted(swaps.values())
    renaming = _Renaming(swaps)
    if not is_plain or {name: renaming.of(value) for name, value in own.constants.items()} != theirs.constants:
        return False
    try:
        return all(renaming.checks(searched, other))
    except CodeError:
        return False


def _swaps(one: Any, other: Any) -> Iterator[tuple[str, str]]:
    if isinstance(one, tuple) and isinstance(other, tuple):
        for pair in zip(one, other, strict=False):
            yield from _swaps(*pair)
    elif isinstance(one, str) and isinstance(other, str) and one != other:
        yield from ((one, other), (other, one))


class _Renaming:
    def __init__(self, swaps: Mapping[str, str]) -> None:
        self._swaps, self.of = swaps, cache(self._renamed)

    def _renamed(self, value: Any) -> Any:
        if isinstance(value, tuple | frozenset):
            return type(value)(map(self.of, value))
        if isinstance(value, FrozenDict):
            return FrozenDict(map(self.of, value.items()))
        return self._swaps.get(value, value)

    def _values(self, names: Mapping[str, Any]) -> dict[str, Any]:
        return {name: self.of(value) for name, value in names.items()}

    def checks(self, searched: World, other: World) -> Iterator[bool]:
        machine, twin = searched.machine, other.machine
        assert isinstance(machine, TypedMachine)
        assert isinstance(twin, TypedMachine)
        for (process, kept), values in machine.starts.items():
            yield twin.first_values(process, tuple(self._values(dict(kept)).items())) == self.of(values)
        for (when, locals, down, crashes, time), failure in searched.judged.items():
            renamed = tuple(other.number_of(self.of(searched.values_of(each))) for each in locals)
            yield bool(other.failure_of(when, renamed, down, crashes, time)) == bool(failure)
        yield all(map(self._is_kept, machine.runs))

    def _is_kept(self, run: HandlerRun) -> bool:
        """Whether a handler does the same, apart from the renaming, when it is given renamed values.

        The renamed run must read the same names, so that it stands for as many states.
        """
        twin = run_handler(run.code, self._values(run.names))
        log = [
            (line, assigned and self._values(assigned), command, arguments and self.of(arguments))
            for line, assigned, command, arguments in _without_locals(run.log)
        ]
        return (twin.read, _without_locals(twin.log), twin.error) == (run.read, log, run.error)


def _without_locals(log: Iterable[Statement]) -> list[Statement]:
    """A handler's log without its assignments to local variables.

    No search reads a local variable, and one that is in a cell would never compare equal.
    """
    return [each._replace(assigned={k: v for k, v in each.assigned.items() if "." not in k}) for each in log]
