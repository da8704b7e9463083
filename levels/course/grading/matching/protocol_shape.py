"""A digest of a typed protocol that ignores its own names, comments, layout, and the order of its sections."""

import ast
from collections import Counter
from collections.abc import Iterator, Sequence
from hashlib import sha256
from itertools import count
from typing import Final, NamedTuple

from engine.language.parse.desugar.rewriter import desugared
from engine.language.parse.outline import Outline, outline_of
from engine.language.program import events_of
from levels.format.page.page import Page

_ROUNDS: Final = 3
_IGNORED: Final = ("ctx", "annotation", "returns", "kind", "type_comment")


class _Own(NamedTuple):
    """A name that the student chose for a letter, word, constant or helper, or for a variable of `role`."""

    name: str
    role: str = ""


_Token = str | _Own


class Shape(NamedTuple):
    """`size` is the number of statements that the starter does not have."""

    digest: str
    size: int


def shape_of(page: Page, text: str) -> Shape:
    """Raises `CodeError` if the text is not a protocol."""
    outline, starter = (
        desugared(outline_of(each, page.scored.roles, events_of(page.scored)))
        for each in (text, page.file.page.starter)
    )
    sections = list(_sections(outline))
    # Colour refinement: each name is replaced by a digest of the places where it is used.
    colours: dict[_Own, str] = {}
    for _ in range(_ROUNDS):
        digests = [digest_of([colours.get(t, "?") if isinstance(t, _Own) else t for t in s]) for s in sections]
        uses: dict[_Own, list[tuple[str, int]]] = {}
        for digest, section in zip(digests, sections, strict=True):
            for at, token in enumerate(section):
                if isinstance(token, _Own):
                    uses.setdefault(token, []).append((digest, at))
        colours = {name: digest_of(sorted(found)) for name, found in uses.items()}
    return Shape(digest_of(sorted(digests)), (_statements(outline) - _statements(starter)).total())


def digest_of(value: object) -> str:
    return sha256(ascii(value).encode()).hexdigest()[:16]


def _sections(outline: Outline) -> Iterator[list[_Token]]:
    for role, store, name, value in outline.variables:
        yield [role, store, _Own(name, role), *_tokens(outline, role, (), [value])]
    for name, value in outline.constants.items():
        yield ["constant", _Own(name), *_tokens(outline, "", (), [value])]
    for name, helper in outline.helpers.items():
        given = [each.arg for each in helper.args.args]
        yield ["def", _Own(name), *_tokens(outline, "", given, [helper.args, *helper.body])]
    for (role, event), handler in outline.handlers.items():
        heading = _Own(event) if event.isupper() else event
        yield [role, heading, str(len(handler.fields)), *_tokens(outline, role, handler.fields, handler.body)]


def _tokens(outline: Outline, role: str, given: Sequence[str], body: Sequence[ast.AST]) -> Iterator[_Token]:
    """The code in prefix order, with local names numbered by their first use. A helper has no `role`."""
    names = (each for node in body for each in ast.walk(node) if isinstance(each, ast.Name))
    assigned = {each.id for each in names if isinstance(each.ctx, ast.Store)}
    variables = {
        each.name: each.role
        for each in sorted(outline.variables, key=lambda each: each.role)
        if role in ("", each.role)
    }
    shared = {
        *outline.constants,
        *outline.helpers,
        *(event for _, event in outline.handlers if event.isupper()),
    }
    counter = count()
    numbers = {name: next(counter) for name in given}
    pending: list[object] = [list(body)]
    while pending:
        match pending.pop():
            case list(items):
                yield str(len(kept := [each for each in items if not _does_nothing(each)]))
                pending += reversed(kept)
            case ast.Name(name) | ast.arg(name):
                if name in numbers or (name in assigned and name not in variables):
                    yield f"local {numbers.setdefault(name, next(counter))}"
                else:
                    yield _Own(name, variables.get(name, "")) if name in variables or name in shared else name
            case ast.Constant(str(word)):
                yield _Own(word, "" if word.isupper() else "a string")  # A letter's name may be in quotes.
            case ast.JoinedStr(parts):  # Python versions split the text of an f-string differently.
                pending.append([each.value for each in parts if isinstance(each, ast.FormattedValue)])
            case dict(outer):  # The end of a scope.
                numbers = {name: at for name, at in numbers.items() if name not in outer}
                numbers |= {name: at for name, at in outer.items() if at is not None}
            case ast.keyword(value=value):
                pending.append(value)
            case ast.AnnAssign(target, _, value):
                pending.append(ast.Assign([target], value or target))
            case ast.AST() as node:
                yield type(node).__name__
                if bound := _bound_in(node):
                    pending.append({name: numbers.get(name) for name in bound})
                    numbers |= {name: next(counter) for name in bound}
                pending += reversed([value for key, value in ast.iter_fields(node) if key not in _IGNORED])
            case other:
                yield ascii(other)


def _bound_in(node: ast.AST) -> list[str]:
    """The names that exist only inside a comprehension or a lambda."""
    if isinstance(node, ast.Lambda):
        return [each.arg for each in node.args.args]
    targets = (each for loop in getattr(node, "generators", ()) for each in ast.walk(loop.target))
    return [each.id for each in targets if isinstance(each, ast.Name)]


def _does_nothing(node: object) -> bool:
    match node:
        case ast.Pass() | ast.Global() | ast.Expr(ast.Constant() | ast.Call(ast.Name("print"))):
            return True
    return False


def _statements(outline: Outline) -> Counter[tuple[type, ...]]:
    """The statements of the handlers and helpers, told apart only by their syntax."""
    bodies = [*(each.body for each in outline.handlers.values()), *(h.body for h in outline.helpers.values())]
    nodes = (each for body in bodies for node in body for each in ast.walk(node))
    return Counter(
        tuple(map(type, ast.walk(getattr(each, "test", getattr(each, "iter", each)))))
        for each in nodes
        if isinstance(each, ast.stmt) and not _does_nothing(each)
    )
