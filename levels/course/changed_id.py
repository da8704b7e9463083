"""Moves the work that was saved under a mistyped student ID to the right one.

Each ID is dealt its own cases, so no move in them can change hands. The new ID gets a copy of such a game up to
its first cases, and the whole game stays with the old ID.
"""

import os
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import NamedTuple

from levels.course.pack import Pack, has_own_cases
from levels.format.campaign import shipped
from levels.format.io.files import replace_bytes
from levels.format.level import Level
from levels.game.homework import deal_of
from levels.game.move_rules import Refused
from levels.game.opening import level_for_transcript
from levels.game.session import LevelSession
from levels.store.drafts import move_draft
from levels.store.home import Home
from levels.store.owners import copied_settings
from levels.store.saved_games import free_name
from levels.store.transcript import Transcript, read_transcript


class Work(NamedTuple):
    """What an ID has: the number of games and drafts that can move, and a line on each part that cannot."""

    movable: int
    staying: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class _Game:
    """A saved game of the old ID.

    Attributes:
        moved: the transcript for the new ID; empty if there is nothing in it that the new ID lacks.
        staying: the part that cannot move; "" if the whole game can.
    """

    file: Path
    moved: bytes
    staying: str


def work_of(folder: Path, old: str, new: str, packs: Sequence[Pack]) -> Work:
    """What `bring_work` would do in the campaign and in these packs. Nothing is moved."""
    views = list(_views(folder, old, new, packs))
    games = [game for view in views for game in _games(*view)]
    drafts = sum(len(_drafts(home, pack)) for home, _, pack in views)
    staying = dict.fromkeys(game.staying for game in games if game.staying)
    return Work(sum(bool(game.moved) for game in games) + drafts, tuple(staying))


def bring_work(folder: Path, old: str, new: str, packs: Sequence[Pack]) -> bool:
    """Move games, drafts and personal settings to another ID. Returns whether all could move."""
    is_complete = True
    for home, target, pack in _views(folder, old, new, packs):
        for game in _games(home, target, pack):
            _move(game)
            is_complete &= not game.staying
        for level, file in _drafts(home, pack).items():
            move_draft(file, target.draft_file(level))
        if pack is None:
            target.save_settings(copied_settings(home.settings, old, new, home.students.unnamed))
    return is_complete


def _views(folder: Path, old: str, new: str, packs: Sequence[Pack]) -> Iterator[tuple[Home, Home, Pack | None]]:
    """The folder as each ID sees it in the campaign and in each pack. An assignment fixes its own ID."""
    for pack in (None, *{each.id: each for each in packs if not each.student}.values()):
        home, target = Home(folder), Home(folder)
        home.student, target.student = old, new
        home.pack = target.pack = pack.id if pack else ""
        yield home, target, pack


def _drafts(home: Home, pack: Pack | None) -> dict[str, Path]:
    return {id: file for id in (pack or shipped()).ids if (file := home.draft_file(id)).is_file()}


def _games(home: Home, target: Home, pack: Pack | None) -> Iterator[_Game]:
    # An earlier move may have left its result here, if a progress file has brought the old game back.
    known = [file.read_bytes() for file in target.plays()]
    for file, summary in home.plays().items():
        if summary.header.pack != home.pack:
            continue
        game = read_transcript(file)
        header, moves, staying = replace(game.header, student=target.student), len(game.moves), ""
        if pack and header.deal and header.deal != deal_of(header.pack, header.play):
            header = replace(header, deal=deal_of(header.pack, target.student))
            moves, staying = _before_cases(game, pack.level(header.level) if header.level in pack.ids else None)
        lines = file.read_bytes().splitlines(keepends=True)[1 : 1 + moves]
        moved = header.line().encode() + b"".join(lines)
        is_useless = (staying and not moves) or any(each.startswith(moved) for each in known)
        yield _Game(file, b"" if is_useless else moved, staying)


def _before_cases(game: Transcript, level: Level | None) -> tuple[int, str]:
    """How many of a game's moves come before the first in dealt cases, and a line on the rest, if any."""
    if level is None:
        return 0, f"{game.header.level}, which is no longer in the homework"
    if has_own_cases(level):
        try:
            session = LevelSession(level_for_transcript(game.header, level), game.header.seed)
            for count, move in enumerate(game.moves):
                if (task := session.step.position.tables.task) and task.kind == "cases":
                    stage = f" in stage {session.stage + 1}" if len(level.stages) > 1 else ""
                    later = ", and the stages after them" if session.stage + 1 < len(level.stages) else ""
                    return count, f"{level.title}: the cases{stage}, which are different for each ID{later}"
                session.move(move)
        except Refused:
            return 0, f"{level.title}: a game that does not fit the current version of the level"
    return len(game.moves), ""


def _move(game: _Game) -> None:
    if game.moved:
        file, modified = free_name(game.file) if game.staying else game.file, game.file.stat().st_mtime
        replace_bytes(file, game.moved)
        # The modification time orders the unfinished games, so it changes only enough for caches to notice.
        os.utime(file, (modified, modified + 1))
    elif not game.staying:
        game.file.unlink()
