"""Reads a piped script in the encodings that Windows saves."""

import codecs
from contextlib import suppress
from io import BufferedReader, TextIOWrapper, UnsupportedOperation
from typing import TextIO


def detect_encoding(script: TextIO) -> None:
    """Set a stream's encoding from its first bytes, unless it has been read from. This waits for input.

    A byte-order mark stays in the text. Without one, UTF-16 shows by the zero byte in its first character.
    """
    if not (isinstance(script, TextIOWrapper) and isinstance(script.buffer, BufferedReader)):
        return
    with suppress(UnsupportedOperation):
        script.reconfigure(errors="replace", newline=None)
        start = script.buffer.peek(3)
        if start.startswith(codecs.BOM_UTF8):
            script.reconfigure(encoding="utf-8", errors="replace")
        elif start.startswith(codecs.BOM_UTF16_LE) or start[1:2] == b"\0":
            script.reconfigure(encoding="utf-16-le", errors="replace")
        elif start.startswith((codecs.BOM_UTF16_BE, b"\0")):
            script.reconfigure(encoding="utf-16-be", errors="replace")
