"""Finds the quorums of a protocol: the sizes with which its own code compares its collections and counters."""

import ast
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Any, Final, NamedTuple

from engine.language.parse.sharing.nodes import CellCall, CellTarget
from engine.language.parse.syntax import Action, Code, CodeError, Invoke, Walrus
from engine.language.program import Program
from engine.language.run.interpreter import evaluate

_MAX_SIZE: Final = 12
_MAX_INLINED: Final = 7
"""How many levels of a comparison are inlined. Each can double its size."""


class Quorum(NamedTuple):
    """A threshold with which a protocol compares a counter, or the size of a collection.

    `depth` is the number of keys that lead from a variable to the collection or counter.
    """

    size: int
    depth: int
    is_counter: bool = False


_Place = tuple[str, int]
"""A name, and how many keys are applied to it."""


def quorums(program: Program, role: str, constants: Mapping[str, Any]) -> dict[str, frozenset[Quorum]]:
    """Map each variable of a role to the sizes, of it or of an entry, at which a comparison flips.

    `constants` are all the names that keep their values. A comparison with anything else is left out.
    """
    found: dict[str, set[Quorum]] = {}
    handlers = {each.event: program.cards[str(each)][0] for each in program.headings if each.role == role}
    counters = {each for event in handlers if event in program.messages for each in _counters(handlers[event])}
    # A number that a process sends is a round or a ballot, and no count of votes.
    labels = {name for each in handlers.values() for name in _sent_names(each)}
    counters = {each for each in counters if each[0] not in labels}
    for handler in handlers.values():
        aliases, temporaries = dict(_aliases(handler)), _temporaries(handler)
        tests = (_inlined(each, temporaries) for each in handler.nodes if isinstance(each, ast.Compare))
        for test, term in ((each, node) for each in tests for node in ast.walk(each)):
            match term:
                case ast.Call(ast.Name("len"), [counted]):
                    is_counter = False
                    name, inner = _place(counted)
                case _:
                    is_counter = True
                    name, inner = _place(term)
            name, outer = aliases.get(name, (name, 0))
            if not is_counter or (name, inner + outer) in counters:
                for size in _threshold(handler, test, term, constants):
                    found.setdefault(name, set()).add(Quorum(size, inner + outer, is_counter))
    return {name: frozenset(found[name]) for name in program.variables[role] if name in found}


def _place(node: ast.AST, depth: int = 0) -> _Place:
    """The variable that an expression reads, and the number of keys applied to it.

    The name is "" unless the expression is a variable or an entry of one.
    """
    match node:
        case ast.Name(name):
            return name, depth
        case ast.Subscript(inner) | ast.Call(ast.Attribute(inner, "get" | "setdefault")):
            return _place(inner, depth + 1)
        case CellCall(_, _, [inner, *keys]):
            return _place(inner, depth + bool(keys))
    return "", 0


def _aliases(handler: Code) -> Iterator[tuple[str, _Place]]:
    """Yield each local name of a handler, and the variable or entry that it stands for.

    Local names are those with a dot in them.
    """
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


def _counters(handler: Code) -> Iterator[_Place]:
    """The places to which a handler adds one."""
    for node in handler.nodes:
        match node:
            case ast.AugAssign(target, ast.Add(), ast.Constant(1)):
                yield _place(target)
            case ast.Assign([place], ast.BinOp(old, ast.Add(), ast.Constant(1))) if _place(place) == _place(
                old
            ):
                yield _place(place)


def _sent_names(handler: Code) -> Iterator[str]:
    sends = (each for each in handler.nodes if isinstance(each, Action) and each.name == "send")
    return (each.id for send in sends for each in send.arguments if isinstance(each, ast.Name))


def _temporaries(handler: Code) -> dict[str, ast.expr]:
    """Each local name that is assigned only once, with its expression."""
    assignments = list[tuple[str, ast.expr]]()
    for node in handler.nodes:
        match node:
            case (
                ast.Assign([ast.Name(name) | CellTarget(then=ast.Name(name))], value)
                | ast.AugAssign(ast.Name(name), _, value)
                | Walrus(ast.Name(name), value)
            ) if "." in name:
                assignments.append((name, value))
            case Invoke():
                assignments += zip(node.keys, node.arguments, strict=False)
    counts = Counter(name for name, _ in assignments)
    return {name: value for name, value in assignments if counts[name] == 1}


def _inlined(node: ast.expr, temporaries: Mapping[str, ast.expr], depth: int = _MAX_INLINED) -> ast.expr:
    """A copy of a comparison in which temporaries and one-line functions are replaced by their expressions."""
    inlined = partial(_inlined, temporaries=temporaries, depth=depth - 1)
    match node if depth else None:
        case ast.Compare(left, operators, others):
            return ast.Compare(inlined(left), operators, list(map(inlined, others)))
        case ast.BinOp(left, operator, right):
            return ast.BinOp(inlined(left), operator, inlined(right))
        case ast.Name(name) if name in temporaries:
            return inlined(temporaries[name])
        case Invoke(body=[ast.Return(ast.expr() as value)]):
            return inlined(value)
    return node


def _threshold(handler: Code, test: ast.expr, length: ast.AST, constants: Mapping[str, Any]) -> list[int]:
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
