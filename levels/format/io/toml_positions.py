"""Finds the line and column of every key and value in a TOML text, for error messages.

`tomli` does the parsing. This scanner makes one pass over the text and stops at the first syntax error. It also
finds duplicate keys, and nesting that would be too deep for the recursion in tomli.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Final

Path = tuple[str | int, ...]

MAX_NESTING: Final = 10
"""The deepest nesting of tables and arrays that is allowed."""


@dataclass(frozen=True, slots=True)
class Place:
    """A line and a column, both from 1, in characters."""

    line: int
    column: int


@dataclass(frozen=True, slots=True)
class Positions:
    """The positions of the keys and values in a text.

    Attributes:
        keys: path -> the place of its key. In a header this is the part of the name that belongs to the path.
        values: path -> the place where its value starts. For a table this is its name in the header.
        twice: duplicate keys, in order: (place, path, place of the first one).
        deep: the first place where the nesting is deeper than `MAX_NESTING`, or None.
        stopped: the place of the first syntax error, or None. For an unclosed string this is its start.
    """

    keys: dict[Path, Place] = field(default_factory=dict)
    values: dict[Path, Place] = field(default_factory=dict)
    twice: list[tuple[Place, Path, Place]] = field(default_factory=list)
    deep: Place | None = None
    stopped: Place | None = None

    def key(self, path: Path) -> Place:
        """The place of the key at this path, or of its nearest parent."""
        return self._nearest(path, self.keys, self.values)

    def value(self, path: Path) -> Place:
        """The place where the value at this path starts, or its nearest parent."""
        return self._nearest(path, self.values, self.keys)

    @staticmethod
    def _nearest(path: Path, first: dict[Path, Place], second: dict[Path, Place]) -> Place:
        for length in range(len(path), 0, -1):
            place = first.get(path[:length]) or second.get(path[:length])
            if place is not None:
                return place
        return Place(1, 1)


@lru_cache(maxsize=256)
def locate(text: str) -> Positions:
    """The positions in a TOML text, up to the first error. This never raises.

    Cached, because a course reads the same levels in every assignment. Do not modify the result.
    """
    scanner = _Scanner(text)
    try:
        scanner.document()
    except _TooDeep as deep:
        return Positions(scanner.keys, scanner.values, scanner.twice, deep=scanner.place(deep.args[0]))
    except _Stop:
        stopped = scanner.place(scanner.at)
        return Positions(scanner.keys, scanner.values, scanner.twice, stopped=stopped)
    return Positions(scanner.keys, scanner.values, scanner.twice)


class _Stop(Exception):
    """A syntax error at the current position."""


class _TooDeep(Exception):
    """The nesting is too deep at the offset in `args[0]`."""


_BLANK: Final = re.compile(r"[ \t]*")
_BLANKS_AND_COMMENTS: Final = re.compile(r"(?:[ \t\n]++|#[^\n]*)*")
_REST_OF_LINE: Final = re.compile(r"[ \t]*(?:#[^\n]*)?(?:\n|\Z)")
_BARE: Final = re.compile(r"[A-Za-z0-9_-]+")
_BASIC: Final = re.compile(r'"((?:[^"\\\n]++|\\.)*)"')
_LITERAL: Final = re.compile(r"'([^'\n]*)'")
# A closing delimiter takes up to two more quotes, which belong to the string.
_LONG_BASIC: Final = re.compile(r'"""(?:[^"\\]++|\\.|"(?!""))*"{3,5}', re.DOTALL)
_LONG_LITERAL: Final = re.compile(r"'''(?:[^']++|'(?!''))*'{3,5}", re.DOTALL)
_SCALAR: Final = re.compile(r"[^,\]}#\n]+")
_ESCAPE: Final = re.compile(r"\\(?:u([0-9A-Fa-f]{4})|U([0-9A-Fa-f]{8})|x([0-9A-Fa-f]{2})|(.))")
_SIMPLE_ESCAPES: Final = {"b": "\b", "t": "\t", "n": "\n", "f": "\f", "r": "\r", "e": "\x1b"}


class _Scanner:
    """Scans a text once. The limit on nesting also limits the recursion."""

    def __init__(self, text: str) -> None:
        self.text = text
        self.at = 0
        self.keys: dict[Path, Place] = {}
        self.values: dict[Path, Place] = {}
        self.twice: list[tuple[Place, Path, Place]] = []
        self._arrays: dict[Path, int] = {}
        """Path of an array of tables -> the number of its tables so far."""
        self._headers: dict[Path, Place] = {}
        self._line = 1
        self._line_start = 0
        self._counted = 0

    def place(self, at: int) -> Place:
        """The place of an offset. This is fast if successive calls pass increasing offsets."""
        if at < self._counted:
            self._line, self._line_start, self._counted = 1, 0, 0
        breaks = self.text.count("\n", self._counted, at)
        if breaks:
            self._line += breaks
            self._line_start = self.text.rfind("\n", self._counted, at) + 1
        self._counted = at
        return Place(self._line, at - self._line_start + 1)

    def document(self) -> None:
        table: Path = ()
        while True:
            self._skip(_BLANKS_AND_COMMENTS)
            if self.at >= len(self.text):
                return
            if self.text.startswith("[[", self.at):
                table = self._header(2)
            elif self.text[self.at] == "[":
                table = self._header(1)
            else:
                self._pair(table, len(table))
            if not self._skip(_REST_OF_LINE):
                raise _Stop

    def _header(self, brackets: int) -> Path:
        self.at += brackets
        parts = list(self._dotted(0))
        self._expect("]" * brackets)
        path: Path = ()
        for i, (name, at) in enumerate(parts):
            path = (*path, name)
            last = i == len(parts) - 1
            place = self.place(at)
            if last and brackets == 2:
                count = self._arrays.get(path, 0)
                self.keys.setdefault(path, place)
                self.values.setdefault(path, place)
                self._arrays[path] = count + 1
                path = (*path, count)
                self.keys[path] = self.values[path] = place
            else:
                self.keys.setdefault(path, place)
                self.values.setdefault(path, place)
                if path in self._arrays:
                    path = (*path, self._arrays[path] - 1)
            if len(path) > MAX_NESTING:
                raise _TooDeep(at)
        if path in self._headers:
            self.twice.append((self.place(parts[-1][1]), path, self._headers[path]))
        self._headers.setdefault(path, self.keys[path])
        return path

    def _pair(self, table: Path, depth: int) -> None:
        """Scan `key = value` in a table at nesting depth `depth`."""
        path = table
        parts = list(self._dotted(depth))
        places = [self.place(at) for _, at in parts]
        for i, ((name, _), place) in enumerate(zip(parts, places, strict=True)):
            path = (*path, name)
            if i == len(parts) - 1 and path in self.keys:
                self.twice.append((place, path, self.keys[path]))
            self.keys.setdefault(path, place)
            if i < len(parts) - 1:
                self.values.setdefault(path, place)
        self._expect("=")
        self._skip(_BLANK)
        self._value(path, depth + len(parts) - 1)

    def _dotted(self, depth: int) -> Iterator[tuple[str, int]]:
        """The parts of a dotted key, with their offsets."""
        while True:
            self._skip(_BLANK)
            start = self.at
            if depth > MAX_NESTING:
                raise _TooDeep(start)
            yield self._name(), start
            depth += 1
            self._skip(_BLANK)
            if not self.text.startswith(".", self.at):
                return
            self.at += 1

    def _name(self) -> str:
        for pattern, escaped in ((_BARE, False), (_BASIC, True), (_LITERAL, False)):
            found = pattern.match(self.text, self.at)
            if found:
                self.at = found.end()
                name = found[found.lastindex or 0]
                return _ESCAPE.sub(_unescaped, name) if escaped else name
        raise _Stop

    def _value(self, path: Path, depth: int) -> None:
        start = self.at
        self.values.setdefault(path, self.place(start))
        first = self.text[start : start + 1]
        if first in ("[", "{") and depth + 1 > MAX_NESTING:
            raise _TooDeep(start)
        if first == "[":
            self._array(path, depth + 1)
        elif first == "{":
            self._inline_table(path, depth + 1)
        elif not any(self._skip(pattern) for pattern in _patterns(self.text, start)):
            raise _Stop

    def _array(self, path: Path, depth: int) -> None:
        self.at += 1
        count = 0
        while True:
            self._skip(_BLANKS_AND_COMMENTS)
            if self._take("]"):
                return
            self._value((*path, count), depth)
            self.keys[(*path, count)] = self.values[(*path, count)]
            count += 1
            self._skip(_BLANKS_AND_COMMENTS)
            if not self._take(","):
                self._expect("]")
                return

    def _inline_table(self, path: Path, depth: int) -> None:
        # TOML 1.1 allows line breaks and a trailing comma here, and tomli accepts them.
        self.at += 1
        while True:
            self._skip(_BLANKS_AND_COMMENTS)
            if self._take("}"):
                return
            self._pair(path, depth)
            self._skip(_BLANKS_AND_COMMENTS)
            if not self._take(","):
                self._expect("}")
                return

    def _skip(self, pattern: re.Pattern[str]) -> bool:
        found = pattern.match(self.text, self.at)
        if found is None:
            return False
        self.at = found.end()
        return True

    def _take(self, character: str) -> bool:
        if not self.text.startswith(character, self.at):
            return False
        self.at += len(character)
        return True

    def _expect(self, characters: str) -> None:
        self._skip(_BLANK)
        if not self._take(characters):
            raise _Stop


def _patterns(text: str, at: int) -> tuple[re.Pattern[str], ...]:
    if text.startswith('"""', at):
        return (_LONG_BASIC,)
    if text.startswith("'''", at):
        return (_LONG_LITERAL,)
    return {'"': (_BASIC,), "'": (_LITERAL,)}.get(text[at : at + 1], (_SCALAR,))


def _unescaped(found: re.Match[str]) -> str:
    code = found[1] or found[2] or found[3]
    if code:
        number = int(code, 16)
        return chr(number) if number <= 0x10FFFF else "\N{REPLACEMENT CHARACTER}"
    return _SIMPLE_ESCAPES.get(found[4], found[4])
