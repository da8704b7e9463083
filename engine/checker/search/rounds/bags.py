"""Finds the lists whose order a typed protocol never reads. Keeping them sorted merges many states."""

import ast
from collections.abc import Iterator

from engine.language.origins import level_variables
from engine.language.parse.expressions import has_effect
from engine.language.parse.syntax import Invoke
from engine.language.setup import Setup


def bag_places(setup: Setup, role_id: str) -> tuple[int, ...]:
    """The places of the player's variables that are only appended to, counted and searched."""
    role = setup.roles[role_id]
    codes = [*role.variables.values(), *(code for own in setup.cards.values() for code in own)]
    nodes = [node for code in codes for node in code.nodes]
    # Of `True` and `1`, a set keeps whichever comes first, and some code can tell which.
    can_tell = any(code.tells_true_from_one for code in codes)
    harmless = {each for node in nodes if not (can_tell and _makes_set(node)) for each in _unordered(node)}
    ordered = {each.id for each in nodes if isinstance(each, ast.Name) and each not in harmless}
    ordered.update(level_variables(role))  # Goals can read these.
    return tuple(at for at, name in enumerate(role.variables) if name not in ordered)


def _makes_set(node: ast.AST) -> bool:
    return isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id == "set"


def _unordered(node: ast.AST) -> Iterator[ast.AST]:
    """The operands of a node whose order of items makes no difference to it."""
    match node:
        case ast.Call(ast.Attribute(items, "append" | "count")) | ast.AugAssign(items, ast.Add()):
            yield items
        case ast.Compare(_, [ast.In() | ast.NotIn()], [items]):
            yield items
        case ast.Call(ast.Name("len" | "set" | "sum"), [ast.ListComp() | ast.GeneratorExp() as items]):
            if not any(isinstance(each, Invoke) or has_effect(each) for each in ast.walk(items)):
                yield from (each.iter for each in items.generators)
        case ast.Call(ast.Name("len" | "set" | "sum"), [items]):
            yield items
