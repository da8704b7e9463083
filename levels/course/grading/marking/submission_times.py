"""How late each of a student's submissions was: by its platform or clock, and after the decisions."""

from collections.abc import Sequence
from copy import copy
from dataclasses import replace
from datetime import timedelta
from itertools import groupby
from typing import Literal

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
from levels.course.grading.marking.marks import MarkEntry, Marks, Person
from levels.course.grading.marking.time_doubts import Deadline, TimeRange, time_range
from levels.course.grading.platforms.downloads import parse_path


class SubmissionTimes:
    """`status` is the student's in Moodle's worksheet. Each attribute is by the number of the submission.

    Attributes:
        found: the times that the files and the platform give.
        decided: the same, with those that the lecturer has set.
        ranges: the times that are still in doubt.
    """

    def __init__(self, marks: Marks, person: Person, own: Decisions, status: str) -> None:
        self._marks, self._person = marks, person
        self._files = {number: list(group) for number, group in groupby(person.entries, lambda e: e.number)}
        uploads = {number for number, file in self._files.items() if _platform(file[0].graded) == "moodle"}
        self.found = {
            # The worksheet knows nothing of a file that was mailed beside an upload.
            number: self._lateness(file, status if number in uploads or not uploads else "")
            for number, file in self._files.items()
        }
        self.decided = self.found | self._set_by_late_row(own)
        self.ranges: dict[int, TimeRange] = {}
        deadline = Deadline(marks.homework.due, own.extension)
        for number, time in self.decided.items():
            others = (each for other, each in self.found.items() if other != number)
            if not (found := time_range(time, deadline, others)):
                continue
            if (days := own.cases.get(self._code(number), "")).isdigit():
                self.decided[number] = Lateness(timedelta(days=int(days)), LECTURER)
            else:
                self.ranges[number] = found

    def doubts(self) -> list[Doubt]:
        fix = "Write late, and under “value” the days after the original deadline, or 0 if it was on time"
        problems = {
            self._code(number): f"{self._files[number][0].graded.file}: {each.why}. {fix}"
            for number, each in self.ranges.items()
        }
        return [Doubt(*each) for each in problems.items()]

    def at(self, end: Literal["earliest", "latest"]) -> SubmissionTimes:
        """The times if all that are in doubt lie at this end of their range."""
        other = copy(self)
        other.decided = self.decided | {
            number: self.decided[number]._replace(delay=each.earliest if end == "earliest" else each.latest)
            for number, each in self.ranges.items()
        }
        return other

    def _work(self, number: int) -> frozenset[str]:
        return fingerprints(each.attempt for each in self._files[number])

    def _code(self, number: int) -> str:
        return case_code(LATE, sorted(self._work(number)))

    def _lateness(self, file: Sequence[MarkEntry], status: str) -> Lateness:
        marks, graded = self._marks, file[0].graded
        chosen = marks.choose(sorted(file, key=lambda each: each.attempt.began)).values()
        rows = [
            marks.row(self._person, "", each, 1) for main in chosen for each in (main, main.partner) if each
        ]
        counted = [row for row in rows if row.points] or rows
        if graded.is_misplaced:
            counted, status = [replace(row, file="", late="") for row in counted], ""
        return max(lateness(row, status, graded.submitted, marks.homework.due) for row in counted)

    def _set_by_late_row(self, own: Decisions) -> dict[int, Lateness]:
        """Apply `late` to the work it was made for, except submissions that the platform dates earlier."""
        if own.late is None:
            return {}
        decided, known = Lateness(timedelta(days=own.late), LECTURER), own.work.get("late")
        covered = {key: time for key, time in self.found.items() if known is None or self._work(key) <= known}
        limit = min(decided.delay, max(covered.values(), default=decided).delay)
        return {
            number: decided
            for number, time in covered.items()
            if time.delay >= limit or time.source in (CLOCK, FLAG, UNKNOWN, UNREADABLE)
        }


def _platform(graded: Graded) -> str:
    download = None if graded.is_misplaced else parse_path(graded.file)
    return download.platform if download else ""
