"""The game covers the whole lecture, but never refers a player to slides that they don't have."""

import io
import re

from engine.protocols import PROTOCOLS
from levels.codex import entries
from levels.format.campaign import shipped
from tui.cli.commands.codex import print_codex
from tui.cli.commands.list_levels import list_levels

LECTURE = set(range(2, 40))
"""The slides after the title."""


def slide_numbers(citation: str) -> set[int]:
    spans = re.findall(r"(\d+)(?:-(\d+))?", citation)
    return {number for first, last in spans for number in range(int(first), int(last or first) + 1)}


def test_every_slide_has_a_chapter_and_a_codex_entry() -> None:
    assert set().union(*(slide_numbers(chapter.slides) for chapter in shipped().chapters)) == LECTURE
    assert set().union(*(slide_numbers(entry.slides) for entry in entries())) == LECTURE


def test_players_are_not_shown_slide_numbers() -> None:
    out = io.StringIO()
    list_levels(out=out, err=out)
    for words in ("", *(entry.id for entry in entries())):
        print_codex(words, won=lambda _: True, out=out)
    sources = [each.source for each in (*shipped().levels, *PROTOCOLS.values())]
    assert re.findall(r"(?i)\bslides? \d+", "\n".join([out.getvalue(), *sources])) == []
