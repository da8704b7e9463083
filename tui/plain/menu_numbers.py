"""The order of plain mode's menus. Every released level keeps its number, because scripts rely on it.

`levels/archive/plain_menus.toml` records the menus of the last release, and newer levels follow those in it.
"""

from collections.abc import Iterable, Sequence
from functools import cache
from typing import Any, Final

from levels.format.campaign import ARCHIVE, LevelCard, LevelCollection, read_tables
from tui.view.campaign.cards import card_of, cards

FILE: Final = ARCHIVE / "plain_menus.toml"

ANOTHER_ENTRY: Final = ""
"""The choice in a codex entry's menu that opens no level."""


def numbered_cards(pack: LevelCollection, scripted: bool = False) -> tuple[list[LevelCard], list[LevelCard]]:
    """The levels of the main menu before its other choices, and those after them. Some are unlisted.

    A retired level gives its number to its successor, except for a script, which was written for it.
    """
    if not pack.exams:
        return cards(pack), []
    menu = _released()["scripts" if scripted else "people"]
    first, last = (menu[part] if scripted else _current(pack, menu[part]) for part in ("first", "last"))
    newer = [id for id in pack.ids if id not in (*first, *last)]
    return _cards(pack, first), _cards(pack, (*last, *newer))


def numbered_pages(pack: LevelCollection, ids: Iterable[str]) -> list[str]:
    """The menu of all blank pages, which have these IDs."""
    return _with_newer(pack, _released()["pages"], ids)


def codex_choices(pack: LevelCollection, entry: str, ids: Iterable[str]) -> list[str]:
    """The menu of a codex entry that links to these levels: level IDs, and `ANOTHER_ENTRY`."""
    return _with_newer(pack, _released()["codex"].get(entry, [ANOTHER_ENTRY]), ids)


@cache
def _released() -> dict[str, Any]:
    return read_tables(FILE)


def _with_newer(pack: LevelCollection, released: Sequence[str], ids: Iterable[str]) -> list[str]:
    numbered = [id for id in _current(pack, released) if id == ANOTHER_ENTRY or pack.has(id)]
    return [*numbered, *(id for id in ids if id not in numbered)]


def _current(pack: LevelCollection, ids: Iterable[str]) -> list[str]:
    successors = pack.successors
    return [successors.get(id, id) for id in ids]


def _cards(pack: LevelCollection, ids: Iterable[str]) -> list[LevelCard]:
    return [card for id in ids if (card := card_of(pack, id))]
