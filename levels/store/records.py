"""Small files in the player's folder, such as the settings. An invalid file is reported, and kept."""

import json
import os
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any, Final

from levels.format.io.files import Unreadable, read_bytes, reason, replace_text, set_aside
from levels.format.io.format_version import NEEDS_UPGRADE, is_newer
from levels.format.io.sanitize import clean, without_joiners
from levels.format.io.text_encoding import decode_lossy
from levels.store.transcript import STUDENT, Header


class Records:
    """The JSON files in a folder, which is created on first write.

    A failure to save goes to `complain`, and a file that cannot be used to `report`.
    """

    def __init__(self, folder: Path, complain: Callable[[str], None], report: Callable[[str], None]) -> None:
        self._folder, self._warn, self._report = folder, complain, report
        self._blocked: set[str] = set()
        """Files that must not be overwritten: unreadable ones, and those in a newer format."""
        self._limits: dict[str, int] = {}
        """The size limit with which each file was read."""

    def read(self, name: str, limit: int) -> dict[str, Any] | None:
        """The object in a file; None if it is missing or unusable. Only an invalid file is renamed."""
        self._limits[name] = limit
        file = self._folder / name
        if not os.path.lexists(file):
            if self._folder.exists() and not self._folder.is_dir():
                self._warn(f"{self._folder} is not a folder: nothing will be saved.")
            return None
        try:
            raw = read_bytes(file, limit)
        except Unreadable as unreadable:
            self._blocked.add(name)
            self._report(f"{file} {unreadable}.")
            return None
        try:
            record = json.loads(raw) if len(raw) <= limit else None
        except ValueError, RecursionError:
            record = None
        if not isinstance(record, dict):
            self.set_aside(name)
            return None
        if is_newer(record):
            self._blocked.add(name)
            self._report(f"{name} {NEEDS_UPGRADE}.")
            return None
        return record

    def set_aside(self, name: str) -> None:
        """Rename a file that is not valid."""
        aside = set_aside(self._folder / name)
        if aside is None:
            self._blocked.add(name)
        end = f"it was renamed to {aside.name}" if aside else "and it cannot be renamed"
        self._report(f"{self._folder / name} is not valid: {end}.")

    def write(self, name: str, record: Mapping[str, Any], complaint: str) -> bool:
        """Replace a file, and return whether that succeeded. If not, the warning starts with `complaint`."""
        if name in self._blocked:
            return False
        try:
            replace_text(self._folder / name, _to_json(record, self._limits.get(name)))
        except RecursionError:
            self._warn(f"{complaint}: {name} is nested too deeply.")
        except FileExistsError, NotADirectoryError:
            self._warn(f"{complaint}: {self._folder} is not a folder.")
        except OSError as error:
            self._warn(f"{complaint}: {reason(error)}.")
        except ValueError:
            self._warn(f"{complaint}: {self._folder} is not a valid folder name.")
        else:
            return True
        return False


def _to_json(record: Mapping[str, Any], limit: int | None) -> str:
    """Indented JSON, or compact JSON if indentation would make the file too large to read back."""

    def encode(**layout: Any) -> bytes:
        # A lone surrogate has no UTF-8 form, so it stays a JSON escape.
        text = json.dumps(record, ensure_ascii=False, sort_keys=True, **layout) + "\n"
        return text.encode(errors="backslashreplace")

    content = encode(indent=1)
    if limit is not None and len(content) > limit:
        content = encode(separators=(",", ":"))
    return content.decode()


# The player's settings. Changes from two windows are merged.

_FILE: Final = "settings.json"
_BYTES: Final = 64 * 2**10
_KEY_LENGTH: Final = 128

Setting = str | int | float | bool | None
Values = dict[str, Setting]


class Settings:
    """`settings.json`. Saving leaves all other entries as they are, including lists and tables."""

    def __init__(self, records: Records) -> None:
        self._records = records
        self._stored: Values | None = None
        """What the file contained when it was last read or written."""
        self._current: Values = {}

    @property
    def now(self) -> Values:
        if self._stored is None:
            self._stored = _scalars(self._read())
            self._current = dict(self._stored)
        return dict(self._current)

    def save(self, settings: Mapping[str, Setting]) -> None:
        """Save the settings. If this fails, they apply until the game ends.

        Changes that another window saved in the meantime are kept, unless they conflict with these.
        """
        before = self.now
        record = self._read()
        stored = _scalars(record)
        others = _changes(self._stored or {}, stored) - _changes(before, settings)
        kept = {name: value for name, value in settings.items() if name not in others}
        self._current = kept | {name: stored[name] for name in others if name in stored}
        changed = _changes(stored, self._current)
        untouched = {key: value for key, value in record.items() if clean(key, _KEY_LENGTH) not in changed}
        updates = {name: value for name, value in self._current.items() if name in changed}
        saved = self._records.write(_FILE, untouched | updates, "Your settings are not being saved")
        self._stored = dict(self._current) if saved else stored

    def save_again(self) -> None:
        if self._stored is not None and self._current != self._stored:
            self.save(self._current)

    def _read(self) -> dict[str, Any]:
        return self._records.read(_FILE, _BYTES) or {}


def _scalars(record: Mapping[str, Any]) -> Values:
    """The entries that this release can use, sanitised."""
    return {
        clean(key, _KEY_LENGTH): clean(value) if isinstance(value, str) else value
        for key, value in record.items()
        if value is None or isinstance(value, str | int | float | bool)
    }


def _changes(before: Mapping[str, Setting], after: Mapping[str, Setting]) -> set[str]:
    absent = object()
    return {name for name in {*before, *after} if before.get(name, absent) != after.get(name, absent)}


# The current student, and the owner of the games that were saved without an ID.
#
# Both are stored in `student.json`. Without that file they are inferred from the first release's saved games,
# which were not separated by student: if those name exactly one student, that is the player.


@dataclass(frozen=True, slots=True)
class Students:
    """The students who use this folder.

    Attributes:
        student: the default student; "" if no ID has been set.
        unnamed: the owner of the games without an ID; "" if they are unclaimed.
        said: whether this was set explicitly, rather than inferred from the saved games.
    """

    student: str = ""
    unnamed: str = ""
    said: bool = False

    @classmethod
    def of(cls, record: Mapping[str, Any]) -> Students:
        """Parse the content of `student.json`, or raise `ValueError`."""
        student, unnamed = record.get("student", ""), record.get("unnamed", "")
        if type(student) is not str or type(unnamed) is not str:
            raise ValueError("a student ID must be a string")
        return cls(clean_id(student), clean_id(unnamed), said=True)

    @property
    def record(self) -> dict[str, Any]:
        return {"format": 1, "student": self.student, "unnamed": self.unnamed}

    def owner(self, student: str) -> str:
        return student or self.unnamed


def clean_id(id: str) -> str:
    """Strip surrounding spaces and unprintable characters from a student ID."""
    return " ".join(without_joiners(clean(id, STUDENT)).split())


def same_student(one: str, other: str) -> bool:
    """Whether two IDs refer to the same student, ignoring case and extra spaces."""
    return clean_id(one).casefold() == clean_id(other).casefold()


def count_by_student(ids: Iterable[str]) -> dict[str, int]:
    """How often each student is named, in alphabetical order."""
    found: dict[str, tuple[str, int]] = {}
    for id in ids:
        name, times = found.get(clean_id(id).casefold(), (clean_id(id), 0))
        found[name.casefold()] = (name, times + 1)
    return dict(sorted(found.values()))


def infer_students(headers: Iterable[Header]) -> Students:
    """Infer the player from the first release's saved games, if they name exactly one student."""
    names = count_by_student({header.student for header in headers if not header.play and header.student})
    if len(names) != 1:
        return Students()
    (name,) = names
    return Students(name, name)


# The symbols and terms already explained to a player, stored one per line in a text file.

_SYMBOLS_BYTES: Final = 64 * 2**10


class KnownSymbols:
    """A set of symbols that is saved to a file, or kept in memory with a warning to `complain` if that fails.

    Unknown or damaged lines are preserved. `personal` maps a symbol to the lines that count for this student,
    of which the first is written.
    """

    def __init__(
        self, file: Path, complain: Callable[[str], None], personal: Callable[[str], Sequence[str]]
    ) -> None:
        self._file, self._warn, self._personal = file, complain, personal
        self._known: set[str] | None = None

    def __contains__(self, id: object) -> bool:
        return not self._all().isdisjoint(self._personal(str(id)))

    def add(self, id: str) -> None:
        """Remember a symbol. Also saves any that another window or an earlier failure left out."""
        known = self._all()
        known.add(self._personal(id)[0])
        try:
            known |= self._stored()
            replace_text(self._file, "".join(f"{each}\n" for each in sorted(known)))
        except Unreadable as unreadable:
            self._warn(f"{self._file} {unreadable}.")
        except OSError as error:
            self._warn(f"The list of symbols you have seen is not being saved: {reason(error)}.")
        except ValueError:
            self._warn(f"{self._file} is not a valid file name.")

    def _all(self) -> set[str]:
        if self._known is None:
            try:
                self._known = self._stored()
            except Unreadable:
                # `add` reports this if it matters.
                self._known = set()
        return self._known

    def _stored(self) -> set[str]:
        if not self._file.exists():
            return set()
        text = decode_lossy(read_bytes(self._file, _SYMBOLS_BYTES)[:_SYMBOLS_BYTES])
        return {clean(line, 100).strip() for line in text.splitlines()} - {""}


# What really happened in the games behind friend codes. This never leaves the player's folder.

_SENT_FILE: Final = "sent-letters.json"
_SENT_BYTES: Final = 512 * 2**10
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
        record = self._records.read(_SENT_FILE, _SENT_BYTES) or {}
        return next((_truth(entry) for entry in _entries(record) if entry.get("line") == line), None)

    def add(self, line: str, truth: Truth) -> None:
        """Remember a game. Keys that this release does not know are kept."""
        record = self._records.read(_SENT_FILE, _SENT_BYTES) or {}
        others = [entry for entry in _entries(record) if entry.get("line") != line]
        record["letters"] = [*others, {"line": line, **asdict(truth)}][-_MAX_GAMES:]
        self._records.write(_SENT_FILE, record, "You will not be able to check your friend's reply")


def _entries(record: dict[str, Any]) -> list[dict[str, Any]]:
    letters = record.get("letters")
    return [entry for entry in letters if isinstance(entry, dict)] if isinstance(letters, list) else []


def _truth(record: dict[str, Any]) -> Truth:
    traitors = record.get("traitors")
    seats = tuple(p for p in traitors if type(p) is int) if isinstance(traitors, list) else ()
    title, order, why = (clean(str(record.get(name, "")), 300) for name in ("title", "order", "why"))
    return Truth(title, seats, order, why)
