"""The transcripts in the player's folder, and their summaries in `progress.json`."""

import os
import sys
from collections.abc import Callable, Iterator, Mapping
from itertools import count
from pathlib import Path
from typing import Final

from levels.format.io.files import reason
from levels.format.io.sanitize import clean
from levels.store.progress import GameSummary, entry_of, summary, summary_from_entry
from levels.store.records import Records
from levels.store.transcript import TranscriptError, read_transcript

_CACHE: Final = "progress.json"
_CACHE_BYTES: Final = 256 * 2**20
_NAMES_IN_WARNING: Final = 5


class SavedGames:
    """All students' transcripts in `folder`, which is created on first write. See `Records` for the rest."""

    def __init__(
        self, folder: Path, records: Records, complain: Callable[[str], None], report: Callable[[str], None]
    ) -> None:
        self._folder, self._records, self._warn, self._report = folder, records, complain, report
        self._known: dict[str, GameSummary] | None = None
        """The cached summaries; None until they are first read."""

    def summaries(self) -> dict[str, GameSummary]:
        known = self._cached() if self._known is None else self._known
        found: dict[str, GameSummary] = {}
        unreadable: dict[str, str] = {}
        changed = False
        for name, stamp in self._files():
            play = known.get(name)
            if play is None or play.stamp != stamp:
                try:
                    play = summary(read_transcript(self._folder / name), stamp)
                except TranscriptError as error:
                    # An empty file is left if the game was killed before the first line, and needs no warning.
                    if stamp[0] and not _belongs_to_other_user(self._folder / name):
                        unreadable[name] = str(error)
                    continue
                changed = True
            found[name] = play
        if unreadable:
            first, *others = unreadable
            self._report(f"A saved game cannot be read: {unreadable[first]}.")
            for at in range(0, len(others), _NAMES_IN_WARNING):
                self._report(f"Nor can {', '.join(others[at : at + _NAMES_IN_WARNING])}.")
        if changed or len(found) != len(known):
            self._write_cache(found)
        self._known = found
        return dict(found)

    def new_file(self, level: str) -> Path:
        """Create an empty transcript file, or raise `OSError`."""
        try:
            self._folder.mkdir(parents=True, exist_ok=True)
        except FileExistsError, NotADirectoryError:
            raise NotADirectoryError(0, f"{clean(str(self._folder.parent))} is not a folder") from None
        taken = {name for name in os.listdir(self._folder) if name.startswith(f"{level}-")}
        number = 1
        while True:
            name = f"{level}-{number:04}.jsonl"
            number += 1
            if name in taken:
                continue
            file = self._folder / name
            try:
                # If two windows try the same name at once, only one of them creates the file.
                os.close(os.open(file, os.O_CREAT | os.O_EXCL | os.O_WRONLY, 0o600))
            except FileExistsError:
                continue
            return file

    def _files(self) -> Iterator[tuple[str, tuple[int, int]]]:
        """The names of the transcripts, each with its stamp."""
        # Plain strings: with thousands of games, `Path` objects would dominate the start-up time.
        folder = os.fspath(self._folder)
        try:
            names = sorted(os.listdir(folder))
        except FileNotFoundError:
            return
        except NotADirectoryError:
            self._warn(f"{self._folder.parent} is not a folder: nothing will be saved.")
            return
        except OSError as error:
            self._warn(f"The saved games in {self._folder} cannot be read: {reason(error)}.")
            return
        for name in names:
            if name.endswith(".jsonl"):
                try:
                    found = os.stat(os.path.join(folder, name))
                except OSError:
                    continue
                yield name, (found.st_size, found.st_mtime_ns)

    def _cached(self) -> dict[str, GameSummary]:
        record = self._records.read(_CACHE, _CACHE_BYTES)
        if record is None:
            return {}
        try:
            return {name: summary_from_entry(entry) for name, entry in record["plays"].items()}
        except KeyError, TypeError, ValueError, AttributeError:
            self._records.set_aside(_CACHE)
            return {}

    def _write_cache(self, plays: Mapping[str, GameSummary]) -> None:
        record = {"format": 1, "plays": {name: entry_of(play) for name, play in plays.items()}}
        self._records.write(_CACHE, record, "Your progress is not being saved")


def free_name(file: Path) -> Path:
    """This name, or a numbered one if it is taken."""
    others = (file.with_stem(f"{file.stem}_{number}") for number in count(2))
    return next(other for other in others if not other.exists()) if file.exists() else file


def _belongs_to_other_user(file: Path) -> bool:
    """Whether a file is another system user's, and unreadable. Users may share one folder."""
    if sys.platform == "win32":
        return False
    try:
        return file.stat().st_uid != os.geteuid() and not os.access(file, os.R_OK)
    except OSError:
        return False
