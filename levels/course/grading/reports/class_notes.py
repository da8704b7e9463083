"""Puts together what `grade` says about a class, and decides whether the lecturer must look at it."""

from collections.abc import Collection, Iterator, Sequence

from levels.course.folder.week import Week
from levels.course.grading.class_marks import ClassMarks
from levels.course.grading.matching.matches import compare, match_summary
from levels.course.grading.ownership.teams import team_notes
from levels.course.grading.platforms.publishing import first_few
from levels.course.grading.replaying.corrections import correction_notes
from levels.course.grading.replaying.grader import UNCHECKED
from levels.course.grading.reports.summary import (
    CommonFailure,
    class_summary,
    exceptions_summary,
    group_warning,
    lateness_warnings,
    needs_review,
    outdated_worksheet_warning,
)
from levels.course.grading.reports.time_warnings import time_warnings
from levels.course.instructions import deadline_in_words


class ClassNotes:
    """`week` has the stored submissions, if those were graded, and `new_files` are the ones just added.

    Attributes:
        cause: the likely mistake, if most submissions fail in the same way; else "".
    """

    def __init__(self, marked: ClassMarks, week: Week | None, new_files: Collection[str]) -> None:
        self._marked, self._week, self._rows, work = marked, week, marked.rows, marked.work
        diagnosis = CommonFailure(work.homework)
        for graded in marked.files:
            diagnosis.add(graded)
        self.cause = diagnosis.likely_cause(roster=work.options.roster is not None, key=work.given is not None)
        self.comparison = compare(marked.files, work.homework)
        self._groups = "" if work.students is None else group_warning(self._rows, work.students)
        # A stored file that could not be graded is reported once, if its student has a mark without it.
        self._to_review = [
            row
            for result in marked.results
            for row in filter(needs_review, result.rows)
            if week is None or result.total is None or row.level or row.file in new_files
        ]

    @property
    def needs_review(self) -> bool:
        results = self._marked.results
        has_unknown_order = self._marked.work.options.last and any(e.has_unreadable_time for e in results)
        is_withheld = any(each.status == "withheld" for each in results)
        return bool(self.cause or self._groups or self._to_review or is_withheld or has_unknown_order)

    def lines(self, recorded: Sequence[str], *, has_rows: bool, has_upload: bool) -> Iterator[str]:
        """`recorded` are the notes on the decisions file. `has_rows` says that the terminal shows every row."""
        marked, work, rows = self._marked, self._marked.work, self._rows
        homework, results = work.homework, marked.results
        yield from work.notes
        if not has_rows:
            yield from class_summary(homework, rows, self._to_review)
        yield from self._course_lines()
        if work.given is None and any(UNCHECKED in row.reason for row in rows):
            yield "these attempts are on variants: pass --key-file to check that each is the student's own"
        yield from () if self.cause else correction_notes(homework, rows, marked.files)
        if work.book is not None and work.enrollment is not None:
            yield from lateness_warnings(work.book, work.enrollment, marked.marks)
            yield (
                outdated_worksheet_warning(work.enrollment, marked.marks) if work.per_day or has_upload else ""
            )
        yield work.penalty.remark(homework.max_points) if work.penalty and work.per_day else ""
        yield from team_notes(marked.files, work.students)
        yield from (self._groups, *recorded, *time_warnings(results))
        yield from exceptions_summary(results, work.options.decisions)
        yield from match_summary(homework, self.comparison, results)

    def _course_lines(self) -> Iterator[str]:
        marked, work = self._marked, self._marked.work
        if self._week and any(not row.level and not row.decision for row in self._to_review):
            yield f"A file that is of no use can be deleted from {self._week.submissions}"
        if work.options.week and work.penalty and work.per_day and (due := work.homework.due):
            cost = work.penalty.in_words(work.homework.max_points)
            yield f"Due {deadline_in_words(due)}. Each late day costs {cost}"
        if left := [each.student for each in marked.former if any(row.plays for row in each.rows)]:
            yield f"No longer on the roster, so their work is kept but gets no mark: {first_few(left)}"
        if misplaced := [each.student or each.file for each in marked.files if each.is_misplaced]:
            yield f"In a download with other homework, so dated by their own clock: {first_few(misplaced)}"
