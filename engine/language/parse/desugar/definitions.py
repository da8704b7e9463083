"""Reads a protocol's imports and classes."""

import ast
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any, Final

from engine.language.library import TYPES
from engine.language.parse import advice
from engine.language.parse.desugar.templates import expression, in_line, names_in
from engine.language.parse.outline import Outline
from engine.language.parse.syntax import refuse

MODULES: Final = ("__future__", "collections", "dataclasses", "enum", "typing")
WITHOUT_IMPORT: Final = (
    "Counter", "Enum", "IntEnum", "NamedTuple", "StrEnum", "dataclass", "defaultdict", "deque", "namedtuple",
)  # fmt: skip
"""The names that also work if their import is missing."""

_ENUMS: Final = (("Enum",), ("IntEnum",), ("StrEnum",), ("int", "Enum"), ("str", "Enum"))
_OPTIONS: Final = ("frozen", "kw_only", "order", "repr", "slots", "unsafe_hash")
_EMPTY: Final = {"bool": "False", "dict": "{}", "int": "0", "list": "[]", "str": "''"}
_FIELDS_ONLY: Final = "a class can only list its fields here, as in: term: int = 0"


@dataclass(eq=False)
class Class:
    name: str
    node: ast.stmt


@dataclass(eq=False)
class Enumeration(Class):
    """A member is a string such as "Role.LEADER", or its own value if the class `is_mixed` with int or str."""

    is_mixed: bool
    values: dict[str, Any] = field(default_factory=dict)

    def member(self, name: str) -> Any:
        return self.values[name] if self.is_mixed else f"{self.name}.{self.first_name(name)}"

    def first_name(self, name: str) -> str:
        """Another name for an earlier value is an alias."""
        return next(each for each, value in self.values.items() if value == self.values[name])

    @property
    def names(self) -> list[str]:
        return [each for each in self.values if self.first_name(each) == each]


@dataclass(eq=False)
class RecordClass(Class):
    """A named tuple or a dataclass, whose `fields` have their defaults.

    An instance is a dictionary, unless it `is_tuple` because it can be ordered.
    """

    fields: dict[str, ast.expr | None]
    is_tuple: bool = True
    is_frozen: bool = True

    def key(self, name: str) -> int | str:
        return list(self.fields).index(name) if self.is_tuple else name


class Definitions:
    """What the names of a protocol's imports and classes stand for. Raises `CodeError`."""

    def __init__(self, outline: Outline) -> None:
        self._outline = outline
        self.classes: dict[str, Class] = {}
        self._aliases = set[str]()
        self._imported = {name: name for name in WITHOUT_IMPORT}
        for node in outline.walk():
            if isinstance(node, ast.Import | ast.ImportFrom):
                self._imported |= _imports(node)
        for node in outline.types:
            if found := self._class(node):
                if found.name in (*self.classes, *outline.helpers, *(each.name for each in outline.variables)):
                    refuse(node, f"“{found.name}” already means something else: rename this class")
                self.classes[found.name] = found

    def library_name(self, node: ast.AST) -> str:
        """Such as "deque", under whichever name it was imported; "" if the node names nothing of a library."""
        match node:
            case ast.Name(name) if name not in (*self._outline.helpers, *self.classes):
                return self._imported.get(name, "")
            case ast.Attribute(owner, name) if self.library_name(owner) in MODULES:
                return name
        return ""

    def class_named(self, node: ast.AST) -> Class | None:
        return self.classes.get(node.id) if isinstance(node, ast.Name) else None

    def default_from(self, factory: ast.expr) -> ast.expr:
        """The value that a factory such as `list` makes. It is copied to wherever that value is needed."""
        if isinstance(factory, ast.Name) and factory.id in _EMPTY.keys() - self._outline.helpers.keys():
            return in_line(factory.lineno, expression(_EMPTY[factory.id]))
        is_lambda = isinstance(factory, ast.Lambda) and not factory.args.args
        return self.steady(vars(factory)["body"] if is_lambda else in_line(factory.lineno, ast.Call(factory)))

    def steady(self, value: ast.expr) -> ast.expr:
        """Refuses an expression that could mean something else in another place."""
        parts = list(ast.walk(value))
        known = {*self.classes, *self._imported, *TYPES, "len", "range", "me"}
        known |= names_in(each.target for each in parts if isinstance(each, ast.comprehension))
        later = {each.name for each in self._outline.types if isinstance(each, ast.ClassDef)} - known
        for name in sorted(names_in([value])):
            if name in (*self._outline.helpers, *later) or not (name in known or name[0].isupper()):
                refuse(value, f"a default or a maxlen cannot use “{name}” here: write it with constants only")
        return value

    def _class(self, node: ast.stmt) -> Class | None:
        """None for an import, and for the alias of a type, which only annotations use."""
        match node:
            case ast.Assign([ast.Name(name)], ast.Call(maker, [_, listed], options)):
                kind = self.library_name(maker)
                if kind in ("namedtuple", "NamedTuple") and all(e.arg == "defaults" for e in options):
                    fields = _names(listed)
                    defaults = [self.steady(each) for option in options for each in _items(option.value)]
                    values = dict(zip(reversed(fields), reversed(defaults), strict=False))
                    return RecordClass(name, node, {each: values.get(each) for each in fields})
                if (kind,) in _ENUMS and not options:
                    members: list[tuple[str, ast.expr | None]] = [(each, None) for each in _names(listed)]
                    if all(isinstance(each, ast.Constant) for each in getattr(listed, "elts", ())):
                        return self._enumeration(name, node, (kind,), members)
                    refuse(node, f"write this as a class, as in: class {name}(Enum):")
            case ast.ClassDef():
                return self._class_statement(node)
        match node:
            case ast.TypeAlias(ast.Name(name)):
                self._aliases.add(name)
            case ast.Assign([ast.Name(name)], value) | ast.AnnAssign(ast.Name(name), _, value):
                if not (value and self._is_type(value)):
                    refuse(node, "use CAPITALS for a constant, or declare this variable under “memory:”")
                self._aliases.add(name)
        return None

    def _is_type(self, node: ast.expr) -> bool:
        match node:
            case ast.Subscript(inner) | ast.BinOp(inner, ast.BitOr()):
                return self._is_type(inner)
            case ast.Call(maker):
                return self.library_name(maker) in ("NewType", "TypeVar")
        return bool(self.library_name(node)) or getattr(node, "id", "") in (
            *TYPES,
            *self.classes,
            *self._aliases,
        )

    def _class_statement(self, node: ast.ClassDef) -> Class:
        bases = tuple(self.library_name(each) or getattr(each, "id", "") for each in node.bases)
        marks = [self.library_name(getattr(each, "func", each)) for each in node.decorator_list]
        body = [each for each in node.body if not _is_filler(each)]
        if not (bases or marks):
            refuse(node, advice.CLASS)
        for each in body:
            if isinstance(each, ast.FunctionDef):
                refuse(each, advice.METHOD)
        if bases in _ENUMS and set(marks) <= {"unique"}:
            return self._enumeration(node.name, node, bases, list(map(self._member, body)))
        if bases == ("NamedTuple",) and not marks:
            return RecordClass(node.name, node, dict(map(self._field, body)))
        if bases or marks != ["dataclass"]:
            refuse(node, advice.CLASS)
        options = {e.arg: _literal(e.value) for e in getattr(node.decorator_list[0], "keywords", ())}
        for name in (each for each in options if each not in _OPTIONS):
            refuse(node.decorator_list[0], f"a dataclass has no option “{name}” here: leave it out")
        if options.get("order") and not options.get("frozen"):
            refuse(node.decorator_list[0], "a dataclass with an order must be frozen here: add frozen=True")
        fields = dict(map(self._field, body))
        return RecordClass(node.name, node, fields, bool(options.get("order")), bool(options.get("frozen")))

    def _field(self, node: ast.stmt) -> tuple[str, ast.expr | None]:
        match node:
            case ast.AnnAssign(annotation=annotation) if {"ClassVar", "InitVar"} & names_in([annotation]):
                pass
            case ast.AnnAssign(ast.Name(name), _, ast.Call(maker, [], options)) if self._is(maker, "field"):
                match [each for each in options if each.arg != "repr"]:
                    case [ast.keyword("default_factory", factory)]:
                        return name, self.default_from(factory)
                    case [ast.keyword("default", value)]:
                        return name, self.steady(value)
                    case []:
                        return name, None
                refuse(node, "here, field() takes only default or default_factory: leave out the rest")
            case ast.AnnAssign(ast.Name(name), _, ast.List() | ast.Set() | ast.Dict()):
                refuse(node, "all instances would share this default: write (), or field(default_factory=…)")
            case ast.AnnAssign(ast.Name(name), _, default):
                return name, default and self.steady(default)
        return refuse(node, _FIELDS_ONLY)

    def _member(self, node: ast.stmt) -> tuple[str, ast.expr | None]:
        """The value is None for `auto()`."""
        match node:
            case ast.Assign([ast.Name(name)], value) | ast.AnnAssign(ast.Name(name), _, ast.expr() as value):
                return name, None if isinstance(value, ast.Call) and self._is(value.func, "auto") else value
        return refuse(node, "an Enum can only list its members here, each on its own line, as in: LEADER = 1")

    def _is(self, node: ast.expr, name: str) -> bool:
        return name in (self.library_name(node), getattr(node, "id", ""))

    @staticmethod
    def _enumeration(
        name: str, node: ast.stmt, bases: tuple[str, ...], members: list[tuple[str, ast.expr | None]]
    ) -> Enumeration:
        made = Enumeration(name, node, is_mixed=bases != ("Enum",))
        for member, value in members:
            number = 1 + max((each for each in made.values.values() if isinstance(each, int)), default=0)
            automatic = {"StrEnum": member.lower(), "str": str(len(made.values) + 1)}.get(bases[0], number)
            made.values[member] = _literal(value) if value else automatic
        return made


def _imports(node: ast.Import | ast.ImportFrom) -> Iterator[tuple[str, str]]:
    """Pairs of a name and what it stands for."""
    for each in node.names:
        module = (getattr(node, "module", each.name) or "").partition(".")[0]
        if module not in MODULES:
            refuse(node, advice.about_import(module))
        if isinstance(node, ast.Import):
            yield each.asname or module, module
        elif each.name != "*":
            yield each.asname or each.name, each.name


def _is_filler(node: ast.stmt) -> bool:
    return isinstance(node, ast.Pass) or (isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant))


def _literal(node: ast.expr) -> Any:
    match node:
        case ast.Constant(int() | str() | None as value):
            return value
        case ast.UnaryOp(ast.USub(), ast.Constant(int(number))):
            return -number
    return refuse(node, "write a whole number, a string, True or False here")


def _items(node: ast.expr) -> list[ast.expr]:
    return node.elts if isinstance(node, ast.List | ast.Tuple) else refuse(node, "write a list here, with [ ]")


def _names(node: ast.expr) -> list[str]:
    """Reads "a b", ["a", "b"] or [("a", int), ("b", int)]."""
    if isinstance(node, ast.Constant):
        return str(node.value).replace(",", " ").split()
    return [str(_literal((getattr(each, "elts", None) or [each])[0])) for each in _items(node)]
