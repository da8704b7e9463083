"""The parts of the checked tree that describe changes to a value, views and iterators."""

import ast
from typing import Final

from engine.language.parse.syntax import refuse

VIEWS: Final = ("items", "keys", "values")
ITERATORS: Final = ("enumerate", "reversed", "zip")
SET_OPERATORS: Final = (ast.Sub, ast.BitAnd, ast.BitOr, ast.BitXor)
GENERATOR: Final = "generator"

_RELATIONS: Final = (ast.Eq, ast.NotEq, ast.Lt, ast.LtE, ast.Gt, ast.GtE)


def view_name(node: ast.AST) -> str:
    """The name of the function or method, if the node calls one that makes a view or an iterator."""
    match node:
        case ast.Call(ast.Attribute(_, name), []) if name in VIEWS:
            return name
        case ast.Call(ast.Name(name)) if name in ITERATORS:
            return name
    return ""


def written(name: str) -> str:
    """How an error message names a view or an iterator, such as ".keys()"."""
    return f".{name}()" if name in VIEWS else f"{name}(…)" if name in ITERATORS else f"a {name}"


def cannot_be_compared(name: str) -> str:
    return f"Python does not compare the items of {written(name)}: put list(…) around it"


def as_in_python[N: ast.AST](node: N) -> N | ast.expr:
    """Rewrites an operator whose operand is a view that Python treats as a set. Raises `CodeError`."""
    match node:
        case ast.Compare(left, operators, others):
            operands = [left, *others]
            for at in (at for at, each in enumerate(operators) if isinstance(each, _RELATIONS)):
                operands[at : at + 2] = map(_compared, operands[at : at + 2])
            return ast.copy_location(ast.Compare(operands[0], operators, operands[1:]), node)
        case ast.IfExp(test) | ast.UnaryOp(ast.Not(), test) | ast.Call(ast.Name("bool"), [test]):
            check_conditions(test)
        case ast.BoolOp(_, [*tests, _]):
            check_conditions(*tests)
        case ast.GeneratorExp() | ast.ListComp() | ast.SetComp() | ast.DictComp():
            check_conditions(*(test for loop in node.generators for test in loop.ifs))
        case ast.Call(ast.Attribute(owner, "isdisjoint"), arguments, options) if view_name(owner) == "items":
            method = ast.copy_location(ast.Attribute(as_set(owner), "isdisjoint"), node)
            return ast.copy_location(ast.Call(method, arguments, options), node)
        case ast.BinOp(left, operator, right) if isinstance(operator, SET_OPERATORS):
            if is_like_a_set(left) or is_like_a_set(right):  # The other may then be any collection.
                return ast.copy_location(ast.BinOp(as_set(left), operator, as_set(right)), node)
    return node


def check_conditions(*nodes: ast.expr) -> None:
    """Refuses an iterator whose truth is tested."""
    for node in nodes:
        if isinstance(node, ast.BoolOp):
            check_conditions(*node.values)
        elif (name := _kind(node)) and name not in VIEWS:
            refuse(node, f"in Python, {written(name)} is always true: put any(…) or list(…) around it")


def _kind(node: ast.expr) -> str:
    return GENERATOR if isinstance(node, ast.GeneratorExp) else view_name(node)


def is_like_a_set(node: ast.expr) -> bool:
    return view_name(node) in ("items", "keys")


def as_set(node: ast.expr) -> ast.expr:
    return ast.copy_location(ast.Set([ast.copy_location(ast.Starred(node), node)]), node)


def _compared(node: ast.expr) -> ast.expr:
    if _kind(node) and not is_like_a_set(node):
        refuse(node, cannot_be_compared(_kind(node)))
    return as_set(node) if view_name(node) == "items" else node


# The parts of the checked tree that describe changes to a value.


class Extend(ast.Add):
    """The operator of `+=` in a typed protocol. Unlike `+`, it adds the items of any collection to a list."""


def root_of(place: ast.expr) -> str:
    """The variable that a chain of keys and calls of `setdefault` begins with; "" if there is none."""
    match place:
        case ast.Subscript(owner, index) if not isinstance(index, ast.Slice):
            return root_of(owner)
        case ast.Call(ast.Attribute(owner, "setdefault"), [_, _]):
            return root_of(owner)
    return place.id if isinstance(place, ast.Name) else ""
