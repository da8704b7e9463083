"""The lecturer's secret key, which determines the variants that students get."""

import os
import secrets
from pathlib import Path
from typing import Final

from levels.format.io.errors import file_error, read_file
from levels.format.io.files import reason
from levels.format.io.text_encoding import decode_lossy, encoding_of

MIN_KEY_LENGTH: Final = 16
MAX_KEY_BYTES: Final = 4_096
"""The minimum length of a key, and the maximum size of its file."""


def read_key(path: str | os.PathLike[str]) -> bytes:
    """Read a key, ignoring surrounding whitespace. Raises `LevelErrors` if the file has none."""
    file = os.fspath(path)
    raw = read_file(file, MAX_KEY_BYTES)
    # A key may be random bytes, so it is read as text only if an editor has given it a byte-order mark.
    text, encoding = decode_lossy(raw), encoding_of(raw)
    is_text = encoding == "utf-16" or (encoding == "utf-8-sig" and "\ufffd" not in text)
    key = (text.encode() if is_text else raw).strip()
    if len(raw) > MAX_KEY_BYTES or len(key) < MIN_KEY_LENGTH:
        lengths = f"{MIN_KEY_LENGTH} to {MAX_KEY_BYTES:,} characters"
        message = f"invalid key: it needs {lengths}; strategikon assign creates one"
        raise file_error(file, message)
    return key


def make_key(path: str | os.PathLike[str]) -> bytes:
    """Write a random key to a new file that only its owner can read. Raises `LevelErrors` on failure."""
    key = secrets.token_hex(32).encode()
    try:
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
        with open(descriptor, "wb") as stream:
            stream.write(key + b"\n")
    except OSError as error:
        raise file_error(os.fspath(path), f"cannot be written: {reason(error)}") from None
    return key
