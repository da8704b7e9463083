"""Turns the bytes of a file that somebody has saved into text."""

import re
from typing import Final

_ENCODINGS: Final = ("ascii", "utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "cp1252")
"""What editors, shells and spreadsheets write. More candidates would cause wrong guesses in short files."""


def encoding_of(raw: bytes) -> str:
    """The name of a file's codec. ASCII and binary files count as UTF-8."""
    import chardet  # The first frame does not need it.

    found = chardet.detect(raw, max_bytes=len(raw) + 1, include_encodings=_ENCODINGS, compat_names=False)
    return "utf-8" if found["encoding"] in (None, "ascii") else str(found["encoding"])


def decode(raw: bytes) -> str:
    """A file's text, without a byte-order mark. Invalid bytes become U+FFFD."""
    return raw.decode(encoding_of(raw), "replace")


def newline_of(text: str) -> str:
    """The first line ending in a text."""
    found = re.search("\r\n|\r|\n", text)
    return found[0] if found else "\n"


def with_plain_newlines(text: str) -> str:
    r"""Leave `\n` as the only line break for `str.splitlines`. Form feeds and the like become spaces."""
    return re.sub("[\v\f\x1c-\x1e]", " ", re.sub("\r\n?|[\x85\u2028\u2029]", "\n", text))
