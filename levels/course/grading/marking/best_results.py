"""Finds each student's best result: applies the decisions, and weighs later work against its penalty."""

from collections.abc import Iterator, Mapping, Sequence
from copy import copy
from dataclasses import replace
from typing import Final, NamedTuple

from levels.course.grading.graded import Attempt
from levels.course.grading.homework import Homework
from levels.course.grading.marking.decisions import EVERYBODY, Decisions
from levels.course.grading.marking.doubts import case_code
from levels.course.grading.marking.lateness import (
    Lateness,
)
from levels.course.grading.marking.marks import Mark, MarkEntry, Marks, Person
from levels.course.grading.marking.results import Result, ReviewCase
from levels.course.grading.marking.submission_times import SubmissionTimes
from levels.course.pack import round_points


def _maximum(homework: Homework, rows: Sequence[Mark]) -> float:
    """What the homework is worth; without a pack, what the submitted levels are worth, except rehearsals."""
    levels = [level for row in rows if (level := homework.level(row.level))]
    exams = [level for level in levels if level.exam]
    others = {row.level for row in rows if row.suspicion and row.decision != "accepted"} if exams[1:] else set()
    worth = sum(homework.max_points_of(each.id) for each in levels if not (each.exam and each.id in others))
    return round_points(homework.max_points or worth)


def results_of(
    marks: Marks, decisions: Mapping[str, Decisions], statuses: Mapping[str, str], per_day: float
) -> Iterator[Result]:
    """A result for each student, and for each file without one. `statuses` come from Moodle's worksheet."""
    people = list(marks.people.values())
    for_all = decisions.get(EVERYBODY, Decisions()).cases
    own = (decisions.get(each.id) if each.id else None for each in people)
    first = [
        _result(marks, person, replace(decided or Decisions(), for_all=for_all), statuses, per_day)
        for person, decided in zip(people, own, strict=True)
    ]
    copies = _copies(first)
    for person, result in zip(people, first, strict=True):
        codes = {case.code for case in result.cases if case.row.same_as}
        if released := {code for code in codes if is_released(result.student, code, copies[code])}:
            yield _result(marks, person, replace(result.decisions, _released=released), statuses, per_day)
        else:
            yield result
    for rows in marks.unowned_rows():
        yield Result(rows, _maximum(marks.homework, rows), Decisions(for_all=for_all))


def _copies(results: Sequence[Result]) -> dict[str, dict[str, Suspect]]:
    """The students in each case of copying, by its code."""
    found: dict[str, dict[str, Suspect]] = {}
    for result in results:
        # A confirmed copy still settles the original once the copier's own work has taken its place.
        for code in (code for code, word in result.decisions.suspicions.items() if word == "confirmed"):
            found.setdefault(code, {})[result.student] = Suspect((), result.decisions)
        for code in {case.code for case in result.cases if case.row.same_as}:
            rows = [case.row for case in result.cases if case.code == code]
            found.setdefault(code, {})[result.student] = Suspect(rows, result.decisions)
    return found


def _result(
    marks: Marks, person: Person, own: Decisions, statuses: Mapping[str, str], per_day: float
) -> Result:
    """A time that is in doubt is asked for only if the mark depends on it."""
    times = SubmissionTimes(marks, person, own, statuses.get(person.id, ""))
    result, doubts = _best(marks, person, own, times, per_day), times.doubts()
    if not (doubts and per_day and own.mark is None):
        return result.in_doubt(own.doubts)
    if result.total is None:
        matters = len(times.ranges) == len(times.decided)
    else:
        early, late = (_best(marks, person, own, times.at(end), per_day) for end in ("earliest", "latest"))
        matters = early.total != late.total
    return result.in_doubt([*own.doubts, *(doubts if matters else ())])


def _best(marks: Marks, person: Person, own: Decisions, times: SubmissionTimes, per_day: float) -> Result:
    result = _Submissions(marks, person, own, times, per_day).best()
    if per_day and result.total is not None and any(e.partner for e in marks.choose(person.entries).values()):
        # A late attack or fix may cost more than it adds.
        uncombined = copy(marks)
        uncombined.combines = False
        other = _Submissions(uncombined, person, own, times.under(uncombined), per_day).best()
        return max(result, other, key=lambda each: each.total or 0)
    return result


class _Submissions:
    """One student's submissions. Each is graded together with the earlier ones, and the best mark counts."""

    def __init__(
        self, marks: Marks, person: Person, own: Decisions, times: SubmissionTimes, per_day: float
    ) -> None:
        self._marks, self._person, self._own, self._per_day = marks, person, own, per_day
        self._entries = sorted(person.oldest_first(), key=lambda each: times.found[each.number].delay)
        self._times = times.decided
        self._file_cases = [
            case for case in _cases(list(marks.rows_of(person, self._entries)), own) if case.attempt is None
        ]

    def best(self) -> Result:
        """The highest mark, unless a case that may affect it is undecided."""
        options = list(self._options())
        everything = options[0]
        best = max(options, key=lambda each: (each.status == "withheld", each.total or 0, -each.late_days))
        omitted = best.earned < everything.earned
        submitted = {row.level: row for row in everything.rows if row.plays}
        rows = [
            _not_counted(submitted[row.level]) if row.level in submitted and not row.plays else row
            for row in best.rows
        ]
        if (self._own.extension or self._own.late is not None) and not best.late_days:
            rows = [replace(row, late="") if row.points or not omitted else row for row in rows]
        return replace(
            best,
            rows=rows,
            cases=list({(case.code, case.row.level): case for each in options for case in each.cases}.values()),
            times=list(self._times.values()),
            omits_late_work=omitted,
            cleared=frozenset(
                _case_code(level, attempt.overruled, attempt.fingerprint)
                for attempt, *_ in self._entries
                if attempt.overruled
                for level in (attempt.level, "")
            ),
        )

    def _options(self) -> Iterator[Result]:
        """Candidate results: all submissions, then those up to each late day, also without confirmed cases."""
        marks, own = self._marks, self._own
        yield self._result(self._entries)
        if marks.last or own.mark is not None:
            return
        # A later attempt at an exam never takes the first one's place.
        first = marks.choose(self._entries)
        entries = [
            each
            for each in self._entries
            if each.attempt.right is None or each.attempt.began == first[each.attempt.level].attempt.began
        ]
        days = {key: time.days(own.extension, marks.homework.due) for key, time in self._times.items()}
        for limit in sorted(set(days.values()), reverse=True)[: None if self._per_day else 1]:
            pool = [each for each in entries if days[each.number] <= limit]
            while pool:
                yield (result := self._result(pool))
                confirmed = [case for case in result.cases if own.ruling(case.code, case.kind) == "confirmed"]
                kept = [each for each in pool if not any(_disqualifies(case, each) for case in confirmed)]
                pool = kept if len(kept) < len(pool) else []

    def _joined(self, case: ReviewCase) -> ReviewCase:
        """Gives a shared attempt the code of the whole copy, unless the decisions file lists it on its own."""
        if case.attempt is None or not case.row.same_as or case.code in self._own.cases:
            return case
        return case._replace(code=_case_code("copy", *self._marks.copy_evidence(case.attempt)))

    def _result(self, entries: Sequence[MarkEntry]) -> Result:
        homework, own = self._marks.homework, self._own
        evidence = list(self._marks.rows_of(self._person, entries))
        cases = [
            *self._file_cases,
            *(self._joined(case) for case in _cases(evidence, own) if case.attempt is not None),
        ]
        rulings = {case.row: own.ruling(case.code, case.kind) for case in cases}
        rows = [
            _after_oral(
                replace(_apply_decisions(row, cases, own, homework), decision=rulings.get(row, "")), own
            )
            for row, _ in evidence
        ]
        # Files from different folders may have the same name. The earliest comes first in `entries`.
        times = {
            (graded.file, attempt.level, attempt.began, attempt.moves): self._times[number]
            for attempt, graded, number, *_ in reversed(entries)
        }
        counted = [row for row in rows if row.points] or [row for row in rows if row.plays]
        late = max((times[row.file, row.level, row.began, row.moves] for row in counted), default=Lateness())
        partners = (each.partner for each in self._marks.choose(entries).values())
        late = max([late, *(self._times[each.number] for each in partners if each)])
        return Result(rows, _maximum(homework, rows), own, cases, late, self._per_day, homework.due)


def _disqualifies(case: ReviewCase, entry: MarkEntry) -> bool:
    """Whether confirming a case takes away points, which the student's next best attempt may earn instead."""
    same = case.attempt is not None and case.attempt.fingerprint == entry.attempt.fingerprint
    return entry.attempt.counts and (same or case.is_about_file(entry.graded.file))


def _not_counted(row: Mark) -> Mark:
    return replace(row, points=0, reason=f"{row.reason}; too late to raise the mark") if row.points else row


def _cases(evidence: Sequence[tuple[Mark, Attempt | None]], own: Decisions) -> Iterator[ReviewCase]:
    everything = sorted(attempt.fingerprint for _, attempt in evidence if attempt)
    lost_level = any(row.level and row.verdict == "unreadable" for row, _ in evidence)
    for row, attempt in evidence if everything else ():
        if attempt is not None:
            suspect = row.verdict not in ("ok", "unfinished", "pending") or bool(row.same_as or row.suspicion)
            facts = [attempt.fingerprint, *row.same_as]
        else:
            # A stray file matters only if it may hold a level that is otherwise missing.
            damaged = row.verdict == "unreadable" and lost_level and not row.level
            suspect, facts = row.verdict == "other-student" or damaged, [row.reason, *everything]
        code = _case_code(row.level, row.verdict, *facts)
        # A case stays with its attempt, even if this run lacks what showed it, such as the author's solutions.
        if row.student and (suspect or (attempt is not None and code in own.cases)):
            yield ReviewCase(code, row, attempt)


def _case_code(*evidence: str) -> str:
    return case_code("case-", evidence)


def _apply_decisions(row: Mark, cases: Sequence[ReviewCase], decisions: Decisions, homework: Homework) -> Mark:
    """A row with the points of accepted attempts, and without those of confirmed suspicions."""
    for case in cases:
        if decisions.ruling(case.code, case.kind) == "confirmed" and (
            case.row == row or case.is_about_file(row.file)
        ):
            return replace(row, points=0)
    for case in cases:
        code, about, attempt = case
        if (
            decisions.ruling(code, case.kind) == "accepted"
            and attempt is not None
            and attempt.level == row.level
        ):
            points = homework.points_of(attempt)
            if points > row.points:
                row = replace(
                    row,
                    points=points,
                    reason=_reason_if_accepted(row, about),
                    file=about.file,
                    nights=tuple(each.text for each in homework.nights_of(replace(attempt, counts=True))),
                    **{
                        name: getattr(attempt, name)
                        for name in ("solved", "stars", "moves", "began", "seconds", "help")
                    },
                )
    return row


def _after_oral(row: Mark, decisions: Decisions) -> Mark:
    result = decisions.oral.get(row.level)
    if result == "confirmed":
        return replace(
            row, points=0, nights=(), reason=f"{row.reason}; no points, because the oral check was failed"
        )
    return replace(row, reason=f"{row.reason}; the oral check was passed") if result == "accepted" else row


def _reason_if_accepted(row: Mark, case: Mark) -> str:
    if case.verdict == "disputed":
        return f"the lecturer accepted the result that the game recorded; for today's judge, {row.reason}"
    return row.reason if case.level else "another attempt was accepted by the lecturer"


# Lets one decision settle a copied file, whose case has a row for each of the students who submitted it.

_SOUND: Final = ("ok", "unfinished")


class Suspect(NamedTuple):
    """A student's part in a case of copying: the rows of the shared attempts, and the lecturer's decisions."""

    rows: Sequence[Mark]
    decisions: Decisions


def is_released(student: str, code: str, suspects: Mapping[str, Suspect]) -> bool:
    """Whether the decisions about the others in a case have settled this student's empty row.

    They must all be confirmed. If the attempts bear this student's ID in every file, any decision will do.
    """
    own = suspects[student]
    others = [suspects[id] for id in own.rows[0].same_as if id in suspects]
    if own.decisions.cases.get(code) or not others or any(row.suspicion for row in own.rows):
        return False
    are_copies = all(row.verdict == "other-student" for each in others for row in each.rows)
    is_original = are_copies and all(row.verdict in _SOUND for row in own.rows)
    enough = ("accepted", "confirmed", "mark") if is_original else ("confirmed",)
    return all(each.decisions.ruling(code) in enough for each in others)
