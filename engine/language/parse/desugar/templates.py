"""Builds and inspects unchecked syntax trees."""

import ast
from collections.abc import Callable, Iterable, Sequence
from functools import cache
from typing import TYPE_CHECKING, Any, ClassVar

from engine.language.parse.syntax import IsInstance


class Builtin(ast.Name):
    """The name of a built-in function in generated code. No name of the player's can hide it."""


class Atomic(ast.expr):
    """Evaluates its `parts` for their effects, with no crash between them. Its value is None."""

    _field_types: ClassVar = {"parts": list[ast.expr]}
    _fields = __match_args__ = ("parts",)
    parts: list[ast.expr]

    if TYPE_CHECKING:

        def __init__(self, parts: list[ast.expr]) -> None: ...


def mapped[N: ast.AST](node: N, change: Callable[[Any], Any]) -> N:
    """A copy of a node without its location, with `change` applied to its children. Annotations stay."""

    def part(value: object) -> object:
        if isinstance(value, list):
            return list(map(part, value))
        return change(value) if isinstance(value, ast.AST) else value

    kind: Any = type(node)
    ignored = "annotation", "returns", "type_params"
    copy: N = kind(**{name: each if name in ignored else part(each) for name, each in ast.iter_fields(node)})
    return copy


def in_line[N: ast.AST](line: int, node: N) -> N:
    """Gives the generated parts of a tree a line. They have no columns, so nothing tries to quote them."""
    if not hasattr(node, "lineno"):
        vars(node).update({"lineno": line, "col_offset": 0} if "lineno" in node._attributes else {})
        for child in ast.iter_child_nodes(node):
            in_line(line, child)
    return node


def expression(template: str, *values: ast.expr) -> ast.expr:
    """Parses code in which `_0`, `_1` and so on stand for the values. Its own variables hide no others."""

    def filled(node: Any) -> Any:
        match node:
            case ast.Name(name) if name.startswith("_"):
                return values[int(name[1:])]
            case ast.Name(name, context):
                return ast.Name(f"{name} ", context)
            case ast.arg(name):
                return ast.arg(f"{name} ")
            case ast.Call(ast.Name("isinstance"), [value, ast.Name(kind)]):
                return IsInstance(filled(value), [kind])
            case ast.Call(ast.Name(name), arguments, options):
                return ast.Call(Builtin(name), list(map(filled, arguments)), list(map(filled, options)))
        return mapped(node, filled)

    result: ast.expr = filled(_parsed(template))
    return result


@cache
def _parsed(template: str) -> ast.expr:
    return ast.parse(template, mode="eval").body


def once(value: ast.expr, use: Callable[[ast.expr], ast.expr]) -> ast.expr:
    """The expression that `use` builds, in which a value is evaluated once, however often it is named."""
    if isinstance(value, ast.Name):
        return use(value)
    return expression("[_0 for value in [_1]][0]", use(expression("value")), value)


def assignment(name: str, value: ast.expr) -> ast.stmt:
    return ast.Assign([ast.Name(name, ast.Store())], value)


def joined(operator: ast.And | ast.Or, tests: Sequence[ast.expr]) -> ast.expr:
    if tests[1:]:
        return ast.BoolOp(operator, list(tests))
    return tests[0] if tests else ast.Constant(isinstance(operator, ast.And))


def names_in(nodes: Iterable[ast.AST]) -> set[str]:
    return {each.id for node in nodes for each in ast.walk(node) if isinstance(each, ast.Name)}


def is_pure(node: ast.AST) -> bool:
    """Whether an expression surely changes nothing, so that it may be repeated."""
    for each in ast.walk(node):
        match each:
            case ast.Call(ast.Name("len") | ast.Attribute(_, "get")):
                pass
            case ast.Call() | ast.NamedExpr():
                return False
    return True
