"""Each student's final mark, after suspicions, decisions and late days. Every output is made from these."""

import hashlib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import timedelta
from math import ceil
from typing import Final, NamedTuple

from levels.classroom.grading._decisions import Decisions
from levels.classroom.grading._lateness import Lateness, lateness
from levels.classroom.grading.cells import Cell
from levels.classroom.grading.execute import Attempt
from levels.classroom.grading.homework import Homework
from levels.classroom.grading.marks import Mark, Marks, _exact
from levels.phrases import count

FIELDS: Final = ("decision", "total", "maximum", "total_status", "late_days", "late_from", "penalty")
"""What a result adds to each row of the CSV and JSON output."""

_NOT_REPLAYED: Final = ("other-level", "unreadable")


class Case(NamedTuple):
    """A suspicion. Its code changes with the evidence, so an old decision never covers new work."""

    code: str
    row: Mark
    attempt: Attempt | None

    @property
    def replayed(self) -> bool:
        """Whether the points at stake are known."""
        return self.attempt is None or self.attempt.verdict not in _NOT_REPLAYED


@dataclass(frozen=True)
class Result:
    """A student's rows, with the decisions applied, and the mark that follows from them."""

    rows: Sequence[Mark]
    maximum: float
    decisions: Decisions = field(default_factory=Decisions)
    cases: Sequence[Case] = ()
    late: Lateness = field(default_factory=Lateness)
    per_day: float = 0

    @property
    def student(self) -> str:
        return self.rows[0].student

    @property
    def label(self) -> str:
        name = self.rows[0].name
        return f"{name} ({self.student})" if name else self.student or max(row.file for row in self.rows)

    @property
    def status(self) -> str:
        if any(row.decision == "undecided" for row in self.rows):
            return "withheld"
        if self.decisions.mark is not None:
            return "overridden"
        return "graded" if any(row.plays for row in self.rows) else "none"

    @property
    def dropped_cases(self) -> list[str]:
        """The confirmed or open cases of a student who now gets a mark with no suspicion at all."""
        if self.cases or self.status != "graded":
            return []
        return [code for code, word in self.decisions.cases.items() if word != "accepted"]

    @property
    def late_days(self) -> int:
        """The days begun since the deadline, or since the end of an extension."""
        delay = self.late.delay - (self.decisions.extension or timedelta())
        return max(0, ceil(delay / timedelta(days=1)))

    @property
    def earned(self) -> float:
        return sum(row.points for row in self.rows)

    @property
    def penalty(self) -> float:
        return _exact(min(self.earned, self.late_days * self.per_day)) if self.status == "graded" else 0

    @property
    def total(self) -> float | None:
        """The mark for the gradebook; None if there is none to write."""
        if self.status in ("withheld", "none"):
            return None
        return _exact(self.earned - self.penalty if self.decisions.mark is None else self.decisions.mark)

    @property
    def text(self) -> str:
        """The total in words. Students read this too."""
        if self.total is None:
            return "withheld until the lecturer has reviewed it" if self.status == "withheld" else "no mark"
        parts = [f"{self.total:g} of {self.maximum:g}"]
        if self.status == "overridden":
            parts.append("set by the lecturer")
        elif self.decisions.extension:
            parts.append(f"with a {self.decisions.extension / timedelta(days=1):.3g}-day extension")
        if self.penalty:
            days = count(self.late_days, "late day")
            parts.append(f"{self.penalty:g} deducted for {days}, according to {self.late.source}")
        return "; ".join(parts)

    def cells(self, row: Mark) -> tuple[Cell, ...]:
        """The values of `FIELDS` for one of the rows."""
        return (
            row.decision,
            self.total,
            self.maximum,
            self.status,
            self.late_days,
            self.late.source,
            self.penalty,
        )


def _maximum(homework: Homework, rows: Sequence[Mark]) -> float:
    """What the homework is worth; without a pack, what the submitted levels are worth."""
    return _exact(homework.most_points or sum(homework.most_points_of(row.level) for row in rows if row.level))


def results_of(
    marks: Marks, decisions: Mapping[str, Decisions], statuses: Mapping[str, str], per_day: float
) -> Iterator[Result]:
    """A result for each student, and for each file without one. `statuses` come from Moodle's worksheet."""
    homework = marks.homework
    for evidence in marks._evidence():
        student = evidence[0][0].student
        own = decisions.get(student, Decisions())
        cases = list(_cases(evidence))
        rulings = {case.row: own.ruling(case.code) for case in cases}
        rows = [
            replace(_ruled(row, cases, own, homework), decision=rulings.get(row, "")) for row, _ in evidence
        ]
        counted = [row for row in rows if row.points] or [row for row in rows if row.plays]
        late = max(
            (
                lateness(row, statuses.get(student, ""), marks._submitted[row.file], homework.due)
                for row in counted
            ),
            default=Lateness(),
        )
        if own.late is not None:
            late = Lateness(timedelta(days=own.late), "the lecturer")
        result = Result(rows, _maximum(homework, rows), own, cases, late, per_day)
        if (own.extension or own.late is not None) and not result.late_days:
            result = replace(result, rows=[replace(row, late="") for row in rows])
        yield result


def _cases(evidence: Sequence[tuple[Mark, Attempt | None]]) -> Iterator[Case]:
    """The suspicions among one student's rows."""
    everything = sorted(attempt.fingerprint for _, attempt in evidence if attempt)
    lost_level = any(row.level and row.verdict == "unreadable" for row, _ in evidence)
    for row, attempt in evidence if everything else ():
        if attempt is not None:
            suspect = row.verdict not in ("ok", "unfinished") or bool(row.same_as)
            facts = [attempt.fingerprint, *row.same_as]
        else:
            # A stray file matters only if it may hold a level that is otherwise missing.
            damaged = row.verdict == "unreadable" and lost_level and not row.level
            suspect, facts = row.verdict == "other-student" or damaged, [row.reason, *everything]
        if suspect and row.student:
            digest = hashlib.sha256("\n".join([row.level, row.verdict, *facts]).encode()).hexdigest()
            yield Case(f"case-{digest[:10]}", row, attempt)


def _ruled(row: Mark, cases: Sequence[Case], decisions: Decisions, homework: Homework) -> Mark:
    """A row with the points of accepted attempts, and without those of confirmed suspicions."""
    for code, about, attempt in cases:
        whole_file = attempt is None and about.verdict == "other-student" and about.file in ("", row.file)
        if decisions.ruling(code) == "confirmed" and (about == row or whole_file):
            return replace(row, points=0)
    for code, about, attempt in cases:
        if decisions.ruling(code) == "accepted" and attempt is not None and attempt.level == row.level:
            points = homework.points(attempt.stars, attempt.solved, attempt.right)
            if points > row.points:
                row = replace(
                    row,
                    points=points,
                    reason=row.reason if about.level else "another attempt was accepted by the lecturer",
                    file=about.file,
                    **{
                        name: getattr(attempt, name)
                        for name in ("solved", "stars", "moves", "began", "seconds", "help")
                    },
                )
    return row
