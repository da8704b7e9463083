"""Finds where the value of each expression can have been made, and so which types it can have.

This is an inclusion-based points-to analysis (Andersen 1994), which ignores the order of statements. It follows
values through variables, collections, helpers and messages, and may list too many origins, but never too few.
Numbers, strings and what the level gives have none.
"""

import ast
from collections import ChainMap, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Final

from engine.language.parse.desugar.definitions import Class, Definitions, Enumeration, RecordClass
from engine.language.parse.outline import Outline
from engine.language.parse.syntax import refuse
from engine.language.setup import TIMER

MAPPINGS: Final = ("Counter", "defaultdict", "dict")
TOO_COMPLEX: Final = "this protocol is too complex to find the types of its values: write it more simply"

_MAX_WORK: Final = 2_000_000
_ANY, _KEYS = object(), object()
_COPIES: Final = ("frozenset", "iter", "list", "reversed", "set", "sorted", "tuple")
_RETURNED: Final = "return"


@dataclass(eq=False)
class Origin:
    """The values that one expression makes.

    Attributes:
        kind: one of `MAPPINGS`, "tuple", "list", "deque" if it has a maxlen, "record" or "member". Sets count
            as lists.
        option: the default of a defaultdict, or the maxlen.
        parts: the origins of its items, by their key or index if that is known.
    """

    kind: str
    line: int
    of: Class | None = None
    option: ast.expr | None = None
    parts: defaultdict[object, set[Origin]] = field(default_factory=lambda: defaultdict(set))


type Origins = set[Origin]
type Scope = ChainMap[str, Origins]


class OriginAnalysis:
    """`of` has the origins of each expression and pattern. Raises `CodeError`."""

    def __init__(self, outline: Outline, definitions: Definitions) -> None:
        self._outline, self._definitions = outline, definitions
        self.of = defaultdict[ast.AST, Origins](set)
        self._made: dict[object, Origin] = {}
        self._scopes = defaultdict[object, dict[str, Origins]](dict)
        self._fields = {
            block: [self._scopes[block].setdefault(name, set()) for name in handler.fields]
            for block, handler in outline.handlers.items()
        }
        self._work, self._has_grown = 0, True
        roles = sorted({each.role for each in outline.variables} | {each.role for each in outline.handlers})
        while self._has_grown:
            self._has_grown = False
            for self._role in roles:
                self._follow_role()

    def _follow_role(self) -> None:
        outline, shared = self._outline, self._scopes[self._role]
        self._called = list[str]()
        own = [(each.name, each.value) for each in outline.variables if each.role == self._role]
        for name, value in (*outline.constants.items(), *own):
            self._add(shared.setdefault(name, set()), self._value(value, ChainMap({}, shared)))
        for block, handler in outline.handlers.items():
            if block.role == self._role:
                self._body(handler.body, ChainMap(self._scopes[block], shared))
        for name in self._called:  # It grows meanwhile.
            self._body(outline.helpers[name].body, ChainMap(self._scopes[self._role, "def", name], shared))

    # Sets of origins.

    def _add(self, place: Origins, origins: Origins) -> None:
        self._work += 1 + len(origins)
        if not origins <= place:
            place |= origins
            self._has_grown = True

    def _new(
        self, node: ast.AST, kind: str, parts: Mapping[Any, Origins] | None = None, of: Class | None = None
    ) -> Origins:
        key = node, kind, self._role
        origin = self._made.get(key) or self._made.setdefault(key, Origin(kind, getattr(node, "lineno", 1), of))
        for at, each in (parts or {}).items():
            self._add(origin.parts[at], each)
        return {origin}

    def _list(self, node: ast.AST, items: Origins) -> Origins:
        return self._new(node, "list", {_ANY: items})

    def _rows(self, node: ast.AST, *columns: Origins) -> Origins:
        return self._list(node, self._new(node, "tuple", dict(enumerate(columns))))

    def _union(self, sets: Iterable[Origins]) -> Origins:
        found = set[Origin]()
        for each in sets:
            self._work += 1 + len(each)
            found |= each
        return found

    def items(self, owners: Origins, key: object = _ANY) -> Origins:
        """The origins of the items at a key. By default, those of all items, or of a dictionary's values."""
        parts = (pair for each in owners for pair in each.parts.items())
        return self._union(each for at, each in parts if at is not _KEYS and (_ANY in (at, key) or at == key))

    def _each(self, owners: Origins) -> Origins:
        """What a loop gets."""
        return self._union(
            each.parts[_KEYS] if each.kind in MAPPINGS else self.items({each}) for each in owners
        )

    def _put(self, owners: Origins, key: object, items: Origins) -> None:
        """The items of a list move, so their indexes are not recorded."""
        for each in owners:
            self._add(each.parts[_ANY if each.kind in ("list", "deque") and key is not _KEYS else key], items)

    def _merge(self, owners: Origins, added: Origins) -> None:
        """Adds items or entries, as `extend` and `update` do."""
        mappings = {each for each in added if each.kind in MAPPINGS}
        for each in owners:
            if each.kind not in MAPPINGS:
                self._put({each}, _ANY, self._each(added))
                continue
            for at, items in [pair for source in mappings for pair in source.parts.items()]:
                self._add(each.parts[at], items)
            pairs = self._each(added - mappings)
            self._add(each.parts[_KEYS], pairs if each.kind == "Counter" else self.items(pairs, 0))
            self._add(each.parts[_ANY], set() if each.kind == "Counter" else self.items(pairs, 1))

    # Statements.

    def _body(self, nodes: Iterable[ast.AST], scope: Scope) -> None:
        for node in nodes:
            match node:
                case ast.Assign(targets, value):
                    found = self._value(value, scope)
                    for target in targets:
                        self._assign(target, found, scope)
                case ast.AnnAssign(target, _, value) if value:
                    self._assign(target, self._value(value, scope), scope)
                case ast.AugAssign(target, _, value):
                    self._merge(self._value(target, scope), self._value(value, scope))
                    self._assign(target, set(), scope)
                case ast.For(target, items):
                    self._assign(target, self._each(self._value(items, scope)), scope)
                    self._body((*node.body, *node.orelse), scope)
                case ast.Return(ast.expr() as value):
                    self._add(self._variable(_RETURNED, scope), self._value(value, scope))
                case ast.Match(subject, cases):
                    for case in cases:
                        self._match(case.pattern, self._value(subject, scope), scope)
                        self._body(filter(None, (case.guard, *case.body)), scope)
                case ast.expr():
                    self._value(node, scope)
                case _:
                    self._body(ast.iter_child_nodes(node), scope)

    @staticmethod
    def _variable(name: str, scope: Scope) -> Origins:
        """The last two maps of a scope are those of the function and of the process."""
        return scope[name] if name in scope else scope.maps[-2].setdefault(name, set())

    def _assign(self, target: ast.expr, origins: Origins, scope: Scope) -> None:
        match target:
            case ast.Name(name):
                self._add(self._variable(name, scope), origins)
            case ast.Starred(rest):
                self._assign(rest, self._list(target, origins), scope)
            case ast.Tuple(parts) | ast.List(parts):
                for part, items in zip(parts, self._unpacked(parts, origins), strict=True):
                    self._assign(part, items, scope)
            case ast.Subscript(owner, ast.Slice()):
                self._merge(self._value(owner, scope), origins)
                self._value(target, scope)
            case ast.Subscript(owner, index):
                self._put(owners := self._value(owner, scope), _key(index), origins)
                self._put(owners, _KEYS, self._value(index, scope))
            case ast.Attribute(owner, name):
                self._put(self._value(owner, scope), name, origins)

    def _unpacked(self, parts: Sequence[ast.AST], origins: Origins) -> list[Origins]:
        has_star = any(isinstance(each, ast.Starred | ast.MatchStar) for each in parts)
        tuples = {each for each in origins if each.kind == "tuple" and not has_star}
        return [self.items(tuples, at) | self._each(origins - tuples) for at in range(len(parts))]

    def _match(self, pattern: ast.pattern, origins: Origins, scope: Scope) -> None:
        self.of[pattern] |= origins
        parts: Iterable[tuple[ast.pattern, Origins]] = ()
        name = getattr(pattern, "name", None) or getattr(pattern, "rest", None)
        match pattern:
            case ast.MatchAs(ast.pattern() as inner):
                parts = [(inner, origins)]
            case ast.MatchOr(choices):
                parts = ((each, origins) for each in choices)
            case ast.MatchStar():
                origins = self._list(pattern, origins)
            case ast.MatchSequence(inner_parts):
                parts = zip(inner_parts, self._unpacked(inner_parts, origins), strict=True)
            case ast.MatchMapping(keys, values):
                parts = [(each, self.items(origins, _key(key))) for key, each in zip(keys, values, strict=True)]
                self._merge(rest := self._new(pattern, "dict"), origins)
                origins = rest
            case ast.MatchClass(kind, given, names, named):
                record = self._definitions.class_named(kind)
                parts = ((each, origins) for each in given)
                if isinstance(record, RecordClass):
                    own = {each for each in origins if each.of is record}
                    fields = (*zip(record.fields, given, strict=False), *zip(names, named, strict=True))
                    parts = ((each, self._field(own, field)) for field, each in fields)
        for part, items in parts:
            self._match(part, items, scope)
        if name:
            self._add(self._variable(name, scope), origins)

    # Expressions.

    def _value(self, node: ast.expr, scope: Scope) -> Origins:
        self._work += 10
        if self._work > _MAX_WORK:
            refuse(node, TOO_COMPLEX)
        found = self._computed(node, scope)
        self.of[node] |= found
        return set(found)

    def _values(self, nodes: Iterable[ast.expr | None], scope: Scope) -> Origins:
        return self._union([self._value(each, scope) for each in nodes if each])

    def _computed(self, node: ast.expr, scope: Scope) -> Origins:
        match node:
            case ast.Name() if isinstance(kind := self._definitions.class_named(node), Enumeration):
                return self._list(node, self._new(kind.node, "member", of=kind))
            case ast.Name(name):
                return self._variable(name, scope)
            case ast.NamedExpr(target, value):
                self._assign(target, found := self._value(value, scope), scope)
                return found
            case ast.Starred(value):
                return self._each(self._value(value, scope))
            case ast.Attribute(owner, name):
                owners = self._value(owner, scope)
                return self._each(owners) if self._definitions.class_named(owner) else self._field(owners, name)
            case ast.Subscript(owner, ast.Slice() as index):
                self._value(index, scope)
                return self._list(node, self._each(self._value(owner, scope)))
            case ast.Subscript(owner, index):
                self._put(owners := self._value(owner, scope), _KEYS, self._value(index, scope))
                return self.items(owners, _key(index))
            case ast.Tuple(parts) if not any(isinstance(each, ast.Starred) for each in parts):
                return self._new(node, "tuple", {at: self._value(each, scope) for at, each in enumerate(parts)})
            case ast.Tuple(parts) | ast.List(parts) | ast.Set(parts):
                return self._list(node, self._values(parts, scope))
            case ast.Dict(keys, values):
                made = self._new(node, "dict", {_KEYS: self._values(keys, scope)})
                for key, value in zip(keys, values, strict=True):
                    if key:
                        self._put(made, _key(key), self._value(value, scope))
                    else:
                        self._merge(made, self._value(value, scope))
                return made
            case ast.ListComp() | ast.SetComp() | ast.GeneratorExp() | ast.DictComp():
                return self._comprehension(node, scope)
            case ast.BoolOp(_, parts):
                return self._values(parts, scope)
            case ast.IfExp(test, then, otherwise):
                self._value(test, scope)
                return self._values((then, otherwise), scope)
            case ast.BinOp(left, _, right):
                return self._joined(node, self._values((left, right), scope))
            case ast.Call():
                return self._call(node, scope)
        self._body(ast.iter_child_nodes(node), scope)
        return set()

    def _field(self, owners: Origins, name: str) -> Origins:
        records = ((each, each.of) for each in owners if isinstance(each.of, RecordClass))
        return self._union(self.items({each}, of.key(name)) for each, of in records if name in of.fields)

    def _joined(self, node: ast.AST, operands: Origins) -> Origins:
        """The result of an operator, which keeps the type of a mapping."""
        self._merge(mappings := {each for each in operands if each.kind in MAPPINGS}, mappings)
        others = {each for each in operands - mappings if each.kind != "member"}
        return mappings | (self._list(node, self._each(others)) if others else set())

    def _inner(self, node: ast.AST, names: Iterable[str], scope: Scope) -> Scope:
        own = self._scopes[self._role, node]
        return scope.new_child({name: own.setdefault(name, set()) for name in names})

    def _comprehension(
        self, node: ast.ListComp | ast.SetComp | ast.GeneratorExp | ast.DictComp, scope: Scope
    ) -> Origins:
        for loop in node.generators:
            items = self._each(self._value(loop.iter, scope))
            scope = self._inner(loop, (e.id for e in ast.walk(loop.target) if isinstance(e, ast.Name)), scope)
            self._assign(loop.target, items, scope)
            self._values(loop.ifs, scope)
        if isinstance(node, ast.DictComp):
            parts = {_KEYS: self._value(node.key, scope), _ANY: self._values([node.value], scope)}
            return self._new(node, "dict", parts)
        return self._list(node, self._value(node.elt, scope))

    # Calls.

    def _call(self, call: ast.Call, scope: Scope) -> Origins:
        library, kind = self._definitions.library_name(call.func), self._definitions.class_named(call.func)
        if library in ("defaultdict", "deque"):
            return self._container(call, library, scope)
        given = [self._value(each, scope) for each in call.args]
        named = {each.arg: self._value(each.value, scope) for each in call.keywords if each.arg != "key"}
        for key in (each.value for each in call.keywords if each.arg == "key"):
            named["key"] = self._with_key(key, self._union(given) | self._each(self._union(given)), scope)
        every = self._union((*given, *named.values()))
        if any(isinstance(each, ast.Starred) for each in call.args):  # Any value may be in any position.
            given = [self._union(given)] * 32
        if isinstance(kind, RecordClass):
            parts = {name: self._values([default], scope) for name, default in kind.fields.items()}
            self._pass(parts, given, named)
            keyed = {kind.key(name): each for name, each in parts.items()}
            return self._new(call, "tuple" if kind.is_tuple else "record", keyed, kind)
        match call.func:
            case _ if kind:
                return self._new(kind.node, "member", of=kind)
            case ast.Name(name) if name in self._outline.helpers:
                return self._invoke(name, given, named, scope)
            case ast.Attribute(owner, name) if not library and getattr(owner, "id", "") != "dict":
                return self._method(call, self._value(owner, scope), name, given, named)
        name = library or getattr(call.func, "id", "") or getattr(call.func, "attr", "")
        return self._function(call, name, given, named, every)

    def _with_key(self, key: ast.expr, items: Origins, scope: Scope) -> Origins:
        match key:
            case ast.Lambda(ast.arguments(args=[ast.arg(name)]), body):
                self._add((inner := self._inner(key, [name], scope))[name], items)
                self._value(body, inner)
            case ast.Name(name) if name in self._outline.helpers:
                self._invoke(name, [items], {}, scope)
        return self._value(key, scope) if not isinstance(key, ast.Lambda) else set()

    def _pass(
        self, parameters: Mapping[str, Origins], given: Sequence[Origins], named: Mapping[str | None, Origins]
    ) -> None:
        for at, (name, place) in enumerate(parameters.items()):
            place |= self._union((*given[at : at + 1], named.get(name, set())))

    def _invoke(
        self, name: str, given: Sequence[Origins], named: Mapping[str | None, Origins], scope: Scope
    ) -> Origins:
        helper, own = self._outline.helpers[name].args, self._scopes[self._role, "def", name]
        self._called += [] if name in self._called else [name]
        passed = {each.arg: set[Origin]() for each in helper.args}
        self._pass(passed, given, named)
        for each, default in zip(reversed(passed.values()), reversed(helper.defaults), strict=False):
            each |= self._value(default, ChainMap({}, scope.maps[-1]))
        for parameter, origins in passed.items():
            self._add(own.setdefault(parameter, set()), origins)
        return own.get(_RETURNED, set())

    def _container(self, call: ast.Call, name: str, scope: Scope) -> Origins:
        source, option = container_arguments(call, name)
        kind = {"defaultdict": "dict", "deque": "list"}[name] if option is None else name
        [origin] = made = self._new(call, kind)
        if option and not origin.option:
            is_limit = name == "deque"
            origin.option = (
                self._definitions.steady(option) if is_limit else self._definitions.default_from(option)
            )
        self._put(made, _ANY, self._values([origin.option], scope))
        self._merge(made, self._values([source], scope))
        return made

    def _function(
        self,
        call: ast.Call,
        name: str,
        given: list[Origins],
        named: Mapping[str | None, Origins],
        every: Origins,
    ) -> Origins:
        first, others = (given[0] if given else set()), self._union(given[1:])
        match name:
            case "send" | "start_timer":
                self._send(call, name, given, named)
            case "dict" | "Counter" | "fromkeys":
                made = self._new(call, "Counter" if name == "Counter" else "dict", named)
                if name == "fromkeys":
                    return self._new(call, "dict", {_KEYS: self._each(first), _ANY: others})
                self._merge(made, first)
                return made
            case "max" | "min" if len(call.args) > 1 or len(given) > 1:
                return every | (self._each(every) if len(given) > len(call.args) else set())
            case "max" | "min" | "next":
                return self._each(first) | others | named.get("default", set())
            case "sum":
                return self._joined(call, self._each(first) | others | named.get("start", set()))
            case "enumerate":
                return self._rows(call, set(), self._each(first))
            case "zip":
                return self._rows(call, *map(self._each, given))
            case "range":
                return self._list(call, set())
            case "cast":
                return others
            case "replace":
                return self._method(call, first, "_replace", [], named)
        return self._list(call, self._each(first)) if name in _COPIES else set()

    def _send(
        self, call: ast.Call, name: str, given: list[Origins], named: Mapping[str | None, Origins]
    ) -> None:
        kind = call.args[1] if name == "send" and call.args[1:] else None
        values = given[2:] if kind else given
        if isinstance(kind, ast.Call) and not call.args[2:]:  # As in send(TO, VOTE(value)).
            values = [self._union(self.of[each] for each in kind.args)] * 32
            if not any(isinstance(each, ast.Starred) for each in kind.args):
                values = [self.of[each] for each in kind.args]
            named, kind = {each.arg: self.of[each.value] for each in kind.keywords}, kind.func
        written = getattr(kind, "id", None) or getattr(kind, "value", None) if kind else TIMER
        handlers = self._outline.handlers
        readers = [each for each in handlers if each.event == written]
        for block in readers or (each for each in handlers if each.event.isupper() and name == "send"):
            passed = {each: set[Origin]() for each in handlers[block].fields}
            # Each role has its own names for the values, so a named one may be any of them.
            self._pass(passed, values, named if passed.keys() >= named.keys() else {})
            unknown = self._union(each for key, each in named.items() if not passed.keys() >= named.keys())
            for place, origins in zip(self._fields[block], passed.values(), strict=True):
                self._add(place, origins | unknown)

    def _method(
        self,
        call: ast.Call,
        owners: Origins,
        name: str,
        given: list[Origins],
        named: Mapping[str | None, Origins],
    ) -> Origins:
        first, every = given[0] if given else set(), self._union(given)
        key = _key(call.args[0]) if call.args else _ANY
        match name:
            case "add" | "append" | "appendleft" | "insert":
                self._put(owners, _ANY, every)
            case "extend" | "extendleft" | "subtract" | "update":
                self._merge(owners, every)
                for at, each in named.items():
                    self._put(owners, at or _ANY, each if at else self.items(each))
            case "setdefault":
                self._put(owners, _KEYS, first)
                self._put(owners, key, self._union(given[1:]))
                return self.items(owners, key)
            case "get" | "pop" | "popleft":
                return self.items(owners, key) | self._union(given[1:])
            case "items" | "most_common":
                return self._rows(call, self._each(owners), self.items(owners))
            case "values":
                return self._list(call, self.items(owners))
            case "difference" | "elements" | "intersection" | "keys" | "symmetric_difference" | "union":
                return self._list(call, self._each(owners | every))
            case "copy" | "_replace":
                for origin in owners:
                    for at, each in named.items():
                        if isinstance(origin.of, RecordClass) and at in origin.of.fields:
                            self._put({origin}, origin.of.key(at), each)
                return owners
        return set()


def container_arguments(call: ast.Call, name: str) -> tuple[ast.expr | None, ast.expr | None]:
    """The first items of a new defaultdict or deque, and its factory or maxlen."""
    names = ("default_factory", "items") if name == "defaultdict" else ("iterable", "maxlen")
    given = dict(zip(names, call.args, strict=False)) | {str(e.arg): e.value for e in call.keywords}
    fits = len(given) == len(call.args) + len(call.keywords) and (name == "deque" or not call.keywords)
    if not fits or given.keys() - set(names) or any(isinstance(each, ast.Starred) for each in call.args):
        form = "defaultdict(list, items)" if name == "defaultdict" else "deque(items, maxlen=3)"
        refuse(call, f"the arguments do not fit: write {form}, or leave some out")
    source, option = map(given.get, reversed(names) if name == "defaultdict" else names)
    return source, None if isinstance(option, ast.Constant) and option.value is None else option


def _key(index: ast.expr) -> object:
    return index.value if isinstance(index, ast.Constant) else _ANY
