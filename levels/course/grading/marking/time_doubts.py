"""Finds the submissions whose time is in doubt."""

from contextlib import suppress
from datetime import datetime, timedelta
from typing import Final, NamedTuple
from zoneinfo import ZoneInfo

from levels.course.grading.marking.lateness import (
    CLOCK,
    FLAG,
    GRADESCOPE,
    LOCAL_TIMES,
    MOODLE,
    UNKNOWN,
    UNREADABLE,
    Lateness,
)

DRIFT: Final = timedelta(minutes=10)
"""How far a student's clock may be ahead without a remark."""
_HOUR: Final = timedelta(hours=1)
_ANY_TIME_LATER: Final = timedelta(days=9_999)


class Deadline(NamedTuple):
    """A student's deadline."""

    due: datetime | None
    extension: timedelta | None

    def days(self, delay: timedelta) -> int:
        return Lateness(delay).days(self.extension, self.due)


class TimeRange(NamedTuple):
    """The delays between which a submission was made, and why it is not known better."""

    earliest: timedelta
    latest: timedelta
    why: str


class Uploads(NamedTuple):
    """Whether the student has made other uploads to Moodle before and after one of theirs."""

    has_earlier: bool = False
    has_later: bool = False


def time_range(time: Lateness, deadline: Deadline, uploads: Uploads) -> TimeRange | None:
    """None if the time is as good as known."""
    if time.source == FLAG:
        why = "the platform says only that it was late, and the student's clock does not say by how much"
        return TimeRange(time.delay, _ANY_TIME_LATER, why)
    if time.source == UNREADABLE:
        return TimeRange(time.delay, _ANY_TIME_LATER, "the platform's time for it is missing or cannot be read")
    if time.source == UNKNOWN and deadline.due:
        return TimeRange(time.delay, _ANY_TIME_LATER, "neither the platform nor the file gives a time")
    if time.source == MOODLE and uploads.has_later and timedelta.min < time.reported < time.delay:
        return TimeRange(time.reported, time.delay, "Moodle gives only the time of a later upload")
    if time.source == MOODLE and uploads.has_earlier and later_by_own_clock(time, deadline):
        why = "it was played after the time in Moodle's worksheet, which may be that of an earlier upload"
        return TimeRange(time.delay, time.reported, why)
    if time.source in LOCAL_TIMES and later_by_own_clock(time, deadline):
        why = "it was played after the time in its file name, so `time_zone` or the student's clock is wrong"
        return TimeRange(time.delay, time.reported, why)
    if near_end_of_day(time, deadline) and _clocks_changed_here(deadline.due, time.delay):
        why = "the clocks have changed since the deadline, which has no `time_zone`"
        return TimeRange(time.delay - _HOUR, time.delay + _HOUR, why)
    return None


def later_by_own_clock(time: Lateness, deadline: Deadline) -> bool:
    return time.reported > time.delay + DRIFT and deadline.days(time.reported) > deadline.days(time.delay)


def near_end_of_day(time: Lateness, deadline: Deadline) -> bool:
    if deadline.due is None or isinstance(deadline.due.tzinfo, ZoneInfo):
        return False
    # The original deadline is exact, even as a fixed offset.
    in_doubt = time.delay > _HOUR and time.source in (CLOCK, GRADESCOPE, MOODLE)
    return in_doubt and deadline.days(time.delay - _HOUR) != deadline.days(time.delay + _HOUR)


def _clocks_changed_here(due: datetime | None, delay: timedelta) -> bool:
    """Whether this computer had the deadline's offset at the deadline, and another one after `delay`."""
    with suppress(OverflowError, OSError, ValueError):
        if due is not None:
            return due.astimezone().utcoffset() == due.utcoffset() != (due + delay).astimezone().utcoffset()
    return False
