"""Recognises attempts that were played from an earlier format of a pack."""

from typing import Literal

from engine.model.versions import RulesVersion
from levels.course.pack import Pack
from levels.format.level import Level
from levels.format.upgrade.formats import PackFormat
from levels.store.transcript import Header


def earlier_format(header: Header, played: Level, pack: Pack) -> Literal[1, 2] | None:
    """The format that an attempt is from, if that marks the level differently from this pack."""
    pack_format = PackFormat(pack.format)
    if pack_format.is_separate and not header.deal:
        return 1
    is_by_night = pack_format.marks_each_night and played.has_nights and not played.counts_tricks
    if is_by_night and not RulesVersion(header.rules).scores_lines_and_tests:
        return 2
    return None


def format_mismatch(header: Header, played: Level, pack: Pack) -> str:
    """Why an attempt does not count; "" if it is from this format, or the pack says `upgraded`."""
    format = earlier_format(header, played, pack)
    if format == 1 and not (pack.upgraded and header.pack == pack.id):
        return "it was not played from this pack or from an assignment of it"
    if format == 2 and not pack.upgraded:
        return "it was played from a pack of format 2: to count it, write upgraded = true in pack.toml"
    return ""
