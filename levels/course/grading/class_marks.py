"""Turns the replayed submissions of a class into its results, with the lecturer's decisions applied."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from typing import Final

from levels.course.grading.class_work import ClassWork
from levels.course.grading.graded import Attempt, Graded, Suspicion
from levels.course.grading.marking.best_results import results_of
from levels.course.grading.marking.decided_work import Known, applied_to
from levels.course.grading.marking.decisions import read_decisions
from levels.course.grading.marking.decisions_file import DecisionsFile
from levels.course.grading.marking.doubts import NAMESAKE, Doubt
from levels.course.grading.marking.marks import Mark, Marks
from levels.course.grading.marking.results import Result
from levels.course.grading.ownership.teams import shared_with_groups, with_namesakes_apart
from levels.course.grading.replaying.assigned_variants import with_other_exams_flagged
from levels.course.identity import Identifier
from levels.course.roster import roster_of

EARLY: Final = timedelta(days=30)
"""Work that began this long before the homework was assigned may be from another course."""


@dataclass(frozen=True)
class ClassMarks:
    """`results` has the class and the files without an owner, and `former` those who have left the course."""

    work: ClassWork
    files: Sequence[Graded]
    marks: Marks
    results: Sequence[Result]
    former: Sequence[Result]

    @property
    def rows(self) -> list[Mark]:
        return [row for result in self.results for row in result.rows]


def with_owners(work: ClassWork, replayed: Iterable[tuple[int, Graded]]) -> list[Graded]:
    """The results in the order of their submissions, with what only the whole class or its gradebook shows."""
    files = [graded for _, graded in sorted(replayed, key=lambda each: each[0])]
    files = with_namesakes_apart(files) if work.students is None else shared_with_groups(files, work.students)
    if not work.homework.expected:
        files = with_other_exams_flagged(files)
    if enrollment := work.enrollment:
        files = [replace(each, late=True) if enrollment.is_late(each.account) else each for each in files]
    if assigned := work.assigned:
        # The homework may have been handed out before the course had a folder.
        start = min(assigned, work.homework.due.date()) if work.homework.due else assigned
        files = [
            replace(each, attempts=tuple(_if_early(one, start) for one in each.attempts)) for each in files
        ]
    return files


def _if_early(attempt: Attempt, assigned: date) -> Attempt:
    if not attempt.began or assigned - datetime.fromisoformat(attempt.began).date() <= EARLY:
        return attempt
    text = f"it began on {attempt.began[:10]}, long before the homework was assigned"
    if other := attempt.suspicion:
        return replace(attempt, suspicion=Suspicion("several", f"{other.text}; {text}"))
    return replace(attempt, suspicion=Suspicion("early", text))


def mark_class(
    work: ClassWork, files: Sequence[Graded], file: DecisionsFile | None, known: Known, *, is_complete: bool
) -> ClassMarks:
    """`is_complete` says that `files` has all the submissions so far. Raises `LevelErrors`."""
    marks = Marks(work.homework, work.students, work.options.last)
    for number, graded in enumerate(files):
        marks.add(number, graded)
    accounts = marks.accounts()
    decisions = (
        {} if file is None else read_decisions(file, work.students or roster_of(accounts), work.homework)
    )
    for person in marks.people.values():
        if person.id and person.id in decisions:
            attempts = [each.attempt for each in person.entries]
            decisions[person.id] = applied_to(decisions[person.id], person.id, attempts, known)
    statuses: Mapping[str, str] = {}
    if work.enrollment is not None:
        work.enrollment.choose_rows({id: own.cases.get(NAMESAKE, "") for id, own in decisions.items()})
        statuses = work.enrollment.statuses(accounts)
    submitters = {person.id for person in marks.people.values() if person.entries}
    team_doubts = {doubt for id, doubt in work.team_doubts.items() if id in submitters}
    left = {each.id for each in (work.students.students if work.students else ()) if each.has_left}
    results, former = [], []
    for result in results_of(marks, decisions, statuses, work.per_day):
        if result.student not in left:
            doubts = [*_class_doubts(work, result, team_doubts, accounts)]
            results.append(result.in_doubt([*doubts, *_vanished_cases(result, is_complete)]))
        else:
            former.append(replace(result, has_left=True))
    return ClassMarks(work, files, marks, results, former)


def _class_doubts(
    work: ClassWork, result: Result, team_doubts: set[Doubt], accounts: Mapping[str, set[Identifier]]
) -> Iterator[Doubt]:
    id = result.student
    if (doubt := work.team_doubts.get(id)) in team_doubts and result.decisions.mark is None:
        yield doubt
    if (
        id
        and work.enrollment
        and result.status != "none"
        and (rows := work.enrollment.rivals(id, accounts[id]))
    ):
        options = " or ".join(f"{row.id} (line {row.row.line})" for row in rows)
        fix = f"Write account, and under “value” the ID of this student's row: {options}"
        yield Doubt(NAMESAKE, f"the gradebook does not tell this student from a namesake. {fix}")


def _vanished_cases(result: Result, is_complete: bool) -> Iterator[Doubt]:
    """Among only some of the submissions, a copy looks like an original."""
    for code in () if is_complete else result.dropped_cases:
        fix = "Grade all submissions together, or delete its row if it is resolved"
        yield Doubt(
            code, f"these submissions do not show the case in line {result.decisions.lines[code]}. {fix}"
        )
