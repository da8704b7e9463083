"""Checks a level's own expressions, such as its goals, in the language of typed protocols."""

import ast
from collections.abc import Sequence

from engine.language.library import CHANGES
from engine.language.parse.calls import CallChecker
from engine.language.parse.expressions import Scope, Words
from engine.language.parse.outline import Outline
from engine.language.parse.syntax import IsInstance, Vocabulary, refuse, refuse_unknown


class LevelChecker(CallChecker):
    """Checks an expression in a level file.

    Unlike a protocol, it may read attributes, but it changes nothing, and cannot tell `True` from `1`.
    """

    def __init__(self, words: Vocabulary) -> None:
        super().__init__(Outline(), Words("", words.names, (), {}, {}, ()))
        self._attributes = words.attributes

    def expression(self, node: ast.expr) -> ast.expr:
        return self._value(node, Scope())

    def _function(self, body: Sequence[ast.stmt], scope: Scope) -> list[ast.stmt]:
        raise AssertionError("a level's code has no helper functions")

    def _expression(self, node: ast.AST, scope: Scope) -> ast.expr:
        match node:
            case ast.Attribute(owner, name) if self._attributes:
                if name not in self._attributes:
                    refuse_unknown(node, "attribute", name, self._attributes)
                return ast.Attribute(self._value(owner, scope), name)
            case ast.Attribute(_, name):
                names = ", ".join(sorted(self._names)[:20]) or "plain values"
                refuse(node, f"only a goal can read .{name[:60]}: here, use {names}")
            case ast.Name(name) if name not in (*scope.bound, *self._names):
                refuse_unknown(node, "name", name, (*self._names, *scope.bound))
            case ast.Call(ast.Attribute(_, name)) if name in CHANGES:
                refuse(node, f"a level's code cannot change a value with .{name}: compute a new one")
            case ast.Call(ast.Name("next"), [items, default], []) if not _calls(items, "iter"):
                # It also takes a list.
                return ast.Call(ast.Name("next"), self._values([items, default], scope), [])
            case ast.Subscript(items, index) if _calls(items, "tuple"):  # Even of a dictionary.
                return ast.Subscript(self._value(items, scope), self._value(index, scope))
        checked = super()._expression(node, scope)
        if _calls(checked, "str") or (isinstance(checked, IsInstance) and "bool" in checked.types):
            refuse(node, "a level's code cannot tell True from 1, as str and bool would: use the value itself")
        return checked


def _calls(node: ast.expr, function: str) -> bool:
    return isinstance(node, ast.Call) and getattr(node.func, "id", "") == function
