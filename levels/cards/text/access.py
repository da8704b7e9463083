"""What the code in a player's file may read and change: no more of the world than its role's cards can."""

import ast
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Self

from engine.language.parse.syntax import Code, CodeError, Vocabulary, cannot_be_undone
from levels.format.orders.night import Night


@dataclass(frozen=True)
class NameAccess:
    """The names that one role's code may read and change in one night.

    Attributes:
        constants: those that its code may read, including the names in the cast.
        secrets: the constants that differ between tonight's enemies, and that none of its cards reads. Also
            `sender`, if letters are anonymous.
        judged: its variables that tonight's goals read.
        records: those of `judged` that its cards only add to. They stand for what has happened in the world.
    """

    constants: frozenset[str]
    secrets: frozenset[str]
    judged: frozenset[str]
    records: frozenset[str]

    @classmethod
    def of(cls, night: Night, role: str) -> Self:
        first, cards = night.setups[0], night.cards.values()
        codes = [code for card in cards if any(each.role == role for each in card.blocks) for code in card.code]
        read = {name for code in codes for name in code.reads}
        names = {name for setup in night.all_setups for name in setup.constants}
        secrets = {n for n in names - read if len({each.constants.get(n) for each in night.all_setups}) > 1}
        secrets |= {"sender"} if first.anonymous else set()
        variables = first.roles[role].variables
        fields = {name for each in first.messages.values() for name in each}
        constants = (names | read) - {*secrets, *variables, *fields, "sender", "me", "round"}
        goals = (code for setup in night.setups for goal in setup.goals for code in (goal.fails, goal.each))
        attributes = {name for code in goals if code for name in code.attributes}
        judged = attributes.intersection(variables)
        changes = list(assignments(node for code in codes for node in code.body))
        added = {name for name, node in changes if _adds(node)}
        records = (judged & added) - read - {name for name, node in changes if not _adds(node)}
        return cls(frozenset(constants), frozenset(secrets), frozenset(judged), frozenset(records))

    def vocabulary(self, given: Iterable[str], variables: Iterable[str]) -> Vocabulary:
        """The names that the parser accepts.

        They include the secrets, so that `check` can say why those are refused.
        """
        return Vocabulary({*self.constants, *self.secrets, *given}, tuple(variables))

    def check(self, code: Code) -> None:
        """Raise `CodeError` if code reads a secret or a record, or changes a record other than by adding."""
        for name, node in assignments(code.body):
            if name in self.records and not _adds(node):
                raise CodeError(cannot_be_undone(name), node.lineno)
        for each in (node for statement in code.body for node in ast.walk(statement)):
            if isinstance(each, ast.Name) and isinstance(each.ctx, ast.Load) and each.id in code.reads:
                if each.id in self.records:
                    message = "records what has happened, and only the goals can read it: use another variable"
                    raise CodeError(f"“{each.id}” {message}", each.lineno)
                if each.id in self.secrets:
                    remedy = "check the signatures" if each.id == "sender" else "learn it from a message"
                    raise CodeError(f"this role does not know “{each.id}”: {remedy}", each.lineno)


def assignments(statements: Iterable[ast.AST]) -> Iterator[tuple[str, ast.stmt]]:
    """Each assignment, nested ones included, with the name of its variable."""
    for node in (node for each in statements for node in ast.walk(each)):
        match node:
            case ast.Assign([ast.Name(name)]) | ast.AugAssign(ast.Name(name)):
                yield name, node


def _adds(node: ast.stmt) -> bool:
    return isinstance(node, ast.AugAssign) and isinstance(node.op, ast.Add | ast.BitOr)
