"""The symbols and terms already explained to a player, stored one per line in a text file."""

from collections.abc import Callable
from pathlib import Path
from typing import Final

from levels.format.io.files import Unreadable, read_bytes, reason, replace_text
from levels.format.io.sanitize import clean
from levels.format.io.text_encoding import decode

_BYTES: Final = 64 * 2**10


class KnownSymbols:
    """A set of symbols that is saved to a file, or kept in memory with a warning to `complain` if that fails.

    Unknown or damaged lines are preserved. `personal` maps a symbol to its line, which names the student if
    several share the folder.
    """

    def __init__(
        self, file: Path, complain: Callable[[str], None], personal: Callable[[str], str] = str
    ) -> None:
        self._file, self._warn, self._personal = file, complain, personal
        self._known: set[str] | None = None

    def __contains__(self, id: object) -> bool:
        return self._personal(str(id)) in self._all()

    def add(self, id: str) -> None:
        """Remember a symbol. Also saves any that another window or an earlier failure left out."""
        known = self._all()
        known.add(self._personal(id))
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
        text = decode(read_bytes(self._file, _BYTES)[:_BYTES])
        return {clean(line, 100).strip() for line in text.splitlines()} - {""}
