"""What differs in an attempt at homework: the student's own cases, and the help from their other attempts."""

import hashlib
import json
from collections.abc import Iterator
from contextlib import suppress
from typing import Final

from levels.store.home import Home
from levels.store.records import clean_id
from levels.store.transcript import MAX_DEAL, Header, Move, TranscriptError, read_transcript

_HELP: Final = frozenset(("hint", "consult", "watch", "helped", "hinted"))


def deal_of(pack: str, student: str) -> int:
    """A student's deal in a pack. Without an ID, `student` is the random number of the attempt."""
    digest = hashlib.sha256(json.dumps([pack, clean_id(student).casefold()]).encode()).digest()
    return int.from_bytes(digest[:8]) % MAX_DEAL + 1


def has_own_deal(header: Header) -> bool:
    """Whether an attempt was dealt for the student that it names, or for itself before they set an ID."""
    return any(header.deal == deal_of(header.pack, name) for name in (header.student, header.play) if name)


def had_help(home: Home, level: str) -> bool:
    """Whether the student asked for help in any saved attempt at a level of the current pack."""
    return any(move["move"] in _HELP for move in saved_moves(home, level))


def hinted_stages(home: Home, level: str) -> set[int]:
    """The nights in which a hint gave a move, in any saved attempt at a level of the current pack."""
    return {move["stage"] for move in saved_moves(home, level) if move["move"] in ("hinted", "hinted-before")}


def saved_moves(home: Home, level: str) -> Iterator[Move]:
    for file, game in home.plays().items():
        with suppress(TranscriptError):
            yield from read_transcript(file).moves if game.header.level == level else ()
