"""Colours the lines of a protocol, and cuts and word-wraps styled lines."""

import keyword
import re
from collections.abc import Iterator, Sequence
from typing import Final

from engine.language.parse.outline import HEADING
from tui.view.draw.cells import cell_len
from tui.view.draw.glyphs import Glyphs
from tui.view.draw.lines import Canvas, InkLine, Span, plain, width_of, wrap


def between_columns(line: InkLine, start: int, end: int | None = None) -> InkLine:
    """The part of a line between two columns."""
    canvas, x = Canvas((end or width_of(line)) - start, 1), -start
    for text, style in line:
        canvas.put(x, 0, text, style)
        x += cell_len(text)
    return canvas.lines()[0]


def wrapped_line(line: InkLine, width: int, indent: int = 0) -> Iterator[InkLine]:
    """Word-wraps a styled line. Its later parts are indented."""
    text = plain(line)
    for start, end in breaks(text, width, indent):
        yield (
            (" " * (indent if start else 0), "plain"),
            *between_columns(line, cell_len(text[:start]), cell_len(text[:end])),
        )


def breaks(text: str, width: int, indent: int) -> Iterator[tuple[int, int]]:
    """The start and the end of each line of a word-wrapped text, as indexes."""
    at = 0
    while text[at:].strip():
        part = wrap(text[at:], max(8, width - (indent if at else 0)))[0]
        if text[at + len(part) :][:1].strip():
            part = _without_broken_name(part, text[at + len(part)])
        yield at, at + len(part)
        at = len(text) - len(text[at + len(part) :].lstrip())


def scroll_marks(above: int, below: int, glyphs: Glyphs, keys: str = "") -> InkLine:
    """The last line of a panel that scrolls. It counts the rows that are out of view."""
    counts = (f"{arrow} {rows}" for arrow, rows in ((glyphs.up, above), (glyphs.down, below)) if rows)
    return (f"{glyphs.dot * 3}  {' '.join(counts)} more", "gold"), (keys and f", {keys} scroll", "muted")


def _without_broken_name(part: str, following: str) -> str:
    """Cut a wrapped line back, so that it does not end in the middle of a name.

    Code can run on without a space, so it breaks after a bracket, comma, dot or operator, if there is one.
    `following` is the next character.
    """
    whole = re.sub(r"\w+$", "", part) if re.match(r"\w", following) else part
    return whole if whole.strip() else part


def paragraph_lines(parts: Sequence[tuple[str, str]], width: int) -> list[InkLine]:
    return list(wrapped_line(tuple((f"{text} ", style) for text, style in parts if text), width))


def caption_lines(parts: Sequence[tuple[str, str]], width: int, height: int, glyphs: Glyphs) -> list[InkLine]:
    """Wrap styled texts into one paragraph of at most `height` lines.

    If the texts do not fit, the longest loses its last sentences, so that a note after it is still seen.
    """
    shown, lines = list(parts), paragraph_lines(parts, width)
    while len(lines) > height:
        at = max(range(len(shown)), key=lambda each: len(shown[each][0]))
        text, style = shown[at]
        start = text.removesuffix(f" {glyphs.more}").rpartition(". ")[0]
        if not start:
            break
        shown[at] = f"{start}. {glyphs.more}", style
        lines = paragraph_lines(shown, width)
    return lines[:height]


# Colours a line of a protocol.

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
