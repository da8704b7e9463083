"""The marks that a student's saved games would get from `grade`, for the screens."""

from pathlib import Path
from typing import Final
from weakref import WeakKeyDictionary

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.course.export import Attempt, _attempt, _files, _mark, _told, _unconfirmed, _unconfirmed_note
from levels.course.pack import Pack
from levels.store.home import Home
from levels.store.progress import SELECTED, OwnMark, Progress, with_marks

_REPLAYS: Final = WeakKeyDictionary[Pack, dict[Path, tuple[object, Attempt | None]]]()
"""Each saved game's result, with the stamp that its file had."""


def own_mark(home: Home, id: str, limits: SearchLimits = DEFAULT_LIMITS) -> OwnMark | None:
    """The mark for a level of the selected homework; None without homework or a saved attempt.

    It replays the games that have changed, and raises `Stopped` if `limits` cancel that.
    """
    pack = SELECTED.get(home)
    if not isinstance(pack, Pack) or id not in pack.ids:
        return None
    level, plays, cache = pack.level(id), home.plays(), _REPLAYS.setdefault(pack, {})
    files = _files(level, plays)
    for file in files:
        if file not in cache or cache[file][0] != plays[file].stamp:
            cache[file] = plays[file].stamp, _attempt(file, level, home, limits)
    if not (attempts := [each for file in files if (each := cache[file][1])]):
        return None
    mark, sources = _mark(pack, attempts)
    text = _told(pack, mark, sources) + _unconfirmed_note(level, attempts)
    stars = max((each.recorded_stars for each in _unconfirmed(level, attempts)), default=mark.attempt.stars)
    return OwnMark(mark.attempt.solved or stars > 0, stars, mark.points, text, pack.max_points_of(id))


def marked_progress(home: Home, limits: SearchLimits = DEFAULT_LIMITS) -> Progress:
    """The progress in the selected homework, with its marks."""
    progress = home.progress()
    marks = {id: mark for id in sorted(progress.played) if (mark := own_mark(home, id, limits))}
    return with_marks(progress, marks)
