"""Parses the code of cards and their goals: a small part of Python, which `interpreter` runs.

Level files come from other people. Their text is never run as Python, and every construct that is not listed
here is refused.
"""

import ast
import re
import warnings
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field
from difflib import get_close_matches
from functools import cached_property
from typing import TYPE_CHECKING, Any, ClassVar, Final, NamedTuple, NoReturn

from engine.language.parse import portable
from engine.language.parse.advice import CardSynonyms, syntax_message
from engine.util.grammar import plural

MAX_LENGTH: Final = 2_000
MAX_DEPTH: Final = 24
MAX_NUMBER: Final = 10**9
MAX_SIZE: Final = 200
"""Limits on the characters and nesting of code, on any number, and on the size of a text or a card's value."""


class CodeLimits(NamedTuple):
    """The most items or characters in a value, levels of lists within lists, and operations in one run."""

    size: int
    nesting: int
    work: int


CARD_LIMITS: Final = CodeLimits(size=MAX_SIZE, nesting=MAX_SIZE, work=20_000)
PROTOCOL_LIMITS: Final = CodeLimits(size=5_000, nesting=100, work=200_000)
"""The limits for typed protocols and their goals, which need room for a log.

Nesting is limited because the code that walks a value is recursive.
"""

FUNCTIONS: Final = {
    "abs": (1, 1), "all": (1, 1), "any": (1, 1), "count": (2, 2), "len": (1, 1), "max": (1, 9), "min": (1, 9),
    "set": (0, 1), "sorted": (1, 1), "sum": (1, 1), "tuple": (0, 1),
}  # fmt: skip
"""The functions that cards can call, each with its least and its greatest number of arguments."""
COMMANDS: Final = ("send", "stop", "start_timer", "cancel_timer")

PLAIN: Final = (
    ast.BoolOp, ast.And, ast.Or, ast.UnaryOp, ast.Not, ast.USub, ast.IfExp, ast.Tuple, ast.List, ast.Set,
    ast.BinOp, ast.Add, ast.Sub, ast.Mult, ast.FloorDiv, ast.Mod, ast.BitOr, ast.BitAnd,
    ast.Compare, ast.Eq, ast.NotEq, ast.Lt, ast.LtE, ast.Gt, ast.GtE, ast.In, ast.NotIn,
    ast.Subscript, ast.Slice, ast.Load,
)  # fmt: skip
"""The nodes that are allowed if their children are."""
_REMEDIES: Final[Mapping[type | tuple[type, ...], str]] = {
    (ast.For, ast.While): "loops are not allowed: use a comprehension, or send to a list of names",
    (ast.Import, ast.ImportFrom): "imports are not allowed: delete this line",
    (ast.Is, ast.IsNot): "“is” can only test for None: write == or !=",
    ast.Div: "there are only whole numbers: write //",
    (ast.Dict, ast.DictComp): "there are no dictionaries: use a set of pairs, and set() for an empty set",
    ast.Return: "a block has no result: write return or stop(), with no value",
    ast.Starred: "* is not allowed here: join tuples with +",
}
_PLACEHOLDER: Final = re.compile(r"\{([^{}]*)\}")


class CodeError(Exception):
    """A mistake in a piece of code, or a limit that it exceeds. The message ends with a remedy.

    `line` counts from 1 within the code. `origin` is the `Code.origin` of code that failed while it ran.
    """

    def __init__(self, message: str, line: int = 1, origin: tuple[str | int, ...] = ()) -> None:
        super().__init__(message)
        self.line, self.origin = line, origin


class IndentError(CodeError):
    """A line is indented too far, or not far enough."""


@dataclass(frozen=True, eq=False)
class Code:
    """Checked statements, or one expression.

    `origin` is the path of its key in the level file. It may not lower the variables in `only_grow`.
    """

    source: str
    body: tuple[ast.AST, ...] = field(repr=False)
    reads: frozenset[str]
    origin: tuple[str | int, ...] = ()
    only_grow: frozenset[str] = frozenset()
    limits: CodeLimits = CARD_LIMITS

    @property
    def sends(self) -> list[tuple[str, str]]:
        """For each `send`, the name of its receivers ("" for any other expression), and the kind of message."""
        found = []
        for node in self.nodes:
            match node:
                case ast.Call(ast.Name("send"), [receivers, ast.Name(kind)]):
                    found.append((receivers.id if isinstance(receivers, ast.Name) else "", kind))
        return found

    def calls(self, name: str) -> bool:
        functions = (node.func for node in self.nodes if isinstance(node, ast.Call))
        return any(isinstance(each, ast.Name) and each.id == name for each in functions)

    @property
    def makes_text(self) -> bool:
        return self.calls("str") or any(isinstance(node, ast.JoinedStr) for node in self.nodes)

    @property
    def tells_true_from_one(self) -> bool:
        tests = (node for node in self.nodes if isinstance(node, IsInstance))
        return self.makes_text or any("bool" in each.types for each in tests)

    @property
    def attributes(self) -> frozenset[str]:
        """The names that follow a dot."""
        return frozenset(node.attr for node in self.nodes if isinstance(node, ast.Attribute))

    @cached_property
    def names(self) -> tuple[str, ...]:
        """All names in the code, sorted: the variables that it may read or assign to, and others."""
        return tuple(sorted({node.id for node in self.nodes if isinstance(node, ast.Name)}))

    @cached_property
    def nodes(self) -> list[ast.AST]:
        return [node for each in self.body for node in ast.walk(each)]


class Print(NamedTuple):
    """A call of `print` as it was typed, and a function that checks a part of it.

    It is the attribute `print` of its statement, and no field, so nothing that reads the tree can depend on it.
    """

    call: ast.Call
    check: Callable[[ast.expr], ast.expr]


class Action(ast.stmt):
    """The node for an output, a `send`, or a service's timer command in a typed protocol.

    The arguments of a `send` are its receivers, the kind of message, and its values.
    """

    _field_types: ClassVar = {"name": str, "arguments": list[ast.expr]}  # `ast.dump` needs it.
    _fields = tuple(_field_types)
    name: str
    arguments: list[ast.expr]

    if TYPE_CHECKING:

        def __init__(self, name: str, arguments: list[ast.expr]) -> None: ...


class Invoke(ast.expr):
    """In a typed protocol, a call of a helper function, with a copy of its body.

    `keys` get the arguments, and are among its `locals`.
    """

    _field_types: ClassVar = dict.fromkeys(("keys", "arguments", "body", "locals"), list[Any])
    _fields = tuple(_field_types)
    keys: list[str]
    arguments: list[ast.expr]
    body: list[ast.stmt]
    locals: list[str]

    if TYPE_CHECKING:

        def __init__(
            self, keys: list[str], arguments: list[ast.expr], body: list[ast.stmt], locals: list[str]
        ) -> None: ...


class Walrus(ast.expr):
    """In a typed protocol, `:=`. In a checked tree, `ast.NamedExpr` is the use of a constant."""

    _field_types: ClassVar = {"target": ast.expr, "value": ast.expr}
    _fields = __match_args__ = ("target", "value")
    target: ast.expr
    value: ast.expr

    if TYPE_CHECKING:

        def __init__(self, target: ast.expr, value: ast.expr) -> None: ...


class IsInstance(ast.expr):
    """In a typed protocol, a call of `isinstance`, with the names of its types."""

    _field_types: ClassVar = {"value": ast.expr, "types": list[str]}
    _fields = tuple(_field_types)
    value: ast.expr
    types: list[str]

    if TYPE_CHECKING:

        def __init__(self, value: ast.expr, types: list[str]) -> None: ...


Template = tuple[str | Code, ...]
"""A text with expressions in braces."""


@dataclass(frozen=True)
class Vocabulary:
    """The names that a piece of code may use.

    Attributes:
        names: those that it may read.
        variables: those that it may also assign to.
        attributes: those that may follow a dot.
        messages: kind -> fields, for `send`.
        declare: how to add a variable, for error messages; "" if that is not possible.
        limits: those of the code when it runs.
        functions: those that it may call, as in `FUNCTIONS`.
    """

    names: Collection[str]
    variables: Collection[str] = ()
    attributes: Collection[str] = ()
    messages: Mapping[str, Collection[str]] = field(default_factory=dict)
    declare: str = ""
    limits: CodeLimits = CARD_LIMITS
    functions: Mapping[str, tuple[int, int]] = field(default_factory=FUNCTIONS.copy)

    def _checked(self, node: ast.expr) -> tuple[ast.expr, frozenset[str]]:
        """Checks an expression, and returns its tree for the compiler and the names that it reads.

        Raises `CodeError`.
        """
        checker = _Checker(self)
        checker.expression(node, 0, frozenset())
        return node, frozenset(checker.reads)


def parse_statements(
    source: str, words: Vocabulary, origin: tuple[str | int, ...] = (), limit: int = MAX_LENGTH
) -> Code:
    """Parses and checks the statements of a card.

    Raises `CodeError`, also if there are more than `limit` characters.
    """
    checker = _Checker(words)
    body = _parse(source, limit)
    for statement in body:
        checker.statement(statement, 0)
    return Code(source, tuple(body), frozenset(checker.reads), origin, limits=words.limits)


def parse_expression(source: str, words: Vocabulary, origin: tuple[str | int, ...] = ()) -> Code:
    """Parses and checks one expression, which may run over several lines. Raises `CodeError`."""
    match _parse(" ".join(source.split("\n")).strip()):
        case [ast.Expr(value)]:
            checked, reads = words._checked(value)
            return Code(source, (checked,), reads, origin, limits=words.limits)
    raise CodeError("this must be a single expression: to compare, write ==")


def parse_template(text: str, words: Vocabulary, origin: tuple[str | int, ...] = ()) -> Template:
    """Splits a text into its literal parts and the checked expressions in its braces. Raises `CodeError`."""
    parts = _PLACEHOLDER.split(text)
    if any("{" in part or "}" in part for part in parts):
        raise CodeError("a brace has no partner: write expressions as {name}, without braces inside")
    return tuple(parse_expression(part, words, origin) if at % 2 else part for at, part in enumerate(parts))


def cannot_be_undone(name: str) -> str:
    return f"“{name}” records what has happened, which cannot be undone: only add to it"


def _parse(source: str, limit: int = MAX_LENGTH) -> list[ast.stmt]:
    if len(source) > limit:
        raise CodeError(f"code may have at most {limit:,} characters: split it into several cards")
    return parse_python(source, CardSynonyms())


def parse_python(
    source: str, rewrite: ast.NodeTransformer | None = None, any_characters: bool = False
) -> list[ast.stmt]:
    """Parses Python source into unchecked statements. A syntax error becomes a `CodeError` with advice."""
    try:
        with warnings.catch_warnings(action="ignore"):
            body = portable.parse(source, any_characters)
        return list(map(rewrite.visit, body)) if rewrite else body
    except SyntaxError as error:
        lines = source.split("\n")
        at = max(1, min(error.lineno or 1, len(lines)))
        kind = IndentError if isinstance(error, IndentationError) else CodeError
        raise kind(syntax_message(error, lines[at - 1]), at) from None
    except portable.Unreadable as error:
        raise CodeError(str(error), error.line) from None
    except ValueError, RecursionError, MemoryError:
        raise CodeError("this code cannot be read: write it more simply") from None


def refuse(node: ast.AST, message: str) -> NoReturn:
    raise CodeError(message, getattr(node, "lineno", 1))


def refuse_unknown(
    node: ast.AST,
    what: str,
    name: str,
    known: Iterable[str],
    other: str = "",
    listed: Iterable[str] | None = None,
) -> NoReturn:
    """Raises a `CodeError` for an unknown name.

    Suggests the closest of `known`, or else those that are `listed`.
    """
    known = sorted(known)
    close = [each for each in known if each.lower() == name.lower()] or get_close_matches(name[:60], known, 1)
    shown = known if listed is None else sorted(listed)
    remedies = filter(None, (f"use {', '.join(shown[:20])}" if shown else "", other))
    remedy = f"did you mean “{close[0]}”?" if close else ", or ".join(remedies) or "remove it"
    refuse(node, f"there is no {what} “{name[:60]}” here: {remedy}")


class _Checker:
    def __init__(self, words: Vocabulary) -> None:
        self._words = words
        self.reads: set[str] = set()

    def statement(self, node: ast.stmt, depth: int) -> None:
        match node:
            case ast.If(test, body, orelse):
                self.expression(test, depth + 1, frozenset())
                for each in (*body, *orelse):
                    self.statement(each, depth + 1)
            case ast.Assign([ast.Name(name)], value) | ast.AugAssign(ast.Name(name), _, value):
                if name not in self._words.variables:
                    refuse_unknown(node, "variable", name, self._words.variables, self._words.declare)
                if isinstance(node, ast.AugAssign) and not isinstance(node.op, PLAIN):
                    self._refuse_construct(node.op, node)
                self.expression(value, depth + 1, frozenset())
            case ast.Assign() | ast.AugAssign():
                refuse(node, "assign to one variable at a time, as in x = x + 1")
            case ast.Expr(ast.Call(ast.Name("send")) as call):
                self._send(call, depth)
            case ast.Expr(ast.Call(ast.Name(name), arguments, keywords)) if name in COMMANDS:
                if arguments or keywords:
                    refuse(node, f"{name} takes no arguments: write {name}()")
            case ast.Expr(ast.Call(ast.Name(name))):
                refuse_unknown(node, "command", name, COMMANDS)
            case ast.Expr(value):
                self.expression(value, depth + 1, frozenset())
                refuse(node, "this line has no effect: assign its value to a variable with =")
            case ast.Pass():
                pass
            case _:
                self._refuse_construct(node, node)

    def _send(self, call: ast.Call, depth: int) -> None:
        match call.args:
            case [receivers, ast.Name(kind)]:
                if kind not in self._words.messages:
                    refuse_unknown(call, "letter", kind, self._words.messages)
            case _:
                refuse(call, "write send(RECEIVER, MESSAGE, field=value), with the message's name unquoted")
        fields = self._words.messages[kind]
        if sorted(str(each.arg) for each in call.keywords) != sorted(fields):
            example = "".join(f", {name}=..." for name in fields)
            refuse(call, f"give each field of {kind} once: write send(RECEIVER, {kind}{example})")
        for value in (receivers, *(each.value for each in call.keywords)):
            self.expression(value, depth + 1, frozenset())

    def expression(self, node: ast.AST, depth: int, bound: frozenset[str]) -> None:
        """Checks a card's expression, and adds the names that it reads to `reads`.

        `bound` has the variables of the comprehensions around the node.
        """
        if depth > MAX_DEPTH:
            refuse(node, f"this is nested more than {MAX_DEPTH} deep: split it into several steps")
        children: Iterable[ast.AST] = ()
        match node:
            case ast.Constant(None | bool()):
                pass
            case ast.Constant(int(number)) if abs(number) <= MAX_NUMBER:
                pass
            case ast.Constant(str(text)) if len(text) <= MAX_SIZE and portable.is_printable(text):
                pass
            case ast.Constant():
                refuse(
                    node, f"use a whole number up to {MAX_NUMBER:,}, or up to {MAX_SIZE} printable characters"
                )
            case ast.Name(name) if name not in bound:
                if name not in self._words.names and name not in self._words.variables:
                    refuse_unknown(node, "name", name, (*self._words.names, *self._words.variables))
                self.reads.add(name)
            case ast.Name():
                pass
            case ast.Attribute(value, name):
                if not self._words.attributes:
                    refuse(node, f"there is no .{name[:60]} here: use variables, and functions such as len(x)")
                if name not in self._words.attributes:
                    refuse_unknown(node, "attribute", name, self._words.attributes)
                children = (value,)
            case ast.Call(ast.Name(name), arguments, keywords):
                if name not in self._words.functions:
                    refuse_unknown(node, "function", name, self._words.functions)
                least, most = self._words.functions[name]
                if keywords or not least <= len(arguments) <= most:
                    expected = str(least) if least == most else f"{least} to {most}"
                    refuse(node, f"give {name} {expected} {plural(most, 'argument')}, without names")
                children = arguments
            case ast.Call(ast.Attribute(ast.Name(owner), "remove")):
                refuse(node, f"there is no .remove here: write {owner[:60]}.discard(item)")
            case ast.Tuple(parts) if any(isinstance(each, ast.Slice) for each in parts):
                self._refuse_construct(node, node)
            case ast.Call():
                refuse(node, f"this method is not allowed: call one of {', '.join(self._words.functions)}")
            case ast.GeneratorExp(item, loops) | ast.ListComp(item, loops) | ast.SetComp(item, loops):
                for loop in loops:
                    depth += 1
                    if not isinstance(loop.target, ast.Name) or loop.is_async:
                        refuse(node, "give “for” a single name, as in: for each in items")
                    self.expression(loop.iter, depth, bound)
                    bound |= {loop.target.id}
                    for test in loop.ifs:
                        self.expression(test, depth, bound)
                children = (item,)
            case _ if isinstance(node, PLAIN):
                children = list(ast.iter_child_nodes(node))
                for operator in (each for each in children if not isinstance(each, (ast.expr, *PLAIN))):
                    self._refuse_construct(operator, node)
            case _:
                self._refuse_construct(node, node)
        for child in children:
            self.expression(child, depth + 1, bound)

    @staticmethod
    def _refuse_construct(construct: ast.AST, at: ast.AST) -> NoReturn:
        general = "this is not part of the cards' language: use assignments, if, send, stop and the timer"
        refuse(at, next((text for kinds, text in _REMEDIES.items() if isinstance(construct, kinds)), general))
