"""Explains common TOML syntax errors, and repairs them in memory so that later errors are found too.

`tomli` stops at the first syntax error. For each known mistake, this module says what to write instead and
repairs it in a copy of the text. The file itself is never changed.
"""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any, Final

import tomli

from levels.format.io.toml_positions import Place, Positions, locate

OPEN: Final = 'the closing quotation mark is missing; multi-line text goes between """ and """'
MAX_QUOTED: Final = 50
"""Longer text is not quoted in a message."""

UNREADABLE: Final = "\ue000unreadable\ue000"
"""Replaces a value with a syntax error. Strings are sanitized, so no real one can equal it."""

GUESSES: Final = ("text needs quotation marks", "write true", "write false")
"""Prefixes of the messages that guess which type of value was meant."""

MAX_PROBLEMS: Final = 100
"""The maximum number of syntax errors to look for in a file. Each takes another pass over the text."""

_QUOTES: Final = "“”„‟«»‘’‚‛‹›`´"
_CURLY: Final = re.compile(rf"[{_QUOTES}]([^{_QUOTES}\"\\\n]*)[{_QUOTES}\"]")
_HALF_CURLY: Final = re.compile(rf"\"([^{_QUOTES}\"\\\n]*)[{_QUOTES}](?=[ \t]*(?:[,\]}}#\n]|\Z))")
_WORDS: Final = re.compile(r"[^\W\d][\w-]*(?: +[^\W\d][\w-]*)*(?=[ \t]*(?:[,;\]}#\n]|\Z))")
_BOOLEANS: Final = {
    "true": "true",
    "yes": "true",
    "on": "true",
    "false": "false",
    "no": "false",
    "off": "false",
}
_NUMBER: Final = re.compile(r"(?:0|[1-9][0-9]*)\Z")
_INVISIBLE: Final = "\u00a0\u2007\u202f\u3000\u200b\ufeff"
"""Special spaces that come with text copied from web pages and documents."""
_PAIR: Final = re.compile(r"[\w.\"'-]+[ \t]*=")
_HEADER: Final = re.compile(r"\[\[?[A-Za-z][\w.-]*\]")
_ENDS: Final = re.compile(r"([,;])[ \t]*(?:#[^\n]*)?(?:\n|\Z)")
_STATEMENT: Final = re.compile(
    r"""^[ \t]*(?:[\w."'-]+[ \t]*=|\[\[?[ \t]*[A-Za-z][\w."':-]*[ \t]*\])""", re.MULTILINE
)
"""The start of a statement: a key and “=”, or a [table]."""
_KEY: Final = re.compile(r"""[ \t]*((?:[\w-]+|"[^"\n]+")(?:\.(?:[\w-]+|"[^"\n]+"))*)[ \t]*(=?)[ \t]*""")
_END: Final = re.compile(r"[ \t]*(?:#[^\n]*)?(?:\n|\Z)")
_VALUE: Final = re.compile(r"[\"'\[{+\d-]|true\b|false\b")
_NO_BRACKET: Final = re.compile(r"[ \t]*([A-Za-z][\w.\":-]*)(\]\]?)[ \t]*(?:#[^\n]*)?(?:\n|\Z)")
_FENCE: Final = re.compile(r"[ \t]*(?:```|~~~)[^\n]*")
_OUTSIDE_STRINGS: Final = ("invalid statement", "invalid value", "invalid initial", "expected", "unclosed")
_COMMENT: Final = re.compile(r"(//).*|(/\*)[\s\S]*?\*/|(<!--)[\s\S]*?-->")
_COMMENT_LINE: Final = re.compile(r"[ \t]*(;|%|--).*")
_SENTENCE: Final = re.compile(r"[^\W\d][^\n#\"]*[^\s#\"](?=[ \t]*(?:#|\n|\Z))")
_KEY_BEFORE: Final = re.compile(r"[ \t]*[\w.-]+[ \t]*=[ \t]*\Z")
_ZERO: Final = re.compile(r"(?<![\w.])0[0-9]+(?![\w.])")
_DECIMAL_COMMA: Final = re.compile(rf",[0-9]+{_END.pattern}")
_QUOTES_INSIDE: Final = re.compile(
    r'[ \t]*[\w.-]+[ \t]*=[ \t]*"([^\n\\]*"[^\n\\]*)"[ \t]*(?:#[^\n"]*)?(?:\n|\Z)'
)
_SECOND_KEY: Final = re.compile(r'"[ \t]*[\w.-]+[ \t]*=')
"""A second key after a string: two statements on one line."""
_ITEM: Final = re.compile(rf"[\w\"'\[{{+{_QUOTES}-]")


@dataclass(frozen=True, slots=True)
class SyntaxProblem:
    """A syntax error with its place in the file, and what to write instead."""

    place: Place
    message: str


@dataclass(slots=True)
class RecoveredText:
    """TOML text with its syntax errors repaired. `problems` have positions in the original text."""

    text: str
    problems: list[SyntaxProblem] = field(default_factory=list)
    _moved: list[tuple[int, int, int]] = field(default_factory=list)
    """(line, column in the repaired line, number of characters inserted there), in the order of the changes."""

    def original(self, place: Place) -> Place:
        """Map a position in the repaired text back to the original."""
        column = place.column
        for line, at, more in reversed(self._moved):
            if line == place.line and column > at:
                column = max(at, column - more)
        return Place(place.line, column)

    def positions(self, found: Positions) -> Positions:
        if not self._moved:
            return found
        keys, values = (
            {path: self.original(place) for path, place in places.items()}
            for places in (found.keys, found.values)
        )
        return Positions(keys, values, found.twice, found.deep, found.stopped)

    def repair(self, error: tomli.TOMLDecodeError) -> bool:
        """Repair the cause of an error. Returns False if it is not a known mistake."""
        at = min(len(self.text), error.pos)
        for start, end, replacement, message in _repairs(self.text, at, error.msg):
            place = self._place(start)
            self.problems.append(SyntaxProblem(self.original(place), message))
            self.text = self.text[:start] + replacement + self.text[end:]
            if len(replacement) != end - start:
                self._moved.append((place.line, place.column, len(replacement) - (end - start)))
            return True
        return False

    def skip(self, error: tomli.TOMLDecodeError) -> bool:
        """Replace a value that cannot be parsed with `UNREADABLE`, to find the errors after it.

        Returns False if it is not clear where the statement begins or ends.
        """
        place, message = explain_error(self.text, error)
        at = self._offset(place)
        begins = [found.start() for found in _STATEMENT.finditer(self.text)]
        line = self.text.rfind("\n", 0, at) + 1
        if self.text[line:].lstrip(" \t").startswith("[") and not error.msg.startswith(
            ("Invalid value", "Unclosed")
        ):
            # After a broken header all keys would seem to belong to the table before it.
            return False
        if self.text[line:at].strip(" \t") == "" and line in begins:
            # An unclosed bracket was noticed only at the next statement.
            line = max((begin for begin in begins if begin < line), default=-1)
        elif line not in begins and "statement" not in error.msg and "'='" not in error.msg:
            line = max((begin for begin in begins if begin < line), default=-1)
        key = _KEY.match(self.text, line) if line >= 0 else None
        if key is None or self.text.startswith(('"""', "'''"), key.end()):
            return False
        end = min((begin for begin in begins if begin > line and begin >= at), default=len(self.text))
        problem = SyntaxProblem(self.original(place), message)
        is_twice = _repeats_key(locate(self.text), error)
        if is_twice or problem in self.problems or _starts_multiline(self.text, place):
            return False
        self.problems.append(problem)
        breaks = "\n" * self.text.count("\n", key.end(), end)
        self.text = f"{self.text[:line]}{key[1]} = '{UNREADABLE}'{breaks}{self.text[end:]}"
        return True

    def _offset(self, place: Place) -> int:
        lines = self.text.split("\n")
        return min(len(self.text), sum(map(len, lines[: place.line - 1])) + place.line + place.column - 2)

    def _place(self, at: int) -> Place:
        return Place(self.text.count("\n", 0, at) + 1, at - self.text.rfind("\n", 0, at))


def parse(text: str) -> tuple[dict[str, Any], RecoveredText]:
    """Parse TOML, repairing known mistakes. Raises `RecoveryError` for any other."""
    recovered = RecoveredText(text)
    while True:
        try:
            return tomli.loads(recovered.text), recovered
        except tomli.TOMLDecodeError as error:
            if len(recovered.problems) >= MAX_PROBLEMS or not (
                recovered.repair(error) or recovered.skip(error)
            ):
                raise RecoveryError(error, recovered) from None


class RecoveryError(Exception):
    """A syntax error that could not be repaired, with the text as repaired so far."""

    def __init__(self, error: tomli.TOMLDecodeError, mended: RecoveredText) -> None:
        super().__init__(error.msg)
        self.error, self.mended = error, mended


def _starts_multiline(text: str, place: Place) -> bool:
    """Whether a multi-line string starts here. If it is unclosed, it takes in the rest of the file."""
    line = text.split("\n")[place.line - 1]
    return line.startswith(('"""', "'''"), place.column - 1)


def _repeats_key(positions: Positions, error: tomli.TOMLDecodeError) -> bool:
    return bool(positions.twice) and not error.msg.startswith("Expected")


def explain_error(text: str, error: tomli.TOMLDecodeError) -> tuple[Place, str]:
    """Where an error is, and what is wrong there."""
    positions = locate(text)
    if _repeats_key(positions, error):
        place, path, first = positions.twice[0]
        return place, f"“{path[-1]}” is given twice, first on line {first.line}"
    if positions.stopped is not None and error.msg in _OPEN_STRING:
        return positions.stopped, OPEN
    return Place(error.lineno, error.colno), readable_message(text, error)


_OPEN_STRING: Final = (
    'Expected "\'"',
    "Expected \"'''\"",
    "Unterminated string",
    "Illegal character '\\n'",
    "Found invalid character '\\n'",
)


def readable_message(text: str, error: tomli.TOMLDecodeError) -> str:
    """A readable version of tomli's message, for an error that is not a known mistake."""
    parser_message, next_ = error.msg.lower(), text[error.pos : error.pos + 1]
    if parser_message.startswith("invalid value") and next_ in ("", "\n", "#"):
        return "the value is missing after “=”"
    found = next(
        (replacement for begin, replacement in _PLAIN.items() if parser_message.startswith(begin)), None
    )
    return found or parser_message.rstrip(".")


_PLAIN: Final = {
    "invalid value": "this is not a value: text needs quotation marks",
    "invalid initial character": "expected a key: letters, digits, - and _, or quoted text",
    "invalid statement": "a line must begin with a key, a [table] or a # comment",
    "unclosed array": "the list before this is not closed: “]” is missing",
    "unclosed inline table": "the table before this is not closed: “}” is missing",
    "expected '='": "“=” is missing after this key",
    "expected ']'": "“]” is missing here",
    "expected ']]'": "“]]” is missing here",
    "expected newline": "unexpected text: a line can have only one key and value",
    "invalid hex value": "double each backslash, or use single quotation marks",
    "unescaped '\\'": "double each backslash, or use single quotation marks",
}


def _repairs(text: str, at: int, parser_message: str) -> Iterator[tuple[int, int, str, str]]:
    """The known mistake at an offset, as (start, end, replacement, message)."""
    parser_message = parser_message.lower()
    if fence := _FENCE.match(text, text.rfind("\n", 0, at) + 1):
        message = "this line is left over from copying and pasting: delete it"
        yield fence.start(), fence.end(), "", message
    elif parser_message.startswith(_OUTSIDE_STRINGS) and (comment := _foreign_comment(text, at)):
        blank = re.sub(r".", " ", comment[0])
        yield *comment.span(), blank, f"“{comment[comment.lastindex or 0]}” does not start a comment: use #"
    elif text[at : at + 1] and text[at] in _INVISIBLE:
        yield at, at + 1, " ", "there is an invisible character here: replace it with a space"
    elif parser_message.startswith("invalid value"):
        yield from _value(text, at)
    elif parser_message.startswith("expected newline"):
        comma = _ENDS.match(text, at)
        if comma:
            name = "comma" if comma[1] == "," else "semicolon"
            yield at, at + 1, " ", f"unexpected {name} at the end of this line: delete it"
        elif text[at - 1 : at].isdigit() and _DECIMAL_COMMA.match(text, at):
            yield at, at + 1, ".", "write a decimal point, not a comma; a list needs [brackets]"
        elif zero := _ZERO.match(text, at - 1):
            yield at - 1, at, "", f"write {int(zero[0])}, not {zero[0]}"
        elif (quoted := _QUOTES_INSIDE.match(text, text.rfind("\n", 0, at) + 1)) and not _SECOND_KEY.search(
            quoted[1]
        ):
            correct = json.dumps(quoted[1], ensure_ascii=False)
            message = 'a quotation mark inside a string needs a backslash before it: \\"'
            yield quoted.start(1) - 1, quoted.end(1) + 1, correct, message
    elif parser_message.startswith(("unclosed array", "unclosed inline table")):
        yield from _comma(text, at, "array" in parser_message)
    elif parser_message.startswith("expected '='") and text[at : at + 1] == ":":
        yield at, at + 1, "=", "write “=” between a key and its value, not “:”"
    elif parser_message.startswith("expected '='") and (
        header := _NO_BRACKET.match(text, text.rfind("\n", 0, at) + 1)
    ):
        opened = "[" * len(header[2])
        yield header.start(1), header.start(1), opened, f"“{opened}” is missing here"
    elif (
        parser_message.startswith("expected '='")
        and _VALUE.match(text, at)
        and text[at - 1 : at] in (" ", "\t")
    ):
        yield at, at, "= ", "“=” is missing after this key"
    elif parser_message.startswith("expected ']") and _END.match(text, at):
        closed = "]" * parser_message.count("]")
        yield at, at, closed, f"“{closed}” is missing here"
    elif parser_message.startswith(("illegal character", "unterminated", 'expected "\'"')):
        start = text.rfind("\n", 0, at) + 1
        for found in _HALF_CURLY.finditer(text, start, max(at, start)):
            yield found.start(), found.end(), *_quoted(found[1])


def _foreign_comment(text: str, at: int) -> re.Match[str] | None:
    """Match a comment in the syntax of another language at the offset of a syntax error."""
    line = text.rfind("\n", 0, at) + 1
    return _COMMENT.match(text, at) or _COMMENT_LINE.match(text, line)


def _value(text: str, at: int) -> Iterator[tuple[int, int, str, str]]:
    if text.startswith("=", at):
        yield at, at + 1, " ", "use a single “=”"
    curly = _CURLY.match(text, at)
    if curly:
        yield at, curly.end(), *_quoted(curly[1])
    word = _WORDS.match(text, at)
    if word and word[0].lower() in _BOOLEANS:
        correct = _BOOLEANS[word[0].lower()]
        yield at, word.end(), correct, f"write {correct}, not {word[0]}"
        return
    if _KEY_BEFORE.match(text, text.rfind("\n", 0, at) + 1, at):
        # Outside brackets, unquoted text can contain any character and runs to the end of the line.
        word = _SENTENCE.match(text, at) or word
    if word:
        correct = json.dumps(word[0], ensure_ascii=False)
        how = f"write {correct}" if len(correct) <= MAX_QUOTED else "one at each end"
        yield at, word.end(), correct, f"{GUESSES[0]}: {how}"


def _quoted(word: str) -> tuple[str, str]:
    """The replacement for a value in curly quotes, and its message."""
    correct = word if _NUMBER.match(word) else f'"{word}"'
    return correct, f"these are curly quotes: write {correct}"


def _comma(text: str, at: int, array: bool) -> Iterator[tuple[int, int, str, str]]:
    """A missing comma before the next entry. Before a new `key = value`, the bracket is missing."""
    new_line = not text[text.rfind("\n", 0, at) + 1 : at].strip(" \t")
    pair = _PAIR.match(text, at) is not None
    if not _ITEM.match(text, at) or pair is array or (new_line and (pair or _HEADER.match(text, at))):
        return
    start = at - 1 if text[at - 1 : at] in (" ", "\t") else at
    what = "entries of a list" if array else "the keys of a table in braces"
    yield start, at, ",", f"a comma is missing between {what}"
