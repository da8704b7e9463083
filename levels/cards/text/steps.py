"""Splits the code of a block into steps, so that a crash can come between any two of its statements.

Otherwise `if True:` or a semicolon would be a transaction. Only the unchanged code of a card stays one step.
"""

import ast
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from engine.language.parse.syntax import Code
from engine.language.setup import Line


class Step(NamedTuple):
    """A statement, the test of an `if`, or the code of a `card`. `lines` are the numbers of its lines.

    A `nested` step is inside an `if`, and its `body` does nothing unless that branch was taken.
    """

    lines: range
    body: tuple[ast.stmt, ...]
    card: Line | None
    nested: bool


def steps_of(code: Sequence[ast.stmt], cards: Mapping[Line, Code]) -> tuple[Step, ...]:
    longest_first = sorted(cards.items(), key=lambda each: -len(each[1].body))
    return tuple(_steps(code, longest_first, ()))


def _steps(
    code: Sequence[ast.stmt], cards: Sequence[tuple[Line, Code]], guards: tuple[ast.expr, ...]
) -> Iterator[Step]:
    """Split statements into steps, each of which runs only if all the `guards` are true."""

    def step(lines: range, body: Sequence[ast.stmt], card: Line | None = None) -> Step:
        for guard in reversed(guards):
            body = [ast.copy_location(ast.If(guard, list(body), []), body[0])]
        return Step(lines, tuple(body), card, bool(guards))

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
