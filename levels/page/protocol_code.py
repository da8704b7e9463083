"""Writes a typed protocol into a friend code, and opens any `OrdersCode` as a puzzle."""

import zlib

from engine.standing_orders.parse.outline import MAX_CHARACTERS
from levels.format.friend_code import MAX_PROTOCOL_BYTES, FriendCodeError, OrdersCode
from levels.format.level import Level
from levels.io.toml_text import toml_text
from levels.page.puzzle import shared_text, typed_puzzle_file
from levels.standing_orders import orders_code
from levels.standing_orders.puzzle import NoPuzzleError

_FORGED = "this code has a protocol that no game could have sent"


def code_of_text(level: Level, text: str) -> OrdersCode:
    """Comments are left out. Raises `NoPuzzleError`, or `Stopped` if the search is cancelled."""
    if not orders_code.is_built_in(level):
        raise NoPuzzleError(orders_code.OWN_LEVEL)
    if (size := len(packed := zlib.compress(shared_text(text).encode(), 9))) > MAX_PROTOCOL_BYTES:
        raise NoPuzzleError(f"a code holds {MAX_PROTOCOL_BYTES:,} bytes, and this protocol needs {size:,}")
    _file(level, text)
    return OrdersCode(level.id, OrdersCode.version_of(level.play_digest), 0, int.from_bytes(packed))


def puzzle_text(code: OrdersCode) -> str:
    """The level file for a code. Raises `FriendCodeError`, or `Stopped` if the search is cancelled."""
    if code.night or not (level := orders_code.level_of(code)).is_page:
        return orders_code.puzzle_text(code)
    try:
        return _file(level, _text_in(code.lines))
    except NoPuzzleError as error:
        raise FriendCodeError(f"this code is not a puzzle: {error}") from None


def _file(level: Level, text: str) -> str:
    return toml_text(typed_puzzle_file(level, text, "a friend", "Break my protocol"))


def _text_in(number: int) -> str:
    packed, reader = number.to_bytes((number.bit_length() + 7) // 8), zlib.decompressobj()
    try:
        text = reader.decompress(packed, 4 * MAX_CHARACTERS).decode()
    except (zlib.error, UnicodeDecodeError):
        raise FriendCodeError(_FORGED) from None
    if not reader.eof or len(packed) > MAX_PROTOCOL_BYTES or len(text) > MAX_CHARACTERS:
        raise FriendCodeError(_FORGED)
    return text
