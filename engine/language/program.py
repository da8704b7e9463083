"""Compiles the text of a protocol into a `Program`, which has a checked syntax tree for each handler."""

import ast
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any, Final, cast

from engine.language.library import FUNCTIONS
from engine.language.parse.desugar.rewriter import desugared
from engine.language.parse.expressions import Words
from engine.language.parse.old_syntax import EarlierChecker
from engine.language.parse.outline import STORES, Handler, Outline, outline_of
from engine.language.parse.sharing.lowering import with_cells
from engine.language.parse.sharing.nodes import SHARING
from engine.language.parse.statements import Checker
from engine.language.parse.syntax import PROTOCOL_LIMITS, Code, CodeError, refuse
from engine.language.readable import readable
from engine.language.run.typed_machine import TypedMachine
from engine.language.setup import (
    CLIENT_EVENTS,
    DAWN,
    DONE,
    IN_PROTOCOL,
    REPLY,
    REQUEST,
    RESTART,
    START,
    TIMER,
    HandlerId,
    Handlers,
    Line,
    Output,
    Role,
    Service,
    Setup,
)

MAX_VARIABLES: Final = 30
"""The most variables of one role."""

_TIMER_COMMANDS: Final = ("start_timer", "cancel_timer")
_KEYWORDS: Final = (
    "and", "assert", "break", "continue", "def", "del", "elif", "else", "for", "if", "in", "is", "lambda",
    "not", "on", "or", "pass", "return", "while", "False", "None", "True",
)  # fmt: skip


@dataclass(frozen=True, eq=False)
class Program:
    """A protocol that has passed the checks.

    Attributes:
        roles: the level's, with the player's variables after their own.
        variables: role -> the names of the player's variables.
        headings: the line of each handler's heading. A missing `restart` has that of `start`, which it runs.
        cards, messages: as in `Setup`.
    """

    text: str
    roles: Mapping[str, Role]
    variables: Mapping[str, tuple[str, ...]]
    headings: Mapping[HandlerId, int]
    cards: Mapping[str, tuple[Code, ...]]
    messages: Mapping[str, tuple[str, ...]]
    _warnings: frozenset[tuple[int, str]] = frozenset()

    @property
    def handlers(self) -> Handlers:
        return Handlers() | {block: (Line(str(block)),) for block in self.headings}

    def within(self, setup: Setup) -> Setup:
        return replace(setup, roles=self.roles, cards=self.cards, messages=self.messages)


def calls_in(role: Role, values: Mapping[str, Any], only_last: bool = False) -> list[str]:
    """The outputs that a process's variables record, as texts such as "decide(attack)"."""
    outputs = role.outputs
    calls = ((name, each) for name in outputs for each in values.get(name, ())[-1 if only_last else 0 :])
    return [
        f"{name}({readable(each)})" if len(outputs[name].fields) == 1 else name + readable(each, is_key=True)
        for name, each in calls
    ]


def events_of(setup: Setup) -> tuple[str, ...]:
    """The events that a protocol can handle in this setup, other than the arrival of a message."""
    if setup.service:
        return START, TIMER, RESTART, *(CLIENT_EVENTS if setup.service.holds else (REQUEST,))
    return (START, DAWN) if setup.rounds else (START, TIMER, RESTART)


def _commands(setup: Setup) -> tuple[str, ...]:
    return ("stop",) if setup.rounds else ("stop", *_TIMER_COMMANDS)


def given_names(setup: Setup, public: Collection[str]) -> set[str]:
    """The words that a protocol can use without defining them, other than methods."""
    names = {*public, *events_of(setup), *_commands(setup), *filter(str.isidentifier, FUNCTIONS), *_KEYWORDS}
    names |= {"send", "print", "isinstance", "me", "sender", "memory"}
    for id_, role in setup.roles.items():
        names |= {id_, *role.knows, *role.outputs}
        if role.has_disk:
            names.add("disk")
        if role.can_sign:
            names |= {"seal", "sealer"}
    if setup.rounds:
        names.add("round")
    if setup.service:
        names |= {REPLY, *setup.service.request}
    return names


def program_of(text: str, setup: Setup, public: Collection[str], *, old_syntax: bool = False) -> Program:
    """Parses and checks the text of a protocol.

    `public` are the constants that the code may read. `old_syntax` is for code in a level file that only the
    language of 0.5.0 accepts. Raises `CodeError`.
    """
    outline = outline_of(text, setup.roles, events_of(setup), any_characters=old_syntax)
    for each in outline.types:
        if isinstance(each, ast.ClassDef) and each.name in (*public, *(event for _, event in outline.handlers)):
            refuse(each, f"“{each.name}” already means something else: rename this class")
    outline = desugared(outline)
    messages = _messages(outline, setup, public)
    roles, variables, cards = dict(setup.roles), {}, dict[str, tuple[Code, ...]]()
    warnings = set[tuple[int, str]]()
    for id_, role in setup.roles.items():
        words = Words(id_, {*public, *role.knows, "me"}, (), messages, role.outputs, _commands(setup))
        words = replace(words, can_sign=role.can_sign, old_syntax=old_syntax)
        if setup.service:
            words = _for_service(words, setup.service, outline)
        _check_definitions(outline, words)
        roles[id_] = _with_variables(role, outline, words)
        variables[id_] = tuple(name for name in roles[id_].variables if name not in role.variables)
        checker = _checker(outline, words := replace(words, variables=variables[id_]))
        roles[id_], own = _with_handlers(roles[id_], words, dict(_checked(checker, outline, words, setup)))
        cards, warnings = cards | own, warnings | checker._warnings
    headings = {block: handler.line for block, handler in outline.handlers.items()}
    for block in [each for each in headings if each.event == START]:
        if (restart := HandlerId(block.role, RESTART)) not in headings:
            headings[restart], cards[str(restart)] = headings[block], cards[str(block)]
    program = Program(text, roles, variables, headings, cards, messages, _warnings=frozenset(warnings))
    machine = TypedMachine(program.within(setup), program.handlers)
    for process in range(machine.processes):
        machine.begin(process)
    return program


def _checker(outline: Outline, words: Words) -> Checker:
    return (EarlierChecker if words.old_syntax else Checker)(outline, words)


def _for_service(words: Words, service: Service, outline: Outline) -> Words:
    """Adds a service's `reply` and timer arguments to what a role may use.

    Raises `CodeError` if the heading of a `request`, `done` or `timer` handler does not fit the service.
    """
    role, is_server = words.role, words.role == service.role
    request, timer = (outline.handlers.get(HandlerId(role, each)) for each in (REQUEST, TIMER))
    if request and not (is_server and len(request.fields) == len(service.request)):
        raise CodeError(f"write “{service.role}, on request({', '.join(service.request)}):”", request.line)
    if (done := outline.handlers.get(HandlerId(role, DONE))) and not (is_server and len(done.fields) <= 1):
        raise CodeError(f"write “{service.role}, on {DONE}(ticket):”", done.line)
    if timer and len(timer.fields) > 1:
        raise CodeError(f"a timer has only a name: write “{role}, on timer(name):”", timer.line)
    return replace(
        words,
        outputs={**words.outputs, REPLY: Output(service.reply)} if is_server else words.outputs,
        timer_values=("name", "length") if timer and timer.fields else ("length",),
    )


def _messages(outline: Outline, setup: Setup, public: Collection[str]) -> dict[str, tuple[str, ...]]:
    first: dict[str, Handler] = {}
    for (_, kind), handler in outline.handlers.items():
        if kind in events_of(setup):
            continue
        if kind in (
            *public,
            *outline.constants,
            *(name for role in setup.roles.values() for name in role.knows),
        ):
            raise CodeError(f"“{kind}” already means something else: rename this message", handler.line)
        if len((other := first.setdefault(kind, handler)).fields) != len(handler.fields):
            message = (
                f"in line {other.line}, {kind} has another number of values: rename one of the two messages"
            )
            raise CodeError(message, handler.line)
    return {kind: handler.fields for kind, handler in first.items()}


def _check_definitions(outline: Outline, words: Words) -> None:
    taken = {*words.names, *words.outputs, *words.commands, *words.messages, "send", "print"}
    for name, node in (*outline.constants.items(), *outline.helpers.items()):
        if name in taken:
            refuse(node, f"“{name}” already exists: delete this definition, or rename it")


def _with_variables(role: Role, outline: Outline, words: Words) -> Role:
    """The role with the player's variables added, and their initial values checked.

    The disk comes first, so that the first values in memory can be read from it after a crash.
    """
    own = (each for store in STORES for each in outline.variables if each[:2] == (words.role, store))
    variables, kept = dict[str, Code](), set[str]()
    reserved = {*role.variables, *words.names, *words.messages, *words.commands, "send", "sender", "round"}
    for _, store, name, value in own:
        if name in (*reserved, *outline.constants, *outline.helpers) or name in FUNCTIONS.keys() - {"count"}:
            refuse(value, f"“{name}” already means something else: rename this variable")
        if name in variables:
            refuse(value, f"“{name}” is declared twice: keep it either in memory or on disk")
        if len(variables) == MAX_VARIABLES:
            refuse(value, f"a role may have {MAX_VARIABLES} variables: use fewer")
        if store == "disk" and not role.has_disk:
            refuse(value, f"in this level, the {words.role} has no disk: keep “{name}” in memory")
        checked = _checker(outline, replace(words, variables=variables)).first_value(value)
        variables[name] = code = _code([checked], value.lineno)
        if store == "disk":
            kept.add(name)
            for each in sorted(code.reads & role.inputs):
                remedy = f"start with None, and write {name} = {each} under “on start():”"
                refuse(value, f"the disk is prepared before “{each}” is known: {remedy}")
    return replace(role, variables={**role.variables, **variables}, kept=role.kept | kept)


def _checked(
    checker: Checker, outline: Outline, words: Words, setup: Setup
) -> Iterator[tuple[HandlerId, Handler]]:
    """A role's handlers, with checked bodies."""
    for block, handler in outline.handlers.items():
        if block.role != words.role:
            continue
        for name in sorted(set(handler.fields).intersection(words.variables)):
            message = f"“{name}” is both a variable and a value of the message: rename one of them"
            raise CodeError(message, handler.line)
        given = (["sender"] if block.event in words.messages else []) + (["round"] if setup.rounds else [])
        yield block, handler._replace(body=checker.handler(handler, given))


def _with_handlers(
    role: Role, words: Words, handlers: Mapping[HandlerId, Handler]
) -> tuple[Role, dict[str, tuple[Code, ...]]]:
    """Applies the alias analysis to a role's handlers, and returns the role and the `Code` of each handler.

    The role gains the variable `SHARING` if its own variables can share values.
    """
    first_values = {name: cast(ast.expr, role.variables[name].body[0]) for name in words.variables}
    bodies, sharing = [each.body for each in handlers.values()], None
    if not words.old_syntax:
        bodies, sharing = with_cells(first_values, role.kept, list(handlers.values()))
    if sharing:
        line = min(each.lineno for each in first_values.values())
        role = replace(role, variables={**role.variables, SHARING: _code([sharing], line)})
    pairs = zip(handlers.items(), bodies, strict=True)
    return role, {str(block): (_code(body, each.line, each.fields),) for (block, each), body in pairs}


def _code(body: Iterable[ast.AST], line: int, fields: tuple[str, ...] = ()) -> Code:
    body = tuple(body)
    names = frozenset(each.id for node in body for each in ast.walk(node) if isinstance(each, ast.Name))
    return Code("", body, names, (IN_PROTOCOL, line, *fields), limits=PROTOCOL_LIMITS)


# The warnings about a protocol that compiles, such as a variable that is never read.


def warnings_of(program: Program) -> list[CodeError]:
    """A program's warnings, in the order of their lines."""
    return [CodeError(message, line) for line, message in sorted(program._warnings)]
