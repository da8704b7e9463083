"""Which track the player is on, what it lists, and which of its levels comes next."""

from typing import TYPE_CHECKING, Final

from levels.format.tracks import Listing, Track, extras, listings
from levels.store.progress import on_path
from tui.view.campaign.cards import main_path, title_of

if TYPE_CHECKING:
    from levels.format.campaign import LevelCollection
    from levels.format.level import Level
    from levels.store.home import Home
    from levels.store.progress import Progress

INTRODUCTIONS: Final = {
    Track.REAL_SYSTEMS: "So how do real systems agree? Play these in order. They need no Python.",
    Track.REAL_BUGS: "Break a small model of a real system, then fix it. The easiest come first.",
    Track.WRITE_PROTOCOLS: "You type a protocol, and the enemy attacks it. The easiest come first.",
}

_PAGES_SETTING: Final = "page-track"
_BUGS_SETTING: Final = "bug-track"
"""Chooses between the two tracks of pages. Earlier releases have only one, and ignore it."""
_SYSTEMS_SETTING: Final = "systems-track"
"""Chooses between the two paths."""


def listing_of(pack: "LevelCollection", id: str) -> Listing:
    """A level's entry in its track. Homework, and any level of the lecture, has an empty one."""
    found = listings().get(pack.successors.get(id, id)) if pack.exams else None
    return found or Listing(Track.LECTURE)


def track_ids(pack: "LevelCollection", track: Track) -> list[str]:
    """The levels that complete a track, easiest first."""
    if track is Track.LECTURE:
        return main_path(pack)
    return [id for id, listing in listings().items() if pack.exams and listing.track is track]


def counted_in(pack: "LevelCollection", progress: "Progress", track: Track) -> "Progress":
    """The progress as a track counts it. On the two paths, a retired level's win counts for its successor."""
    return progress if track.has_pages else on_path(progress, pack.successors)


def current_track(pack: "LevelCollection", home: "Home") -> Track:
    def is_set(name: str) -> bool:
        return pack.exams and home.settings.get(home.personal(name)) is True

    if is_set(_PAGES_SETTING):
        return Track.REAL_BUGS if is_set(_BUGS_SETTING) else Track.WRITE_PROTOCOLS
    return Track.REAL_SYSTEMS if is_set(_SYSTEMS_SETTING) else Track.LECTURE


def switch_track(pack: "LevelCollection", home: "Home", track: Track) -> None:
    if pack.exams and track is not current_track(pack, home):
        choice = {
            home.personal(_PAGES_SETTING): track.has_pages,
            home.personal(_SYSTEMS_SETTING): track is Track.REAL_SYSTEMS,
            home.personal(_BUGS_SETTING): track is Track.REAL_BUGS,
        }
        home.save_settings({**home.settings, **choice})


def track_of(pack: "LevelCollection", home: "Home", id: str) -> Track:
    """The track of a level. A page of the main path is in two, so the player's current track decides."""
    own = listing_of(pack, id).track
    is_shared = pack.successors.get(id, id) in main_path(pack)
    return Track.LECTURE if is_shared and current_track(pack, home) is not own else own


def next_in_track(pack: "LevelCollection", progress: "Progress", track: Track, won: str = "") -> str:
    """The first unwon level after `won`, or else the easiest that is left, or "" if the track is complete."""
    ids, won = track_ids(pack, track), pack.successors.get(won, won)
    later, progress = ids[ids.index(won) :] if won in ids else [], counted_in(pack, progress, track)
    return next((id for id in (*later, *ids) if id != won and not progress.won(id)), "")


def next_in_lecture(pack: "LevelCollection", progress: "Progress", recommended: str) -> str:
    """The recommended level. If that is in another track, the first extra that is not won, or else ""."""
    if listing_of(pack, recommended).track is Track.LECTURE:
        return recommended
    is_shared = recommended in main_path(pack)
    return recommended if is_shared else next((id for id in extras() if not progress.won(id)), "")


def bug_label(pack: "LevelCollection", id: str) -> str:
    """As in "Real bug: etcd, 2014 (a key-value store)"; "" for any other level."""
    listing = listing_of(pack, id)
    return listing.origin and f"Real bug: {listing.origin} ({listing.about})"


def preparation(pack: "LevelCollection", id: str) -> str:
    """A sentence that names the level that prepares for a hard page; "" for any other level."""
    easier = listing_of(pack, id).prepared_by
    return easier and f"Hard: “{title_of(pack, easier)}” prepares you for it."


def archive_notice(pack: "LevelCollection", level: "Level") -> str:
    """What an archived level says when it is opened; "" for any other, even an author's with the same ID."""
    other = pack.listed_id(level.id)
    if other == level.id or level.digest != pack.level(level.id).digest:
        return ""
    title = title_of(pack, other)
    if level.id in pack.unlisted:
        return f"No longer listed. A better level is “{title}” ({other})."
    return f"This level is retired. Its successor is “{title}”, with the ID {other}."
