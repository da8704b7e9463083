"""What the names in a protocol stand for: imports, record types, and variables with a library's collection."""

import ast
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from itertools import count
from typing import Any, Final, NamedTuple

from engine.language.library import FUNCTIONS, QUERIES

_LIBRARY: Final = {
    "bisect": "insort insort_left insort_right bisect_left bisect_right",
    "collections": "defaultdict Counter deque namedtuple OrderedDict",
    "copy": "deepcopy",
    "dataclasses": "dataclass",
    "enum": "Enum IntEnum",
    "functools": "reduce",
    "heapq": "heappush heappop heapify heappushpop heapreplace nsmallest nlargest",
    "itertools": "",
    "math": "",
    "typing": "NamedTuple",
}
"""The modules and their names that people also use without the import."""

_TYPE_MAKERS: Final = "collections.namedtuple", "typing.NamedTuple", "enum.Enum", "enum.IntEnum"
_EMPTY: Final = {
    "int": "0", "str": '""', "bool": "False", "list": "[]", "tuple": "()", "set": "set()", "dict": "{}",
    "frozenset": "frozenset()", "collections.Counter": "{}", "collections.deque": "[]",
}  # fmt: skip
_OWN_METHODS: Final = {
    "defaultdict": "get items keys values pop clear setdefault update",
    "Counter": "get items keys values pop clear setdefault update most_common total",
    "deque": "append extend pop popleft clear count index remove",
}
_ONLY_READ: Final = "len sorted max min sum any all list set tuple frozenset bool enumerate zip print"


class CollectionKind(NamedTuple):
    """A collection that behaves unlike a plain one. `value` is its default or its `maxlen`."""

    name: str
    value: ast.expr
    inner: CollectionKind | None = None
    """The kind of its default."""


class RecordType(NamedTuple):
    """A named tuple, a dataclass or an enumeration. `form` is the plain type that takes its place."""

    origin: str
    fields: dict[str, ast.expr | None]
    form: type[ast.Tuple | ast.List | ast.Dict | ast.Constant]


class Survey:
    """Tracks collections by the names of their variables.

    The variables of `declarations` are shared by all the handlers. `given` are the values of messages.
    """

    def __init__(self, tree: ast.Module, declarations: list[ast.stmt], given: set[str]) -> None:
        nodes = list(ast.walk(tree))
        self.parents = {child: node for node in nodes for child in ast.iter_child_nodes(node)}
        self._sections = {node: section for section in tree.body for node in ast.walk(section)}
        stored = [each for each in nodes if isinstance(each, ast.Name) and isinstance(each.ctx, ast.Store)]
        own = {each.id for each in stored} | {each.arg for each in nodes if isinstance(each, ast.arg)}
        own |= {each.name for each in nodes if isinstance(each, ast.FunctionDef | ast.ClassDef)} | given
        captured = {each.name for each in nodes if isinstance(each, ast.MatchAs | ast.MatchStar) and each.name}
        self._taken, self.declarations = own | captured | names_in(tree), declarations
        self._declared = {each.id for each in stored if self._statement(each) in declarations}
        self._attributes = {each.attr for each in nodes if isinstance(each, ast.Attribute)}
        self.helpers = {each.name for each in nodes if isinstance(each, ast.FunctionDef)}
        self._imports = {name: full for name, full in _imports(nodes) if name not in own | captured}
        self._values = defaultdict[object, list[ast.expr | None]](list)
        for name in stored:
            if not isinstance(parent := self.parents[name], ast.AugAssign):
                is_plain = isinstance(parent, ast.Assign | ast.AnnAssign)
                self._values[self._variable(name)].append(getattr(parent, "value", None) if is_plain else None)
        self.definitions = {node: found for node in nodes if (found := self._definition(node))}
        self.records = dict(self.definitions.values())
        self._imports |= {name: full for name, full in self._types(tree) if full and name not in self.records}
        self._escaped = {self._root(each) for each in nodes if self.kind(each) and not self._is_followed(each)}

    def library_name(self, node: ast.AST) -> str:
        """Such as "heapq.heappush", under whichever name it was imported; "" for anything else."""
        if isinstance(node, ast.Attribute) and (owner := self.library_name(node.value)):
            return f"{owner}.{node.attr}"
        return self._imports.get(node.id, "") if isinstance(node, ast.Name) else ""

    def fresh(self, stem: str, reserve: bool = False) -> ast.Name:
        """A name that the protocol does not use."""
        name = next(each for n in count(1) if (each := f"{stem}{n}" if n > 1 else stem) not in self._taken)
        self._taken |= {name} if reserve else set()
        return ast.Name(name, ast.Load())

    def values(self, name: ast.Name) -> list[ast.expr | None]:
        """All that is assigned to a variable. None is a value that cannot be told."""
        return self._values.get(self._variable(name), [])

    def kind(self, node: ast.AST | None) -> CollectionKind | None:
        match node:
            case ast.Name(_, ast.Load()):
                return next(filter(None, map(self._made, self.values(node))), None)
            case ast.Subscript(owner, _, ast.Load()) if outer := self.kind(owner):
                return outer.inner
        return self._made(node)

    def is_tracked(self, node: ast.AST) -> bool:
        """Whether all the uses of a collection are known, so that each can be rewritten."""
        return self._root(node) not in self._escaped

    def _types(self, tree: ast.Module) -> Iterator[tuple[str, str]]:
        """The player's types, each with what it is made by. One that is no `RecordType` counts as that."""
        for node in tree.body:
            match node:
                case ast.ClassDef(name, [mark, *_]) | ast.ClassDef(name, decorator_list=[mark, *_]):
                    yield name, self.library_name(getattr(mark, "func", mark))
                case ast.Assign([ast.Name(name)], ast.Call(maker)):
                    full = self.library_name(maker)
                    yield name, full if full in _TYPE_MAKERS else ""

    def _statement(self, node: ast.AST) -> ast.AST:
        return node if isinstance(node, ast.stmt) else self._statement(self.parents[node])

    def _variable(self, name: ast.Name) -> object:
        return name.id if name.id in self._declared else (self._sections[name], name.id)

    def _root(self, node: ast.AST) -> object:
        """The variable that holds a collection, or else the node that makes it."""
        match node, self.parents.get(node):
            case ast.Name() as name, _:
                return self._variable(name)
            case ast.Subscript(owner), _:
                return self._root(owner)
            case _, ast.Assign([ast.Name() as name]) | ast.AnnAssign(ast.Name() as name):
                return self._variable(name)
            case _, ast.Lambda() as factory if self._made(self.parents[factory]):
                return self._root(self.parents[factory])
        return node

    def _made(self, node: ast.AST | None) -> CollectionKind | None:
        if not isinstance(node, ast.Call):
            return None
        match self.library_name(node.func), node.args, node.keywords:
            case "collections.defaultdict", [ast.Lambda(_, body), *_], _:
                variables = (each for each in ast.walk(body) if isinstance(each, ast.Name))
                is_steady = all(e.id.isupper() or e.id in {*_EMPTY, *self._imports} for e in variables)
                inner = self._made(body)
                return (
                    CollectionKind("defaultdict", body, inner)
                    if is_steady and (inner or is_pure(body))
                    else None
                )
            case "collections.defaultdict", [factory, *_], _:
                name = self.library_name(factory) or getattr(factory, "id", "")
                inner = CollectionKind("Counter", ast.Constant(0)) if name == "collections.Counter" else None
                return (
                    CollectionKind("defaultdict", expression(_EMPTY[name]), inner) if name in _EMPTY else None
                )
            case "collections.Counter", _, _:
                return CollectionKind("Counter", ast.Constant(0))
            case ("collections.deque", [_, limit], []) | (
                "collections.deque",
                _,
                [ast.keyword("maxlen", limit)],
            ):
                return CollectionKind("deque", limit)
        return None

    def _is_followed(self, node: ast.AST) -> bool:
        """Whether this use of a collection gives it no other name, and has a plain equivalent."""
        kind, parent = self.kind(node), self.parents[node]
        assert kind is not None
        match parent:
            case ast.Assign([ast.Name() as name]) | ast.AnnAssign(ast.Name() as name) if self._made(node):
                others = [self._made(each) for each in self.values(name)]
                return all(
                    e and e.name == kind.name and ast.dump(e.value) == ast.dump(kind.value) for e in others
                )
            case ast.Attribute(_, method):
                if kind.inner and method not in ("keys", "clear"):
                    return False
                return method in _OWN_METHODS[kind.name].split()
            case ast.Call(ast.Name(function)):
                return function in _ONLY_READ.split() or (function == "dict" and not kind.inner)
            case ast.Lambda():
                return bool(self._made(self.parents[parent]))
            case ast.Compare(left, [ast.In() | ast.NotIn()]):
                return node is not left
            case ast.Subscript(value) | ast.IfExp(value):
                return node is value
            case ast.BoolOp():
                return getattr(self.parents[parent], "test", None) is parent
        return isinstance(parent, ast.For | ast.comprehension | ast.If | ast.While | ast.UnaryOp)

    def _definition(self, node: ast.AST) -> tuple[str, RecordType] | None:
        fields: dict[str, ast.expr | None] = {}
        match node:
            case ast.Assign([ast.Name(name)], ast.Call(maker, [_, given], [])) if (
                self.library_name(maker) == "collections.namedtuple"
            ):
                listed = [getattr(each, "value", None) for each in getattr(given, "elts", [given])]
                if texts := [each for each in listed if isinstance(each, str)]:
                    fields = dict.fromkeys(" ".join(texts).replace(",", " ").split())
                return (
                    (name, RecordType("namedtuple", fields, ast.Tuple)) if fields and texts == listed else None
                )
            case ast.ClassDef(name, bases, [], body, decorators) if len(marks := bases + decorators) == 1:
                origin = self.library_name(getattr(marks[0], "func", marks[0])).rpartition(".")[2]
                options = {e.arg for e in getattr(marks[0], "keywords", ()) if getattr(e.value, "value", True)}
                members = [each for each in body if isinstance(each, ast.Assign)]
                if origin == "Enum" and members == body and not self._attributes & {"name", "value"}:
                    fields = {ast.unparse(each.targets[0]): each.value for each in members}
                    values = [ast.dump(each.value) for each in members if not isinstance(each.value, ast.Call)]
                    return (
                        (name, RecordType(origin, fields, ast.Constant))
                        if len({*values}) == len(values)
                        else None
                    )
                for each in body:
                    match each:
                        case ast.AnnAssign(ast.Name(field), _, None | ast.Constant() as default):
                            fields[field] = default
                        case ast.AnnAssign(
                            ast.Name(field),
                            _,
                            ast.Call(_, [], [ast.keyword("default_factory", ast.Name(factory))]),
                        ) if factory in _EMPTY:
                            fields[field] = expression(_EMPTY[factory])
                        case ast.Expr(ast.Constant()):
                            pass
                        case _:
                            return None
                if origin in ("NamedTuple", "dataclass") and options <= {"frozen", "order", "slots"}:
                    is_fixed = origin == "NamedTuple" or "frozen" in options
                    form = ast.Tuple if is_fixed else ast.List if "order" in options else ast.Dict
                    return name, RecordType(origin, fields, form)
        return None


def _imports(nodes: list[ast.AST]) -> Iterator[tuple[str, str]]:
    """Pairs of a name and what it stands for. A later pair overrides an earlier one."""
    for module, members in _LIBRARY.items():
        yield module, module
        yield from ((each, f"{module}.{each}") for each in members.split())
    for node in nodes:
        if isinstance(node, ast.Import | ast.ImportFrom):
            prefix = f"{node.module}." if isinstance(node, ast.ImportFrom) else ""
            yield from ((each.asname or each.name, prefix + each.name) for each in node.names)


# Builds and inspects unchecked syntax trees.

_READERS: Final = {*FUNCTIONS, "isinstance"} - {"next"}
_PAIRS: Final = (ast.Is, ast.IsNot), (ast.Eq, ast.NotEq), (ast.In, ast.NotIn)
_OPPOSITES: Final[dict[type, type[ast.cmpop]]] = {a: b for pair in _PAIRS for a, b in (pair, pair[::-1])}
_SCOPES: Final = ast.Lambda, ast.GeneratorExp, ast.ListComp, ast.SetComp, ast.DictComp


def mapped[N: ast.AST](node: N, change: Callable[[Any], Any]) -> N:
    """A copy of a node, with `change` applied to its children. Annotations stay, since nothing reads them."""

    def part(value: object) -> object:
        if isinstance(value, list):
            return list(map(part, value))
        return change(value) if isinstance(value, ast.AST) else value

    kind: Any = type(node)
    fields = {name: value if name == "annotation" else part(value) for name, value in ast.iter_fields(node)}
    copy: N = ast.copy_location(kind(**fields), node)
    return copy


def substituted[N: ast.AST](node: N, values: dict[str, ast.expr]) -> N:
    found: Any = values.get(node.id) if isinstance(node, ast.Name) else None
    return found or mapped(node, lambda each: substituted(each, values))


def statements(template: str, *values: ast.expr) -> list[ast.stmt]:
    """Parse code in which `_0`, `_1` and so on stand for the values."""
    return substituted(ast.parse(template), {f"_{at}": each for at, each in enumerate(values)}).body


def expression(template: str, *values: ast.expr) -> ast.expr:
    [only] = statements(template, *values)
    assert isinstance(only, ast.Expr)
    return only.value


def all_of(tests: Sequence[ast.expr]) -> ast.expr:
    return ast.BoolOp(ast.And(), list(tests)) if tests[1:] else tests[0] if tests else ast.Constant(True)


def negated(test: ast.expr) -> ast.expr:
    match test:
        case ast.UnaryOp(ast.Not(), operand):
            return operand
        case ast.Compare(left, [operator], right) if opposite := _OPPOSITES.get(type(operator)):
            return ast.Compare(left, [opposite()], right)
    return ast.UnaryOp(ast.Not(), test)


def names_in(node: ast.AST) -> set[str]:
    return {each.id for each in ast.walk(node) if isinstance(each, ast.Name)}


def is_pure(node: ast.AST) -> bool:
    """Whether an expression surely changes nothing, so that it may be repeated or moved."""
    return all(
        getattr(each.func, "id", "") in _READERS or getattr(each.func, "attr", "") in QUERIES
        if isinstance(each, ast.Call)
        else not isinstance(each, ast.NamedExpr)
        for each in ast.walk(node)
    )


def evaluated_before(root: ast.AST, wanted: ast.AST) -> list[ast.expr] | None:
    """The parts of `root` that run before `wanted`. None unless that runs exactly once whenever `root` does."""
    if root is wanted:
        return []
    before: list[ast.expr] = []
    for part in _always_evaluated(root):
        if (inner := evaluated_before(part, wanted)) is not None:
            return before + inner
        before.append(part)
    return None


def _always_evaluated(node: ast.AST) -> Iterator[ast.expr]:
    match node:
        case ast.BoolOp(_, [first, *_]) | ast.IfExp(first):
            yield first
        case ast.Compare(left, _, [right, *_]):
            yield from (left, right)
        case ast.Assign(targets, value):
            yield from (value, *targets)
        case ast.AnnAssign(target, _, ast.expr() as value):
            yield from (value, target)
        case ast.Dict(keys, values):
            yield from (each for pair in zip(keys, values, strict=True) for each in pair if each)
        case ast.Call(function, arguments, keywords):
            yield from () if isinstance(function, ast.Name) else [function]
            yield from (*arguments, *(each.value for each in keywords))
        case _ if not isinstance(node, _SCOPES):
            yield from (each for each in ast.iter_child_nodes(node) if isinstance(each, ast.expr))
