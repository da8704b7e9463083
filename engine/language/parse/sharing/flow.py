"""Follows values through expressions: which may be the same object, what holds them, and what changes them."""

import ast
from abc import ABC, abstractmethod
from collections import ChainMap
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from typing import Final

from engine.language.library import ARGUMENTS, CHANGES, NO_ORDER
from engine.language.parse.expressions import has_effect, has_star
from engine.language.parse.sharing.groups import Group, Hold, Sharing
from engine.language.parse.sharing.nodes import READING, Use, reading_of
from engine.language.parse.syntax import Invoke, Walrus
from engine.language.parse.views import root_of, view_name

PASSING_ON: Final = ("dict", "list", "max", "min", "next", "sorted", "sum", "tuple", ARGUMENTS, NO_ORDER)
"""The built-in functions whose results can have parts of their arguments, other than iterators."""
_ALWAYS: Final = slice(None)
_IS_MUTABLE: Final = {
    ast.List: True, ast.ListComp: True, ast.Set: True, ast.SetComp: True, ast.Dict: True, ast.DictComp: True,
    "dict": True, "list": True, "set": True, "sorted": True,
    ast.Tuple: False, "frozenset": False, "tuple": False,
}  # fmt: skip
"""For each node type and function that makes a collection, whether that would be mutable in Python."""

Operand = tuple[ast.expr, Use]


class ExpressionFlow(ABC):
    """The part of the alias analysis that follows values through expressions.

    Each method that takes an expression returns the group of its value.

    Attributes:
        groups: the group of each expression and target. Within one that is only read, just the names have one.
        uses: how the value of each expression is used.
        operands: those that are evaluated in a row, if a later one may change an earlier one.
        constants: the expressions whose values may not be changed, with their names.
    """

    def __init__(self, variables: Iterable[str]) -> None:
        self.groups: dict[ast.AST, Group] = {}
        self.uses: dict[ast.AST, Use] = {}
        self.operands: list[Sequence[ast.expr]] = []
        self.constants: dict[ast.AST, str] = {}
        self.sharing = Sharing()
        self.variables = {name: Group() for name in variables}
        self._locals = ChainMap[str, Group]()
        self._held = list[Group]()
        """What the names of the innermost function or comprehension hold."""
        self._assigned = list[str]()
        """The variable that each assignment so far has assigned to."""

    @abstractmethod
    def _invoke(self, node: Invoke) -> Group: ...

    @abstractmethod
    def _assign(self, target: ast.expr, value: Group, is_new: bool) -> None: ...

    # Holders.

    @contextmanager
    def _scope(self, names: Iterable[str]) -> Iterator[None]:
        """Opens a scope of local names, which hold their values until the `with` block ends."""
        outer, start = (self._locals, self._held), len(self.sharing.changes)
        self._locals, self._held = self._locals.new_child({name: Group() for name in names}), []
        yield
        self._hold_since(start, self._held)
        self._locals, self._held = outer

    def _hold_since(self, start: int, groups: Iterable[Group]) -> None:
        self.sharing.holds += (Hold(each, slice(start, len(self.sharing.changes))) for each in groups)

    def _store(self, place: Group, value: Group, is_new: bool = False) -> None:
        """Record that `value` is stored in `place`, by merging their groups.

        Unless it is a fresh object (`is_new`), it has a second reference from now on.
        """
        place.merge(value)
        if not is_new:
            self.sharing.holds.append(Hold(place, _ALWAYS))

    def _copy(self, *sources: Group) -> Group:
        """The group of a shallow copy: a new collection that shares the items of `sources`."""
        copy = Group()
        for each in sources:
            self._store(copy.items, each.items)
        return copy

    def _read_through(self, node: ast.expr) -> Iterator[Group]:
        """The group of an expression, and if it is a view, those of all that it reads."""
        if node in self.groups:
            yield self.groups[node]
        for source in sources_of(node):
            yield from self._read_through(source)

    def _name(self, name: str) -> Group | None:
        """The group of a variable; None for a name that the level gives."""
        return self._locals.get(name) or self.variables.get(name)

    # Operands.

    def _use(self, node: ast.expr, use: Use, may_change: bool = False) -> Group:
        """Analyses an expression whose value is used in this way, and returns its group.

        With `may_change`, code that runs before the value is used may change it.
        """
        if isinstance(node, ast.Constant):
            return Group()
        if use in READING and not (may_change or _has_effects(node)):
            self._read(node, use)
            return Group()
        self.uses[node] = use
        if use is Use.TEST and isinstance(node, ast.BoolOp):
            for part in node.values:
                self._use(part, use)
            return Group()
        group = self.groups[node] = self._value(node)
        group.mutability.root.written.update(_written_as(node))
        if use is Use.KEEP and (view_name(node) or isinstance(node, ast.GeneratorExp)):
            self.sharing.needed.append(group)
            self.sharing.holds += (Hold(each, _ALWAYS) for each in self._read_through(node))
        return group

    def _read(self, node: ast.AST, use: Use) -> None:
        """Records the variables that an expression reads, if it changes nothing and passes nothing on.

        Such an expression works on immutable copies of them.
        """
        if isinstance(node, ast.Name) and (group := self._name(node.id)):
            self.groups[node], self.uses[node] = group, use
        for child in ast.iter_child_nodes(node):
            if child is not getattr(node, "target", None):
                self._read(child, reading_of(node))

    def _in_a_row(self, operands: Iterable[Operand]) -> list[Group]:
        """Analyses operands that are evaluated from left to right, and returns their groups.

        Operands are held until the last is known. A starred one gives the group of its items.
        """
        given, groups, starts = list(operands), [], []
        last_effect = max((at for at, (node, _) in enumerate(given) if _has_effects(node)), default=0)
        for at, (node, use) in enumerate(given):
            if isinstance(node, ast.Starred):
                groups.append(self._use(node.value, Use.READ if use in READING else Use.OPEN).items)
            else:
                groups.append(self._use(node, use, may_change=at < last_effect))
            starts.append(len(self.sharing.changes))
        for (node, _), start in zip(given[:last_effect], starts, strict=False):
            self._hold_since(start, self._read_through(node))
        if last_effect:
            self.operands.append([node for node, _ in given])
        return groups

    def _read_all(self, nodes: Iterable[ast.expr], parent: ast.AST) -> Group:
        self._in_a_row((each, reading_of(parent)) for each in nodes)
        return Group()

    # Expressions.

    def _value(self, node: ast.expr) -> Group:
        match node:
            case ast.Name(name) if group := self._name(name):
                return group
            case ast.Name(name) | ast.NamedExpr(ast.Name(name)):
                self.constants[node] = name
                self._store(group := Group(), group)
                return group
            case ast.Subscript(owner, index):
                whole, *_ = self._in_a_row([(owner, Use.INDEX), *keys_of(index)])
                return self._like(whole, self._copy(whole)) if isinstance(index, ast.Slice) else whole.items
            case ast.Tuple(parts) | ast.List(parts):
                return self._collection([(each, Use.KEEP) for each in parts])
            case ast.Dict(keys, parts):
                pairs = zip(filter(None, keys), parts, strict=True)
                return self._collection([each for k, v in pairs for each in ((k, Use.READ), (v, Use.KEEP))])
            case ast.BinOp(left, ast.Add() | ast.BitOr() | ast.Mult() as op, right) if not is_simple(node):
                use = Use.JOIN if isinstance(op, ast.BitOr) else Use.OPEN
                sides = self._in_a_row([(left, use), (right, use)])
                return self._like(sides[0], self._copy(*sides))
            case ast.BoolOp(_, parts):
                return self._either(parts)
            case ast.IfExp(test, then, otherwise):
                self._use(test, Use.TEST)
                return self._either([then, otherwise])
            case ast.UnaryOp(ast.Not(), operand):
                self._use(operand, Use.TEST)
                return Group()
            case ast.Compare(left, _, [right, *later]):
                self._read_all([left, right], node)
                for each in later:
                    self._use(each, reading_of(node))
                return Group()
            case ast.ListComp(item, loops) | ast.GeneratorExp(item, loops):
                return self._comprehension(loops, [(item, Use.KEEP)])
            case ast.SetComp(item, loops):
                return self._comprehension(loops, [(item, Use.READ)])
            case ast.DictComp(key, item, loops):
                return self._comprehension(loops, [(key, Use.READ), (item, Use.KEEP)])
            case ast.Call() if view_name(node):
                return self._view(node)
            case ast.Call(ast.Attribute(owner, name)):
                return self._method(node, owner, name)
            case ast.Call(ast.Name(name)):
                return self._function(node, name)
            case Invoke():
                return self._invoke(node)
            case Walrus(target, value):
                self._assign(target, group := self._use(value, Use.KEEP), is_new=False)
                if getattr(target, "id", "") not in self._locals.maps[0]:  # It outlives this comprehension.
                    self._store(group, group)
                return group
        return self._read_all((each for each in ast.iter_child_nodes(node) if isinstance(each, ast.expr)), node)

    @staticmethod
    def _like(original: Group, new: Group) -> Group:
        """Gives `new` the mutability of `original`, and returns it: a slice of a tuple is also a tuple."""
        new.mutability.merge(original.mutability)
        return new

    def _either(self, parts: Iterable[ast.expr]) -> Group:
        result = Group()
        for each in parts:
            result.merge(self._use(each, Use.KEEP))
        return result

    def _collection(self, parts: Sequence[Operand]) -> Group:
        result = Group()
        for (node, use), group in zip(parts, self._in_a_row(parts), strict=True):
            if use is Use.KEEP:
                self._store(result.items, group, is_new(node))
        return result

    def _comprehension(self, loops: Sequence[ast.comprehension], parts: Sequence[Operand]) -> Group:
        if not loops:
            return self._collection(parts)
        first, *others = loops
        items = self._use(first.iter, Use.LOOP)
        with self._scope(each.id for each in ast.walk(first.target) if isinstance(each, ast.Name)):
            self._held += self._read_through(first.iter)
            self._assign(first.target, items.items, is_new=False)
            for test in first.ifs:
                self._use(test, Use.TEST)
            return self._comprehension(others, parts)

    def _view(self, node: ast.Call) -> Group:
        name, view, sources = view_name(node), Group(), sources_of(node)
        groups = self._in_a_row((each, Use.INDEX) for each in sources)
        for each in node.keywords:
            self._use(each.value, Use.READ)
        is_paired = name in ("enumerate", "items", "zip")
        if is_paired:
            view.items.mutability.root.written.add(False)
        for source, group in zip(sources, groups, strict=True):
            self.sharing.views.append((view, group))
            if not isinstance(source, ast.Starred):
                self.uses[source] = Use.OPEN
            if name != "keys":
                (view.items.items if is_paired else view.items).merge(group.items)
        return view

    # Calls.

    def _function(self, node: ast.Call, name: str) -> Group:
        first, rest = node.args[:1], node.args[1:]
        if name not in PASSING_ON or not first or (name == "sum" and not rest and not has_star(first)):
            return self._read_all(node.args, node)
        first_use = {"dict": Use.PAIRS, "sum": Use.OPEN_EACH}.get(name, Use.OPEN)
        other_use = Use.KEEP if name == "next" else Use.OPEN
        if name in ("max", "min") and has_star(node.args):  # Any argument may be the result.
            first_use = other_use = Use.KEEP
        given, *others = self._in_a_row([(first[0], first_use), *((each, other_use) for each in rest)])
        if has_star(node.args):  # Which argument is which is known only when it runs.
            for each in (given.items, *others):
                given.merge(each)
        result = self._result_of(name, given, others)
        for option in node.keywords:
            if isinstance(key := option.value, ast.Lambda):
                with self._scope([parameter := key.args.args[0].arg]):
                    self._held += [given, self._locals[parameter].merge(given.items)]
                    self._use(key.body, Use.READ)
            else:
                result.merge(self._use(key, Use.KEEP if option.arg == "default" else Use.READ))
        return result

    def _result_of(self, function: str, first: Group, others: Sequence[Group]) -> Group:
        match function:
            case "max" | "min" | "next":
                for default in others:
                    first.items.merge(default)
                return first.items
            case "dict":
                return self._copy(first, first.items)
            case "sum":
                return self._like(first.items, self._copy(first.items, *others))
        return self._copy(first, *others)

    def _method(self, node: ast.Call, owner: ast.expr, name: str) -> Group:
        arguments = [(each, _use_by(name, at, len(node.args))) for at, each in enumerate(node.args)]
        if name in CHANGES:
            whole, *given = self._change(owner, arguments)
        elif name in ("copy", "get"):
            whole, *given = self._in_a_row([(owner, Use.OPEN), *arguments])
        else:
            return self._read_all([owner, *node.args], node)
        for (argument, use), group in zip(arguments, given, strict=True):
            if isinstance(argument, ast.Starred) and use not in READING:
                self._store(whole.items, group.merge(group.items))
            elif use is Use.KEEP:
                self._store(whole.items, group, is_new(argument) or name in ("get", "pop"))
            elif use is Use.PAIRS:
                self._store(whole.items, group.items.merge(group.items.items))
            elif use is Use.OPEN:
                self._store(whole.items, group.items)
        if name == "copy":
            return self._like(whole, self._copy(whole))
        return whole.items if name in ("get", "pop", "setdefault") else Group()

    def _change(self, owner: ast.expr, operands: Sequence[Operand]) -> list[Group]:
        """Record a change to `owner`, after the operands are evaluated. Returns the groups of all."""
        whole = self._use(owner, Use.KEEP)
        start, assigned = len(self.sharing.changes), len(self._assigned)
        groups, root = self._in_a_row(operands), root_of(owner)
        variable = self._name(root)
        if not variable or root.endswith("'") or root in self._assigned[assigned:]:
            self.sharing.needed.append(whole)  # There is no variable that the result could be written to.
        self._hold_since(start, [variable or whole])
        self.sharing.changes.append(whole)
        return [whole, *groups]


def _use_by(method: str, at: int, count: int) -> Use:
    """How a method uses the argument at an index."""
    if method in ("append", "insert") or (method in ("get", "pop", "setdefault") and at == 1):
        return Use.KEEP if at == count - 1 else Use.OPEN
    return {"extend": Use.OPEN, "update": Use.PAIRS}.get(method, Use.READ)


def keys_of(index: ast.expr) -> list[Operand]:
    parts = (index.lower, index.upper, index.step) if isinstance(index, ast.Slice) else (index,)
    return [(each, Use.READ) for each in parts if each]


def sources_of(node: ast.expr) -> list[ast.expr]:
    """The expressions that a view or an iterator reads from; [] for any other expression."""
    if not (isinstance(node, ast.Call) and view_name(node)):
        return []
    return [node.func.value] if isinstance(node.func, ast.Attribute) else node.args


def is_new(node: ast.expr) -> bool:
    """Whether nothing else can hold the value of an expression."""
    match node:
        case ast.IfExp(_, then, otherwise):
            return is_new(then) and is_new(otherwise)
        case ast.Subscript(_, index):
            return isinstance(index, ast.Slice)
        case ast.Call(ast.Name(name) | ast.Attribute(_, name)):
            return name not in ("get", "max", "min", "next", "pop", "setdefault")
    return not isinstance(node, ast.Name | ast.NamedExpr | ast.BoolOp | ast.Starred | Invoke | Walrus)


def is_simple(node: ast.BinOp | ast.AugAssign) -> bool:
    """Whether an operator certainly works on numbers or strings."""
    match node:
        case ast.BinOp(op=ast.Mult()) | ast.AugAssign(op=ast.Mult()):
            return False
        case ast.BinOp(right=operand) | ast.AugAssign(value=operand):
            is_count = isinstance(operand, ast.Call) and getattr(operand.func, "id", "") == "len"
            return is_count or isinstance(operand, ast.Constant) or isinstance(node.op, ast.FloorDiv | ast.Mod)


def _has_effects(node: ast.AST) -> bool:
    return any(map(has_effect, ast.walk(node)))


def _written_as(node: ast.expr) -> list[bool]:
    """[True] if an expression makes a mutable collection, [False] if an immutable one, and [] if unknown."""
    node = node.value if isinstance(node, ast.NamedExpr) else node
    maker = getattr(node.func, "id", "") if isinstance(node, ast.Call) else type(node)
    return [_IS_MUTABLE[maker]] if maker in _IS_MUTABLE else []
