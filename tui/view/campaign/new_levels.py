"""Tracks the levels added by an update, so that the campaign can mark them as new."""

from collections.abc import Collection
from typing import TYPE_CHECKING

from tui.view.campaign.homework import homework_of

if TYPE_CHECKING:
    from levels.format.campaign import LevelCollection
    from levels.store.home import Home
    from levels.store.progress import Progress


SEEN_SETTING = "levels"
"""The setting that lists the IDs of the levels that the campaign has shown."""


def begin(home: "Home", pack: "LevelCollection") -> None:
    """Record the existing levels for a new player, so that none is later marked as new."""
    is_first_visit = SEEN_SETTING not in home.settings and homework_of(pack) is None
    if is_first_visit and _is_new_player(pack, home.progress()):
        home.save_settings({**home.settings, SEEN_SETTING: " ".join(pack.ids)})


def unseen(
    home: "Home", pack: "LevelCollection", lesson: Collection[str], progress: "Progress | None" = None
) -> frozenset[str]:
    """Return the levels that the player has not seen in the campaign.

    A returning player with no saved list is assumed to have seen the first lesson.
    """
    progress = home.progress() if progress is None else progress
    seen = home.settings.get(SEEN_SETTING)
    if homework_of(pack) is not None or (seen is None and _is_new_player(pack, progress)):
        return frozenset()
    return frozenset(pack.ids) - frozenset(seen.split() if isinstance(seen, str) else lesson)


def mark_seen(home: "Home", pack: "LevelCollection") -> None:
    seen, ids = home.settings.get(SEEN_SETTING), " ".join(pack.ids)
    if homework_of(pack) is None and (not isinstance(seen, str) or {*seen.split()} != {*pack.ids}):
        home.save_settings({**home.settings, SEEN_SETTING: ids})


def _is_new_player(pack: "LevelCollection", progress: "Progress") -> bool:
    return not progress.unfinished and not any(progress.won(id) or progress.tried(id) for id in pack.all_ids)
