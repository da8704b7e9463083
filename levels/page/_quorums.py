"""Finds the quorums of a protocol: the sizes with which its own code compares its collections."""

import ast
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Any, Final

from engine.standing_orders.parse._sharing.nodes import CellCall, CellTarget, Let
from engine.standing_orders.parse.program import Program
from engine.standing_orders.parse.syntax import Code, CodeError, Invoke
from engine.standing_orders.run.interpreter import evaluate

_MAX_SIZE: Final = 12
_WRAPPERS: Final = ("set", "list", "tuple", "sorted")


def quorums(program: Program, role: str, constants: Mapping[str, Any]) -> dict[str, frozenset[int]]:
    """Variable -> the sizes, of it or of an entry, at which a comparison changes its result.

    `constants` are all the names that keep their values. A comparison with anything else is left out.
    """
    found: dict[str, set[int]] = {}
    for handler in (program.cards[str(each)][0] for each in program.headings if each.role == role):
        aliases = dict(_aliases(handler))
        for test in (each for each in handler.nodes if isinstance(each, ast.Compare)):
            for length in ast.walk(test):
                match length:
                    case ast.Call(ast.Name("len"), [counted]):
                        name = _root(counted)
                        if (name := aliases.get(name, name)) in program.variables[role]:
                            found.setdefault(name, set()).update(_threshold(handler, test, length, constants))
    return {name: frozenset(sizes) for name, sizes in found.items() if sizes}


def _root(node: ast.AST) -> str:
    """The variable of which an expression is the whole or an entry; "" if it is anything else."""
    match node:
        case ast.Name(name):
            return name
        case ast.Subscript(inner) | ast.Call(ast.Attribute(inner, "get" | "setdefault" | "values" | "items")):
            return _root(inner)
        case ast.Call(ast.Name(name), [inner]) if name in _WRAPPERS:
            return _root(inner)
        case CellCall(_, _, [inner, *_]) | Let(values=[inner, *_]):
            return _root(inner)
    return ""


def _aliases(handler: Code) -> Iterator[tuple[str, str]]:
    """Each local name, which has a dot, with the variable that it stands for."""
    for node in handler.nodes:
        match node:
            case ast.Assign([ast.Name(name) | CellTarget(then=ast.Name(name))], value) if "." in name and _root(
                value
            ):
                yield name, _root(value)
            case ast.For(target, values) | ast.comprehension(target, values) if _root(values):
                names = [each.id for each in ast.walk(target) if isinstance(each, ast.Name)]
                yield from ((each, _root(values)) for each in names[-1:])
            case Invoke():
                yield from zip(node.keys, map(_root, node.arguments), strict=False)


def _threshold(handler: Code, test: ast.Compare, length: ast.AST, constants: Mapping[str, Any]) -> list[int]:
    """The least size for which a test gives another result than for an empty collection, if there is one."""
    code = replace(handler, body=(_substituted(test, length, ast.Name(".size")),))
    assigned = {each.target.id for each in code.nodes if isinstance(each, ast.NamedExpr)}
    if set(code.names) <= {".size", "len", *constants, *assigned}:
        with suppress(CodeError):
            results = [evaluate(code, {**constants, ".size": size}) for size in range(_MAX_SIZE + 1)]
            return [size for size, each in enumerate(results) if each != results[0]][:1]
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
