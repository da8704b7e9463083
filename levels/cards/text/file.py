"""Reads a player's file, and splits it into its night and its sections."""

import re
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from engine.language.parse.advice import straightened
from engine.language.parse.syntax import CodeError, IndentError
from levels.format.io.errors import LevelErrors, error_at_line, file_error, read_file
from levels.format.io.text_encoding import decode_lossy
from levels.format.level import Level
from levels.format.orders.night import Night
from levels.format.orders.stages import nights_of

MAX_BYTES: Final = 100_000

_NIGHT: Final = re.compile(r"night\s*=\s*([0-9]{1,4})\s*(#.*)?")
_HEADING: Final = re.compile(r"([\w-]+)\s*,\s*(?:memory|on\s+(\w+)\s*(?:\(([\w\s,]*)\))?)\s*:\s*(#.*)?")
_INDENT: Final = re.compile(r"\s*")
_COLOUR_CODE: Final = re.compile(r"\x1b\[[0-9;]*[mK]")


class FileSection(NamedTuple):
    """A heading, and the numbers of the lines below it. `event` is None for a role's memory."""

    line: int
    role: str
    event: str | None
    fields: tuple[str, ...] | None
    body: range


@dataclass(frozen=True)
class OrdersText:
    """The text of a player's file.

    `lines` are indented with spaces only, and `margins` as in the file. Its methods raise `LevelErrors`.
    """

    name: str
    lines: tuple[str, ...]
    margins: tuple[str, ...] = field(default=(), compare=False)

    def message_for(self, error: CodeError, line: int) -> str:
        """An error's message, with a note if it is about indentation that mixes tabs and spaces.

        An editor with wider tabs shows nothing wrong in that case.
        """
        if not isinstance(error, IndentError):
            return str(error)
        heading = max((at for at in self._unindented() if at < line), default=1)
        used = "".join(
            margin for at, margin in enumerate(self.margins[:line], 1) if at >= heading and self.code(at)
        )
        if "\t" in used and " " in used:
            return f"{error} (tabs and spaces are mixed here, and each tab is 4 spaces wide)"
        return str(error)

    def error(self, line: int, message: str) -> LevelErrors:
        line = max(1, min(line, len(self.lines)))
        text = self.lines[line - 1]
        return LevelErrors([error_at_line(self.name, text, line, len(text) - len(text.lstrip()) + 1, message)])

    def code(self, line: int) -> str:
        """The text of the line with this number; "" if it is blank or a comment."""
        text = straightened(self.lines[line - 1])
        return "" if text.lstrip().startswith("#") else text

    def _unindented(self) -> list[int]:
        """The lines that end a section. A closing bracket belongs to the line above."""
        return [at for at in range(1, len(self.lines) + 1) if self.code(at)[:1] not in " )]}"]

    def night(self) -> tuple[int, int] | None:
        """The line that names the night, and the night's number."""
        found = [(at, int(each[1])) for at in self._unindented() if (each := _NIGHT.fullmatch(self.code(at)))]
        if found[1:]:
            raise self.error(found[1][0], f"line {found[0][0]} already names the night: delete one of the two")
        return found[0] if found else None

    def sections(self, example: str) -> list[FileSection]:
        """Split the file at its headings. `example` is a valid heading, for error messages."""
        starts, sections = [0, *self._unindented()], []
        for start, end in zip(starts, [*starts[1:], len(self.lines) + 1], strict=True):
            text, body = self.code(start) if start else "", range(start + 1, end)
            if heading := _HEADING.fullmatch(text):
                fields = None if heading[3] is None else tuple(heading[3].replace(",", " ").split())
                sections.append(FileSection(start, heading[1], heading[2], fields, body))
            elif re.match(r"night\b", text) and not _NIGHT.fullmatch(text):
                raise self.error(start, "give the night's number, as in: night = 1")
            elif text and not _NIGHT.fullmatch(text):
                raise self.error(start, f"indent this line if it is code, or write a heading like “{example}”")
            elif stray := next(filter(self.code, body), None):
                raise self.error(stray, f"this needs an unindented heading above it, such as “{example}”")
        if not sections:
            raise file_error(self.name, f"there are no orders in this file: begin with “{example}”")
        return sections


def read_text(file: str) -> OrdersText:
    """Read a player's file. Raises `LevelErrors` if it is unreadable, too large, empty or not plain text."""
    raw = read_file(file, MAX_BYTES)
    if len(raw) > MAX_BYTES:
        raise file_error(file, f"orders may have at most {MAX_BYTES:,} bytes: shorten this file")
    text = decode_lossy(raw)
    if "\0" in text or text.startswith("{\\rtf"):
        raise file_error(file, "this is not plain text: save it as a text file in UTF-8")
    if not text.strip():
        raise file_error(file, "this file is empty: write your code in it, and save it")
    return text_of(text, file)


def text_of(text: str, name: str) -> OrdersText:
    """Split a text into lines, and normalise their whitespace.

    A tab counts as four spaces, and a no-break space as one. A terminal's colour codes are dropped.
    """
    lines = re.split(r"\r\n|\r|\n", _COLOUR_CODE.sub("", text).replace("\N{NO-BREAK SPACE}", " "))
    spaced = (_INDENT.sub(lambda found: " " * len(found[0].expandtabs(4)), line, count=1) for line in lines)
    margins = tuple(line.removesuffix(line.lstrip()) for line in lines)
    return OrdersText(name, tuple(line.rstrip() for line in spaced), margins)


# Chooses the night that a file is for. Nights that the player wins by attacking take no orders.


def writable(level: Level) -> list[Night]:
    """The nights for which the player writes orders. Raises `LevelErrors` if there is none."""
    if nights := [night for night in nights_of(level) if not night.attack_wins]:
        return nights
    raise file_error("", f"{level.id} has no night that is won by writing orders")


def night_of(level: Level, number: int | None) -> Night:
    """The night with this number, which must take orders.

    The default is the last that orders can win, if possible with several open blocks. Raises `LevelErrors`.
    """
    nights = writable(level)
    if number is None:
        return max(nights, key=lambda night: (not night.impossible, len(night.open) > 1, night.number))
    if found := next((night for night in nights if night.number == number), None):
        return found
    why = "is won by attacking" if 1 <= number <= len(level.stages) else "does not exist"
    numbers = ", ".join(str(night.number) for night in nights)
    raise file_error("", f"night {number} of {level.id} {why}: choose one of {numbers}")


def nearest(level: Level, night: Night) -> Night:
    """This night if it takes orders, or else the last one before it that does. Raises `LevelErrors`."""
    nights = writable(level)
    return next((each for each in reversed(nights) if each.number <= night.number), nights[0])
