"""Detects whether the terminal can show Unicode."""

import locale
import sys
from collections.abc import Mapping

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
