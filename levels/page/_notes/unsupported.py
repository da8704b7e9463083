"""Finds all the Python in a protocol that the language lacks. The parser stops at the first mistake."""

import re
from dataclasses import replace
from typing import Final

from engine.checker.parse import advice
from engine.checker.parse.program import program_of
from engine.checker.parse.syntax import CodeError
from levels.format.page.page import Page

_MAX_TRIES: Final = 30
_ADVICE: Final = (
    *advice.NAMES.values(),
    *advice.METHODS.values(),
    *advice.CONSTRUCTS.values(),
    advice.OTHER,
    "there are no classes",
    "there is no method",
)
_ASSIGNMENT: Final = re.compile(r" *\w+ *(:[^=]*)?=(?!=)")
_CONTINUATION: Final = re.compile(r"(except|finally|elif|else)\b|[)\]}]")


def further_unsupported(page: Page, text: str, first: CodeError | None) -> list[CodeError]:
    """If the `first` mistake is unsupported Python, find the rest.

    Each refused statement is taken out, and the text is parsed again. Other mistakes may be due to that.
    """
    if first is None or not _is_unsupported(first):
        return []
    lines, error, found = text.split("\n"), first, dict[int, CodeError]()
    for _ in range(_MAX_TRIES):
        lines = _without(lines, error.line - 1)
        try:
            program_of("\n".join(lines), replace(page.scored, release=page.release), page.public)
            break
        except CodeError as following:
            error = following
        if error.origin or error.line > len(lines):
            break
        if _is_unsupported(error) and error.line != first.line:
            found.setdefault(error.line, error)
    return [found[line] for line in sorted(found)]


def _is_unsupported(error: CodeError) -> bool:
    return any(each in str(error) for each in _ADVICE)


def _without(lines: list[str], at: int) -> list[str]:
    """The lines with a statement made harmless. It still assigns, so that its variable stays known."""
    line, depth = lines[at], _depth(lines[at])
    start, end = at, at + 1
    while start and lines[start - 1].lstrip().startswith("@"):
        start -= 1
    while end < len(lines) and _belongs(lines[end], depth):
        end += 1
    assignment = _ASSIGNMENT.match(line)
    if assignment and line != (emptied := f"{assignment[0]} {{}}"):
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
