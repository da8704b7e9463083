"""Writes the friend codes that pages made before they had dares. `levels.page.protocol_code` opens them."""

import zlib

from levels.cards import orders_code
from levels.cards.puzzle import NoPuzzleError
from levels.format.friend_code import MAX_PROTOCOL_BYTES, OrdersCode
from levels.format.level import Level
from levels.page.protocol_code import _file
from levels.page.puzzle import shared_text


def code_of_text(level: Level, text: str) -> OrdersCode:
    """Comments are left out. Raises `NoPuzzleError`, or `Stopped` if the search is cancelled."""
    if not orders_code.is_built_in(level):
        raise NoPuzzleError(orders_code.OWN_LEVEL)
    if (size := len(packed := zlib.compress(shared_text(text).encode(), 9))) > MAX_PROTOCOL_BYTES:
        raise NoPuzzleError(f"a code holds {MAX_PROTOCOL_BYTES:,} bytes, and this protocol needs {size:,}")
    _file(level, text)
    return OrdersCode(level.id, OrdersCode.version_of(level.play_digest), 0, int.from_bytes(packed))
