"""Finds levels by their topic. It also searches texts that spoil a level, so only the titles may be shown."""

import re
from functools import lru_cache
from typing import TYPE_CHECKING, Final

from levels.codex import entries
from levels.format.tracks import extras, listings
from tui.view.campaign.cards import cards, main_path
from tui.view.campaign.navigation import bug_label, listing_of
from tui.view.campaign.summaries import REAL_NAMES
from tui.view.campaign.tracks import pages_of

if TYPE_CHECKING:
    from levels.format.campaign import LevelCard, LevelCollection

_STEM: Final = 8
"""Only this many letters of a word have to match, so that "idempotent" finds "idempotency"."""


def find_levels(pack: "LevelCollection", query: str) -> "list[LevelCard]":
    """The levels that have every word of the query, best first. Equal hits are in the order of the tracks."""
    wanted = [(word.removesuffix("s") if len(word) > 3 else word)[:_STEM] for word in _words(query).split()]
    order = [*(id for id in main_path(pack) if id not in pages_of(pack)), *listings(), *extras(), *pack.ids]
    hits = []
    for card in cards(pack) if wanted else ():
        known = ""
        for rank, text in enumerate(_texts(pack, card)):
            known += _words(text)
            if all(f" {stem}" in known for stem in wanted):
                is_id = _words(query) == _words(card.id)
                has_phrase = re.search(r"\w* ".join(wanted), known)
                hits.append(((not is_id, rank, not has_phrase, order.index(card.id)), card))
                break
    return [card for _, card in sorted(hits, key=lambda hit: hit[0])]


def _texts(pack: "LevelCollection", card: "LevelCard") -> tuple[str, ...]:
    """What is known about a level, from the most telling text to the least."""
    codex = [entry for entry in entries() if pack.exams and card.id in entry.levels]
    return (
        f"{card.id} {card.title}",
        f"{card.subtitle} {pages_of(pack).get(card.id, '')} {REAL_NAMES.get(card.id, '')}",
        f"{listing_of(pack, card.id).track.value} {bug_label(pack, card.id)}",
        " ".join(f"{entry.id} {entry.title}" for entry in codex),
        f"{card.source} {card.idea} {card.spoilers}",
        " ".join((pack.chapter_of(card.id).title, *(name for entry in codex for name in entry.protocols))),
        " ".join(pack.versions(card.id)),
    )


@lru_cache(maxsize=2_000)
def _words(text: str) -> str:
    """The words in lower case, each after a space. Cached, because every key starts a new search."""
    return "".join(f" {word}" for word in re.findall(r"\w+", text.casefold()))
