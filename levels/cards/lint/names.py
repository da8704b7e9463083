"""Finds names that do not exist: in quotes, after a dot, or in a night that has no value for them.

A condition with a misspelt card is simply never true, and a missing variable reads as None. To find them, this
works out what each expression stands for. A collection stands for the same as its items.
"""

import ast
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from difflib import get_close_matches
from itertools import pairwise
from typing import Final, NamedTuple

from engine.language.parse.syntax import Code, Template
from engine.language.setup import EVENTS, SEALS
from levels.format.io.problems import Problem
from levels.format.orders.night import STEP_ATTRIBUTES, Night

CARD: Final = "card"
EVENT: Final = "event or letter"
NAME: Final = "process"
STEP: Final = "step"


class Process(NamedTuple):
    """A process with its variables, as a goal sees it. It has one of these roles."""

    roles: frozenset[str]


Meaning = str | Process | None
"""What an expression stands for.

That is a text that names a `CARD`, an `EVENT` or a process (`NAME`); a `STEP`; a `Process`; or None for
anything else.
"""
Scope = Mapping[str, Meaning]

_OF_STEP: Final = {"cards": CARD, "ran": CARD, "event": EVENT, "sent": EVENT, "who": NAME, "sender": NAME}


class Doubt(Problem):
    """A likely mistake that is only a warning, such as a misspelt text that the code could build from parts."""


def unknown_names(nights: Sequence[Night]) -> Iterator[Problem]:
    reader = _Reader(nights)
    for code, scope in reader.codes():
        yield from (each.below(code.origin) for node in code.body for each in reader.mistakes(node, scope))
    for name in nights[0].words.names:
        yield from (
            Problem(("words", "names", name), each) for each in _unknown(name, reader.known[NAME], NAME)
        )
    yield from _missing_tonight(nights)


def literals(node: ast.AST) -> list[str]:
    """The text that an expression is, or the texts that it lists."""
    parts = node.elts if isinstance(node, ast.Tuple | ast.List | ast.Set) else [node]
    return [each.value for each in parts if isinstance(each, ast.Constant) and isinstance(each.value, str)]


def _unknown(name: str, known: Collection[str], what: str) -> Iterator[str]:
    if name and name not in known:
        close = get_close_matches(name, known, 1)
        remedy = f"did you mean “{close[0]}”?" if close else f"use {', '.join(sorted(known)[:20])}"
        yield f"there is no {what} “{name}” here: {remedy}"


def _parts(*templates: Template) -> Iterator[Code]:
    return (part for template in templates for part in template if isinstance(part, Code))


def _compared(node: ast.AST) -> Iterable[tuple[ast.expr, ast.expr]]:
    """The pairs of values that a node compares, each in both orders."""
    match node:
        case ast.Compare(first, [ast.Lt() | ast.LtE() | ast.Gt() | ast.GtE()], [other]) if not any(
            isinstance(each, ast.Set) for each in (first, other)
        ):
            return ()  # Any text has a place in the alphabet.
        case ast.Compare(first, _, others) | ast.Call(ast.Name("count"), [first, *others]):
            return [pair for a, b in pairwise((first, *others)) for pair in ((a, b), (b, a))]
    return ()


class _Reader:
    def __init__(self, nights: Sequence[Night]) -> None:
        self._nights, setups = nights, [setup for night in nights for setup in night.setups]
        self._roles, letters = setups[0].roles, setups[0].letters
        self._cast: dict[str, frozenset[str]] = {}
        for name, role in (each for setup in setups for each in setup.cast.items()):
            self._cast[name] = self._cast.get(name, frozenset()) | {role}
        self.known = {CARD: set(nights[0].cards), EVENT: {*EVENTS, *letters}, NAME: set(self._cast)}
        self._step_attributes = {*STEP_ATTRIBUTES, *(name for fields in letters.values() for name in fields)}
        self._texts = self._texts_in([value for setup in setups for value in setup.constants.values()])

    def _texts_in(self, constants: list[object]) -> set[str]:
        """The texts that a variable or a field can hold."""
        for value in constants:
            constants += value if isinstance(value, tuple | frozenset) else ()
        nodes = [node for code, _ in self.codes() for each in code.body for node in ast.walk(each)]
        tested = {
            part for node in nodes for _, each in _compared(node) for part in ast.walk(each) if literals(each)
        }
        made = (
            text
            for node in nodes
            if isinstance(node, ast.Constant) and node not in tested
            for text in literals(node)
        )
        return {*made, *(each for each in constants if isinstance(each, str))}

    def codes(self) -> Iterator[tuple[Code, Scope]]:
        """All the code of the level, with the meanings of the names that it can read."""
        own: Scope = dict.fromkeys((*self._cast, "me", "sender", SEALS), NAME)
        outside: dict[str, Meaning] = {name: Process(roles) for name, roles in self._cast.items()}
        outside |= {f"{role}s": Process(frozenset([role])) for role in self._roles} | {"traitors": NAME}
        for role in self._roles.values():
            lies = (code for fields in role.lies.values() for code in fields.values())
            yield from ((code, own) for code in (*role.variables.values(), *role.ignores.values(), *lies))
        items: dict[str, Meaning] = {}
        for night in self._nights:
            for card in night.cards.values():
                yield from ((code, own) for code in (*card.code, *_parts(*card.does, *card.also_does)))
            yield from (
                (code, {**own, "kind": EVENT, "receiver": NAME})
                for s in night.setups
                for code in s.targets.values()
            )
            for goal in night.all_goals:
                items[goal.id] = self.meaning(goal.each.body[0], outside) if goal.each else None
                codes = (goal.each, goal.fails, *_parts(night.consequences[goal.id]))
                yield from ((code, {**outside, "it": items[goal.id]}) for code in codes if code)
        for diagnosis in self._nights[0].diagnoses:
            meanings = {items.get(goal) for goal in diagnosis.goals}
            scope = {
                **outside,
                "step": STEP,
                "steps": STEP,
                "it": meanings.pop() if len(meanings) == 1 else None,
            }
            yield from ((code, scope) for code in (diagnosis.when, *_parts(diagnosis.says)))
        for table in filter(None, (night.table for night in self._nights)):
            scope = {**outside, "step": STEP, "steps": STEP}
            scope["column"] = self.meaning(table.columns.body[0], scope)
            texts = (text for row in table.rows for text in (row.label, row.mark, row.says, row.offer) if text)
            cells = (*(code for row in table.rows for code in (row.each, row.steps)), *_parts(*texts))
            yield from ((code, scope) for code in (table.columns, *cells) if code)
        for figure in self._nights[0].figures:
            it = Process(frozenset([figure.role])) if figure.role else None
            scope = {**outside, "it": self.meaning(figure.each.body[0], outside) if figure.each else it}
            notes = (code for when, text in figure.notes for code in (when, *_parts(text)))
            codes = figure.each, figure.happy, *notes, *(when for when, _ in figure.sprites)
            yield from ((code, scope) for code in (*codes, *_parts(figure.name)) if code)

    def meaning(self, node: ast.AST, scope: Scope) -> Meaning:
        match node:
            case ast.Name(name):
                return scope.get(name)
            case ast.Subscript(ast.Attribute(_, "event") | ast.Name("kind")):
                return None
            case ast.Subscript(owner) if (whole := self.meaning(owner, scope)) != NAME:
                return whole  # A part of a name may be one of its characters.
            case ast.Call(ast.Name("set" | "sorted" | "tuple"), [items]):
                return self.meaning(items, scope)
            case ast.Attribute(owner, name) if self.meaning(owner, scope) == STEP:
                return Process(frozenset(self._roles)) if name in ("before", "after") else _OF_STEP.get(name)
            case ast.Attribute(owner, "name") if isinstance(self.meaning(owner, scope), Process):
                return NAME
            case ast.GeneratorExp(item, loops) | ast.ListComp(item, loops) | ast.SetComp(item, loops):
                return self.meaning(item, self._inside(loops, scope))
        return None

    def _inside(self, loops: Sequence[ast.comprehension], scope: Scope) -> Scope:
        for loop in loops:
            assert isinstance(loop.target, ast.Name)
            scope = {**scope, loop.target.id: self.meaning(loop.iter, scope)}
        return scope

    def mistakes(self, node: ast.AST, scope: Scope) -> Iterator[Problem]:
        match node:
            case ast.GeneratorExp(_, loops) | ast.ListComp(_, loops) | ast.SetComp(_, loops):
                scope = self._inside(loops, scope)
            case ast.Attribute(owner, name):
                yield from (
                    Problem((), each) for each in self._wrong_attribute(self.meaning(owner, scope), name)
                )
        for one, other in _compared(node):
            meaning = self.meaning(one, scope)
            if isinstance(meaning, Process):
                message = f"“{ast.unparse(one)}” is a process, which never equals a name: add .name to it"
                if literals(other) or self.meaning(other, scope) == NAME:
                    yield Problem((), message)
                elif isinstance(other, ast.Attribute) and isinstance(self.meaning(other.value, scope), Process):
                    yield Doubt((), message)  # Released levels may do this, so it is only a warning.
            for text in literals(other):
                if isinstance(meaning, str) and meaning in self.known:
                    yield from (Problem((), each) for each in _unknown(text, self.known[meaning], meaning))
                elif len(text) > 2 and get_close_matches(text, self._texts, 1):
                    # A short text, or one without a similar text, may be a part of one or be joined from parts.
                    yield from (Doubt((), each) for each in _unknown(text, self._texts, "value"))
        for child in ast.iter_child_nodes(node):
            yield from self.mistakes(child, scope)

    def _wrong_attribute(self, owner: Meaning, name: str) -> Iterator[str]:
        if owner == STEP:
            yield from _unknown(name, self._step_attributes, "attribute of a step called")
        elif isinstance(owner, Process):
            variables = {
                "name",
                "alive",
                *(each for role in owner.roles for each in self._roles[role].variables),
            }
            yield from _unknown(name, variables, f"variable of a {' or '.join(sorted(owner.roles))} called")


def _missing_tonight(nights: Sequence[Night]) -> Iterator[Problem]:
    """Report each constant that a night reads but only other nights or enemies define. It would be None."""
    constants = {name for night in nights for setup in night.setups for name in setup.constants}
    for night in nights:
        used = {*night.hand, *(line.card for _, lines in night.solution.blocks for line in lines)}
        for setup in night.setups:
            roles = [setup.roles[role] for role in setup.cast.values()]
            codes = (
                *(code for id_ in used for code in night.cards[id_].code),
                *(code for goal in setup.goals for code in (goal.fails, goal.each) if code),
                *(code for role in roles for code in (*role.variables.values(), *role.ignores.values())),
                *setup.targets.values(),
            )
            for code in codes:
                for name in sorted(code.reads & constants.difference(setup.constants)):
                    message = (
                        f"“{name}” has no value in night {night.number}: add it to that night's “constants”"
                    )
                    yield Problem(code.origin, message)
