"""The campaign screen's texts for homework."""

from collections.abc import Iterable
from datetime import datetime
from typing import TYPE_CHECKING, Final, cast

from levels.course.numbers import out_of, points_text
from levels.store.progress import marks_of
from tui.platform import SET_ID

if TYPE_CHECKING:
    from levels.course.pack import Pack as Homework
    from levels.format.campaign import LevelCollection
    from levels.store.progress import Progress


def homework_of(pack: "LevelCollection") -> "Homework | None":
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
