"""Friend codes: a general's messages, the reply, or orders to break, as one line to paste into a chat.

A code is one of the `KINDS`, followed by a length, the content and a checksum in base 32. The alphabet has no
I, L, O or U, so no prefix can occur in the content. Case is ignored, and so is anything that a chat
inserts (line breaks, quotes, spaces, borders). The checksum only catches typos: anybody can forge a code.
"""

import hashlib
import os
import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path
from typing import Final

from engine.model.orders import ATTACK, RETREAT, Order
from levels.format.io.files import Unreadable, read_bytes
from levels.format.io.sanitize import clean
from levels.format.io.text_encoding import decode_lossy

INBOX: Final = "INBOX"
REPLY: Final = "REPLY"
BREAKIT: Final = "BREAKIT"
KINDS: Final = (REPLY, INBOX, BREAKIT)

MAX_GENERALS: Final = 10
MAX_TRAITORS: Final = 3
MAX_DEPTH: Final = 3
_MAX_INBOX: Final = 100
"""Upper limits, chosen so that the oracle answers in under a second."""
NONCE_RANGE: Final = 4096
"""The range of the random number that distinguishes games with identical messages."""
MAX_TEXT_LENGTH: Final = 100_000
"""How many characters of a text are searched for a code."""
MAX_PROTOCOL_BYTES: Final = 2_000
"""The largest typed protocol in a code, compressed."""

_ALPHABET: Final = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
_LOOKALIKES: Final = str.maketrans("OIL", "011")
_FIELD: Final = 32
"""One more than the largest number in a field. This leaves room to raise the limits above."""
_GROUP: Final = 5
_CHECK: Final = 5
_LONG: Final = "00"
"""Comes before a length that needs three symbols instead of two."""
_LONGEST: Final = 2 * MAX_PROTOCOL_BYTES
_ID_SYMBOLS: Final = " -abcdefghijklmnopqrstuvwxyz0123456789"
"""A level's ID ends with the first of these."""
_VERSIONS: Final = 2**16
_ORDERS: Final[tuple[Order | None, ...]] = (None, ATTACK, RETREAT)


class FriendCodeError(Exception):
    """A text has no friend code, or a damaged one. The message is one sentence without a full stop."""


@dataclass(frozen=True, slots=True)
class Letters:
    """The messages that one loyal lieutenant received in a run of OM(m), and nothing else about the run.

    Attributes:
        generals: the number of generals, including the commander.
        depth: m of OM(m), the number of relay rounds.
        general: the lieutenant.
        most: the maximum number of traitors.
        default: the order assumed for silence and ties.
        told: the orders received, in the order of `paths`; None for silence.
        number: a random number, which the sender's game uses to look up what really happened.
    """

    generals: int
    depth: int
    general: int
    most: int
    default: Order
    told: tuple[Order | None, ...]
    number: int = 0

    @property
    def heard(self) -> dict[tuple[int, ...], Order | None]:
        """Maps each path, ending with the sender, to the order received."""
        return dict(zip(paths(self.generals, self.depth, self.general), self.told, strict=True))

    @property
    def line(self) -> str:
        return _encode(INBOX, _pack(self, 1))


@dataclass(frozen=True, slots=True)
class Reply:
    """A friend's answer to `letters`: the decision, and the general `named` as a liar (None: cannot tell)."""

    letters: Letters
    decided: Order
    named: int | None

    @property
    def line(self) -> str:
        first = (self.letters.general if self.named is None else self.named) * 2 + (self.decided == RETREAT)
        return _encode(REPLY, _pack(self.letters, 1) * 2 * _FIELD + first)


@dataclass(frozen=True, slots=True)
class OrdersCode:
    """Orders for a night of a built-in level. `levels.cards.orders_code` packs their `lines`.

    For a typed protocol, `night` tells the formats apart; see `levels.typed.protocol_code`.
    """

    level: str
    version: int
    night: int
    lines: int

    @staticmethod
    def version_of(play_digest: str) -> int:
        return int(play_digest, 16) % _VERSIONS

    @property
    def line(self) -> str:
        number = (self.lines * _FIELD + self.night) * _VERSIONS + self.version
        for symbol in reversed(f"{self.level} "):
            number = number * len(_ID_SYMBOLS) + _ID_SYMBOLS.index(symbol)
        return _encode(BREAKIT, number)


def fits(generals: int, depth: int, most: int) -> bool:
    """Whether a run of this size fits into a code."""
    if not (3 <= generals <= MAX_GENERALS and 1 <= depth <= min(MAX_DEPTH, generals - 2)):
        return False
    return 1 <= most <= min(MAX_TRAITORS, generals - 1) and len(paths(generals, depth, 1)) <= _MAX_INBOX


@lru_cache(maxsize=64)
def paths(generals: int, depth: int, general: int) -> tuple[tuple[int, ...], ...]:
    """The paths along which a lieutenant receives the order: by round, in ascending order."""
    level: list[tuple[int, ...]] = [(0,)]
    found = list(level)
    for _ in range(depth):
        level = [(*path, p) for path in level for p in range(generals) if p not in path and p != general]
        found += level
    return tuple(found)


def parse_friend_code(text: str) -> Letters | Reply | OrdersCode:
    """Find and decode a code in a text, preferring a reply. Raises `FriendCodeError` if none is valid."""
    symbols = "".join(
        symbol for symbol in text[:MAX_TEXT_LENGTH].upper() if symbol.isascii() and symbol.isalnum()
    )
    damaged, upper = "", text.upper()
    for kind, unpack in ((REPLY, _unpack_reply), (INBOX, _unpack), (BREAKIT, _unpack_orders)):
        for rest in _after(symbols, kind):
            content = _decode(kind, rest)
            found = None if content is None else unpack(content)
            if found is not None:
                return found
            damaged = damaged or (kind if f"{kind}-" in upper else "")
    if damaged:
        raise FriendCodeError(f"this code is damaged: copy the whole line again, from {damaged} onwards")
    raise FriendCodeError("no friend code found: a code begins with INBOX-, REPLY- or BREAKIT-")


def _after(symbols: str, word: str) -> Iterator[str]:
    at = symbols.find(word)
    while at >= 0:
        yield symbols[at + len(word) : at + len(word) + _LONGEST]
        at = symbols.find(word, at + 1)


# Encoding and decoding.


def _encode(kind: str, content: int) -> str:
    digits = _digits(content)
    length = _digits(len(digits), 2)
    body = (_LONG if len(length) > 2 else "") + length + digits
    body += _checksum(kind, body)
    return "-".join([kind, *(body[at : at + _GROUP] for at in range(0, len(body), _GROUP))])


def _decode(kind: str, symbols: str) -> int | None:
    """Decode the symbols after the prefix; None if the checksum does not match."""
    symbols = symbols.translate(_LOOKALIKES)
    start = 5 if symbols.startswith(_LONG) else 2
    if len(symbols) < start or any(symbol not in _ALPHABET for symbol in symbols[:start]):
        return None
    end = start + _number(symbols[:start])
    body, check = symbols[:end], symbols[end : end + _CHECK]
    if end == start or check != _checksum(kind, body) or any(symbol not in _ALPHABET for symbol in body):
        return None
    return _number(body[start:])


def _checksum(kind: str, body: str) -> str:
    digest = hashlib.sha256(f"{kind}{body}".encode()).digest()
    return _digits(int.from_bytes(digest[:4]) % 32**_CHECK, _CHECK)


def _digits(number: int, least: int = 1) -> str:
    found = ""
    while number or len(found) < least:
        number, digit = divmod(number, 32)
        found = _ALPHABET[digit] + found
    return found


def _number(symbols: str) -> int:
    number = 0
    for symbol in symbols:
        number = number * 32 + _ALPHABET.index(symbol)
    return number


def _pack(letters: Letters, number: int) -> int:
    """Pack the messages into an integer, with `number` as its most significant part."""
    for order in reversed(letters.told):
        number = number * 3 + _ORDERS.index(order)
    for value, base in (
        (letters.number, NONCE_RANGE),
        (int(letters.default == RETREAT), 2),
        (letters.most, _FIELD),
        (letters.general, _FIELD),
        (letters.depth, _FIELD),
        (letters.generals, _FIELD),
    ):
        number = number * base + value
    return number


def _unpack(content: int) -> Letters | None:
    """Unpack the messages from an integer; None if it describes no valid run."""
    content, generals = divmod(content, _FIELD)
    content, depth = divmod(content, _FIELD)
    content, general = divmod(content, _FIELD)
    content, most = divmod(content, _FIELD)
    content, retreats = divmod(content, 2)
    content, number = divmod(content, NONCE_RANGE)
    if not fits(generals, depth, most) or not 1 <= general < generals:
        return None
    orders = []
    for _ in paths(generals, depth, general):
        content, order = divmod(content, 3)
        orders.append(_ORDERS[order])
    if content != 1:
        return None
    return Letters(generals, depth, general, most, RETREAT if retreats else ATTACK, tuple(orders), number)


def _unpack_orders(content: int) -> OrdersCode:
    level = ""
    while not level.endswith(" "):
        content, symbol = divmod(content, len(_ID_SYMBOLS))
        level += _ID_SYMBOLS[symbol]
    content, version = divmod(content, _VERSIONS)
    lines, night = divmod(content, _FIELD)
    return OrdersCode(level.rstrip(), version, night, lines)


def _unpack_reply(content: int) -> Reply | None:
    content, first = divmod(content, 2 * _FIELD)
    letters = _unpack(content)
    if letters is None or first // 2 >= letters.generals:
        return None
    named = None if first // 2 == letters.general else first // 2
    return Reply(letters, RETREAT if first % 2 else ATTACK, named)


# Generates a level from a friend code. The player sees only the messages in the code.

PREFIX: Final = "letters-"

_LINE: Final = re.compile(rf"\W*({'|'.join(KINDS)})[^\w.]", re.IGNORECASE)
_INSIDE: Final = re.compile(rf"({'|'.join(KINDS)})-", re.IGNORECASE)
_OTHER_SUFFIXES: Final = (".toml", ".pack", ".assignment", ".zip", ".jsonl")
"""Extensions of files that are never searched for a code."""

_FILE: Final = '''\
format = 1
id = "{id}"
title = "Letters to {name}"
source = "Lamport, Shostak, Pease 1982"
idea = "Equal letters can come from different liars: then nobody can know."
theorem = "The oracle looked at every set of liars that explains the letters."

[text]
before = """
A friend played a traitor, and sent you these letters. You get one try."""
rules = """
At most {most} of the {generals} generals {lies}. Obey a loyal C, and do what the other loyal lieutenants do. \
Name a liar only if the letters prove it."""
won = """
What is right here follows from the letters alone. Who really lied, only your friend's game knows: send him \
your answer."""

[[stage]]
undo = false
scenario = {{ protocol = "oral-messages", generals = {generals}, depth = {depth}, {fixed} }}
player = {{ role = "general", seats = [{general}] }}
goal = {{ make = "answers" }}
task = {{ kind = "inbox", line = "{line}" }}
'''


def letters_id(letters: Letters) -> str:
    return PREFIX + letters.line.replace("-", "").lower()[-10:]


def letters_text(letters: Letters) -> str:
    """Generate the level file for a friend code. Its `order` is a placeholder and has no effect."""
    return _FILE.format(
        id=letters_id(letters),
        name=f"L{letters.general}",
        most=letters.most,
        lies="lies" if letters.most == 1 else "lie",
        generals=letters.generals,
        depth=letters.depth,
        fixed=f'order = "attack", default = "{letters.default}"',
        general=letters.general,
        line=letters.line,
    )


def find_letters(name: str) -> Letters | Reply | OrdersCode | None:
    """Read a friend code or reply, given directly or in a file; None if `name` is neither.

    Raises `FriendCodeError` if the code is damaged.
    """
    # A name typed inside the game has not been expanded by a shell.
    name = os.path.expanduser(name)
    if not _is_file(name):
        return parse_friend_code(name) if _LINE.match(name) or _INSIDE.search(name) else None
    if name.lower().endswith(_OTHER_SUFFIXES):
        return None
    try:
        text = decode_lossy(read_bytes(name, 2 * MAX_TEXT_LENGTH))
    except Unreadable:
        return None
    if _INSIDE.search(text) is None:
        return None
    try:
        return parse_friend_code(text)
    except FriendCodeError as error:
        raise FriendCodeError(f"{clean(name, 80)}: {error}") from None


def _is_file(name: str) -> bool:
    try:
        return Path(name).is_file()
    except OSError, ValueError:
        return False
