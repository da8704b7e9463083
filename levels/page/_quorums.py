"""Finds the quorums of a protocol: the sizes with which its own code compares its collections."""

import ast
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Any, Final, NamedTuple

from engine.standing_orders.parse._sharing.nodes import CellCall, CellTarget
from engine.standing_orders.parse.program import Program
from engine.standing_orders.parse.syntax import Code, CodeError, Invoke
from engine.standing_orders.run.interpreter import evaluate

_MAX_SIZE: Final = 12


class Quorum(NamedTuple):
    """`depth` is the number of keys that lead from a variable to the collection that is counted."""

    size: int
    depth: int


_Place = tuple[str, int]
"""A name, and how many keys are applied to it."""


def quorums(program: Program, role: str, constants: Mapping[str, Any]) -> dict[str, frozenset[Quorum]]:
    """Variable -> the sizes, of it or of an entry, at which a comparison changes its result.

    `constants` are all the names that keep their values. A comparison with anything else is left out.
    """
    found: dict[str, set[Quorum]] = {}
    for handler in (program.cards[str(each)][0] for each in program.headings if each.role == role):
        aliases = dict(_aliases(handler))
        tests = (each for each in handler.nodes if isinstance(each, ast.Compare))
        for test, length in ((each, node) for each in tests for node in ast.walk(each)):
            match length:
                case ast.Call(ast.Name("len"), [counted]):
                    name, inner = _place(counted)
                    name, outer = aliases.get(name, (name, 0))
                    for size in _threshold(handler, test, length, constants):
                        found.setdefault(name, set()).add(Quorum(size, inner + outer))
    return {name: frozenset(found[name]) for name in program.variables[role] if name in found}


def _place(node: ast.AST, depth: int = 0) -> _Place:
    """The name is "" unless the expression is a variable or an entry of one."""
    match node:
        case ast.Name(name):
            return name, depth
        case ast.Subscript(inner) | ast.Call(ast.Attribute(inner, "get" | "setdefault")):
            return _place(inner, depth + 1)
        case CellCall(_, _, [inner, *keys]):
            return _place(inner, depth + bool(keys))
    return "", 0


def _aliases(handler: Code) -> Iterator[tuple[str, _Place]]:
    """Each local name, which has a dot, with what it stands for."""
    for node in handler.nodes:
        match node:
            case ast.Assign([ast.Name(name) | CellTarget(then=ast.Name(name))], value) if "." in name:
                yield name, _place(value)
            case ast.For(target, ast.Call(ast.Attribute(table, "values" | "items"))) | ast.comprehension(
                target, ast.Call(ast.Attribute(table, "values" | "items"))
            ):
                names = [each.id for each in ast.walk(target) if isinstance(each, ast.Name)]
                yield from ((each, _place(table, 1)) for each in names[-1:])
            case Invoke():
                yield from zip(node.keys, map(_place, node.arguments), strict=False)


def _threshold(handler: Code, test: ast.Compare, length: ast.AST, constants: Mapping[str, Any]) -> list[int]:
    """The least size for which a test gives another result than for an empty collection, if there is one."""
    code = replace(handler, body=(_substituted(test, length, ast.Name(".size")),))
    assigned = {each.target.id for each in code.nodes if isinstance(each, ast.NamedExpr)}
    if set(code.names) <= {".size", "len", *constants, *assigned}:
        with suppress(CodeError):
            results = [evaluate(code, {**constants, ".size": size}) for size in range(_MAX_SIZE + 1)]
            sizes = [size for size, each in enumerate(results) if each != results[0]][:1]
            return [each for each in sizes if each > 1]  # A test for emptiness is no quorum.
    return []


def _substituted(node: Any, old: ast.AST, new: ast.expr) -> Any:
    """A copy of a comparison with one of its terms replaced. Only arithmetic is entered."""
    match node:
        case ast.Compare(left, operators, others):
            return ast.Compare(
                _substituted(left, old, new), operators, [_substituted(e, old, new) for e in others]
            )
        case ast.BinOp(left, operator, right):
            return ast.BinOp(_substituted(left, old, new), operator, _substituted(right, old, new))
    return new if node is old else node
