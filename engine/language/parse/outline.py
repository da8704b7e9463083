"""Splits the text of a protocol into its variables, handlers, helper functions and constants."""

import ast
import keyword
import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field
from difflib import get_close_matches
from textwrap import dedent
from typing import Final, NamedTuple

from engine.language.parse import advice, portable
from engine.language.parse.advice import straightened
from engine.language.parse.syntax import CodeError, IndentError, parse_python, refuse
from engine.language.setup import CLIENT_EVENTS, REQUEST, RESTART, START, TIMER, HandlerId

MAX_CHARACTERS: Final = 20_000
STORES: Final = ("disk", "memory")

HEADING: Final = re.compile(
    r"(?:(?P<role>\w+)(?:\s*[,.:]\s*|\s+))??"
    r"(?:(?P<store>memory|disk)|on[\s_]+(?P<event>\w+)\s*(?:\((?P<fields>[^)]*)\))?)\s*(?:->\s*None\s*)?:(?P<rest>.*)"
)
_OUTSIDE_BRACKETS: Final = re.compile(r",(?![^:]*\])")
"""A comma between two values of a heading, unlike that in `clock: dict[str, int]`."""
_LIKE_A_HANDLER: Final = re.compile(
    r"(?i:(on|handle|receive)(_.*)?|start|restart|timer|timeout|main|run)|on[A-Z].*"
)
_EVENT_NAMES: Final = {
    **dict.fromkeys(("start", "init", "begin"), START),
    **dict.fromkeys(("timer", "timeout", "tick"), TIMER),
    **dict.fromkeys(("restart", "recover", "recovery", "crash", "reboot"), RESTART),
}


class Handler(NamedTuple):
    line: int
    fields: tuple[str, ...]
    body: list[ast.stmt]


class Declaration(NamedTuple):
    """A variable with its first value. `store` is one of `STORES`."""

    role: str
    store: str
    name: str
    value: ast.expr


@dataclass
class Outline:
    """`types` has the imports, the classes and the aliases of types."""

    variables: list[Declaration] = field(default_factory=list)
    handlers: dict[HandlerId, Handler] = field(default_factory=dict)
    helpers: dict[str, ast.FunctionDef] = field(default_factory=dict)
    constants: dict[str, ast.expr] = field(default_factory=dict)
    types: list[ast.stmt] = field(default_factory=list)

    def walk(self) -> Iterator[ast.AST]:
        bodies = (node for each in self.handlers.values() for node in each.body)
        values = (*(each.value for each in self.variables), *self.constants.values())
        for node in (*self.types, *values, *self.helpers.values(), *bodies):
            yield from ast.walk(node)


def outline_of(
    text: str, roles: Collection[str], events: Collection[str], any_characters: bool = False
) -> Outline:
    """Parses a protocol's text into its variables, handlers, helpers and constants, with unchecked bodies.

    `text` is indented with spaces. `events` are those other than messages. See `portable.parse` for
    `any_characters`. Raises `CodeError`.
    """
    if len(text) > MAX_CHARACTERS:
        raise CodeError(f"a protocol may have at most {MAX_CHARACTERS:,} characters: shorten it")
    lines, outline = dedent(straightened(text)).split("\n"), Outline()
    example = f"“{next(iter(roles))}, on start():”"
    headings = {at: found for at, line in enumerate(lines, 1) if (found := HEADING.fullmatch(line))}
    for node in (nodes := _parsed(lines, roles, example, any_characters)):
        match node:
            case ast.If(body=body) if node.lineno in headings:
                if not any_characters:
                    _check_heading_characters(headings[node.lineno], node)
                _add_section(outline, node, headings[node.lineno], body, roles, events)
                if node.orelse:
                    refuse(node.orelse[0], "the “else” before this is at the left margin: indent it")
            case ast.FunctionDef(name) if name in outline.helpers:
                refuse(
                    node, f"line {outline.helpers[name].lineno} already defines “{name}”: rename one of them"
                )
            case ast.FunctionDef(name):
                outline.helpers[name] = node
            case ast.Import() | ast.ImportFrom() | ast.ClassDef() | ast.TypeAlias():
                outline.types.append(node)
            case ast.Assign([ast.Name(name)]) | ast.AnnAssign(ast.Name(name)) if _may_be_a_type(name, node):
                outline.types.append(node)
            case ast.Assign() | ast.AnnAssign():
                _add_constants(outline, node, next(iter(roles)))
            case _ if remedy := advice.at_the_margin(node):
                refuse(node, remedy)
            case ast.Expr(ast.Constant(str())):
                pass
            case _:
                refuse(node, f"indent this line, under a heading such as {example}")
    _check_unused(outline, nodes, example, events)
    return outline


def _may_be_a_type(name: str, node: ast.Assign | ast.AnnAssign) -> bool:
    maker = getattr(node.value, "func", None)
    is_made = getattr(maker, "id", getattr(maker, "attr", "")) in ("namedtuple", "NamedTuple", "Enum")
    return is_made or (name[0].isupper() and not name.isupper())


def _add_constants(outline: Outline, node: ast.stmt, role: str) -> None:
    misplaced = f"indent this under “{role}, memory:” or a handler, or use CAPITALS for a constant"
    for name, value in _declared([node], misplaced):
        if not name.isupper():
            refuse(node, misplaced)
        if (first := outline.constants.setdefault(name, value)) is not value:
            refuse(node, f"line {first.lineno} already defines “{name}”: rename one of them")


def _check_unused(outline: Outline, nodes: Iterable[ast.AST], example: str, events: Collection[str]) -> None:
    """Rejects a helper or a message handler that seems meant for an event, and would silently never run."""
    used = {
        getattr(each, "id", None) or getattr(each, "value", None) for node in nodes for each in ast.walk(node)
    }
    for name, helper in outline.helpers.items():
        if name not in used and (_LIKE_A_HANDLER.fullmatch(name) or name.isupper()):
            refuse(helper, f"nothing calls “{name}”: to handle an event, write a heading such as {example}")
    for (role, kind), handler in outline.handlers.items():
        if kind.isupper() and kind not in used and (event := _EVENT_NAMES.get(kind.lower())):
            message = f"nobody sends a message {kind}: for the event, write “{role}, on {event}():”"
            raise CodeError(message, handler.line)
        if kind == REQUEST.upper() and kind not in used and REQUEST in events:
            message = (
                f"nobody sends a message {kind}: for a client's request, write “{REQUEST}” in small letters"
            )
            raise CodeError(message, handler.line)


def statements_of(text: str) -> list[ast.stmt]:
    """A protocol as Python, with each heading replaced by an `if`. Raises `CodeError`."""
    return parse_python("\n".join(_as_python(dedent(straightened(text)).split("\n"))))


def _parsed(lines: list[str], roles: Collection[str], example: str, any_characters: bool) -> list[ast.stmt]:
    """Parses a protocol's lines as Python, with each heading replaced by an `if`."""
    try:
        return parse_python("\n".join(_as_python(lines)), any_characters=any_characters)
    except CodeError as error:
        message, line = str(error), lines[error.line - 1]
        if line.startswith(" ") and HEADING.fullmatch(line.strip().removesuffix(":") + ":"):
            message = "a heading begins at the left margin: remove the spaces before it"
        elif re.match(r" +def \w", line) and isinstance(error, IndentError):
            message = advice.CONSTRUCTS[ast.FunctionDef]
        elif re.split(r"\W", line)[0].lower() in (*roles, "on", *STORES) and not HEADING.fullmatch(line):
            message = f"write a heading like {example}, with the colon"
        raise type(error)(message, error.line) from None


def _as_python(lines: list[str]) -> Iterator[str]:
    for at, line in enumerate(lines, 1):
        if not (heading := HEADING.fullmatch(line)):
            yield line
        elif _is_code(heading["rest"]) or next(filter(_is_code, lines[at:]), "").startswith(" "):
            yield f"if 0: {heading['rest']}"
        else:
            yield "if 0: pass"


def _is_code(line: str) -> bool:
    return line.lstrip()[:1] not in ("", "#")


def _check_heading_characters(heading: re.Match[str], node: ast.stmt) -> None:
    try:
        portable.check_characters(f"{heading['event']}{heading['fields']}", node.lineno)
    except portable.Unreadable as error:
        refuse(node, str(error))


def _add_section(
    outline: Outline,
    node: ast.stmt,
    heading: re.Match[str],
    body: list[ast.stmt],
    roles: Collection[str],
    events: Collection[str],
) -> None:
    role, event = heading["role"], heading["event"]
    if role in (None, "def") and len(roles) > 1:
        refuse(node, f"say whose this is: begin the heading with {' or '.join(f'“{each},”' for each in roles)}")
    role = next(iter(roles)) if role in (None, "def") else role
    if role not in roles:
        shared = "all processes of a role share its code, and can tell themselves apart with “me”"
        refuse(node, f"there is no role “{role[:60]}”: write {' or '.join(roles)} ({shared})")
    if heading["store"]:
        only = "this heading only declares variables, each with its first value, as in: seen = set()"
        outline.variables += (Declaration(role, heading["store"], *each) for each in _declared(body, only))
        return
    if event not in events and not event.isupper():
        close = get_close_matches(_EVENT_NAMES.get(event.lower(), event[:60]), events, 1, 0.75)
        kind = f"a message's name in CAPITALS, as in “{role}, on {event[:60].upper()}(…):”"
        remedy = f"did you mean “{close[0]}”?" if close else f"write {', '.join(events)}, or {kind}"
        refuse(node, f"there is no event “{event[:60]}” here: {remedy}")
    listed = _OUTSIDE_BRACKETS.split(heading["fields"] or "")
    fields = tuple(each.partition(":")[0].strip() for each in listed if each.strip())
    if fields and event in events and not (REQUEST in events and event in (*CLIENT_EVENTS, TIMER)):
        refuse(node, f"this event has no values: write “{role}, on {event}():”")
    for name in fields:
        if name in ("sender", "self", "me"):
            refuse(node, f"remove “{name}” from the brackets: every message's handler knows “sender” and “me”")
        if len(words := name.split()) == 2:
            refuse(
                node, f"leave out the type, and separate the names with commas: write just “{words[1][:60]}”"
            )
        if not name.isidentifier() or keyword.iskeyword(name) or fields.count(name) > 1:
            refuse(node, f"give each value of the message a name of its own, as in: on {event}(rank, value)")
    if first := outline.handlers.get(HandlerId(role, event)):
        refuse(node, f"line {first.line} has the same heading: join the two")
    outline.handlers[HandlerId(role, event)] = Handler(node.lineno, fields, body)


def _declared(body: Iterable[ast.stmt], otherwise: str) -> Iterator[tuple[str, ast.expr]]:
    """Yields the name and the value of each assignment.

    `pass` and docstrings are skipped. `otherwise` is the error message for any other kind of statement.
    """
    for node in body:
        match node:
            case ast.Assign([ast.Name(name)], value) | ast.AnnAssign(ast.Name(name), _, ast.expr() as value):
                yield name, value
            case ast.Assign([ast.Tuple() | ast.List() as names], value):
                yield from _declared(
                    (ast.copy_location(each, node) for each in _unpacked(names, value)), otherwise
                )
            case ast.Assign([ast.Attribute(ast.Name("self"))]):
                refuse(node, advice.NAMES["self"])
            case ast.Assign([_, _, *_]):
                refuse(node, "give each name its value on a line of its own")
            case ast.FunctionDef():
                refuse(node, advice.CONSTRUCTS[ast.FunctionDef])
            case ast.Pass() | ast.Expr(ast.Constant()):
                pass
            case _:
                refuse(node, otherwise)


def _unpacked(names: ast.Tuple | ast.List, value: ast.expr) -> Iterator[ast.stmt]:
    """An assignment for each name. Unless the items are known, each name unpacks the value on its own."""
    items = getattr(value, "elts", []) if isinstance(value, ast.Tuple | ast.List) else []
    match value:
        case ast.Call(ast.Name("range"), [*bounds], []) if 0 < len(bounds) < 3:
            if all(type(getattr(each, "value", None)) is int for each in bounds):
                numbers = range(*map(ast.literal_eval, bounds))[: len(names.elts) + 1]
                items = [ast.copy_location(ast.Constant(each), value) for each in numbers]
    if len(items) == len(names.elts) and not any(isinstance(e, ast.Starred) for e in (*items, *names.elts)):
        yield from (ast.Assign([name], item) for name, item in zip(names.elts, items, strict=True))
        return
    for name in (each.id for each in ast.walk(names) if isinstance(each, ast.Name)):
        every = ast.ListComp(ast.Name(name), [ast.comprehension(names, ast.List([value]), [], 0)])
        first = ast.fix_missing_locations(ast.copy_location(ast.Subscript(every, ast.Constant(0)), value))
        yield ast.Assign([ast.Name(name)], first)
