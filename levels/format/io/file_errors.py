"""Shortcuts for errors that concern a whole file or a whole line."""

from collections.abc import Mapping
from pathlib import Path

from levels.format.io.errors import LevelError, LevelErrors, whole_file_error
from levels.format.io.files import Unreadable, read_bytes, reason, replace_bytes
from levels.format.io.sanitize import clean


def file_error(file: str, message: str) -> LevelErrors:
    return LevelErrors([whole_file_error(file, message)])


def read_file(file: str, limit: int) -> bytes:
    """Like `read_bytes`, but raises `LevelErrors`."""
    try:
        return read_bytes(file, limit)
    except Unreadable as unreadable:
        raise file_error(file, str(unreadable)) from None


def write_file(file: str | Path, content: bytes) -> None:
    """Replace a file atomically, or raise `LevelErrors`."""
    try:
        replace_bytes(Path(file), content)
    except OSError as error:
        raise file_error(str(file), f"cannot be written: {reason(error)}") from None


def line_errors(file: str, messages: Mapping[int, str]) -> LevelErrors:
    """The exception for these messages, which are given by line."""
    return LevelErrors([LevelError(clean(file), line, 1, messages[line]) for line in sorted(messages)])
