"""What really happened in the games behind friend codes. This never leaves the player's folder."""

from dataclasses import asdict, dataclass
from typing import Any, Final

from levels.format.io.sanitize import clean
from levels.store.records import Records

_FILE: Final = "sent-letters.json"
_BYTES: Final = 512 * 2**10
_MAX_GAMES: Final = 300
"""The maximum number of games to keep. The oldest are dropped first."""


@dataclass(frozen=True, slots=True)
class Truth:
    """What a friend code does not reveal.

    Attributes:
        traitors: who really lied, by number.
        order: what the general should have decided: "attack" or "retreat"; "" if neither was right.
        why: the reason, without a full stop.
    """

    title: str
    traitors: tuple[int, ...]
    order: str
    why: str


class SentLetters:
    """Maps a friend code to what really happened in that game."""

    def __init__(self, records: Records) -> None:
        self._records = records

    def get(self, line: str) -> Truth | None:
        """What happened in the game behind this code; None if it was not sent from here."""
        record = self._records.read(_FILE, _BYTES) or {}
        return next((_truth(entry) for entry in _entries(record) if entry.get("line") == line), None)

    def add(self, line: str, truth: Truth) -> None:
        """Remember a game. Keys that this release does not know are kept."""
        record = self._records.read(_FILE, _BYTES) or {}
        others = [entry for entry in _entries(record) if entry.get("line") != line]
        record["letters"] = [*others, {"line": line, **asdict(truth)}][-_MAX_GAMES:]
        self._records.write(_FILE, record, "You will not be able to check your friend's reply")


def _entries(record: dict[str, Any]) -> list[dict[str, Any]]:
    letters = record.get("letters")
    return [entry for entry in letters if isinstance(entry, dict)] if isinstance(letters, list) else []


def _truth(record: dict[str, Any]) -> Truth:
    traitors = record.get("traitors")
    seats = tuple(p for p in traitors if type(p) is int) if isinstance(traitors, list) else ()
    title, order, why = (clean(str(record.get(name, "")), 300) for name in ("title", "order", "why"))
    return Truth(title, seats, order, why)
