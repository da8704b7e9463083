"""Attacks the sizes in a protocol's code, such as a snapshot after 50 entries, which short runs never reach."""

import ast
import operator
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from contextlib import AbstractContextManager
from copy import copy
from dataclasses import replace
from typing import Any, Final, NamedTuple

from engine.checker.liveness.typed_runs import fault_free_run
from engine.checker.replay.counterexample import Counterexample
from engine.checker.search.edge_cases import edge_group
from engine.checker.world.transitions import World
from engine.language.parse.sharing.nodes import CellCall, CellTarget, Let
from engine.language.parse.syntax import MAX_NUMBER, Action, Code, CodeError, Invoke, Walrus
from engine.language.setup import FaultModel, Handlers, Setup, level_variables
from engine.simulator.attacker import SetupGroup
from engine.simulator.compiled import CompiledAttacker

# Looks for a bug that hides behind a size, which short runs never reach.
#
# 1. If a copy of the protocol with twice the size fails without any fault, the number is a quorum or another
#    exact count. It is left alone.
# 2. The simulator attacks a copy with a small number in place of the size. If that holds, the protocol is
#    probably right for any number.
# 3. The small copy's failure is stretched to the real size, by `js/search/stretching.js`.
#
# A failure of a copy refutes nothing. If it cannot be stretched, the verdict only says that the size matters.

SHARE: Final = 0.12
"""The steps for all of a protocol's sizes, as a share of those that its other attacks have taken."""
MAX_SIZES: Final = 4
"""How many sizes are attacked. The other attacks are least likely to reach the largest, so those are chosen."""
SMALL: Final = 3
"""The number in a small copy."""

type NewAttacker = Callable[[Setup], AbstractContextManager[CompiledAttacker]]
"""Starts an attacker for the protocol in another setup."""


class SizeAttack:
    """Attacks the sizes of a protocol that has survived all other attacks in this fault model."""

    def __init__(
        self, attacker: CompiledAttacker, group: SetupGroup, handlers: Handlers, new_attacker: NewAttacker
    ) -> None:
        self._attacker, self._group, self._handlers = attacker, group, handlers
        self._new_attacker = new_attacker
        self.needed: list[int] = []
        """The sizes with which no failure was found, although the protocol fails with `SMALL` instead."""

    def failure(self) -> Counterexample | None:
        """A failing run of the real protocol, if one is found."""
        first = self._group[0]
        sizes = [size for size, _ in sizes_in(first)[-MAX_SIZES:] if not self._is_exact(size)]
        steps = int(SHARE * self._attacker.steps) // max(1, len(sizes))
        for size in sizes:
            small, used = self._attack_small_copy(size, steps)
            if not small:
                continue
            left = max(steps - used, steps // 3)
            if found := self._attacker.stretched(self._roomiest(small.setup), small.path, size, SMALL, left):
                return found
            if size > len(first.cast):  # Otherwise it may be a quorum that only a fault brings into play.
                self.needed.append(size)
        return None

    def _is_exact(self, size: int) -> bool:
        [larger] = resized([replace(self._group[0], faults=FaultModel())], size, 2 * size)
        try:
            return fault_free_run(World(larger, self._handlers)).failure is not None
        except CodeError:
            return True

    def _attack_small_copy(self, size: int, steps: int) -> tuple[Counterexample | None, int]:
        """The copy's confirmed failure, with the real protocol's setup, and the steps that were taken."""
        copies = resized(self._group, size, SMALL)
        try:
            with self._new_attacker(copies[0]) as attacker:
                found = attacker.glance(copies) or attacker.test_briefly(copies, steps)
                found = found and attacker.in_setup(found, found.setup)
        except CodeError:  # A variable's first value cannot be computed with the small number.
            return None, 0
        return found and found._replace(setup=self._group[copies.index(found.setup)]), attacker.steps

    def _roomiest(self, setup: Setup) -> Setup:
        """This setup, or an edge case with more clients."""
        if not setup.service:
            return setup
        setups = setup, *edge_group(self._group, self._handlers)
        return max(setups, key=lambda each: len(each.service.requests) if each.service else 0)


# Finds the sizes in a protocol's code, and makes copies of the protocol with other numbers in their place.
#
# A size is a number that the code compares with a length or a counter, or uses as a modulus or in a slice. The
# analysis ignores control flow, so it may list too much. That costs the adversary steps, and never causes a
# failure.

MIN_SIZE: Final = 5
"""Short runs reach smaller numbers without help."""

_ARITHMETIC: Final[Mapping[type, Callable[[int, int], int]]] = {
    ast.Add: operator.add,
    ast.Sub: operator.sub,
    ast.Mult: operator.mul,
    ast.Pow: lambda base, exponent: base ** min(abs(exponent), 64),
    ast.LShift: lambda number, bits: number << min(abs(bits), 64),
}


class Size(NamedTuple):
    """A size, and the line on which it is written."""

    value: int
    line: int


def sizes_in(setup: Setup) -> list[Size]:
    """The sizes in a setup's protocol, smallest first. Neighbours, such as 7 and 8, count as the larger."""
    nodes = [node for codes in setup.cards.values() for node in codes[0].nodes]
    sources = _sources(setup)
    counters = _counters(sources)
    lines = dict[int, int]()
    for node in nodes:
        for operand in _thresholds(node, counters):
            names = _names(operand) - counters  # A variable can hold a size, as in limit = 32.
            written = operand, *(value for name, value in sources if name in names and not _reads(value))
            for number, line in (each for own in written for each in _numbers(own)):
                lines[number] = min(line, lines.get(number, line))
        for number, line in _countdown(node, sources, counters):
            lines[number] = min(line, lines.get(number, line))
    return [Size(each, lines[each]) for each in sorted(lines) if each >= MIN_SIZE and each + 1 not in lines]


def resized(setups: Iterable[Setup], size: int, other: int) -> list[Setup]:
    """The setups with `other` wherever their protocol has the number `size`. Its neighbours move with it."""
    numbers = {size + by: other + by for by in (-1, 0, 1) if size + by >= MIN_SIZE}

    def code_for(code: Code) -> Code:
        return replace(code, body=tuple(_replaced(each, numbers) for each in code.body))

    first, *_ = setups = list(setups)
    cards = {block: tuple(map(code_for, codes)) for block, codes in first.cards.items()}
    roles = dict(first.roles)
    for id_, role in roles.items():
        own = {name: code_for(role.variables[name]) for name in role.variables.keys() - level_variables(role)}
        roles[id_] = replace(role, variables={**role.variables, **own})
    return [replace(each, roles=roles, cards=cards) for each in setups]


def _replaced(node: Any, numbers: Mapping[int, int]) -> Any:
    if isinstance(node, list):
        return [_replaced(each, numbers) for each in node]
    if not isinstance(node, ast.AST):
        return node
    if (number := _literal(node)) is not None:
        return ast.copy_location(ast.Constant(numbers[number]), node) if number in numbers else node
    other = copy(node)
    for name, child in ast.iter_fields(node):
        if not (isinstance(node, ast.Subscript) and _literal(child) is not None):  # An index is no size.
            setattr(other, name, _replaced(child, numbers))
    return other


def _literal(node: object) -> int | None:
    """The value of a number as it is written, such as 256 or 2 ** 8."""
    match node:
        case ast.Constant(value) if type(value) is int:
            return value
        case ast.BinOp(left, op, right) if type(op) in _ARITHMETIC:
            one, other = _literal(left), _literal(right)
            if one is not None and other is not None:
                return result if abs(result := _ARITHMETIC[type(op)](one, other)) <= MAX_NUMBER else None
    return None


def _numbers(node: ast.AST) -> Iterator[tuple[int, int]]:
    """The numbers in a formula, each with its line."""
    if (number := _literal(node)) is not None:
        yield number, _line_of(node)
    elif isinstance(node, ast.BinOp | ast.UnaryOp | ast.NamedExpr | ast.IfExp | ast.Tuple) or _is_bound(node):
        for child in ast.iter_child_nodes(node):
            yield from _numbers(child)


def _line_of(node: ast.AST) -> int:
    return next(each.lineno for each in ast.walk(node) if isinstance(each, ast.Constant))


def _is_bound(node: ast.AST) -> bool:
    return isinstance(node, ast.Call) and getattr(node.func, "id", "") in ("min", "max")


def _thresholds(node: ast.AST, counters: Collection[str]) -> list[ast.expr]:
    """The operands of a node in which a number would be a size."""
    match node:
        case ast.Compare(left, _, others) if _counts(node, counters):
            return [left, *others]
        case ast.Call(args=operands) if _is_bound(node) and _counts(node, counters):
            return operands
        case ast.BinOp(_, ast.Mod() | ast.BitAnd(), size) | ast.AugAssign(_, ast.Mod() | ast.BitAnd(), size):
            return [size]
        case ast.Slice(lower, upper):
            return [each for each in (lower, upper) if each]
    return []


def _countdown(
    node: ast.AST, sources: Iterable[tuple[str, ast.expr]], counters: Collection[str]
) -> Iterator[tuple[int, int]]:
    """The numbers from which a counter starts, if this node tests it, as in `tries = 20` and `if not tries`."""
    if isinstance(node, ast.If | ast.While | ast.IfExp):
        tested = _names(node.test).intersection(counters)
        for name, value in sources:
            if name in tested and not _reads(value):
                yield from _numbers(value)


def _sources(setup: Setup) -> list[tuple[str, ast.expr]]:
    """Each name of a protocol, with each expression that can flow into it."""
    found = list[tuple[str, ast.expr]]()
    for role in setup.roles.values():
        own = role.variables.keys() - level_variables(role)
        found += ((name, e) for name in own for e in role.variables[name].body if isinstance(e, ast.expr))
    for node in (node for codes in setup.cards.values() for node in codes[0].nodes):
        match node:
            case ast.Assign([ast.Tuple(targets)], ast.Tuple(values)) if len(targets) == len(values):
                pairs = zip(targets, values, strict=True)
                found += ((name, value) for target, value in pairs for name in _written(target))
            case (
                ast.Assign([target], value)
                | ast.For(target, value)
                | ast.comprehension(target, value)
                | Walrus(target, value)
            ):
                found += ((name, value) for name in _written(target))
            case ast.AugAssign(target, op, value):
                counted = ast.BinOp(target, op, ast.Constant(1))  # Whatever is added, the target counts it.
                found += (
                    (name, each) for name in _written(target) for each in (counted, value) if _reads(each)
                )
            case ast.Call(ast.Attribute(owner), values) | CellCall("change", _, [owner, *values]):
                found += ((name, value) for name in _written(owner) for value in values)
            case Invoke():
                found += zip(node.keys, node.arguments, strict=False)
            case Let():
                found += zip(node.keys, node.values, strict=True)
            case Action(name="send", arguments=[_, ast.Constant(str(kind)), *values]):
                found += zip(setup.messages.get(kind, ()), values, strict=False)
    return [(_plain(name), value) for name, value in found]


def _written(target: ast.AST | None) -> Iterator[str]:
    match target:
        case ast.Name(name):
            yield name
        case ast.Tuple(parts):
            yield from (name for each in parts for name in _written(each))
        case ast.Subscript(owner) | ast.Starred(owner) | ast.Call(ast.Attribute(owner)):
            yield from _written(owner)
        case CellCall(arguments=[owner, *_]):
            yield from _written(owner)
        case CellTarget():
            yield from (*_written(target.call), *_written(target.then))


def _counters(sources: Iterable[tuple[str, ast.expr]]) -> set[str]:
    """The names that can hold a length, or a number that is counted up or down."""
    found, known = set[str](), -1
    while known < (known := len(found)):
        found.update([name for name, value in sources if name not in found and _counts(value, found)])
    return found


def _counts(node: ast.AST, counters: Collection[str]) -> bool:
    for each in ast.walk(node):
        match each:
            case ast.Name(name) if name in ("len", "sum", "enumerate") or _plain(name) in counters:
                return True
            case ast.Attribute(attr="count"):
                return True
            case ast.BinOp(left, ast.Add() | ast.Sub(), right) if _reads(left) != _reads(right):
                return True
    return False


def _names(node: ast.AST) -> set[str]:
    return {_plain(each.id) for each in ast.walk(node) if isinstance(each, ast.Name)}


def _reads(node: ast.AST) -> bool:
    """Whether an expression reads a variable. A constant's name is in capitals."""
    return not all(name.isupper() for name in _names(node))


def _plain(name: str) -> str:
    """A name as the player wrote it. In a checked tree, a local name also has its scope."""
    return name.rstrip("'").rpartition(".")[2]
