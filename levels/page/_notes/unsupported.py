"""Finds all the Python in a protocol that the language lacks. The parser stops at the first mistake."""

import ast
import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from itertools import islice
from typing import Final, cast

from engine.checker.parse import advice
from engine.checker.parse.program import program_of
from engine.checker.parse.syntax import CodeError
from levels.format.page.page import Page

_MAX_TRIES: Final = 60
_MAX_PARTS: Final = 6
_ADVICE: Final = (
    *advice.NAMES.values(),
    *advice.METHODS.values(),
    *advice.CONSTRUCTS.values(),
    advice.OTHER,
    "there are no classes",
    "there is no method",
    "give each name its value",
)
_ASSIGNMENT: Final = re.compile(r" *\w+ *(:[^=]*)?=(?!=)")
_CHAIN: Final = re.compile(r" *(\w+ *=(?!=) *)+")
_BLOCK: Final = re.compile(r" *(try|except|finally|with|if|elif|else|for|while)\b.*:\s*(#.*)?")
_CONTINUATION: Final = re.compile(r"(except|finally|elif|else)\b|[)\]}]")


def further_unsupported(page: Page, text: str, first: CodeError | None) -> list[CodeError]:
    """If the `first` mistake is unsupported Python, find the rest.

    Each refused statement is made harmless, and the text is parsed again. Other mistakes may be due to that.
    """
    if first is None or not _is_unsupported(first):
        return []
    tries, found = iter(range(_MAX_TRIES)), {(first.line, str(first)): first}

    def mistake(lines: list[str]) -> CodeError | None:
        if next(tries, None) is None:
            return None
        try:
            program_of("\n".join(lines), replace(page.scored, release=page.release), page.public)
        except CodeError as error:
            if error.origin or error.line > len(lines):
                return None
            if _is_unsupported(error):
                found.setdefault((error.line, str(error)), error)
            return error
        return None

    lines, error = text.split("\n"), cast(CodeError | None, first)
    while error:
        at, refused, lines = error.line - 1, lines[error.line - 1], _without(lines, error.line - 1)
        if _is_unsupported(error) and refused.startswith(" "):
            for part in _parts(refused):
                mistake([*lines[:at], _with_part(lines[at], part), *lines[at + 1 :]])
        error = mistake(lines)
    return sorted((each for each in found.values() if each is not first), key=lambda each: each.line)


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
