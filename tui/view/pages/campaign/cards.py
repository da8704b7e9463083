"""Level titles and cards, read from a pack without loading the levels."""

from collections.abc import Iterable
from datetime import datetime
from typing import TYPE_CHECKING, Final, cast

from levels.course.numbers import out_of, points_text
from levels.format.exam_file import BEFORE, EXAM, exam_seed, short_level, today_day
from levels.format.tracks import Track, earlier_paths, extras, listings, unnumbered
from levels.store.progress import marks_of, on_path
from tui.platform import SET_ID

if TYPE_CHECKING:
    from levels.course.pack import Pack as Homework
    from levels.format.campaign import Card, Chapter, Pack
    from levels.store.progress import Progress


SECTIONS = ("", "optional", "exercises")
"""The headings within a chapter's list of levels. The main path has none."""

UNNUMBERED = unnumbered()
"""Levels that are newer than plain mode's menus. They come last there, since scripts rely on the numbers."""


def cards(pack: "Pack") -> "list[Card]":
    return [card for chapter in pack.chapters for card in chapter.cards]


def numbered_cards(pack: "Pack", scripted: bool = False) -> "tuple[list[Card], list[Card]]":
    """The cards that have always had their number in plain mode, and the others.

    A retired level gives its number to its successor, except for a script, which was written for it.
    """
    successors = pack.successors
    current = dict.fromkeys(successors.get(id, id) for id in UNNUMBERED)
    ids = UNNUMBERED if scripted else [id for id in current if pack.versions(id)[-1] in UNNUMBERED]
    newer = [card for id in ids if pack.exams and (card := card_of(pack, id))]
    numbered = {new: card_of(pack, old) for old, new in successors.items() if old not in UNNUMBERED}
    listed = ((scripted and numbered.get(card.id)) or card for card in cards(pack))
    return [card for card in listed if card not in newer], newer


def exam_card(pack: "Pack") -> "Card | None":
    """Return the card of the exam that follows the chapters, or None if the pack has no exam."""
    if not pack.exams:
        return None
    from levels.format.campaign import Card

    return Card(
        EXAM, "The exam", "The lecture “Challenges of Distributed Systems”", "", "student", BEFORE, False
    )


def card_of(pack: "Pack", id: str) -> "Card | None":
    """Return a level's card, or None for an unknown level. Reads only the files of its chapter."""
    return pack.chapter_of(id).card(id) if id in pack.ids or id in pack.successors else None


def title_of(pack: "Pack", id: str) -> str:
    card = card_of(pack, id)
    if card is None and pack.exams and exam_seed(id) is not None:
        return f"Exam {exam_seed(id)}"
    return card.title if card is not None else ""


def chapter_name(pack: "Pack", id: str) -> str:
    """A level's chapter as the header names it ("3 · Notes and Votes"); "" for a level file."""
    for chapter in pack.chapters:
        if id in chapter.names or id in chapter.successors:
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


def main_path(pack: "Pack") -> list[str]:
    return [id for chapter in pack.chapters for id in main_ids(chapter)]


def section_of(chapter: "Chapter", id: str) -> int:
    """The index of a level's heading in `SECTIONS`."""
    return 2 if id in getattr(chapter, "exercises", ()) else int(id in optional_ids(chapter))


def next_level(pack: "Pack", id: str) -> str:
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


def unlisted(pack: "Pack", progress: "Progress") -> frozenset[str]:
    """The levels of the other tracks, and the exercises that the player has neither won nor left unfinished."""
    begun = {each.level_id for each in progress.unfinished}
    return frozenset(
        id
        for chapter in (pack.chapters if pack.exams else ())
        for id in optional_ids(chapter) - chapter.featured
        if id in listings() or not (progress.won(id) or id in begun)
    )


def teaches(pack: "Pack", id: str) -> str:
    """The line below an extra; "" for any other level."""
    return extras().get(id, "") if pack.exams else ""


def optional_note(pack: "Pack", id: str) -> str:
    """A sentence on what an optional level offers."""
    if not pack.exams:
        return "Optional: not on the main path."
    if id in listings():
        return f"In the track “{listings()[id].track.value}”."
    return f"An extra. {line}." if (line := teaches(pack, id)) else "An exercise: practise what you know."


# The campaign screen's texts for homework.


def homework_of(pack: "Pack") -> "Homework | None":
    """Return the pack if it is homework, or None for the built-in campaign."""
    return cast("Homework", pack) if pack.title else None


def _local(when: datetime) -> datetime:
    try:
        return when.astimezone()
    except OverflowError, ValueError, OSError:
        # A date such as 9999-12-31, which stands for "never".
        return when


def local_time(when: datetime) -> str:
    """Format a datetime in local time, as in "Thu 24 Dec 2026, 23:59"."""
    local = _local(when)
    return f"{local:%a} {local.day} {local:%b %Y, %H:%M}"


def _deadline(due: datetime) -> str:
    """A deadline in local time, with that time's zone, as in "Thu 24 Dec 2026, 23:59 UTC+1"."""
    # Zone abbreviations are ambiguous, and a browser or Windows has none.
    offset = f"{_local(due):%z}"
    hours, minutes = offset[1:3].removeprefix("0"), offset[3:5]
    shift = f"{offset[0]}{hours}:{minutes}".removesuffix(":00").removesuffix("+0")
    return f"{local_time(due)} UTC{shift}"


def heading(pack: "Homework", student: str) -> tuple[str, ...]:
    """Return the student's name and the due date, with the more important one last."""
    name = pack.assignment.name if pack.assignment is not None else None
    owner = name or student or ("" if pack.single else f"Who are you? {SET_ID}")
    due = "" if pack.due is None else f"due {_deadline(pack.due)}"
    return tuple(part for part in (owner, due) if part)


def score_summary(pack: "Homework", progress: "Progress", key: str) -> str:
    """Report the points so far, or only the levels done if the points depend on games not replayed yet."""
    solved = [id for id in pack.ids if progress.won(id)]
    imperfect = (pack.level(id) for id in solved if progress.stars(id) < 3)
    by_part = any(each.is_marked_by_night or (each.dealer and "attack" in each.data) for each in imperfect)
    has_exam = bool(solved) and any(pack.level(id).exam for id in pack.ids)
    if marks_of(progress) is None and (by_part or has_exam):
        return f"{len(solved)} of {len(pack.ids)} done. {key} saves your submission."
    return mark_summary(pack, progress, key)


# A homework's total in words.

MARKING: Final = "Working out your mark..."


def mark_summary(pack: "Homework", progress: "Progress", key: str) -> str:
    """Report the points so far, and the key that exports the submission."""
    solved = [id for id in pack.ids if progress.won(id)]
    if not solved and not _points(pack, progress, pack.ids):
        order = "Nothing is locked: play in any order. " if len(pack.ids) > 1 else ""
        return f"{order}You can earn {points_text(pack.max_points)} points."
    total = score(pack, progress, pack.ids)
    if len(solved) < len(pack.ids):
        return f"{total} so far. {key} saves your submission."
    return f"All solved, {total}. {key} saves your submission."


def score(pack: "Homework", progress: "Progress", ids: Iterable[str]) -> str:
    return f"{out_of(_points(pack, progress, ids), pack.max_points)} points"


def _points(pack: "Homework", progress: "Progress", ids: Iterable[str]) -> float:
    """The sum of the marks, or what the stars are worth if the games have not been replayed."""
    if (marks := marks_of(progress)) is None:
        return sum(pack.weighted(id, pack.level_points(id, progress.stars(id), progress.won(id))) for id in ids)
    return sum(marks[id].points for id in ids if id in marks)
