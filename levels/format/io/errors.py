"""Errors in a file, each with a position, a message and the source line."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from levels.format.io.files import Unreadable, read_bytes, reason, replace_bytes
from levels.format.io.sanitize import clean
from levels.format.io.text_encoding import Undecodable, decode

_WINDOW = 76
"""The maximum number of characters to show from a source line."""


@dataclass(frozen=True, slots=True)
class LevelError:
    """One error in a file.

    Attributes:
        file: the name of the file, as the caller gave it.
        line, column: the position, from 1; 0 if the error is about the whole file.
        message: one sentence without a full stop.
        source_line: the part of the line that is shown; "" if there is none.
        caret: the index in `source_line` of the character at `column`.
        level: the ID of the level that the file contains; "" if it has none.
    """

    file: str
    line: int
    column: int
    message: str
    source_line: str = ""
    caret: int = 0
    level: str = ""

    def __str__(self) -> str:
        """`file:line:column: message`, on one line."""
        if not self.file:
            return self.message
        place = f"{self.file}:{self.line}:{self.column}: " if self.line else f"{self.file}: "
        return place + self.message

    def as_object(self, error: str = "") -> dict[str, Any]:
        return error_object(
            self.message,
            file=self.file,
            line=self.line,
            column=self.column,
            level=self.level,
            error=error or str(self),
        )

    def shown(self) -> str:
        """The message, then the source line, then a caret under the column."""
        if not self.source_line.strip():
            return str(self)
        return f"{self}\n    {self.source_line}\n    {' ' * self.caret}^"


def error_object(
    message: str, *, file: str = "", line: int = 0, column: int = 0, level: str = "", error: str = ""
) -> dict[str, Any]:
    """The JSON object that every command prints for an error with `--json`.

    Args:
        file, line, column: the position; "" and 0 if unknown.
        level: the ID of the level that the error is about.
        error: the message as printed without `--json`. Earlier releases used this key.
    """
    place = {"file": clean(file), "line": line, "column": column, "message": message, "level": level}
    return {**place, "error": error or message}


class LevelErrors(Exception):
    """All errors in one or more files, sorted by line."""

    def __init__(self, errors: Iterable[LevelError]) -> None:
        self.errors: tuple[LevelError, ...] = tuple(errors)
        super().__init__(*self.errors)

    def __str__(self) -> str:
        return "\n".join(error.shown() for error in self.errors)


def whole_file_error(file: str, message: str) -> LevelError:
    return LevelError(clean(file), 0, 0, clean(message))


def error_at_line(file: str, source: str, line: int, column: int, message: str, level: str = "") -> LevelError:
    """An error at a column of the line `source`. The text of the line is sanitized."""
    start = max(0, column - 1 - _WINDOW // 2) if len(source) > _WINDOW else 0
    before = clean(source[start : column - 1])
    shown = before + clean(source[column - 1 : start + _WINDOW])
    return LevelError(clean(file), line, column, clean(message, 1_000), shown.rstrip(), len(before), level)


# Shortcuts for errors that concern a whole file or a whole line.


def file_error(file: str, message: str) -> LevelErrors:
    return LevelErrors([whole_file_error(file, message)])


def read_file(file: str, limit: int) -> bytes:
    """Like `read_bytes`, but raises `LevelErrors`."""
    try:
        return read_bytes(file, limit)
    except Unreadable as unreadable:
        raise file_error(file, str(unreadable)) from None


def decode_file(raw: bytes, file: str) -> str:
    """Like `decode`, but raises `LevelErrors`."""
    try:
        return decode(raw)
    except Undecodable as error:
        raise line_errors(file, {error.line: str(error)}) from None


def write_file(file: str | Path, content: bytes) -> None:
    """Replace a file atomically, or raise `LevelErrors`."""
    try:
        replace_bytes(Path(file), content)
    except OSError as error:
        raise file_error(str(file), f"cannot be written: {reason(error)}") from None


def line_errors(file: str, messages: Mapping[int, str]) -> LevelErrors:
    """The exception for these messages, which are given by line."""
    return LevelErrors([LevelError(clean(file), line, 1, messages[line]) for line in sorted(messages)])
