"""Keeps solutions out of sight in the files that students get. This is not encryption: there is no secret.

`NAME.toml` has what anybody may read. `NAME.scrambled` beside it has the
complete text. The first is the key to the second, so a `NAME.toml` that somebody has edited counts as it is.
"""

import hashlib
from typing import Final

from levels.format.io.toml_source import BYTES

SUFFIX: Final = ".scrambled"
CHECKSUM_BYTES: Final = 16


def scrambled_name(name: str) -> str:
    return name.removesuffix(".toml") + SUFFIX


def with_scrambled(name: str, readable: str, complete: str) -> dict[str, bytes]:
    """The files, by name, that show `readable` in an editor and give `complete` to the game."""
    shown, hidden = readable.encode(), complete.encode()
    if shown == hidden:
        return {name: shown}
    return {name: shown, scrambled_name(name): _xor(_checksum(hidden) + hidden, shown)}


def unscrambled(readable: bytes, scrambled: bytes) -> bytes:
    """The complete text; `readable` if the two do not belong together."""
    content = _xor(scrambled, readable)
    checksum, text = content[:CHECKSUM_BYTES], content[CHECKSUM_BYTES:]
    return text if checksum == _checksum(text) else readable


def _checksum(text: bytes) -> bytes:
    return hashlib.sha256(text).digest()[:CHECKSUM_BYTES]


def _xor(content: bytes, key: bytes) -> bytes:
    # Readers cut off oversized files.
    stream = hashlib.shake_256(key[:BYTES]).digest(len(content))
    return (int.from_bytes(content) ^ int.from_bytes(stream)).to_bytes(len(content))
