"""Reports times that may show a wrong setting. The marks follow the platform's time, or the given offset."""

from collections.abc import Callable, Iterator, Sequence
from datetime import UTC
from typing import Final

from levels.course.grading.marking.lateness import GRADESCOPE, LOCAL_TIMES, Lateness
from levels.course.grading.marking.results import Result
from levels.course.grading.marking.time_doubts import DRIFT, later_by_own_clock, near_end_of_day
from levels.course.grading.platforms.publishing import first_few


def _submitted_before_played(_: Result, time: Lateness) -> bool:
    return time.source in (*LOCAL_TIMES, GRADESCOPE) and time.reported > time.delay + DRIFT


def _other_deadline(result: Result, time: Lateness) -> bool:
    return time.source not in (*LOCAL_TIMES, GRADESCOPE) and later_by_own_clock(time, result.deadline)


def _read_as_utc(result: Result, time: Lateness) -> bool:
    zone = getattr(result.deadline.due, "tzinfo", None)
    return result.per_day > 0 and time.source in LOCAL_TIMES and zone == UTC


def _needs_zone(result: Result, time: Lateness) -> bool:
    return result.per_day > 0 and near_end_of_day(time, result.deadline)


_WARNINGS: Final[dict[Callable[[Result, Lateness], bool], str]] = {
    _submitted_before_played: "Submitted before their attempts ended, so a time zone or their clock is wrong: "
    "{}. Check `time_zone`",
    _other_deadline: "Later by their own clock than the platform says: {}. "
    "Check that its deadline and extensions are the ones you meant",
    _read_as_utc: "The times in file names were read as UTC: {}. Name the course's `time_zone`",
    _needs_zone: "A clock change since the deadline would alter their late days: {}. "
    "Name the course's `time_zone`",
}


def time_warnings(results: Sequence[Result]) -> Iterator[str]:
    """A line for each kind of contradiction, with the students it concerns."""
    graded = [each for each in results if each.status == "graded"]
    for applies, text in _WARNINGS.items():
        if students := [each.student for each in graded if any(applies(each, time) for time in each.times)]:
            yield text.format(first_few(students))
