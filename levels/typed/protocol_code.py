"""Opens any `OrdersCode` as a puzzle: a dare, a protocol from an earlier release, or standing orders."""

import zlib

from engine.language.parse.outline import MAX_CHARACTERS
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.cards import orders_code
from levels.cards.puzzle import NoPuzzleError
from levels.format.friend_code import MAX_PROTOCOL_BYTES, FriendCodeError, OrdersCode
from levels.format.io.toml_text import toml_text
from levels.typed.attack import dare
from levels.typed.puzzle import typed_puzzle_file


def puzzle_text(code: OrdersCode, limits: SearchLimits = DEFAULT_LIMITS) -> str:
    """The level file for a code. Raises `FriendCodeError`, or `Stopped` if the search is cancelled."""
    level = orders_code.level_of(code)
    if level.is_page and code.night == dare.DARE_NIGHT:
        return dare.dare_text(level, _text_in(code.lines, dare.MAX_BYTES, 4 * MAX_CHARACTERS))
    if code.night or not level.is_page:
        return orders_code.puzzle_text(code, limits)
    try:
        text = _text_in(code.lines, MAX_PROTOCOL_BYTES, MAX_CHARACTERS)
        return toml_text(typed_puzzle_file(level, text, "a friend", "Break my protocol", limits))
    except NoPuzzleError as error:
        raise FriendCodeError(f"this code is not a puzzle: {error}") from None


def _text_in(number: int, max_bytes: int, max_characters: int) -> str:
    packed, reader = number.to_bytes((number.bit_length() + 7) // 8), zlib.decompressobj()
    try:
        text = reader.decompress(packed, 4 * max_characters).decode()
    except zlib.error, UnicodeDecodeError:
        raise FriendCodeError(dare.FORGED) from None
    if not reader.eof or len(packed) > max_bytes or len(text) > max_characters:
        raise FriendCodeError(dare.FORGED)
    return text
