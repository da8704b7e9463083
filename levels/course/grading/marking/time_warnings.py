"""Reports times that contradict each other, and late days that depend on an unknown time zone."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from typing import Final
from zoneinfo import ZoneInfo

from levels.course.grading.marking.lateness import CLOCK, GRADESCOPE, LOCAL_TIMES, MOODLE, Lateness
from levels.course.grading.marking.results import Result
from levels.course.grading.platforms.publishing import first_few

_DRIFT: Final = timedelta(minutes=10)
"""How far a student's clock may be ahead without a warning."""
_HOUR: Final = timedelta(hours=1)


def _days(result: Result, delay: timedelta) -> int:
    return Lateness(delay).days(result.decisions.extension, result.due)


def _later_by_own_clock(result: Result, time: Lateness) -> bool:
    return time.reported > time.delay + _DRIFT and _days(result, time.reported) > _days(result, time.delay)


def depends_on_zone(result: Result) -> bool:
    """Whether there is evidence that a penalty is wrong because the pack has the wrong time zone, or none."""
    return (result.status == "graded" and result.per_day > 0) and any(
        (each.source in LOCAL_TIMES and _later_by_own_clock(result, each))
        or (_near_end_of_day(result, each) and _clocks_changed_here(result.due, each.delay))
        for each in result.times
    )


def _clocks_changed_here(due: datetime | None, delay: timedelta) -> bool:
    """Whether this computer had the deadline's offset at the deadline, and another one after `delay`."""
    with suppress(OverflowError, OSError, ValueError):
        if due is not None:
            return due.astimezone().utcoffset() == due.utcoffset() != (due + delay).astimezone().utcoffset()
    return False


def _submitted_before_played(_: Result, time: Lateness) -> bool:
    return time.source in (*LOCAL_TIMES, GRADESCOPE) and time.reported > time.delay + _DRIFT


def _other_deadline(result: Result, time: Lateness) -> bool:
    return time.source not in (*LOCAL_TIMES, GRADESCOPE) and _later_by_own_clock(result, time)


def _read_as_utc(result: Result, time: Lateness) -> bool:
    return result.per_day > 0 and time.source in LOCAL_TIMES and getattr(result.due, "tzinfo", None) == UTC


def _near_end_of_day(result: Result, time: Lateness) -> bool:
    if not result.per_day or result.due is None or isinstance(result.due.tzinfo, ZoneInfo):
        return False
    # The original deadline is exact, even as a fixed offset.
    in_doubt = time.delay > _HOUR and time.source in (CLOCK, GRADESCOPE, MOODLE)
    return in_doubt and _days(result, time.delay - _HOUR) != _days(result, time.delay + _HOUR)


def _one_time_for_all(result: Result, time: Lateness) -> bool:
    return result.penalty > 0 and time.source == MOODLE and len(result.times) > 1


_WARNINGS: Final[dict[Callable[[Result, Lateness], bool], str]] = {
    _submitted_before_played: "Submitted before their attempts ended, so a time zone or their clock is wrong: "
    "{}. Check the pack's `time_zone`, or add `late` rows",
    _other_deadline: "Later by their own clock than the platform says: {}. "
    "Check that its deadline and extensions are the ones you meant",
    _read_as_utc: "The times in file names were read as UTC: {}. Name the course's `time_zone` in the pack",
    _near_end_of_day: "A clock change since the deadline would alter their late days: {}. "
    "Name the course's `time_zone` in the pack",
    _one_time_for_all: "Moodle gives only the time of the last upload, so all their files count as late: {}. "
    "If an earlier one earned more, add a `mark` row",
}


def time_warnings(results: Sequence[Result]) -> Iterator[str]:
    """A line for each kind of doubt, with the students it concerns."""
    graded = [each for each in results if each.status == "graded"]
    for applies, text in _WARNINGS.items():
        if students := [each.student for each in graded if any(applies(each, time) for time in each.times)]:
            yield text.format(first_few(students))
