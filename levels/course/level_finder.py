"""Finds the levels of saved games in files, folders, packs and assignments, or else in the campaign."""

import os
from collections.abc import Callable, Iterator, Sequence
from functools import cache, partial
from pathlib import Path
from typing import Final

from levels.course.archive import is_archive, text_files
from levels.course.moodle_zip import HANDOUT_ZIP
from levels.course.pack import ASSIGNMENT_FILE, PACK_FILE
from levels.format import campaign
from levels.format.friend_code import FriendCodeError, Letters, OrdersCode, find_letters, letters_text
from levels.format.io.errors import LevelErrors, file_error
from levels.format.io.files import reason
from levels.format.io.toml_source import Source, read_source, source_of
from levels.format.level import Level
from levels.format.load import level_in
from levels.format.upgrade.archived_levels import version_for_game
from levels.store.transcript import Header

MAX_LEVELS: Final = 500
_NOT_LEVELS: Final = frozenset((PACK_FILE, ASSIGNMENT_FILE, campaign.CHAPTER_FILE))
"""TOML files that are not levels."""


class LevelFinder:
    """Finds the level of a saved game by its ID and digest.

    `paths` are level files, packs, assignments, folders of these, or friend codes. The first match wins. Raises
    `LevelErrors` if one cannot be loaded.
    """

    def __init__(self, paths: Sequence[str | os.PathLike[str]] = ()) -> None:
        self._levels: dict[str, list[Callable[[], Level]]] = {}
        """The levels by ID. Each is checked when a game needs it."""
        self._broken: dict[str, LevelErrors] = {}
        """The errors of files in folders that cannot be parsed, by the ID of their level."""
        self.paths = tuple(os.fspath(path) for path in paths)
        for path in self.paths:
            for source in self._sources(path):
                self._levels.setdefault(source.level, []).append(cache(partial(level_in, source)))

    def level(self, header: Header) -> Level | None:
        """The level that a game was played on, or else any level with the same ID, or None.

        Raises:
            LevelErrors: there are errors in the level's file, and no other file has it.
        """
        found = list(self._levels.get(header.level, ()))
        shipped = campaign.shipped()
        if shipped.has(header.level):
            found.append(partial(shipped.level, header.level))
        elif not found and header.level in self._broken:
            raise self._broken[header.level]
        first, errors = None, None
        for load in found:
            try:
                level = load()
            except LevelErrors as error:
                errors = errors or error
                continue
            if version_for_game(level, header.digest, header.play) is not None:
                return level
            first = first or level
        if first is None and errors is not None:
            raise errors
        return first

    def _sources(self, path: str) -> Iterator[Source]:
        if is_archive(path):
            yield from _in_pack(path)
        elif not os.path.isdir(path):
            yield _from_friend_code(path) or read_source(path)
        else:
            for file in _files_in(path):
                try:
                    yield from _in_pack(str(file)) if is_archive(file) else [read_source(file)]
                except LevelErrors as error:
                    self._broken[error.errors[0].level] = error


def _from_friend_code(path: str) -> Source | None:
    """The level for a friend code, given directly or in a file. Raises `LevelErrors` if it is damaged."""
    try:
        letters = find_letters(path)
        if isinstance(letters, OrdersCode):
            from levels.typed.protocol_code import puzzle_text

            return source_of(puzzle_text(letters), path)
    except FriendCodeError as damaged:
        raise file_error(path, str(damaged)) from None
    return source_of(letters_text(letters), path) if isinstance(letters, Letters) else None


def _in_pack(path: str) -> Iterator[Source]:
    for name, raw in text_files(path, PACK_FILE).items():
        if name not in _NOT_LEVELS:
            yield source_of(raw, f"{path}/{name}")


def _files_in(folder: str) -> list[Path]:
    """The candidate level files under a folder. Raises `LevelErrors` if it is unreadable or has too many."""
    try:
        inside = sorted(Path(folder).iterdir())
        deeper = [
            file for inner in inside if inner.is_dir() and inner.name[0] != "." for file in inner.iterdir()
        ]
    except OSError as error:
        raise file_error(folder, f"cannot be read: {reason(error)}") from None
    found = [file for file in (*inside, *deeper) if _may_hold_levels(file)]
    if len(found) > MAX_LEVELS:
        raise file_error(folder, f"{len(found):,} levels: at most {MAX_LEVELS} are allowed")
    return found


def _may_hold_levels(file: Path) -> bool:
    if file.name.startswith(".") or file.name in (*_NOT_LEVELS, HANDOUT_ZIP):
        return False
    return file.suffix.lower() in (".toml", ".pack", ".assignment", ".zip") and file.is_file()
