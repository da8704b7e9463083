"""Finds the changes that would mean something else in Python, where two variables can share one list.

Here each variable has its own copy. The two meanings differ only if a shared value is changed through one name
and then read through another. This is a may-alias analysis that finds such changes. It does not know types, so
it only attaches a `Guard` to each, which compares the values when the change is made.
"""

import ast
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from itertools import permutations
from typing import Final, NamedTuple, cast

from engine.checker.library import ARGUMENTS, CHANGES, NO_ORDER
from engine.checker.parse.expressions import has_star
from engine.checker.parse.syntax import Action, Invoke, refuse
from strategikon.released.guards import Guard, guards_of

MAX_STEPS: Final = 2_000_000
MAX_PATH: Final = 5
"""Limits on the work for one role, and on how far into a variable it looks."""

Key = str | tuple[object]
Path = tuple[Key, ...]
"""A variable and keys. A key is a constant in a tuple, the name of a variable, or unknown."""
Sources = set[tuple[Path, Path]]
"""For a value: the keys that lead to a part of it, and a path that may hold the same object."""

_ANY, _ANOTHER = "?", "??"
_LOOP, _NEW, _RESULT, _VALUE = "loop ", "new ", "result ", "value "
"""The variables that the code does not name. That of a loop holds what it reads."""
_PLAIN_RESULTS: Final = ("abs", "all", "any", "bool", "count", "frozenset", "int", "len", "range", "set", "str")
_VIEWS: Final = ("enumerate", "items", "keys", "reversed", "values", "zip")


class _Change(NamedTuple):
    variable: ast.Name
    depth: int


Facts = frozenset[tuple[Path, Path | _Change]]
"""Each path with one that may hold the same object, or with a change that it has missed."""


def guard(
    first_values: Mapping[str, ast.AST], handlers: Sequence[Sequence[ast.stmt]], constants: Collection[str]
) -> None:
    """Add the guards to one role's checked code. `constants` are the player's. Raises `CodeError`."""
    analysis = _Analysis(constants)
    values = (ast.Assign([ast.Name(name)], cast(ast.expr, value)) for name, value in first_values.items())
    between = analysis.handler(values, frozenset())
    while (after := between.union(*(analysis.handler(each, between) for each in handlers))) != between:
        between = after


class _Analysis:
    def __init__(self, constants: Collection[str]) -> None:
        self._constants, self._steps = constants, 0
        self._facts: Facts = frozenset()
        self._exits: dict[type | str, Facts] = {}
        """The facts at each kind of jump that is under way."""
        self._loops: dict[str, set[str]] = {}
        """The names after each `for`."""

    def handler(self, body: Iterable[ast.stmt], facts: Facts) -> Facts:
        """The facts that outlast it."""
        self._facts = facts
        self._until("stop", lambda: self._until(ast.Return, lambda: self._body(body)))
        for name in sorted({str(path[0]) for path, _ in self._facts}):
            (self._read if name.isidentifier() else self._forget)((name,))
        return frozenset(fact for fact in self._facts if not isinstance(fact[1], _Change))

    # Statements.

    def _until(self, jump: type | str, run: Callable[[], object]) -> None:
        """Follow code to the place where a jump out of it lands."""
        outer, self._exits[jump] = self._exits.get(jump, frozenset()), frozenset()
        run()
        self._facts, self._exits[jump] = self._facts | self._exits[jump], outer

    def _jump(self, jump: type | str) -> None:
        self._exits[jump] |= self._facts
        self._facts = frozenset()

    def _repeat(self, turn: Callable[[], object]) -> None:
        before = None
        while before != self._facts:
            before = self._facts
            self._until(ast.Continue, turn)
            self._facts |= before

    def _body(self, nodes: Iterable[ast.stmt]) -> None:
        for node in nodes:
            self._statement(node)
            if self._steps > MAX_STEPS:
                refuse(node, "this is too complex to check: use fewer variables and loops")

    def _statement(self, node: ast.stmt) -> None:
        match node:
            case ast.If(test, body, orelse):
                self._value(test)
                before = self._facts
                self._body(body)
                taken, self._facts = self._facts, before
                self._body(orelse)
                self._facts |= taken
            case ast.For(target, items, body):
                loop = self._begin_loop(target, items)
                self._until(ast.Break, lambda: self._repeat(lambda: self._turn(loop, target, body)))
                self._forget((loop,))
            case ast.While(test, body):
                self._until(ast.Break, lambda: self._repeat(lambda: self._body([ast.Expr(test), *body])))
                self._value(test)
            case ast.Return(value):
                self._store((_RESULT,), self._value(value))
                self._jump(ast.Return)
            case ast.Break() | ast.Continue():
                self._jump(type(node))
            case ast.Expr(ast.Call(ast.Name("stop"))):
                self._jump("stop")
            case ast.Assign(targets, value):
                self._store((_VALUE,), self._value(value))
                for each in targets:
                    self._assign(each, (_VALUE,))
                self._forget((_VALUE,))
            case ast.AugAssign(target, _, value):
                (variable, path), added = self._place(target), self._value(value)
                self._read(path)
                if path[1:]:
                    self._change(variable, path[:-1], path[-1])
                self._change(variable, path)
                self._link(path, _copy(added))
                self._rename(path)
            case Action() | ast.Expr() | ast.Assert():
                for part in ast.iter_child_nodes(node):
                    self._value(part)

    def _begin_loop(self, target: ast.expr, items: ast.expr) -> str:
        loop = f"{_LOOP}{items.lineno} {items.col_offset}"
        self._loops[loop] = {getattr(each, "id", "") for each in ast.walk(target)}
        self._store((loop,), self._value(items))
        return loop

    def _turn(self, loop: str, target: ast.expr, body: Iterable[ast.stmt]) -> None:
        self._read((loop,))
        self._assign(target, (loop, _ANY))
        self._body(body)

    def _assign(self, target: ast.expr, source: Path, is_copy: bool = False) -> None:
        if isinstance(target, ast.Tuple):
            for key, each in zip(_positions(target.elts), target.elts, strict=True):
                if isinstance(each, ast.Starred):
                    self._assign(each.value, source, is_copy=True)
                else:
                    self._assign(each, (*source, key if isinstance(key, tuple) and not is_copy else _ANY))
            return
        variable, path = self._place(target)
        if path[1:]:
            self._change(variable, path[:-1], path[-1])
        sources = {((), source), *self._aliases(source)}
        self._store(path, _copy(sources) if is_copy else sources)

    def _place(self, node: ast.expr) -> tuple[ast.Name, Path]:
        match node:
            case ast.Subscript(owner, index):
                variable, path = self._place(owner)
                return variable, (*path, self._index(index))
            case ast.Call(ast.Attribute(owner), [index, default]):
                variable, path = self._place(owner)
                self._change(variable, path, key := self._index(index))
                self._link((*path, key), self._value(default))
                return variable, (*path, key)
        assert isinstance(node, ast.Name)
        return node, (node.id,)

    # Expressions.

    def _value(self, node: ast.AST | None) -> Sources:
        self._steps += 1
        match node:
            case None | ast.Name("me" | "sender" | "round"):
                return set()
            case ast.Name(name) | ast.NamedExpr(ast.Name(name)):
                return self._read((name,))
            case ast.Subscript(owner, index):
                whole, key = self._value(owner), self._index(index)
                return _copy(whole) if isinstance(index, ast.Slice) else _item(whole, key)
            case ast.Tuple(parts) | ast.List(parts):
                places = zip(_positions(parts), parts, strict=True)
                return {each for key, part in places for each in _inside(self._value(part), key)}
            case ast.Starred(spread):
                return _item(self._value(spread))
            case ast.Dict(keys, parts):
                self._all(keys)
                pairs = zip(keys, parts, strict=True)
                return {each for key, part in pairs for each in _inside(self._value(part), _key(key))}
            case ast.BinOp(left, ast.Mult(), right):
                items = [each for side in (left, right) for each in getattr(side, "elts", ())]
                made = (f"{_NEW}{e.lineno} {e.col_offset}" for e in items if not isinstance(e, ast.Constant))
                new: Sources = {((_ANY,), (name,)) for name in made}
                return _repeated(_item(self._all([left, right]) | new))
            case ast.BinOp(left, ast.Add() | ast.BitOr(), right) if not isinstance(right, ast.Constant):
                return _copy(self._all([left, right]))
            case ast.BoolOp(_, parts):
                return self._all(parts)
            case ast.IfExp(test, then, otherwise):
                self._value(test)
                return self._all([then, otherwise])
            case ast.ListComp(item, loops) | ast.GeneratorExp(item, loops) | ast.SetComp(item, loops):
                return self._comprehension(loops, [item])
            case ast.DictComp(key, item, loops):
                return self._comprehension(loops, [key, item])
            case ast.Call(ast.Attribute(owner, name), arguments) if name in CHANGES:
                return self._method(*self._place(owner), name, arguments)
            case ast.Call(ast.Attribute(owner, "get"), [index, *default]):
                return _item(self._value(owner), self._index(index)) | self._all(default)
            case ast.Call(ast.Attribute(owner, name), arguments):
                return _result(name, self._all([owner, *arguments]), set())
            case ast.Call(ast.Name(name), arguments, keywords):
                first, others = (
                    self._all(arguments[:1]),
                    self._all([*arguments[1:], *(e.value for e in keywords)]),
                )
                return _result(name, first, others | first if has_star(arguments[:1]) else others)
            case Invoke():
                return self._invoke(node)
        self._all(ast.iter_child_nodes(node))
        return set()

    def _index(self, node: ast.expr) -> Key:
        """Python allows only immutable keys, so a variable that is used as one shares nothing."""
        self._value(node)
        if isinstance(node, ast.Name):
            self._facts = frozenset(each for each in self._facts if node.id not in (each[0][0], each[1][0]))
        return _key(node)

    def _all(self, nodes: Iterable[ast.AST | None]) -> Sources:
        return {each for node in nodes for each in self._value(node)}

    def _comprehension(self, loops: Iterable[ast.comprehension], parts: Sequence[ast.expr]) -> Sources:
        begun = []
        for loop in loops:
            begun.append(self._begin_loop(loop.target, loop.iter))
            self._assign(loop.target, (begun[-1], _ANY))
            self._all(loop.ifs)
        self._all(parts[:-1])
        item = self._value(parts[-1])
        for name in begun:
            self._read((name,))
            self._forget((name,))
        item = {each for each in item if each[1][0] not in begun}
        varies = any(getattr(each, "id", "").endswith("'") for each in ast.walk(parts[-1]))
        return _inside(item) if varies else _repeated(item)

    def _method(self, variable: ast.Name, path: Path, name: str, arguments: Sequence[ast.expr]) -> Sources:
        given = [set(), *map(self._value, arguments)]
        key = _key(arguments[0]) if arguments and name == "setdefault" else _ANY
        items = _item(self._read(path), key)
        self._change(variable, path, key)
        if name in ("append", "insert", "setdefault"):
            self._link((*path, key), given[-1])
        elif name in ("extend", "update"):
            self._link(path, _copy(given[-1]))
        if name == "setdefault":
            return items | given[-1]
        self._rewrite(lambda each: (*path, _ANY, *each[len(path) + 1 :]) if _is_below(each, path) else each)
        return (items - {((), (*path, key))}).union(*given[2:]) if name == "pop" else set()

    def _invoke(self, node: Invoke) -> Sources:
        for key, sources in list(zip(node.keys, map(self._value, node.arguments), strict=True)):
            self._store((key,), sources)
        self._forget((_RESULT,))
        self._until(ast.Return, lambda: self._body(node.body))
        for name in node.locals:
            self._forget((name,))
        return self._aliases((_RESULT,))

    # Facts.

    def _aliases(self, path: Path) -> Sources:
        self._steps += len(self._facts)
        return {
            (own[len(path) :], (*other, *path[len(own) :]))
            for own, other in self._facts
            if own[0] == path[0] and not isinstance(other, _Change) and all(map(_may_equal, own, path))
        }

    def _read(self, path: Path) -> Sources:
        name = str(path[0])
        for own, change in self._facts:
            if own[0] == name and isinstance(change, _Change):
                is_certain = name.startswith(_LOOP) or name in self._constants
                found = Guard(change.depth, "" if is_certain else name, _message(name, change.variable.id))
                guards_of(change.variable)[:] = sorted({*guards_of(change.variable), found})
        return {((), path), *self._aliases(path)}

    def _change(self, variable: ast.Name, path: Path, key: Key = _ANY) -> None:
        """A loop does not mind a change to the item that it is at, or inside an item."""
        self._facts |= {
            (other, _Change(variable, len(path) - 1))
            for inner, other in self._aliases(path)
            if not inner and not (other[0] in self._loops and (other[1:] or key in self._loops[str(other[0])]))
        }

    def _store(self, path: Path, sources: Sources) -> None:
        if replaces := _ANY not in path:
            self._forget(path)
        self._link(path, sources, replaces)

    def _link(self, path: Path, sources: Sources, replaces: bool = False) -> None:
        """Two parts of the value that have the same source are linked too, even if that source is replaced."""
        self._steps += len(sources) ** 2
        if self._steps <= MAX_STEPS:
            given = [((*path, *inner), other) for inner, other in sources]
            pairs = [each for each in given if not (replaces and each[1][: len(path)] == path)]
            pairs += [
                (a[0], b[0]) for a, b in permutations(given, 2) if a[1] == b[1] and len(a[0]) == len(b[0])
            ]
            self._facts |= {
                (a, b) for each in pairs for a, b in (each, each[::-1]) if max(len(a), len(b)) <= MAX_PATH
            }

    def _forget(self, path: Path) -> None:
        size = len(path)
        self._facts = frozenset(each for each in self._facts if path not in (each[0][:size], each[1][:size]))
        self._rename(path)

    def _rename(self, path: Path) -> None:
        """A variable that changes no longer stands for the same key."""
        self._steps += len(self._facts)
        if len(path) == 1 and any(path[0] in own[1:] for own, _ in self._facts):
            self._rewrite(lambda each: (each[0], *(_ANY if key == path[0] else key for key in each[1:])))

    def _rewrite(self, new: Callable[[Path], Path]) -> None:
        self._steps += 4 * len(self._facts)
        self._facts = frozenset((new(a), b if isinstance(b, _Change) else new(b)) for a, b in self._facts)


def _key(node: ast.expr | None) -> Key:
    return (node.value,) if isinstance(node, ast.Constant) else getattr(node, "id", _ANY)


def _positions(items: Sequence[ast.expr]) -> list[Key]:
    """The key of each item of a display. From the first `*` on, they are unknown, but all differ."""
    known = next((at for at, each in enumerate(items) if isinstance(each, ast.Starred)), len(items))
    return [(at,) if at < known else _ANY * (1 + at - known) for at in range(len(items))]


def _may_equal(first: Key, second: Key) -> bool:
    return first == second or isinstance(first, str) or isinstance(second, str)


def _is_below(path: Path, owner: Path) -> bool:
    return len(path) > len(owner) and path[: len(owner)] == owner


def _item(sources: Sources, key: Key = _ANY) -> Sources:
    return {
        (inner[1:], path) if inner else ((), (*path, key))
        for inner, path in sources
        if not inner or _may_equal(inner[0], key)
    }


def _inside(sources: Sources, key: Key = _ANY) -> Sources:
    return {((key, *inner), path) for inner, path in sources}


def _repeated(sources: Sources) -> Sources:
    return _inside(sources) | _inside(sources, _ANOTHER)


def _copy(sources: Sources) -> Sources:
    """A shallow one."""
    return _inside(_item(sources))


def _result(function: str, first: Sources, others: Sources) -> Sources:
    if function in ("max", "min", "next"):
        return _item(first) | others
    if function in _VIEWS:
        return first | others | _inside(_copy(first | others))
    if function == NO_ORDER:
        return first
    if function == ARGUMENTS:
        return first | _copy(others)
    if function in ("dict", "sum"):
        return _copy(first | _item(first))
    return set() if function in _PLAIN_RESULTS else _copy(first)


def _message(other: str, changed: str) -> str:
    if other.startswith(_LOOP):
        return f"this changes what the loop in line {other.split()[1]} reads: loop over a copy, list(…)"
    name = other.rpartition(".")[2]
    if other == changed:
        return f"in Python, this would change several items of “{name}” at once: give each item its own .copy()"
    return f"in Python, this would also change “{name}”: change “{name}” directly, or work on a .copy()"
