"""How late each of a student's submissions was: by its platform or clock, and after the decisions."""

from collections.abc import Sequence
from copy import copy
from dataclasses import replace
from datetime import timedelta
from itertools import groupby
from typing import Final, Literal

from levels.course.grading.graded import Graded
from levels.course.grading.marking.decided_work import fingerprints
from levels.course.grading.marking.decisions import Decisions
from levels.course.grading.marking.doubts import LATE, Doubt, case_code
from levels.course.grading.marking.lateness import (
    CLOCK,
    FLAG,
    LECTURER,
    UNKNOWN,
    UNREADABLE,
    Lateness,
    lateness,
)
from levels.course.grading.marking.marks import MarkEntry, Marks, Person, start_time
from levels.course.grading.marking.time_doubts import Deadline, TimeRange, Uploads, time_range
from levels.course.grading.platforms.downloads import parse_path

_UNDATED: Final = (CLOCK, FLAG, UNKNOWN, UNREADABLE)
"""The sources of a time that the platform has not given."""


class SubmissionTimes:
    """`status` is the student's in Moodle's worksheet. Each attribute is by the number of the submission.

    Attributes:
        found: the times that the files and the platform give.
        decided: the same, with those that the lecturer has set.
        ranges: the times that are still in doubt.
    """

    def __init__(self, marks: Marks, person: Person, own: Decisions, status: str) -> None:
        self._marks, self._person, self._own, self._status = marks, person, own, status
        self._end: Literal["earliest", "latest"] | None = None
        self._files = {number: list(group) for number, group in groupby(person.entries, lambda e: e.number)}
        uploads = {
            number: _last_played(file) for number, file in self._files.items() if _is_upload(file[0].graded)
        }
        unread = (parse_path(row.file) for _, row in (*person.files, *person.foreign))
        has_upload = bool(uploads) or any(each and each.platform == "moodle" for each in unread)
        self.found = {
            # The worksheet knows nothing of a file that was mailed beside an upload.
            number: self._lateness(file, status if number in uploads or not has_upload else None)
            for number, file in self._files.items()
        }
        self.decided = self.found | self._set_by_late_row(own)
        self.ranges: dict[int, TimeRange] = {}
        deadline = Deadline(marks.homework.due, own.extension)
        # Those that only the clock dates come last, because they depend on the others.
        for number, time in sorted(self.decided.items(), key=lambda each: each[1].source == CLOCK):
            others = Uploads()
            if (played := uploads.get(number)) is not None:
                others = Uploads(min(uploads.values()) < played, max(uploads.values()) > played)
            found = time_range(time, deadline, others)
            if time.source == CLOCK:
                found = self._beside_late_upload(number) or _after_late_row(time, own) or found
            # An answer outlasts its question, until the platform gives a time.
            if (found or time.source in _UNDATED) and (days := own.cases.get(self._code(number), "")).isdigit():
                self.decided[number] = Lateness(timedelta(days=int(days)), LECTURER)
            elif found:
                self.ranges[number] = found

    def doubts(self) -> list[Doubt]:
        fix = "Write late, and under “value” the days after the original deadline, or 0 if it was on time"
        problems: dict[str, str] = {}
        for number, each in self.ranges.items():
            problems.setdefault(self._code(number), f"{self._files[number][0].graded.file}: {each.why}. {fix}")
        return [Doubt(*each) for each in problems.items()]

    def at(self, end: Literal["earliest", "latest"]) -> SubmissionTimes:
        """The times if all that are in doubt lie at this end of their range."""
        other = copy(self)
        other._end = end
        other.decided = self.decided | {
            number: self.decided[number]._replace(delay=each.earliest if end == "earliest" else each.latest)
            for number, each in self.ranges.items()
        }
        return other

    def under(self, marks: Marks) -> SubmissionTimes:
        """The same for another choice of attempts, since the clock dates a file by those that count."""
        other = SubmissionTimes(marks, self._person, self._own, self._status)
        return other.at(self._end) if self._end else other

    def _beside_late_upload(self, number: int) -> TimeRange | None:
        """Mailing the work of a late upload must not make it punctual, but the mail may have come first."""
        own, work = self.decided[number].delay, self._work(number)
        later = [
            self.ranges[other].latest if other in self.ranges else time.delay
            for other, time in self.decided.items()
            if time.source != CLOCK and time.delay > max(own, timedelta()) and work & self._work(other)
        ]
        why = "its work is also in a late submission, and only the student's clock dates this one"
        return TimeRange(own, min(later), why) if later else None

    def _work(self, number: int) -> frozenset[str]:
        return fingerprints(each.attempt for each in self._files[number])

    def _code(self, number: int) -> str:
        return case_code(LATE, sorted(self._work(number)))

    def _lateness(self, file: Sequence[MarkEntry], status: str | None) -> Lateness:
        """`status` is None if the worksheet is not about this file."""
        marks, graded = self._marks, file[0].graded
        chosen = marks.choose(sorted(file, key=lambda each: each.attempt.began)).values()
        rows = [
            marks.row(self._person, "", each, 1) for main in chosen for each in (main, main.partner) if each
        ]
        counted = [row for row in rows if row.points] or rows
        if graded.is_misplaced:
            # The platform's “on time” is about another deadline.
            counted, status = [replace(row, file="") for row in counted], ""
        elif status is None and not graded.late:
            counted = [replace(row, late="") for row in counted]
        return max(lateness(row, status or "", graded.submitted, marks.homework.due) for row in counted)

    def _set_by_late_row(self, own: Decisions) -> dict[int, Lateness]:
        """Apply `late` to the work it was made for, except submissions that the platform dates earlier."""
        if own.late is None:
            return {}
        decided, known = Lateness(timedelta(days=own.late), LECTURER), own.work.get("late")
        covered = {key: time for key, time in self.found.items() if known is None or self._work(key) <= known}
        undated = {key for key, time in self.found.items() if time.source in _UNDATED}
        # If the platform dates them all, the row is about the last one.
        limit = decided.delay if undated else min(decided.delay, max(covered.values(), default=decided).delay)
        return {key: decided for key, time in covered.items() if key in undated or time.delay >= limit}


def _after_late_row(time: Lateness, own: Decisions) -> TimeRange | None:
    """The lecturer may have written the row for a mailed file before grading that file."""
    if own.late is None or own.doubts:  # One question about that row is enough.
        return None
    # The middle of that late day is in it even if the clocks have changed.
    earliest, latest = sorted((time.delay, timedelta(days=own.late - 0.5)))
    why = f"it has arrived since your “late” of {own.late}, which may be meant for it"
    return TimeRange(earliest, latest, why)


def _is_upload(graded: Graded) -> bool:
    download = None if graded.is_misplaced else parse_path(graded.file)
    return download is not None and download.platform == "moodle"


def _last_played(file: Sequence[MarkEntry]) -> tuple[float, int]:
    """Orders the exports of one student."""
    ends = (start_time(each.attempt) + (each.attempt.seconds or 0) for each in file)
    return max(ends), sum(each.attempt.moves for each in file)
