"""Brings the work that was saved under a mistyped student ID to the right one."""

import os
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

from levels.course.pack import Pack, has_own_cases
from levels.format.campaign import shipped
from levels.format.io.files import replace_bytes
from levels.game.homework import deal_of
from levels.store.drafts import merge_draft
from levels.store.home import Home
from levels.store.progress import ATTACKS, best_attacks
from levels.store.transcript import Header, read_transcript


def work_of(folder: Path, student: str, packs: Sequence[Pack]) -> int:
    """How many games and drafts a student has in the campaign and in these packs."""
    return sum(len(_games(home)) + len(_drafts(home, pack)) for home, pack in _views(folder, student, packs))


def bring_work(folder: Path, old: str, new: str, packs: Sequence[Pack]) -> int:
    """Move what `work_of` counts to another ID. Returns how many games stay, since their cases were dealt."""
    left = 0
    for (home, pack), (target, _) in zip(_views(folder, old, packs), _views(folder, new, packs), strict=True):
        for file, header in _games(home).items():
            if pack is None or not header.deal or header.deal == deal_of(header.pack, header.play):
                _rewrite(file, student=new)
            elif header.level in pack.ids and not has_own_cases(pack.level(header.level)):
                _rewrite(file, student=new, deal=deal_of(header.pack, new))
            else:
                left += 1
        for level, file in _drafts(home, pack).items():
            merge_draft(target.draft_file(level), file.read_bytes(), file.stat().st_mtime)
            file.unlink()
        settings, name = target.settings, target.personal(ATTACKS)
        if pack is None and (stars := settings.get(home.personal(ATTACKS))):
            target.save_settings({**settings, name: best_attacks(settings.get(name), stars)})
    return left


def _views(folder: Path, student: str, packs: Sequence[Pack]) -> Iterator[tuple[Home, Pack | None]]:
    """The folder as a student sees it in the campaign and in each pack. An assignment fixes its own ID."""
    for pack in (None, *{each.id: each for each in packs if not each.student}.values()):
        home = Home(folder)
        home.student, home.pack = student, pack.id if pack else ""
        yield home, pack


def _games(home: Home) -> dict[Path, Header]:
    own = (file for file, game in home.plays().items() if game.header.pack == home.pack)
    return {file: read_transcript(file).header for file in own}


def _drafts(home: Home, pack: Pack | None) -> dict[str, Path]:
    return {id: file for id in (pack or shipped()).ids if (file := home.draft_file(id)).is_file()}


def _rewrite(file: Path, *, student: str, deal: int = 0) -> None:
    """The modification time orders the unfinished games, so it changes only enough for caches to notice."""
    header, before = read_transcript(file).header, file.stat()
    line = replace(header, student=student, deal=deal or header.deal).line()
    replace_bytes(file, line.encode() + file.read_bytes().partition(b"\n")[2])
    os.utime(file, (before.st_atime, before.st_mtime + 1))
