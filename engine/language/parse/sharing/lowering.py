"""Rewrites a role's checked code, so that the values that need cells are kept in them.

An expression whose group has cells gives a cell, or a simple value. Each use takes out what it needs. Code
whose values need no cells stays as it is.
"""

import ast
from collections.abc import Mapping, Sequence
from itertools import count
from typing import Any, Final, NamedTuple

from engine.language.library import CHANGES
from engine.language.parse.expressions import at, has_star
from engine.language.parse.outline import Handler
from engine.language.parse.sharing.analysis import Analysis
from engine.language.parse.sharing.flow import (
    PASSING_ON,
    sources_of,
)
from engine.language.parse.sharing.nodes import (
    SHARING,
    CellCall,
    CellTarget,
    Let,
    LoadCells,
    Operation,
    Use,
)
from engine.language.parse.syntax import Walrus
from engine.language.parse.views import GENERATOR, view_name

_TAKEN_OUT_BY: Final[Mapping[Use, tuple[Operation, tuple[str, ...]]]] = {
    Use.OPEN: ("open", ("read",)),
    Use.INDEX: ("open", ("peek",)),
    Use.JOIN: ("open", ("compare",)),
    Use.OPEN_EACH: ("open_each", ()),
    Use.PAIRS: ("pairs", ()),
    Use.READ: ("freeze", ("read",)),
    Use.MEASURE: ("freeze", ("peek",)),
    Use.COMPARE: ("freeze", ("compare",)),
}
_OPENING: Final = (Use.OPEN, Use.INDEX, Use.LOOP)
_ORDERING: Final = ("max", "min", "sorted")
_ITEM: Final = "item '"


class Lowered(NamedTuple):
    """The bodies of a role's handlers, and the first value of `SHARING` if the role needs that variable."""

    bodies: list[list[ast.stmt]]
    sharing: ast.expr | None


def with_cells(
    first_values: Mapping[str, ast.expr], disk: frozenset[str], handlers: Sequence[Handler]
) -> Lowered:
    """Rewrites a role's handlers so that values that may be both shared and changed are kept in cells.

    The code must be checked already. `disk` has the variables that survive a crash.
    """
    analysis = Analysis(first_values, [each.body for each in handlers])
    if not analysis.sharing.has_cells:
        return Lowered([each.body for each in handlers], None)
    lowering = _Lowering(analysis)
    bodies = [lowering.handler(each, index) for index, each in enumerate(handlers)]
    return Lowered(bodies, lowering.first_sharing(first_values, disk))


class _Lowering:
    def __init__(self, analysis: Analysis) -> None:
        self._analysis, self._levels = analysis, analysis.levels
        levels = {name: analysis.sharing.levels(group) for name, group in analysis.variables.items()}
        self._in_cells = {name: each for name, each in levels.items() if each}
        """The process's variables that are in cells, with their levels."""
        self._keys = (f"temporary .{number}" for number in count())
        self._rows = {row[0]: row for each in analysis.operands if (row := self._computed_first(each))}
        self._computed: dict[ast.AST, ast.expr] = {}
        """The expression that replaces each operand that has been computed early, into a temporary variable."""
        self._renamed: Mapping[str, str] = {}
        self._uses_cells = False

    def handler(self, handler: Handler, index: int) -> list[ast.stmt]:
        self._uses_cells = False
        body, place = [self._lowered(each) for each in handler.body], ast.Pass(lineno=handler.line)
        own = self._analysis.locals[index]
        fields = {key: own[key] for name in handler.fields if (key := f".{name}") in own}
        levels = self._in_cells | {key: self._analysis.sharing.levels(group) for key, group in fields.items()}
        names = [name for name in levels if levels[name]]
        if not (self._uses_cells and names):
            return body
        sharing = ast.Name(SHARING) if self._in_cells else None
        load = LoadCells([ast.Name(name) for name in names], [levels[name] for name in names], sharing)
        return [at(place, load), *body]

    def first_sharing(self, first_values: Mapping[str, ast.expr], disk: frozenset[str]) -> ast.expr | None:
        """The expression for the initial value of `SHARING`; None if no variable is in cells.

        It computes the initial values again, in cells. A disk variable that has changed since shares nothing.
        """
        if not self._in_cells:
            return None
        keys = self._renamed = {name: next(self._keys) for name in self._in_cells}
        steps = [(keys[name], self._lowered(first_values[name])) for name in keys if name in disk]
        for name in (each for each in keys if each in disk):
            restored = CellCall("restore", (self._in_cells[name],), [ast.Name(keys[name]), ast.Name(name)])
            steps.append((keys[name], restored))
        steps += ((keys[name], self._lowered(first_values[name])) for name in keys if name not in disk)
        result = CellCall("sharing", (tuple(keys),), [ast.Name(key) for key in keys.values()])
        return Let([key for key, _ in steps], [value for _, value in steps], result)

    # Any node.

    def _lowered(self, node: Any) -> Any:
        match node:
            case list():
                return [self._lowered(each) for each in node]
            case ast.Assign(targets, value):
                return _copy(node, targets=[self._target(each) for each in targets], value=self._lowered(value))
            case ast.For(target, items, body):
                target, items = self._target(target), self._lowered(items)
                return _copy(node, target=target, iter=items, body=self._lowered(body))
            case ast.comprehension(target, items, tests):
                target, items = self._target(target), self._lowered(items)
                return _copy(node, target=target, iter=items, ifs=self._lowered(tests))
            case ast.AugAssign():
                return self._update(node)
            case ast.expr():
                return self._operand(node)
        return self._with_lowered_parts(node) if isinstance(node, ast.AST) else node

    def _with_lowered_parts[N: ast.AST](self, node: N) -> N:
        return _copy(node, **{name: self._lowered(part) for name, part in ast.iter_fields(node)})

    def _call(self, operation: Operation, options: tuple[Any, ...], *arguments: ast.expr) -> CellCall:
        self._uses_cells = True
        return CellCall(operation, options, list(arguments))

    # Expressions.

    def _operand(self, node: ast.expr) -> ast.expr:
        """Rewrites an expression, and takes its value out of its cells as far as its use needs."""
        if node in self._computed:
            return self._computed.pop(node)
        if node not in self._rows:
            return self._taken_out(node, self._value(node))
        # A later operand may change this one, so all are computed before any is taken out of its cells.
        keys, values = list[str](), list[ast.expr]()
        for each in self._rows[node]:
            keys.append(key := next(self._keys))
            if isinstance(each, ast.Starred):
                values.append(ast.Tuple([self._with_lowered_parts(each)]))
                self._computed[each] = ast.Starred(ast.Name(key))
            else:
                values.append(self._value(each))
                self._computed[each] = self._taken_out(each, ast.Name(key))
        return Let(keys, values, self._computed.pop(node))

    def _computed_first(self, operands: Sequence[ast.expr]) -> list[ast.expr]:
        """The operands that must be computed into temporary variables, since a later one may change them.

        They begin with the first that would be taken out of its cells too early.
        """
        uses = self._analysis.uses
        for index, each in enumerate(operands[:-1]):
            if self._levels(each) and uses.get(each) in _TAKEN_OUT_BY:
                return [later for later in operands[index:] if not isinstance(later, ast.Constant)]
        return []

    def _taken_out(self, node: ast.expr, value: ast.expr) -> ast.expr:
        use = self._analysis.uses.get(node, Use.KEEP)
        if not self._levels(node) or use in (Use.KEEP, Use.TEST):
            return value
        match value:
            case CellCall("new", _, [ast.GeneratorExp() | ast.Tuple() | ast.List() as made]) if use in _OPENING:
                return made  # It needs no cell of its own, and a generator must stay lazy.
        if use is Use.LOOP:
            return self._call("loop", (getattr(node, "lineno", 1),), value)
        return self._call(*_TAKEN_OUT_BY[use], value)

    def _value(self, node: ast.expr) -> ast.expr:
        """Rewrites an expression so that it gives a cell if its group has cells."""
        levels, use = self._levels(node), self._analysis.uses.get(node)
        match node:
            case _ if levels and node in self._analysis.constants:
                return self._call("constant", (levels, self._analysis.constants[node]), node)
            case ast.Name(name):
                self._uses_cells |= bool(levels)
                return ast.Name(self._renamed[name]) if name in self._renamed else node
            case Walrus(target, value):  # The name and the result must be the same cell.
                return _copy(node, target=self._target(target), value=self._lowered(value))
            case ast.Call() if levels and view_name(node):
                return self._view(node, levels)
            case ast.GeneratorExp() if levels and use is Use.KEEP:
                return self._call("view", (levels, GENERATOR), self._with_lowered_parts(node))
            case ast.Call(ast.Attribute(owner, name), arguments) if name in CHANGES and self._levels(owner):
                given = self._lowered([owner, *arguments])
                result: ast.expr = self._call("change", (name,), *given)
            case ast.Call(ast.Name(name), [_, *_]) if name in PASSING_ON:
                result = self._function(node, name)
            case _:
                result = self._with_lowered_parts(node)
        return self._call("new", (levels,), result) if levels else result

    def _view(self, node: ast.Call, levels: int) -> ast.expr:
        """Rewrites a call that makes a view or an iterator.

        Its sources stay in their cells, so that it can follow their changes.
        """
        for each in sources_of(node):
            if each in self._analysis.uses:
                self._analysis.uses[each] = Use.TEST
        given = self._lowered([*sources_of(node), *(each.value for each in node.keywords)])
        return self._call("view", (levels, view_name(node)), *given)

    def _function(self, node: ast.Call, name: str) -> ast.expr:
        """Rewrites a call of a built-in function, which may have to compare cells, or get them from a `*`."""
        call = self._with_lowered_parts(node)
        levels = max(self._levels(each.value if isinstance(each, ast.Starred) else each) for each in node.args)
        if has_star(node.args) and levels > 1:
            call.args = [ast.Starred(self._call("arguments", (name,), *call.args))]
        if name in _ORDERING and levels > 1 and not any(each.arg == "key" for each in node.keywords):
            parameters = ast.arguments([], [ast.arg(_ITEM)], None, [], [], None, [])
            key = ast.Lambda(parameters, self._call("freeze", ("peek",), ast.Name(_ITEM)))
            call.keywords = [*call.keywords, ast.keyword("key", key)]
        return call

    # Assignment.

    def _target(self, node: ast.expr) -> ast.expr:
        levels = self._levels(node)
        match node:
            case ast.Name(name) if name in self._in_cells:
                return CellTarget(self._call("bind", (levels, name)), None)
            case ast.Name():
                return CellTarget(self._call("new", (levels,)), node) if levels else node
            case ast.Starred(rest):
                return ast.Starred(self._target(rest))
            case ast.Tuple(parts) | ast.List(parts):
                unpacking = ast.Tuple([self._target(each) for each in parts])
                return CellTarget(self._call("open", ("read",)), unpacking) if levels else unpacking
            case ast.Subscript(owner, index) if self._levels(owner):
                return CellTarget(self._call("set_item", (), *self._lowered([owner, index])), None)
        plain = self._with_lowered_parts(node)
        is_slice = isinstance(getattr(node, "slice", None), ast.Slice)
        return CellTarget(self._call("open", ("read",)), plain) if levels and is_slice else plain

    def _update(self, node: ast.AugAssign) -> ast.stmt:
        """Rewrites an augmented assignment, such as `+=`."""
        target, levels = node.target, self._levels(node.target)
        options = levels, type(node.op), node in self._analysis.in_place
        if isinstance(target, ast.Subscript) and self._levels(target.value):
            keys = [next(self._keys), next(self._keys)]
            place, (owner, key) = self._lowered([target.value, target.slice]), map(ast.Name, keys)
            old = ast.Subscript(self._call("open", ("peek",), owner), key)
            new = self._call("update", options, old, self._lowered(node.value))
            return at(node, ast.Expr(Let(keys, place, self._call("set_item", (), owner, key, new))))
        if isinstance(target, ast.Name) and levels:
            new = self._call("update", options, target, self._lowered(node.value))
            return at(node, ast.Assign([self._target(target)], new))
        return _copy(node, target=self._with_lowered_parts(target), value=self._lowered(node.value))


def _copy[N: ast.AST](node: N, **fields: Any) -> N:
    """A copy of a node with these fields replaced. It keeps its source position, and any other attributes."""
    copy = type(node).__new__(type(node))
    vars(copy).update(vars(node), **fields)
    return copy
