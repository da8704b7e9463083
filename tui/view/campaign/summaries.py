"""The summaries at the end of the first lesson, of a chapter and of the main path."""

import textwrap
from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

from engine.util.grammar import quantity
from levels.format.campaign import shipped
from levels.format.tracks import Track, real_names
from levels.store.progress import on_path
from tui.view.campaign.cards import complete, main_ids, main_path, title_of
from tui.view.campaign.navigation import next_in_track, track_ids

if TYPE_CHECKING:
    from levels.format.campaign import Chapter, LevelCollection
    from levels.store.home import Home
    from levels.store.progress import Progress


# The end of the first lesson: the player's stars, what they did, and the next level.

LESSON_TITLE = "First lesson complete"

LESSON_SHOWN_SETTING = "lesson-end"
"""The setting that records that the summary was shown."""


def lesson_won(lesson: tuple[str, ...], home: "Home", besides: str = "") -> bool:
    """Whether all levels of the lesson are won, counting the level `besides` as won."""
    progress = on_path(home.progress(), shipped().successors)
    return bool(lesson) and all(id == besides or progress.won(id) for id in lesson)


def is_summary_due(lesson: tuple[str, ...], home: "Home", won: str) -> bool:
    """Whether winning the level `won` completes the lesson, and the summary has not been shown yet."""
    return (
        won in lesson
        and not home.settings.get(home.personal(LESSON_SHOWN_SETTING))
        and lesson_won(lesson, home, won)
    )


def mark_shown(home: "Home") -> None:
    home.save_settings({**home.settings, home.personal(LESSON_SHOWN_SETTING): True})


def lesson_end(pack: "LevelCollection", lesson: tuple[str, ...], cells: int) -> list[tuple[str, str]]:
    """Wrap each level's recap to `cells` columns. Each line is (title or "", text)."""
    levels = [pack.level(id) for id in lesson if pack.has(id)]
    width = max((len(level.title) for level in levels), default=0) + 2
    lines: list[tuple[str, str]] = []
    for level in levels:
        first, *more = textwrap.wrap(level.recap or level.idea, max(20, cells - width)) or [""]
        lines.append((f"{level.title:<{width}}", first))
        lines += [("", " " * width + line) for line in more]
    return lines


def best_stars(id: str, progress: "Progress") -> int:
    """The stars of a level, or of a retired version of it if that has more."""
    return max(map(on_path(progress).stars, shipped().versions(id)))


def total_stars(lesson: tuple[str, ...], progress: "Progress") -> str:
    small = sum(map(progress.small_star, lesson))
    extra = f", and predicted correctly (✓) in {quantity(small, 'level', in_words=True)}" if small else ""
    return f"You earned {sum(best_stars(id, progress) for id in lesson)} of {3 * len(lesson)} stars{extra}."


def level_after(pack: "LevelCollection", lesson: tuple[str, ...], progress: "Progress") -> str:
    """Return the ID of the first unsolved level on the main path after the lesson, or ""."""
    progress = on_path(progress, pack.successors)
    return next((id for id in main_path(pack) if id not in lesson and not progress.won(id)), "")


# The summary shown at the end of a chapter.

CHAPTER_SHOWN_SETTING = "chapters"
"""The setting that lists the chapters whose summary has been shown."""


@dataclass(frozen=True, slots=True)
class SummaryRow:
    """A row of a chapter's summary table. `level` is an ID, and `cells` are already padded."""

    level: str
    won: bool
    cells: tuple[str, ...]


def heading_of(chapter: "Chapter") -> str:
    return f"{chapter.title}: summary"


def chapter_won(pack: "LevelCollection", home: "Home", won: str) -> "Chapter | None":
    """Return the chapter completed by winning `won` and mark its summary as shown; None if none is due."""
    chapter = next((c for c in pack.chapters if won in c.names), None)
    if chapter is None or not chapter.summary:
        return None
    name = home.personal(CHAPTER_SHOWN_SETTING)
    shown = str(home.settings.get(name, "")).split()
    if str(chapter.number) in shown or not complete(chapter, home.progress(), won):
        return None
    home.save_settings({**home.settings, name: " ".join([*shown, str(chapter.number)])})
    return chapter


def summary_rows(
    chapter: "Chapter", progress: "Progress", besides: str = ""
) -> tuple[tuple[str, ...], list[SummaryRow]]:
    """Return the headings and rows of a chapter's summary table, which may be empty.

    The last cell is a spoiler, hidden until the level is won. The level `besides` counts as won.
    """
    closing = getattr(chapter, "closing", None)
    if closing is None:
        return (), []
    rows = closing.rows
    widths = [
        max(map(len, column)) for column in zip(closing.heads, *(cells for _, cells in rows), strict=True)
    ]
    lines = []
    for level, cells in rows:
        won = level == besides or progress.won(level)
        lines.append(SummaryRow(level, won, _padded(cells if won else (*cells[:-1], "not played"), widths)))
    return _padded(closing.heads, widths), lines


def _padded(cells: Sequence[str], widths: Sequence[int]) -> tuple[str, ...]:
    return tuple(cell.ljust(width) for cell, width in zip(cells, widths, strict=True))


# The end of the main path: what the player has worked out, by its real names, and what is left to do.

PATH_TITLE: Final = "The end of the road"

PATH_SHOWN_SETTING: Final = "path-end"
"""The setting that records that the ending was shown with every level won."""

REAL_NAMES: Final = real_names()


def unwon(pack: "LevelCollection", progress: "Progress") -> list[str]:
    """The levels of the main path that are left."""
    return [id for id in main_path(pack) if not best_stars(id, progress)]


def is_ending_due(pack: "LevelCollection", home: "Home", won: str) -> bool:
    """The ending follows the campaign's last chapter, and also the win that fills the last gap before it."""
    main = main_path(pack)
    if not pack.exams or won not in main:
        return False
    progress = home.progress()
    if won == main[-1] and complete(pack.chapter_of(won), progress, won):
        return True
    return not (home.settings.get(home.personal(PATH_SHOWN_SETTING)) or unwon(pack, progress))


def mark_ending_shown(pack: "LevelCollection", home: "Home") -> None:
    if not unwon(pack, home.progress()):
        home.save_settings({**home.settings, home.personal(PATH_SHOWN_SETTING): True})


def farewell(pack: "LevelCollection", progress: "Progress") -> str:
    """The enemy's last words. A player who has won the main path of an earlier release keeps that victory."""
    chapters = filter(main_ids, pack.chapters)
    if (left := unwon(pack, progress)) and not all(complete(each, progress) for each in chapters):
        return f"“I still hold {quantity(len(left), 'level', in_words=True)},” says the enemy."
    return "“I resign,” writes the enemy. The letter is lost."


def achievements(pack: "LevelCollection", progress: "Progress") -> list[tuple[int, str]]:
    """The stars and the real name of each level. One that is not won has its title, which spoils nothing."""
    stars = {id: best_stars(id, progress) for id in main_path(pack)}
    return [(n, REAL_NAMES[id] if n and id in REAL_NAMES else title_of(pack, id)) for id, n in stars.items()]


def tally(pack: "LevelCollection", progress: "Progress") -> str:
    main = main_path(pack)
    stars = f"{sum(best_stars(id, progress) for id in main)} of {3 * len(main)} stars"
    return f"You earned {stars}. Your discoveries, by their real names:"


def still_to_play(pack: "LevelCollection", progress: "Progress") -> str:
    second = track_ids(pack, Track.REAL_SYSTEMS)
    won = {id for id in pack.ids if progress.won(id) or (id in second and best_stars(id, progress))}
    optional = {*pack.ids} - {*main_path(pack)} - won
    more = f", or try the optional levels and exercises ({len(optional)} to go)" if optional else ""
    return f"Next, take the exam{more}."


def what_next(pack: "LevelCollection", progress: "Progress") -> str:
    if next_in_track(pack, progress, Track.REAL_SYSTEMS):
        return f"So how do real systems agree? A second path, “{Track.REAL_SYSTEMS.value}”, finds out."
    tracks = {each: track_ids(pack, each) for each in (Track.REAL_BUGS, Track.WRITE_PROTOCOLS)}
    left = [
        f"“{track.value}” ({sum(map(progress.won, ids))} of {len(ids)} won)"
        for track, ids in tracks.items()
        if not all(map(progress.won, ids))
    ]
    if left:
        return f"You can also take the exam, or write Python in {' and '.join(left)}."
    return still_to_play(pack, progress)


def dare(key: str) -> str:
    return f"Dare a friend: hide a bug in a protocol of yours, run it, and press {key} for a code to send."
