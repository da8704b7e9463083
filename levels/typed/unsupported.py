"""Finds all the Python in a protocol that the language lacks. The parser stops at the first mistake."""

import ast
import re
from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache
from itertools import islice
from textwrap import dedent
from typing import Final

from engine.language.parse import advice
from engine.language.parse.outline import MAX_CHARACTERS, statements_of
from engine.language.parse.refusals import refusals_in
from engine.language.parse.syntax import CodeError
from engine.language.program import program_of
from levels.format.page.page import Page

_MAX_TRIES: Final = 60
_MAX_PARTS: Final = 6
_NO_METHOD: Final = "there is no method"
_ADVICE: Final = *advice.GENERAL, _NO_METHOD, "give each name its value"
_ASSIGNMENT: Final = re.compile(r" *\w+ *(:[^=]*)?=(?!=)")
_CHAIN: Final = re.compile(r" *(\w+ *=(?!=) *)+")
_BLOCK: Final = re.compile(r" *(try|except|finally|with|if|elif|else|for|while)\b.*:\s*(#.*)?")
_CONTINUATION: Final = re.compile(r"(except|finally|elif|else)\b|[)\]}]")


@lru_cache(maxsize=4)
def unsupported_in(page: Page, text: str) -> list[CodeError]:
    """All the unsupported Python in a text that the parser refuses, in the order of its lines.

    If there is any, the parser's own first mistake is included, unless it only follows from that.
    """
    own = next(_errors(page, text.split("\n"), 1), None)
    if own is None or len(text) > MAX_CHARACTERS:
        return []
    found = {(each.line, str(each)): each for each in _refusals(text.split("\n"))}
    refused = {line for line, _ in found}
    for error in _errors(page, dedent(text).split("\n"), _MAX_TRIES if found or _is_unsupported(own) else 0):
        key = error.line, str(error)
        is_vague = not _is_unsupported(error) or _NO_METHOD in str(error) or str(error) == advice.OTHER
        if (_is_unsupported(error) or key == (own.line, str(own))) and not (is_vague and error.line in refused):
            found.setdefault(key, error)
    return sorted(found.values(), key=lambda each: each.line)


def _refusals(lines: list[str]) -> list[CodeError]:
    """Lines with a syntax error are left out."""
    for _ in range(_MAX_PARTS):
        try:
            return list(refusals_in(statements_of("\n".join(lines))))
        except CodeError as error:
            at = min(error.line, len(lines)) - 1
            is_header = _depth(next(filter(str.strip, lines[at + 1 :]), "")) > _depth(lines[at])
            lines[at] = " " * _depth(lines[at]) + ("if 1:" if is_header else "pass")
    return []


def _errors(page: Page, lines: list[str], most: int) -> Iterator[CodeError]:
    """Parse a text up to `most` times, each time with one more refused statement made harmless.

    Any error after the first may be due to that, unless it is about unsupported Python.
    """
    tries = iter(range(most))

    def mistake(lines: list[str]) -> CodeError | None:
        if next(tries, None) is None:
            return None
        try:
            program_of("\n".join(lines), page.scored, page.public)
        except CodeError as error:
            return None if error.origin or error.line > len(lines) else error
        return None

    while error := mistake(lines):
        yield error
        at, refused, lines = error.line - 1, lines[error.line - 1], _without(lines, error.line - 1)
        if _is_unsupported(error) and refused.startswith(" "):
            others = ([*lines[:at], _with_part(lines[at], each), *lines[at + 1 :]] for each in _parts(refused))
            yield from filter(None, map(mistake, others))


def _parts(line: str) -> Iterator[str]:
    """The calls and operations in a line, each of which may be refused for a reason of its own."""
    for whole in (line.strip(), f"{line.strip()} pass"):
        with suppress(SyntaxError, ValueError, RecursionError):
            nodes = (each for each in ast.walk(ast.parse(whole)) if isinstance(each, ast.Call | ast.BinOp))
            yield from islice(map(ast.unparse, nodes), _MAX_PARTS)
            return


def _with_part(harmless: str, part: str) -> str:
    """A line that `_without` has left, with an expression put back into it."""
    if harmless.endswith("{}"):
        return harmless.removesuffix("{}") + part
    return f"{' ' * _depth(harmless)}if {part}:{'' if harmless.endswith(':') else ' pass'}"


def _is_unsupported(error: CodeError) -> bool:
    return any(each in str(error) for each in _ADVICE)


def _without(lines: list[str], at: int) -> list[str]:
    """The lines with a statement made harmless. It keeps its inner statements, and its variables."""
    line, depth = lines[at], _depth(lines[at])
    start, end = at, at + 1
    while start and lines[start - 1].lstrip().startswith("@"):
        start -= 1
    while end < len(lines) and _belongs(lines[end], depth):
        end += 1
    if depth and _BLOCK.fullmatch(line) and line != (neutral := f"{' ' * depth}if 1:"):
        inner = (neutral if _depth(e) == depth and _BLOCK.fullmatch(e) else e for e in lines[at:end])
        return [*lines[:at], *inner, *lines[end:]]
    assignment = _ASSIGNMENT.match(line)
    if (chain := _CHAIN.match(line)) and len(names := re.findall(r"\w+", chain[0])) > 1:
        harmless = " " * depth + "; ".join(f"{name} = {{}}" for name in names)
    elif assignment and line != (emptied := f"{assignment[0]} {{}}"):
        harmless = emptied
    else:
        harmless = f"{' ' * depth}pass" if depth else ""
    return [*lines[:start], *[""] * (at - start), harmless, *[""] * (end - at - 1), *lines[end:]]


def _depth(line: str) -> int:
    return len(line) - len(line.lstrip())


def _belongs(line: str, depth: int) -> bool:
    """Whether a line goes on with a statement that is indented so far."""
    code = line.partition("#")[0].strip()
    return not code or _depth(line) > depth or (_depth(line) == depth and bool(_CONTINUATION.match(code)))
