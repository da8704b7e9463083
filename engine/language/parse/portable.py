"""Parses Python the same way on every supported version, so that a grader accepts what a student's game did.

The grammar is that of 3.14. Python's own parser never sees an f-string: each is replaced by a marker, and
parsed here.
"""

import ast
import hashlib
import re
from itertools import groupby
from typing import Final, NoReturn
from unicodedata import category, ucd_3_2_0

MAX_TREE_DEPTH: Final = 200
MAX_F_STRING_DEPTH: Final = 8
"""The deepest nesting of a syntax tree, and of f-strings.

Python's own limits are higher, but depend on its version.
"""

_QUOTE: Final = "\"\"\"|'''|\"|'"
_OPENING: Final = rf"(?P<prefix>(?<!\w)[bfruBFRU]{{1,2}})?(?P<quote>{_QUOTE})"
_TOKEN: Final = re.compile(rf"#.*|{_OPENING}|!=|[][(){{}}!:]|[^ -~\s]")
_TEXT: Final = re.compile(r"\\N\{[^{}\n]*\}|\\[^{}]|.", re.DOTALL)
_CONVERSION: Final = re.compile(r"!([rsa])\s*")
_UNPRINTABLE: Final = ("Cc", "Cf", "Co", "Cs", "Zl", "Zp", "Zs")


class Unreadable(Exception):
    """A mistake that Python's parser does not report. The message ends with a remedy."""

    def __init__(self, message: str, line: int) -> None:
        super().__init__(message)
        self.line = line


def parse(source: str, any_characters: bool = False) -> list[ast.stmt]:
    """Parses Python source into statements. Raises `SyntaxError` or `Unreadable`.

    With `any_characters`, names may have any character that this Python knows, as they could before 0.6.0.
    """
    return _Source(source, any_characters).parse()


def is_printable(text: str) -> bool:
    """Like `str.isprintable`, but also true of the characters that are newer than this Python."""
    return text.isprintable() or all(each == " " or category(each) not in _UNPRINTABLE for each in text)


def check_characters(name: str, line: int) -> None:
    """Raises `Unreadable` unless every version of Python agrees on whether this can be a name."""
    for each in name:
        if ucd_3_2_0.category(each) == "Cn":
            raise Unreadable(f"“{each}” can only be in a string or a comment: use another character", line)


class _Source:
    """A parser for source text that begins in line `first`, inside `depth` f-strings."""

    def __init__(self, text: str, any_characters: bool = False, first: int = 1, depth: int = 0) -> None:
        self._text, self._any_characters, self._first, self._depth = text, any_characters, first, depth
        self._at = 0

    def parse(self) -> list[ast.stmt]:
        marker = hashlib.sha256(self._text.encode(errors="replace")).hexdigest()
        marked, f_strings, copied = "\n" * (self._first - 1), list[list[ast.expr]](), 0
        while token := self._token():
            if not token["quote"] or (parts := self._string(token)) is None:
                continue
            line_breaks = "\n" * self._text.count("\n", token.start(), self._at)
            stand_in = f'u"""{marker}{len(f_strings)}{line_breaks}{marker}"""'
            marked += self._text[copied : token.start()] + stand_in
            f_strings.append(parts)
            copied = self._at
        marked += self._text[copied:]
        tree = ast.parse(marked, feature_version=(3, 14))
        _check_depth(tree)
        return (_Markers(marker, f_strings).visit(tree) if f_strings else tree).body

    @property
    def _line(self) -> int:
        return self._first + self._text.count("\n", 0, self._at)

    def _refuse(self, message: str) -> NoReturn:
        raise Unreadable(message, self._line)

    def _token(self) -> re.Match[str] | None:
        """The next comment, opening quote, bracket or other character that matters here."""
        if token := _TOKEN.search(self._text, self._at):
            self._at = token.end()
            if not (token[0][0].isascii() or self._any_characters):
                check_characters(token[0], self._line)
        return token

    def _string(self, opening: re.Match[str]) -> list[ast.expr] | None:
        """Read up to the closing quote. Returns the parts of an f-string, or None for a plain one."""
        prefix, quote = (opening["prefix"] or "").lower(), opening["quote"]
        if prefix in ("f", "fr", "rf"):
            return self._parts(quote, is_raw="r" in prefix, end=quote)
        character = r"\\.|[^\\]" if len(quote) == 3 else r"\\.|[^\\\n]"
        rest = re.compile(f"(?:{character})*?{quote}", re.DOTALL).match(self._text, self._at)
        self._at = rest.end() if rest else len(self._text)  # Python reports a quote that is never closed.
        return None

    def _skip(self, text: str) -> bool:
        if found := self._text.startswith(text, self._at):
            self._at += len(text)
        return found

    def _parts(self, quote: str, is_raw: bool, end: str) -> list[ast.expr]:
        """Parses the literal texts and the fields of an f-string, or of a format specification, up to `end`."""
        parts = list[ast.expr]()
        while not self._skip(end):
            piece = _TEXT.match(self._text, self._at)
            if not piece or self._text.startswith(quote, self._at) or (piece[0] == "\n" and len(quote) == 1):
                self._refuse(f"a {'quote' if end == quote else 'brace'} is never closed: add the second one")
            if end == quote and (self._skip("{{") or self._skip("}}")):
                parts.append(ast.Constant(piece[0]))
            elif self._skip("{"):
                parts += self._field(quote, is_raw)
            elif piece[0] == "}":
                self._refuse("this f-string has a } too many: write }} for the brace itself")
            else:
                text = piece[0][:2] if is_raw else piece[0]
                self._at += len(text)
                parts.append(ast.Constant(text))
        return _joined(parts, None if is_raw else self._line)

    def _field(self, quote: str, is_raw: bool) -> list[ast.expr]:
        """Parses an f-string's field after its opening brace. For `{x=}`, the result begins with its source."""
        if self._depth == MAX_F_STRING_DEPTH:
            self._refuse("these f-strings are too deeply nested: split them into simpler steps")
        self._depth += 1
        line, code = self._line, self._expression()
        conversion = _CONVERSION.match(self._text, self._at)
        self._at = conversion.end() if conversion else self._at
        form = ast.JoinedStr(self._parts(quote, is_raw, end="}")) if self._skip(":") else None
        if not form and not self._skip("}"):
            self._refuse("in an f-string, only r, s or a can follow “!”, and then “:” or the closing brace")
        shows_code = code.rstrip().endswith("=")
        if not (expression := code.rstrip().removesuffix("=") if shows_code else code).strip():
            self._refuse("the braces in this f-string are empty: put a value between them")
        [statement] = _Source(f"({expression})", self._any_characters, line, self._depth).parse()
        assert isinstance(statement, ast.Expr)  # The brackets in it are balanced.
        self._depth -= 1
        flag = ord(conversion[1]) if conversion else ord("r") if shows_code and not form else -1
        field = ast.FormattedValue(statement.value, flag, form)
        return [ast.JoinedStr([ast.Constant(code)]), field] if shows_code else [field]

    def _expression(self) -> str:
        """The code in a field, up to its conversion, format or closing brace."""
        start, brackets = self._at, 0
        while token := self._token():
            if token["quote"]:
                self._string(token)
            elif not brackets and token[0] in ("!", ":", "}"):
                self._at = token.start()
                return self._text[start : self._at]
            elif (brackets := brackets + (token[0] in "([{") - (token[0] in ")]}")) < 0:
                break
        self._at = start
        return self._refuse("a brace in this f-string is never closed: add the second one")


def _joined(parts: list[ast.expr], escaped_in: int | None) -> list[ast.expr]:
    """Merges the adjacent literal parts of an f-string.

    If `escaped_in` gives a line number for errors, their escapes are decoded. Nested parts are left alone.
    """
    joined = list[ast.expr]()
    for is_text, group in groupby(parts, lambda each: isinstance(each, ast.Constant)):
        if not is_text:
            joined += (each for part in group for each in getattr(part, "values", [part]))
        elif text := "".join(str(getattr(each, "value", "")) for each in group):
            joined.append(ast.Constant(_unescaped(text, escaped_in) if escaped_in else text))
    return joined


def _unescaped(text: str, line: int) -> str:
    literal = re.sub(r'\\.|\\\Z|"', lambda found: found[0].rjust(2, "\\"), text, flags=re.DOTALL)
    try:
        return str(ast.literal_eval(f'"""{literal}"""'))
    except SyntaxError:
        raise Unreadable("this f-string has a wrong escape: write \\\\ for a backslash", line) from None


class _Markers(ast.NodeTransformer):
    """Replaces the markers in a tree with their f-strings.

    Python has joined the markers with any strings beside them.
    """

    def __init__(self, marker: str, f_strings: list[list[ast.expr]]) -> None:
        self._marker, self._f_strings = marker, f_strings

    def visit_Constant(self, node: ast.Constant) -> ast.AST:
        if not isinstance(node.value, str) or self._marker not in node.value:
            return node
        parts = list[ast.expr]()
        for at, piece in enumerate(node.value.split(self._marker)):
            parts += self._f_strings[int(piece)] if at % 2 else [ast.Constant(piece)]
        return ast.fix_missing_locations(ast.copy_location(ast.JoinedStr(_joined(parts, None)), node))


def _check_depth(tree: ast.AST) -> None:
    level = [tree]
    for _ in range(MAX_TREE_DEPTH):
        if not (level := [child for node in level for child in ast.iter_child_nodes(node)]):
            return
    line = max(getattr(each, "lineno", 1) for each in level)
    raise Unreadable("this is too long or too deeply nested: write it more simply", line)
