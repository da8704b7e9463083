"""Rewrites a role's checked code, so that the values that need cells are kept in them.

An expression whose group has cells gives a cell, or a simple value. Each use takes out what it needs. Code
whose values need no cells stays as it is.
"""

import ast
from collections.abc import Iterable, Mapping, Sequence
from itertools import count
from typing import Any, Final, NamedTuple

from engine.language.library import CHANGES
from engine.language.parse.expressions import at, has_star
from engine.language.parse.outline import Handler
from engine.language.parse.sharing.flow import (
    PASSING_ON,
    ExpressionFlow,
    is_new,
    is_simple,
    keys_of,
    sources_of,
)
from engine.language.parse.sharing.groups import Group
from engine.language.parse.sharing.nodes import (
    SHARING,
    CellCall,
    CellTarget,
    Let,
    LoadCells,
    Operation,
    Use,
    reading_of,
)
from engine.language.parse.syntax import Action, Invoke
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


# Follows values through the statements of one role, and says which need cells.


class Analysis(ExpressionFlow):
    """The alias analysis of one role's initial values and handlers, which finds the values that need cells.

    Attributes:
        locals: for each handler, the groups of its local variables, which include its message's values.
        in_place: the statements such as `+=` that change a value, instead of making a new one.
    """

    def __init__(self, first_values: Mapping[str, ast.expr], handlers: Iterable[Sequence[ast.stmt]]) -> None:
        super().__init__(first_values)
        self.locals: list[Mapping[str, Group]] = []
        self.in_place: set[ast.AST] = set()
        self._result = Group()
        """The group of the return value of the helper that is being analysed."""
        self._updates: dict[int, ast.AugAssign] = {}
        """The statements that may be `in_place`, by their index among the changes."""
        for name, value in first_values.items():
            self._store(self.variables[name], self._use(value, Use.KEEP), is_new(value))
        for body in handlers:
            names = (each.id for node in body for each in ast.walk(node) if isinstance(each, ast.Name))
            with self._scope(name for name in names if name.startswith(".")):
                self.locals.append(self._locals.maps[0])
                self._body(body)
        for index, node in self._updates.items():
            if self._is_in_place(node):
                self.in_place.add(node)
            else:
                self.sharing.changes[index] = None
        self.sharing.solve((*self.groups.values(), *self.variables.values()))

    def levels(self, node: ast.AST) -> int:
        """The levels of cells around the value of an expression or a target."""
        return self.sharing.levels(self.groups[node]) if node in self.groups else 0

    def _body(self, nodes: Iterable[ast.stmt]) -> None:
        for node in nodes:
            self._statement(node)

    def _statement(self, node: ast.stmt) -> None:
        match node:
            case ast.If(test, body, orelse) | ast.While(test, body, orelse):
                self._use(test, Use.TEST)
                self._body((*body, *orelse))
            case ast.For(target, items, body):
                group, start = self._use(items, Use.LOOP), len(self.sharing.changes)
                self._assign(target, group.items, is_new=False)
                self._body(body)
                self._hold_since(start, self._read_through(items))
            case ast.Assert(test):
                self._use(test, Use.TEST)
            case ast.Return(ast.expr() as value):
                self._result.merge(self._use(value, Use.KEEP))
            case ast.Assign([ast.Tuple(targets)], ast.Tuple(values)) if _are_pairs(targets, values):
                groups = self._in_a_row((each, Use.KEEP) for each in values)
                for target, value, group in zip(targets, values, groups, strict=True):
                    self._assign(target, group, is_new(value))
            case ast.Assign(targets, value):
                group = self._use(value, Use.KEEP)
                for target in targets:
                    self._assign(target, group, is_new(value) and len(targets) == 1)
            case ast.AugAssign():
                self._update(node)
            case Action():
                self._read_all(node.arguments, node)
            case ast.Expr(value):
                self._use(value, Use.READ if hasattr(node, "print") else Use.TEST)

    def _assign(self, target: ast.expr, value: Group, is_new: bool) -> None:
        self.groups[target] = value
        match target:
            case ast.Name(name) if name in self._locals:
                self._assigned.append(name)
                self._locals[name].merge(value)
                self._held += [] if is_new else [value]
            case ast.Name(name):
                self._assigned.append(name)
                self._store(self.variables[name], value, is_new)
            case ast.Tuple(parts) | ast.List(parts):
                for part in parts:
                    if isinstance(part, ast.Starred):
                        rest = self._like(Group(True), self._copy(value))
                        self._assign(part.value, rest, is_new=True)
                    else:
                        self._assign(part, value.items, is_new=False)
            case ast.Subscript(owner, index):
                whole, *_ = self._change(owner, keys_of(index))
                if isinstance(index, ast.Slice):
                    self._store(whole.items, value.items)
                else:
                    self._store(whole.items, value, is_new)

    def _update(self, node: ast.AugAssign) -> None:
        """Analyses an augmented assignment, such as `+=`."""
        joins = isinstance(node.op, ast.Add | ast.BitOr | ast.Mult) and not is_simple(node)
        use = Use.JOIN if isinstance(node.op, ast.BitOr) else Use.OPEN
        operand = node.value, use if joins else reading_of(node)
        if isinstance(node.target, ast.Subscript):
            index = node.target.slice
            whole, *_ = self._change(node.target.value, keys_of(index))
            old = self._like(whole, self._copy(whole)) if isinstance(index, ast.Slice) else whole.items
            self.groups[node.target], start = old, len(self.sharing.changes)
            added = self._use(*operand)
            self._hold_since(start, self._path_to(node.target.value))
        else:
            old, added = self._in_a_row([(node.target, Use.KEEP), operand])
            self._assigned.append(getattr(node.target, "id", ""))
        if joins:
            self._store(old.items, added.items)
        if not is_simple(node):
            self._updates[len(self.sharing.changes)] = node
            self.sharing.changes.append(old)

    def _path_to(self, place: ast.expr) -> Iterable[Group]:
        """The groups of a place and of all that is evaluated to find it."""
        return (self.groups[each] for each in ast.walk(place) if each in self.groups)

    def _is_in_place(self, node: ast.AugAssign) -> bool:
        """Whether a statement such as `+=` mutates its target, as for a list, or rebinds it, as for a tuple.

        Lists and tuples are one type here, so this goes by how the values are written, and else by the operand.
        """
        written = self.groups[node.target].mutability.root.written
        if len(written) == 1:
            return True in written
        return node.value not in self.groups or self.groups[node.value].mutability.root.written != {False}

    def _invoke(self, node: Invoke) -> Group:
        groups = self._in_a_row((each, Use.KEEP) for each in node.arguments)
        outer, self._result = self._result, Group()
        with self._scope(node.locals):
            for key, argument, group in zip(node.keys, node.arguments, groups, strict=True):
                self._locals[key].merge(group)
                self._held += [] if is_new(argument) else [group]
            self._body(node.body)
        result, self._result = self._result, outer
        return result


def _are_pairs(targets: Sequence[ast.expr], values: Sequence[ast.expr]) -> bool:
    return len(targets) == len(values) and not has_star((*targets, *values))
