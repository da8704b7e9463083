"""How late a submission is, according to the most reliable source, and what a late day costs."""

import re
from datetime import datetime, timedelta
from typing import Final, NamedTuple

from levels.course.clock import days_rounded_up, elapsed
from levels.course.grading.marking.marks import Mark
from levels.course.grading.platforms.downloads import UNREADABLE_TIME, parse_path
from levels.course.roster import LATE_STATUS

CLOCK: Final = "the student's clock"
FLAG: Final = "the platform's late flag, which gives no time"
UNREADABLE: Final = "the platform's time, which cannot be read"
UNKNOWN: Final = "unknown"
LECTURER: Final = "the lecturer"
MOODLE: Final = "Moodle's worksheet"
GRADESCOPE: Final = "Gradescope's export"
LOCAL_TIMES: Final = ("Blackboard's file name", "Brightspace's file name")
NO_SUBMISSION: Final = re.compile(r"(?i)(no|keine?|pas|aucune?|sin|sem|nessuna?|nenhuma?|geen)\b")
"""The start of Moodle's status for a student who has not submitted."""


_SECOND: Final = timedelta(seconds=1)
_UNITS: Final = {
    r"years?|jahre?|ans?|a[ñn]os?|ann[oi]|jaar|jaren": timedelta(days=365),
    r"days?|tage?n?|jours?|d[íi]as?|giorn[oi]|dag|dagen": timedelta(days=1),
    r"hours?|stunden?|heures?|horas?|or[ae]|uur|uren": timedelta(hours=1),
    r"min\w*": timedelta(minutes=1),
    r"s|se[ckg]\w*": _SECOND,
}


class Lateness(NamedTuple):
    """The time from the deadline to a submission, its source, and the same by the student's clock."""

    delay: timedelta = timedelta()
    source: str = ""
    reported: timedelta = timedelta.min

    def days(self, extension: timedelta | None, due: datetime | None) -> int:
        """The number of days late, rounded up, after any extension."""
        # The lecturer counts in days on the clock already.
        return days_rounded_up(self.delay, extension or timedelta(), None if self.source == LECTURER else due)


def lateness(row: Mark, status: str, submitted: str, due: datetime | None) -> Lateness:
    """How late an attempt was submitted. `status` comes from Moodle and `submitted` from Gradescope."""
    if due is None or not row.began:
        return _by_platform(row, status, submitted, due, Lateness(source=UNKNOWN))
    reported = elapsed(due, datetime.fromisoformat(row.began)) + (row.seconds or 0) * _SECOND
    return _by_platform(row, status, submitted, due, Lateness(reported, CLOCK))._replace(reported=reported)


def _by_platform(row: Mark, status: str, submitted: str, due: datetime | None, clock: Lateness) -> Lateness:
    download = parse_path(row.file)
    if NO_SUBMISSION.match(status):
        if download and download.platform == "moodle":  # The worksheet is older than the download.
            return Lateness(source=UNREADABLE)
        status = ""
    if delay := _moodle_delay(status):
        return Lateness(delay, MOODLE)
    # In English, any other time in Moodle's status is the date of an extension.
    if re.search(r" - .*\d", status) and (LATE_STATUS.search(status) or not status.startswith("Submitted")):
        return Lateness(source=UNREADABLE)
    if due and (submitted == UNREADABLE_TIME or (download and download.has_unreadable_time)):
        return Lateness(source=UNREADABLE)
    if submitted and due:
        return Lateness(elapsed(due, datetime.fromisoformat(submitted)), GRADESCOPE)
    if download and due and (moment := download.moment(due.tzinfo)):
        return Lateness(elapsed(due, moment), f"{download.platform.title()}'s file name")
    if row.late == "late" or (download and download.late):
        return max(clock, Lateness(_SECOND, FLAG))
    on_moodle = download is not None and download.platform == "moodle"
    if status.startswith("Submitted") or (on_moodle and status and not re.search(r"\d", status)):
        return Lateness(source=MOODLE)
    return Lateness(source="Canvas's file name") if download and download.platform == "canvas" else clock


def _moodle_delay(status: str) -> timedelta | None:
    """The time in “Submitted for grading - 2 days 3 hours late”; None if it is absent or not understood."""
    part = next((part for part in status.split(" - ") if LATE_STATUS.search(f" - {part}")), "")
    delay = timedelta()
    for number, word in re.findall(r"(\d{1,3}) ?(\w+)", part.lower()):
        unit = next((unit for pattern, unit in _UNITS.items() if re.fullmatch(pattern, word)), None)
        if unit is None:
            return None
        delay += int(number) * unit
    # Moodle rounds down: “1 day late” means that the second day has begun.
    return delay + _SECOND if delay else None
