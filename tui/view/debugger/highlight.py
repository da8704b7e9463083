"""Colours a line of a protocol."""

import keyword
import re
from collections.abc import Iterator
from typing import Final

from engine.language.parse.outline import HEADING
from tui.view.draw.lines import InkLine, Span

_TOKEN: Final = re.compile(
    r"""(?P<muted>\#.*)|(?P<loyal>"[^"]*"?|'[^']*'?)|(?P<attack>\b(?:\d+|True|False|None)\b)"""
    rf"|(?P<network>\b(?:{'|'.join(keyword.kwlist)})\b)|(?P<retreat>\b[A-Z]\w*)|(?P<gold>(?<![.\w])\w+(?=\())"
)


def highlighted(line: str) -> InkLine:
    return tuple(_spans(line, "plain bold" if HEADING.fullmatch(line) else "plain"))


def _spans(line: str, base: str) -> Iterator[Span]:
    at = 0
    for token in _TOKEN.finditer(line):
        yield line[at : token.start()], base
        yield token[0], base.replace("plain", token.lastgroup or "plain")
        at = token.end()
    yield line[at:], base
