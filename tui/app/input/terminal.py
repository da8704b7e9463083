"""What the terminal can do: its size, its escape delay, and Unicode or ASCII. This does not import Textual."""

import codecs
import locale
import os
import sys
from collections.abc import Mapping, MutableMapping

from rich.segment import Segment
from textual.color import Color
from textual.filter import LineFilter

from tui.view.draw.cells import cell_len

FALLBACK_SIZE = 80, 24
"""The fallback size, in columns and rows, if the terminal reports none."""

SSH_ESCAPE_DELAY = "300"
"""ESCDELAY over ssh, in milliseconds: enough for one lost packet.

It is kept short because escape followed by a key within this time is read as alt plus that key.
"""


def terminal_size() -> tuple[int, int]:
    """Return the terminal's columns and rows. Serial lines and new pseudo terminals report 0.

    COLUMNS and LINES are ignored: if a shell exports them, they do not change when the window is resized.
    """
    try:
        columns, rows = os.get_terminal_size(sys.__stdout__.fileno() if sys.__stdout__ else 1)
    except ValueError, OSError:
        return FALLBACK_SIZE
    return columns or FALLBACK_SIZE[0], rows or FALLBACK_SIZE[1]


def set_escape_delay(environ: MutableMapping[str, str]) -> None:
    """Over ssh, set a default ESCDELAY: the time after which a lone escape byte counts as a key.

    Textual reads it when it is imported.
    """
    if environ.get("SSH_CONNECTION") or environ.get("SSH_TTY"):
        environ.setdefault("ESCDELAY", SSH_ESCAPE_DELAY)


# Detects whether the terminal can show Unicode.

_COERCED = ("C.UTF-8", "C.utf8", "UTF-8")
"""What Python sets LC_CTYPE to when it starts in the C locale."""


def supports_unicode(environ: Mapping[str, str]) -> bool:
    """Whether the terminal supports Unicode, judging by TERM and the locale variables.

    If none of those is set, as is usual on Windows, the encoding of standard output decides.
    """
    if environ.get("TERM", "").startswith("linux"):
        # The font of the Linux console has at most 512 characters.
        return False
    for name in ("LC_ALL", "LC_CTYPE", "LANG"):
        value = environ.get(name, "")
        if value and not (name == "LC_CTYPE" and sys.flags.utf8_mode and value in _COERCED):
            if "." not in value and value == locale.setlocale(locale.LC_CTYPE):
                # Some UTF-8 locales, such as en_IN, do not name their encoding.
                value = locale.getencoding()
            return "utf8" in value.lower().replace("-", "")
    encoding = getattr(sys.stdout, "encoding", None) or locale.getpreferredencoding(False)
    return encoding.lower().replace("-", "") in ("utf8", "cp65001")


# Replaces Unicode characters with similar ASCII ones.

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
