"""Follows values through the statements of one role, and says which need cells."""

import ast
from collections.abc import Iterable, Mapping, Sequence

from engine.language.parse.expressions import has_star
from engine.language.parse.sharing.flow import ExpressionFlow, is_new, is_simple, keys_of
from engine.language.parse.sharing.groups import Group
from engine.language.parse.sharing.nodes import Use, reading_of
from engine.language.parse.syntax import Action, Invoke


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
