"""What the terminal can do: its size, its escape delay, and Unicode. This module does not import Textual."""

import locale
import os
import sys
from collections.abc import Mapping, MutableMapping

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
