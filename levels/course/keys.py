"""The lecturer's secret key, which determines the variants that students get."""

import os
import secrets
from pathlib import Path
from typing import Final

from levels.format.io.errors import file_error, read_file
from levels.format.io.files import reason, replace_bytes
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


def read_or_make_key(path: str | os.PathLike[str]) -> bytes:
    """If there is no key, write a random one that only its owner can read. Raises `LevelErrors`."""
    if has_key(path):
        return read_key(path)
    key = secrets.token_hex(32).encode()
    try:
        replace_bytes(Path(path), key + b"\n", mode=0o600)
    except OSError as error:
        raise file_error(os.fspath(path), f"cannot be written: {reason(error)}") from None
    return key


def has_key(path: str | os.PathLike[str]) -> bool:
    """On a full disk, release 1.0.0 left an empty file, with which nothing can have been made."""
    return os.path.exists(path) and not (os.path.isfile(path) and os.path.getsize(path) == 0)
