"""Level titles and cards, read from a pack without loading the levels."""

from typing import TYPE_CHECKING

from levels.format.exam_file import BEFORE, EXAM, exam_seed, short_level, today_day
from levels.format.tracks import Track, earlier_paths, extras, listings
from levels.store.progress import on_path

if TYPE_CHECKING:
    from levels.format.campaign import Chapter, LevelCard, LevelCollection
    from levels.store.progress import Progress


SECTIONS = ("", "optional", "exercises")
"""The headings within a chapter's list of levels. The main path has none."""


def cards(pack: "LevelCollection") -> "list[LevelCard]":
    return [card for chapter in pack.chapters for card in chapter.cards]


def exam_card(pack: "LevelCollection") -> "LevelCard | None":
    """Return the card of the exam that follows the chapters, or None if the pack has no exam."""
    if not pack.exams:
        return None
    from levels.format.campaign import LevelCard

    return LevelCard(
        EXAM, "The exam", "The lecture “Challenges of Distributed Systems”", "", "student", BEFORE, False
    )


def card_of(pack: "LevelCollection", id: str) -> "LevelCard | None":
    """Return a level's card, or None for an unknown level. Reads only the files of its chapter."""
    return pack.chapter_of(id).card(id) if id in pack.all_ids else None


def title_of(pack: "LevelCollection", id: str) -> str:
    card = card_of(pack, id)
    if card is None and pack.exams and exam_seed(id) is not None:
        return f"Exam {exam_seed(id)}"
    return card.title if card is not None else ""


def chapter_name(pack: "LevelCollection", id: str) -> str:
    """A level's chapter as the header names it ("3 · Notes and Votes"); "" for a level file."""
    for chapter in pack.chapters:
        if id in chapter.files:
            return f"{chapter.number} · {chapter.title}" if chapter.number else ""
    day = today_day(id) if pack.exams else None
    # An exam question's own title already says that it is a question.
    return "Question of the day" if day is not None and short_level(day) else ""


def optional_ids(chapter: "Chapter") -> frozenset[str]:
    found: frozenset[str] = getattr(chapter, "curious", frozenset())
    return found


def main_ids(chapter: "Chapter") -> list[str]:
    """The chapter's levels on the main path, in order."""
    return [id for id in chapter.names if id not in optional_ids(chapter)]


def main_path(pack: "LevelCollection") -> list[str]:
    return [id for chapter in pack.chapters for id in main_ids(chapter)]


def section_of(chapter: "Chapter", id: str) -> int:
    """The index of a level's heading in `SECTIONS`."""
    return 2 if id in getattr(chapter, "exercises", ()) else int(id in optional_ids(chapter))


def next_level(pack: "LevelCollection", id: str) -> str:
    """Announce the next level, and say whether it is optional."""
    is_second_path = pack.exams and id in listings() and listings()[id].track is Track.REAL_SYSTEMS
    optional = not is_second_path and any(id in optional_ids(chapter) for chapter in pack.chapters)
    return f"{'Next (optional)' if optional else 'Next up'}: {title_of(pack, id)}"


def complete(chapter: "Chapter", progress: "Progress", besides: str = "") -> bool:
    """Whether a chapter's main path is won, counting the level `besides` as won."""
    from levels.format.campaign import shipped

    def is_won(id: str) -> bool:
        successors = (chapter if id in chapter.names else shipped()).successors
        versions = (id, *(old for old, new in successors.items() if new == id))
        return besides in versions or on_path(progress, successors).won(id)

    paths = (main_ids(chapter), *earlier_paths(chapter.title))
    return not any(paths) or any(all(map(is_won, path)) for path in paths if path)


# Which optional levels the lecture's list has, and what it says about them.


def absent_from_lecture(pack: "LevelCollection", progress: "Progress") -> frozenset[str]:
    """The levels of the other tracks, and the exercises that the player has neither won nor left unfinished."""
    begun = {each.level_id for each in progress.unfinished}
    return frozenset(
        id
        for chapter in (pack.chapters if pack.exams else ())
        for id in optional_ids(chapter) - chapter.featured
        if id in listings() or not (progress.won(id) or id in begun)
    )


def teaches(pack: "LevelCollection", id: str) -> str:
    """The line below an extra; "" for any other level."""
    return extras().get(id, "") if pack.exams else ""


def optional_note(pack: "LevelCollection", id: str) -> str:
    """A sentence on what an optional level offers."""
    if not pack.exams:
        return "Optional: not on the main path."
    if id in listings():
        return f"In the track “{listings()[id].track.value}”."
    return f"An extra. {line}." if (line := teaches(pack, id)) else "An exercise: practise what you know."
