"""Turns a player's file into orders that the enemy can search."""

import ast
import keyword
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from typing import Final, NamedTuple

from engine.checker.search.verdicts import Verdict
from engine.language.parse.syntax import Code, CodeError, Vocabulary, parse_expression, parse_statements
from engine.language.setup import HandlerId, Handlers, Line
from engine.oracle.question import MAX_STATES, SearchLimits
from levels.cards.text.access import NameAccess, assignments
from levels.cards.text.file import MAX_BYTES, FileSection, OrdersText, night_of
from levels.cards.text.writing import heading
from levels.format.io.errors import LevelErrors, file_error
from levels.format.io.sanitize import clean
from levels.format.level import Level
from levels.format.orders.night import Card, Night

# Splits the code of a block into steps, so that a crash can come between any two of its statements.
#
# Otherwise `if True:` or a semicolon would be a transaction. Only the unchanged code of a card stays one step.


class CodeStep(NamedTuple):
    """A statement, the test of an `if`, or the code of a `card`. `lines` are the numbers of its lines.

    A `nested` step is inside an `if`, and its `body` does nothing unless that branch was taken.
    """

    lines: range
    body: tuple[ast.stmt, ...]
    card: Line | None
    nested: bool


def steps_of(code: Sequence[ast.stmt], cards: Mapping[Line, Code]) -> tuple[CodeStep, ...]:
    longest_first = sorted(cards.items(), key=lambda each: -len(each[1].body))
    return tuple(_steps(code, longest_first, ()))


def _steps(
    code: Sequence[ast.stmt], cards: Sequence[tuple[Line, Code]], guards: tuple[ast.expr, ...]
) -> Iterator[CodeStep]:
    """Split statements into steps, each of which runs only if all the `guards` are true."""

    def step(lines: range, body: Sequence[ast.stmt], card: Line | None = None) -> CodeStep:
        for guard in reversed(guards):
            body = [ast.copy_location(ast.If(guard, list(body), []), body[0])]
        return CodeStep(lines, tuple(body), card, bool(guards))

    while code:
        node, size = code[0], 1
        if isinstance(node, ast.Pass):
            pass
        elif found := next((each for each in cards if _begins_with(code, each[1])), None):
            size = len(found[1].body)
            yield step(_span(code[:size]), code[:size], found[0])
        elif isinstance(node, ast.If):
            # The result is kept under a name that no variable can have, until the block ends.
            name = f"if {node.lineno}:{node.col_offset}"
            test = ast.copy_location(ast.Assign([ast.Name(name, ast.Store())], node.test), node)
            yield step(_span([node.test]), [test])
            taken = ast.Name(name, ast.Load())
            yield from _steps(node.body, cards, (*guards, taken))
            yield from _steps(node.orelse, cards, (*guards, ast.UnaryOp(ast.Not(), taken)))
        else:
            yield step(_span([node]), [node])
        code = code[size:]


def _begins_with(code: Sequence[ast.stmt], card: Code) -> bool:
    """Whether statements begin with a card's code.

    Two cards with a comment between them are not a third card that has the code of both.
    """
    start = code[: len(card.body)]
    same = bool(start) and list(map(ast.dump, start)) == list(map(ast.dump, card.body))
    return same and (len(start) == 1 or len(_span(start)) <= len(card.source.strip().splitlines()))


def _span(nodes: Sequence[ast.stmt | ast.expr]) -> range:
    return range(nodes[0].lineno, (nodes[-1].end_lineno or nodes[-1].lineno) + 1)


# The program.

MAX_STEPS: Final = 100
MAX_VARIABLES: Final = 20
"""The most steps in a block, and the most variables that a file may add to a role."""

IN_FILE: Final = "the player's file"
"""The first item in the `Code.origin` of the player's own code. The second is the line number."""

_DECLARATION: Final = re.compile(r"\s*([A-Za-z_][A-Za-z0-9_]*)\s*=(?!=)(.+)")
_RESERVED: Final = ("me", "sender", "round", "name", "alive")


@dataclass(frozen=True, eq=False)
class Program:
    """The orders in a file.

    Attributes:
        night: the level's own if the file has nothing but its cards. Otherwise each step is a card of this
            night, and it has no diagnoses, since those are only true of the level's cards.
        steps: for each block in the file, the step behind each line of `orders`.
        trusted: line -> a variable that the goals read, and that the line sets with code that is not a card's.
    """

    text: OrdersText
    night: Night
    orders: Handlers
    steps: Mapping[HandlerId, tuple[CodeStep, ...]]
    trusted: Mapping[int, str]


def program_of(text: OrdersText, night: Night) -> Program:
    """Parse a player's file into orders for a night. Raises `LevelErrors`."""
    reader = _Reader(text, night)
    steps = reader.blocks()
    fixed = Handlers() | {block: night.solution[block] for block in night.headings if block not in night.open}
    trusted = {
        node.lineno: name
        for block, own in steps.items()
        for name, node in assignments(node for step in own if not step.card for node in step.body)
        if name in reader.access[block.role].judged
    }
    all_cards = all(step.card and not step.nested for own in steps.values() for step in own)
    if all_cards and not any(reader.memory.values()):
        lines = {block: tuple(step.card for step in own if step.card) for block, own in steps.items()}
        return Program(text, night, fixed | lines, steps, trusted)
    cards, lines = dict(night.cards), {}
    for block, own in steps.items():
        lines[block] = tuple(Line(f"{block} {at}") for at in range(len(own)))
        for line, step in zip(lines[block], own, strict=True):
            cards[line.card] = _card(text, night, block, step, reader.access[block.role])
    return Program(text, _with_code(night, cards, reader.memory), fixed | lines, steps, trusted)


def _card(text: OrdersText, night: Night, block: HandlerId, step: CodeStep, access: NameAccess) -> Card:
    source = clean(text.lines[step.lines[0] - 1].strip())
    names = (node.id for each in step.body for node in ast.walk(each) if isinstance(node, ast.Name))
    records = frozenset[str]() if step.card else access.records
    code = Code(source, step.body, frozenset(names), (IN_FILE, step.lines[0]), only_grow=records)
    card = Card(source, ("",), (source,), (code,), frozenset([block]), does=((),), also_does=((),), term="")
    if step.card is None:
        return card
    original, setting = night.cards[step.card.card], step.card.setting
    text_of_card = original.texts[setting] if step.lines[1:] else source  # Its first line would mislead.
    return replace(
        card,
        text=text_of_card,
        texts=(text_of_card,),
        does=(original.does[setting],),
        also_does=(original.also_does[setting],),
    )


def _with_code(night: Night, cards: Mapping[str, Card], memory: Mapping[str, Mapping[str, Code]]) -> Night:
    roles = {
        id_: replace(role, variables={**role.variables, **memory[id_]})
        for id_, role in night.setups[0].roles.items()
    }
    code = {id_: card.code for id_, card in cards.items()}
    setups = tuple(replace(setup, roles=roles, cards=code) for setup in night.setups)
    return replace(night, cards=cards, setups=setups, diagnoses=())


class _Reader:
    """Parses and checks the sections of a player's file. Raises `LevelErrors` at the first mistake."""

    def __init__(self, text: OrdersText, night: Night) -> None:
        self._text, self._night, self._setup = text, night, night.setups[0]
        self.access = {role: NameAccess.of(night, role) for role in self._setup.roles}
        self.memory: dict[str, dict[str, Code]] = {role: {} for role in self._setup.roles}

    def blocks(self) -> dict[HandlerId, tuple[CodeStep, ...]]:
        sections: dict[HandlerId, FileSection] = {}
        for section in self._text.sections(heading(self._night, self._night.open[0])):
            self._known(section, section.role, dict.fromkeys(each.role for each in self._night.open), "role")
            if section.event is None:
                self._declare(section)
            elif (first := sections.setdefault(self._block(section), section)) is not section:
                raise self._text.error(section.line, f"line {first.line} has the same heading: join the two")
        return {block: self._steps(block, section) for block, section in sections.items()}

    def _known(self, section: FileSection, name: str, known: Collection[str], what: str) -> None:
        if name not in known:
            message = f"you cannot write orders for the {what} “{name}” in night {self._night.number}"
            raise self._text.error(section.line, f"{message}: use {', '.join(known)}")

    def _block(self, section: FileSection) -> HandlerId:
        night, block = self._night, HandlerId(section.role, section.event or "")
        if block in night.headings and block not in night.open:
            message = f"night {night.number} has fixed orders for this event: delete the heading and its code"
            raise self._text.error(section.line, message)
        self._known(section, block.event, [e.event for e in night.open if e.role == block.role], "event")
        if section.fields not in (None, self._setup.messages.get(block.event, ())):
            raise self._text.error(
                section.line, f"the fields cannot be changed: write “{heading(night, block)}”"
            )
        return block

    @contextmanager
    def _at(self, line: int) -> Iterator[None]:
        """Reports the mistakes of code that begins in this line."""
        try:
            yield
        except CodeError as error:
            at = line + error.line - 1
            raise self._text.error(at, self._text.message_for(error, at)) from None

    def _declare(self, section: FileSection) -> None:
        setup, access, own = self._setup, self.access[section.role], self.memory[section.role]
        fields = (name for each in setup.messages.values() for name in each)
        variables = (name for role in setup.roles.values() for name in role.variables)
        taken = {*_RESERVED, *keyword.kwlist, *access.constants, *access.secrets, *fields, *variables}
        for line in (at for at in section.body if self._text.code(at).strip() not in ("", "pass")):
            if not (found := _DECLARATION.fullmatch(self._text.code(line))):
                raise self._text.error(line, "give one variable and its first value, as in: seen = set()")
            if found[1] in taken or found[1] in own:
                raise self._text.error(line, f"“{found[1]}” already means something: rename this variable")
            if len(own) == MAX_VARIABLES:
                raise self._text.error(line, f"you can add {MAX_VARIABLES} variables to a role: use fewer")
            with self._at(line):
                own[found[1]] = parse_expression(
                    found[2], Vocabulary({*access.constants, "me"}), (IN_FILE, line)
                )

    def _steps(self, block: HandlerId, section: FileSection) -> tuple[CodeStep, ...]:
        night, access, letters = self._night, self.access[block.role], self._setup.messages
        given = ("me", "round", *(("sender", *letters[block.event]) if block.event in letters else ()))
        words = access.vocabulary(given, (*self._setup.roles[block.role].variables, *self.memory[block.role]))
        body = self._parsed(section, replace(words, messages=letters), access)
        steps = steps_of(
            body, {line: night.cards[line.card].code[line.setting] for line in night.offered(block)}
        )
        if len(steps) > MAX_STEPS:
            message = f"a block holds at most {MAX_STEPS} statements: shorten this one"
            raise self._text.error(steps[MAX_STEPS].lines[0], message)
        return steps

    def _parsed(self, section: FileSection, words: Vocabulary, access: NameAccess) -> Sequence[ast.stmt]:
        """The statements, with the file's line numbers. For Python, the heading becomes an `if`."""
        lines = list(map(self._text.code, section.body))
        if not any(lines):
            return ()
        source = "\n" * (section.line - 1) + "\n".join(["if True:", *lines])
        words = replace(words, declare=f"declare it under “{section.role}, memory:”")
        with self._at(1):
            code = parse_statements(source, words, limit=5 * MAX_BYTES)
            access.check(code)
        [whole] = code.body
        assert isinstance(whole, ast.If)
        return whole.body


# Checks a player's file against one night of a level.

LIMITS: Final = SearchLimits(states=8 * MAX_STATES)
"""The search limits for a player's file, which are higher than for cards.

Cards reset the variables that they no longer need. Free code rarely does, so it has more states.
"""


@dataclass(frozen=True)
class Checked:
    """The verdict on a player's file."""

    level: Level
    program: Program
    verdict: Verdict


def check(level: Level, text: OrdersText, number: int | None = None, limits: SearchLimits = LIMITS) -> Checked:
    """Parse a player's file, and search for an attack on it.

    `number` overrides the night that the file names. Raises `LevelErrors`, also if code fails as it runs.
    """
    line, written = text.night() or (0, None)
    try:
        night = night_of(level, written if number is None else number)
    except LevelErrors as error:
        raise text.error(line, error.errors[0].message) if number is None else error from None
    program = program_of(text, night)
    verdict = program.night.verdict(program.orders, limits)
    if verdict.error:
        raise _located(program, verdict.error)
    return Checked(level, program, verdict)


def _located(program: Program, error: CodeError) -> LevelErrors:
    text = program.text
    match error.origin:
        case (origin, int(line)) if origin == IN_FILE:
            return text.error(line, str(error))
        case ("goals", goal, *_) if program.trusted:
            lines = ", ".join(map(str, sorted(program.trusted)))
            message = f"the goal “{goal}” cannot use a value that your code stores (lines: {lines})"
            return text.error(min(program.trusted), f"{message}: store the same kind of value as the cards do")
    place = ".".join(map(str, error.origin))
    return file_error(text.name, f"with these orders, the level's own code fails at {place}: {error}")
