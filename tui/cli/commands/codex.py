"""`strategikon codex`: prints an entry of the codex, or lists all entries."""

from collections.abc import Callable
from difflib import get_close_matches
from typing import TextIO

from levels.codex import CodexEntry, ShownEntry, entries, entry_about, level_titles, page, search
from levels.format.campaign import shipped
from levels.format.io.errors import file_error
from levels.format.io.sanitize import clean
from tui.cli.commands.output import print_json
from tui.view.campaign.codex_text import page_lines

WIDTH = 78


def print_codex(
    words: str, *, won: Callable[[str], bool], answers: bool = False, as_json: bool = False, out: TextIO
) -> int:
    """Print the entry that `words` identifies, or list the matches. `won` checks whether a level is solved."""
    found = _find_entries(words)
    if as_json:
        for entry in found:
            print_json(_record(_page(entry, won, answers)), out)
    elif words and len(found) == 1:
        for line in page_lines(_page(found[0], won, answers), WIDTH):
            print(line, file=out)
    else:
        _list(found, out, parts=not words)
    return 0


def _page(entry: CodexEntry, won: Callable[[str], bool], answers: bool) -> ShownEntry:
    return page(entry, shipped(), (lambda _: True) if answers else won)


def _find_entries(words: str) -> tuple[CodexEntry, ...]:
    if not words:
        return entries()
    terms = words.casefold().split()
    name = "-".join(terms)
    exact = next(
        (entry for entry in entries() if name == entry.id or terms == entry.title.casefold().split()), None
    )
    match = exact or entry_about(name, name)
    found = (match,) if match else search(words, level_titles(shipped()))
    if found:
        return found
    near = get_close_matches(name[:60], [entry.id for entry in entries()], n=1)
    hint = f"; did you mean “{near[0]}”?" if near else ""
    raise file_error("", f"the codex has no entry about “{clean(words, 80)}”{hint}")


def _list(found: tuple[CodexEntry, ...], out: TextIO, parts: bool) -> None:
    id_width = max(len(entry.id) for entry in found)
    part = ""
    for entry in found:
        if parts and entry.part != part:
            part = entry.part
            print(part, file=out)
        print(f"  {entry.id:<{id_width}}  {entry.title}", file=out)


def _record(shown: ShownEntry) -> dict[str, object]:
    entry = shown.entry
    return {
        "id": entry.id,
        "title": entry.title,
        "part": entry.part,
        "slides": entry.slides,
        "text": entry.text,
        "theorem": shown.theorem or None,
        "real": shown.real or None,
        "told_after": list(shown.missing),
        "levels": [{"id": each.id, "title": each.title, "won": each.won} for each in shown.levels],
        "protocols": list(entry.protocols),
        "papers": [{"author": each.author, "year": each.year, "title": each.title} for each in shown.papers],
    }
