"""Replaces Unicode characters with similar ASCII ones."""

import codecs

from rich.segment import Segment
from textual.color import Color
from textual.filter import LineFilter

from tui.view.draw.cells import cell_len

_SYMBOLS = {
    "…": "~", "†": "%", "‡": "%", "·": ".", "∙": ".", "•": "*", "—": "-", "–": "-", "‑": "-", "−": "-",
    "“": '"', "”": '"', "„": '"', "‘": "'", "’": "'", "‹": "<", "›": ">", "«": "<", "»": ">",
    "→": ">", "←": "<", "↑": "^", "↓": "v", "▲": "^", "▼": "v", "×": "x", "✓": "+", "✗": "x", "√": "+",
    "≠": "#", "≤": "<", "≥": ">", "●": "*", "○": "o", "◆": "*", "◇": ".", "■": "#", "□": "-", "\xa0": " ",
}  # fmt: skip

_LINES = {"─": "-", "━": "=", "│": "|", "┃": "|", "┄": ".", "┆": ":", "┊": ":", "╱": "/", "╲": "\\", "═": "="}


def _to_ascii(character: str) -> str:
    if character.isascii():
        return character
    if character in _SYMBOLS:
        return _SYMBOLS[character]
    code = ord(character)
    if 0x2500 <= code < 0x2580:  # box drawing
        return _LINES.get(character, "+")
    if 0x2581 <= code < 0x2588:  # the ends of a scroll bar
        return " "
    if 0x2580 <= code < 0x25A0:  # blocks
        return "#"
    return "?" * cell_len(character)


def to_ascii(text: str) -> str:
    """Convert text to ASCII, keeping its width in cells."""
    return text if text.isascii() else "".join(map(_to_ascii, text))


def _replace_unencodable(error: UnicodeError) -> tuple[str, int]:
    """An encoding error handler that substitutes similar ASCII characters."""
    if not isinstance(error, UnicodeEncodeError):
        raise error
    return to_ascii(error.object[error.start : error.end]), error.end


ASCII_ERROR_HANDLER = "spelled"
"""The registered name of that error handler."""

codecs.register_error(ASCII_ERROR_HANDLER, _replace_unencodable)


class AsciiFilter(LineFilter):
    """An output filter for ASCII-only terminals. It preserves the width of every character."""

    def apply(self, segments: list[Segment], background: Color) -> list[Segment]:
        return [Segment(to_ascii(text), style, control) for text, style, control in segments]
