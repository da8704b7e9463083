"""The player's settings. Changes from two windows are merged."""

from collections.abc import Mapping
from typing import Any, Final

from levels.format.io.sanitize import clean
from levels.store.records import Records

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
