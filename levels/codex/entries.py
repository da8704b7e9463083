"""The entries and papers of the codex, read from `entries.toml` and `papers.toml` in this package."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

import tomli

from levels.format.campaign import shipped

FOLDER = Path(__file__).parent

# These entries link to levels that are explained in entries of their own.
_OVERVIEWS = ("heterogeneity", "platform-goals", "kinds-of-middleware")


@dataclass(frozen=True, slots=True)
class Paper:
    """A cited paper or book. `after` is the ID of the level that its title spoils, if any."""

    author: str
    year: int
    title: str
    after: str = ""

    def __str__(self) -> str:
        return f"{self.author} {self.year}, “{self.title}”"


@dataclass(frozen=True, slots=True)
class Entry:
    """A topic from the lecture.

    Attributes:
        id: its name on the command line.
        text: an introduction that spoils no level.
        theorem: the proven result; may be "".
        real: how it applies to real systems; may be "".
        after: the IDs of the levels that must be won before `theorem` and `real` are shown.
        or_after: the IDs of optional levels that together unlock them too.
        formerly_after: the levels that unlocked them in an earlier release, and still do.
        levels: the IDs of the levels that teach it.
        panels: the IDs of the related board panels.
    """

    id: str
    title: str
    part: str
    slides: str
    text: str
    theorem: str
    real: str
    after: tuple[str, ...]
    levels: tuple[str, ...]
    protocols: tuple[str, ...]
    papers: tuple[Paper, ...]
    panels: tuple[str, ...]
    or_after: tuple[str, ...] = ()
    formerly_after: tuple[str, ...] = ()


@cache
def papers() -> dict[str, Paper]:
    tables = tomli.loads((FOLDER / "papers.toml").read_text(encoding="utf-8"))
    return {key: Paper(**table) for key, table in tables.items()}


@cache
def entries() -> tuple[Entry, ...]:
    tables = tomli.loads((FOLDER / "entries.toml").read_text(encoding="utf-8"))
    return tuple(_entries(tables))


def _entries(tables: dict[str, Any]) -> Iterator[Entry]:
    known = papers()
    for part in tables["part"]:
        for table in part["entry"]:
            yield Entry(
                table["id"],
                table["title"],
                part["title"],
                table["slides"],
                table["text"].strip(),
                table.get("theorem", "").strip(),
                table.get("real", "").strip(),
                tuple(table.get("after", ())),
                tuple(table.get("levels", ())),
                tuple(table.get("protocols", ())),
                tuple(known[key] for key in table.get("papers", ())),
                tuple(table.get("panels", ())),
                tuple(table.get("or_after", ())),
                tuple(table.get("formerly_after", ())),
            )


def entry_about(level: str = "", protocol: str = "", panel: str = "") -> Entry | None:
    """The first entry that names this panel, else this level, else this protocol; None if none does.

    A retired level has the entry of its successor.
    """
    level = shipped().successors.get(level, level)
    by_panel = (entry for entry in entries() if panel in entry.panels)
    by_level = (entry for entry in entries() if level in entry.levels and entry.id not in _OVERVIEWS)
    by_protocol = (entry for entry in entries() if protocol in entry.protocols)
    return next(by_panel, None) or next(by_level, None) or next(by_protocol, None)


def search(words: str, titles: dict[str, str]) -> tuple[Entry, ...]:
    """The entries that contain all these words or word prefixes, with title matches first.

    Text that unlocks after a win is not searched. `titles` maps level IDs to titles.
    """
    wanted = _plain(words).split()

    def has(entry: Entry, *texts: str) -> bool:
        text = _plain(" ".join((entry.id, entry.title, *texts)))
        return all(f" {word}" in text for word in wanted)

    named = [entry for entry in entries() if has(entry)]
    others = (
        entry
        for entry in entries()
        if entry not in named
        and has(
            entry,
            entry.part,
            entry.text,
            *entry.levels,
            *(titles.get(id, "") for id in entry.levels),
            *entry.protocols,
            *(paper.author if paper.after else str(paper) for paper in entry.papers),
        )
    )
    return (*named, *others)


def _plain(text: str) -> str:
    """The words of a text in lower case, with a space before each."""
    return " " + " ".join(re.findall(r"\w+", text.casefold()))
