"""Reads a TOML file with size and nesting limits, and records the positions of its keys and values.

All strings in the data are sanitized. This module does not depend on the level format.
"""

import math
import os
import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date, time
from typing import Any, Final

import tomli

from engine.util.grammar import plural
from levels.format.io.errors import (
    LevelError,
    LevelErrors,
    decode_file,
    error_at_line,
    file_error,
    read_file,
    whole_file_error,
)
from levels.format.io.problems import MAX_PROBLEMS, Problem
from levels.format.io.sanitize import clean
from levels.format.io.toml_positions import MAX_NESTING, Path, Place, Positions, locate
from levels.format.io.toml_syntax import GUESSES, UNREADABLE, RecoveryError, SyntaxProblem, explain_error, parse

BYTES: Final = 64 * 1024
MAX_LIST_LENGTH: Final = 256
MAX_STRING_LENGTH: Final = 4_000
_MAX_PROTOCOL_LENGTH: Final = 20_000
"""A page's solution may be as long as what a player can type."""
MAX_NUMBER: Final = 10**9
MAX_KEY_LENGTH: Final = 100
"""Limits: bytes per file, entries per list, characters per string, a number's magnitude, characters per key."""


_FIRST_TABLE: Final = re.compile(r"^[ \t]*\[", re.MULTILINE)
_ID: Final = re.compile(r"^[ \t]*id[ \t]*=[ \t]*\W?([a-z0-9]+(?:-[a-z0-9]+)*)", re.MULTILINE)


@dataclass(frozen=True, slots=True)
class Source:
    r"""A parsed file.

    Attributes:
        file: the name of the file, as the caller gave it.
        text: its whole text, with `\n` as line breaks.
        data: the parsed tables, with sanitized strings.
        problems: the values that exceed a limit. In `data` they are None.
        unreadable: the paths of values that were skipped because of a syntax error. In `data` they are None.
        syntax_problems: the syntax errors that were repaired in `data`, so that all errors are found at once.
    """

    file: str
    text: str
    data: dict[str, Any]
    positions: Positions
    problems: tuple[Problem, ...] = ()
    syntax_problems: tuple[SyntaxProblem, ...] = ()
    unreadable: tuple[Path, ...] = ()

    @property
    def level(self) -> str:
        return _level_in(self.text)

    def errors(self, faults: Iterable[Problem], more: int = 0) -> tuple[LevelError, ...]:
        """Convert problems to errors with line and column, in order. `more` counts those left out."""
        syntax = {problem.place: problem.message for problem in reversed(self.syntax_problems)}
        placed = []
        for problem in faults:
            where = self.positions.key if problem.key else self.positions.value
            place = where(problem.path)
            placed.append((place.line, place.column, problem.message))
            if syntax.get(place, "").startswith(GUESSES) and problem.expected != "word":
                # The guess was wrong: this key takes another type.
                del syntax[place]
        placed = sorted([*((place.line, place.column, text) for place, text in syntax.items()), *placed])
        lines = self.text.split("\n")
        errors = [
            error_at_line(self.file, lines[line - 1], line, column, message, self.level)
            for line, column, message in placed[:MAX_PROBLEMS]
        ]
        more += len(placed) - len(errors)
        if more:
            errors.append(whole_file_error(self.file, f"and {more:,} more {plural(more, 'error')}"))
        return tuple(errors)


def read_source(path: str | os.PathLike[str]) -> Source:
    """Read and parse a file. Raises `LevelErrors` if it is unreadable, too large or not valid TOML."""
    file = os.fspath(path)
    return source_of(read_file(file, BYTES), file)


def source_of(raw: bytes | str, file: str, *, dates: bool = False) -> Source:
    """Parse a file's content, or raise `LevelErrors`. `file` is the name used in messages.

    Dates and times are rejected unless `dates` is true, which converts them to ISO 8601 strings.
    """
    text = _text(raw, file)
    if text.lstrip().startswith("{"):
        message = "this is JSON, not a level or scenario; open a saved game with `strategikon replay`"
        raise file_error(file, message)
    lines = text.split("\n")

    def refuse(place: Place, message: str) -> LevelErrors:
        return LevelErrors([_error_at(file, lines, SyntaxProblem(place, message))])

    positions = locate(text)
    if positions.deep is not None:
        raise refuse(positions.deep, f"the nesting is too deep: at most {MAX_NESTING} levels are allowed")
    syntax: tuple[SyntaxProblem, ...] = ()
    try:
        data = tomli.loads(text)
    except tomli.TOMLDecodeError:
        try:
            data, recovered = parse(text)
        except RecoveryError as error:
            raise LevelErrors(_error_at(file, lines, each) for each in _syntax_problems(error)) from None
        syntax = tuple(recovered.problems)
        positions = recovered.positions(locate(recovered.text))
    except ValueError, RecursionError:
        # Excessive nesting was rejected above, so this is a number with thousands of digits.
        raise file_error(file, f"contains a number beyond {MAX_NUMBER:,}") from None
    problems: list[Problem] = []
    if dates:
        data = _with_dates_as_text(data)
    data = _within_limits(data, problems)
    over_limit = tuple(problem for problem in problems if problem.message != UNREADABLE)
    unreadable = tuple(problem.path for problem in problems if problem.message == UNREADABLE)
    return Source(file, text, data, positions, over_limit, syntax, unreadable)


def _error_at(file: str, lines: list[str], problem: SyntaxProblem) -> LevelError:
    source = lines[problem.place.line - 1] if problem.place.line <= len(lines) else ""
    level = _level_in("\n".join(lines))
    return error_at_line(file, source, problem.place.line, problem.place.column, problem.message, level)


def _level_in(text: str) -> str:
    """The level's ID, from above the first table, even if the file cannot be parsed."""
    head = _FIRST_TABLE.search(text)
    found = _ID.search(text, 0, head.start() if head else len(text))
    return found[1] if found else ""


def _syntax_problems(error: RecoveryError) -> list[SyntaxProblem]:
    """The syntax errors that were repaired, and the one that could not be."""
    place, message = explain_error(error.mended.text, error.error)
    syntax = {*error.mended.problems, SyntaxProblem(error.mended.original(place), message)}
    return sorted(syntax, key=_order)


def _order(problem: SyntaxProblem) -> tuple[int, int]:
    return problem.place.line, problem.place.column


def _text(raw: bytes | str, file: str) -> str:
    if len(raw) > BYTES:
        raise file_error(file, f"is larger than {BYTES // 1024} KiB")
    text = (raw if isinstance(raw, str) else decode_file(raw, file)).replace("\r\n", "\n").replace("\r", "\n")
    if "\0" in text:
        at = text.index("\0")
        line, start = text.count("\n", 0, at) + 1, text.rfind("\n", 0, at) + 1
        message = "this is not a text file: it contains a NUL byte"
        raise LevelErrors([error_at_line(file, text[start:at], line, at - start + 1, message)])
    return text


def _within_limits(value: Any, problems: list[Problem], path: Path = ()) -> Any:
    """Sanitize a value's strings. Anything over a limit becomes None and is added to `problems`."""
    if isinstance(value, dict):
        return dict(_entries(value, problems, path))
    if isinstance(value, list):
        if len(value) > MAX_LIST_LENGTH:
            problems.append(
                Problem(path, f"this list has {len(value):,} entries: at most {MAX_LIST_LENGTH} are allowed")
            )
            return None
        return [_within_limits(item, problems, (*path, i)) for i, item in enumerate(value)]
    if value == UNREADABLE:
        problems.append(Problem(path, UNREADABLE))
        return None
    if isinstance(value, str):
        is_code = path[::2] == ("protocol", "text") or path in (("page", "starter"), ("attack", "solution"))
        limit = _MAX_PROTOCOL_LENGTH if is_code else MAX_STRING_LENGTH
        if len(value) > limit:
            problems.append(
                Problem(path, f"this text has {len(value):,} characters: at most {limit:,} are allowed")
            )
            return None
        return clean(value, limit, lines=True)
    if isinstance(value, bool):
        return value
    if isinstance(value, float):
        if not math.isfinite(value):
            problems.append(Problem(path, "“nan” and “inf” are not allowed"))
            return None
        return value
    if isinstance(value, int):
        if abs(value) > MAX_NUMBER:
            problems.append(Problem(path, f"numbers beyond {MAX_NUMBER:,} are not allowed"))
            return None
        return value
    problems.append(Problem(path, "a date or time is not allowed here"))
    return None


def _with_dates_as_text(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _with_dates_as_text(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_with_dates_as_text(item) for item in value]
    return value.isoformat() if isinstance(value, date | time) else value


def _entries(table: dict[str, Any], problems: list[Problem], path: Path) -> Iterator[tuple[str, Any]]:
    for key, value in table.items():
        if len(key) > MAX_KEY_LENGTH:
            problems.append(
                Problem(
                    (*path, key),
                    f"this key has {len(key):,} characters: at most {MAX_KEY_LENGTH} are allowed",
                    True,
                )
            )
        else:
            yield key, _within_limits(value, problems, (*path, key))
