"""Opens what a student was given to play: a pack, an assignment, or a single level file."""

import os
from contextlib import suppress
from dataclasses import replace

from levels.course.archive import text_files
from levels.course.assignment_folder import versions
from levels.course.night_marks import has_attack, night_problems, weight_problems
from levels.course.pack import HOMEWORK, PACK_FILE, Pack, PackTables, is_pack, open_pack
from levels.format.io.errors import LevelErrors
from levels.format.io.sanitize import clean
from levels.format.io.toml_source import Source, read_source, source_of
from levels.format.level import Level
from levels.format.load import level_in
from levels.format.play_digest import identity
from levels.format.play_id import fits
from levels.format.upgrade.formats import NEWEST_PACK
from levels.format.validate import tables_of
from levels.store.home import Home
from levels.store.progress import SELECTED


def open_homework(path: str | os.PathLike[str]) -> Pack:
    """Load a pack, assignment or level file (which becomes a one-level pack), or raise `LevelErrors`."""
    if is_pack(path):
        return open_pack(path)
    source = read_source(path)
    level = level_in(source)
    name = f"{level.id}.toml"
    tables = PackTables.model_validate({"format": 1, "id": level.id, "title": level.title})
    pack = Pack(os.fspath(path), tables, {name: level}, {name: source.text})
    pack.single = True
    pack = pack.in_format(1)  # A level file has a different rule on proofs.
    # Show the file name in place of a chapter title.
    (chapter,) = pack.chapters
    pack.chapters = (replace(chapter, number=0, title=clean(os.path.basename(path), 60)),)
    return pack


def select_homework(home: Home, homework: Pack) -> None:
    """Restrict a home to this homework's games, and save new ones under it.

    For a level file, the games that an earlier release saved outside any pack count too.
    """
    home.pack, SELECTED[home] = homework.id, homework
    if homework.single:
        home.digests = frozenset(
            digest for each in homework.levels for digest in (each.play_digest, each.digest)
        )
    else:
        home.levels = frozenset(each.play_digest for level in homework.levels for each in versions(level))
        home.nights = {level.id: level.set_nights for level in homework.levels}
        known = {level.id: identity(level) for level in homework.levels}
        home.is_reworded = lambda game: game.level in known and fits(known[game.level], game.digest, game.play)
    if homework.student:
        home.student = homework.student


def remember_homework(home: Home, path: str | os.PathLike[str]) -> None:
    """Remember the homework that was opened last, so that the student can export it without naming it.

    Call this before `select_homework`, because an assignment may belong to a different student.
    """
    home.save_settings({**home.settings, home.personal(HOMEWORK): os.path.abspath(path)})


def last_opened(home: Home) -> str:
    """The path of the homework that the student opened last; "" if there is none."""
    path = home.settings.get(home.personal(HOMEWORK))
    return path if isinstance(path, str) else ""


def pack_around(level: Level, source: Source) -> Pack:
    """A pack of this one level, with the marking scheme of the `pack.toml` beside it, or else the default."""
    tables = PackTables(id=level.id, title=level.title)
    with suppress(LevelErrors):
        files = text_files(os.path.dirname(source.file) or os.curdir, PACK_FILE)
        own = tables_of(PackTables, source_of(files[PACK_FILE], PACK_FILE, dates=True), newest=NEWEST_PACK)
        nights = {id: each for id, each in own.nights.items() if id == level.id}
        problems = weight_problems(level, nights[level.id]) if nights and has_attack(level) else None
        if not list(night_problems(nights, [level], own.upgraded) if problems is None else problems):
            tables = own
    return Pack(source.file, tables, {f"{level.id}.toml": level}, {f"{level.id}.toml": source.text})
