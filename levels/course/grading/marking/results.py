"""Each student's final mark, after suspicions, decisions and late days. Every output is made from these."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Final, NamedTuple

from engine.util.grammar import quantity
from levels.course.grading.graded import Attempt
from levels.course.grading.marking.decisions import Decisions
from levels.course.grading.marking.doubts import Doubt
from levels.course.grading.marking.lateness import (
    UNREADABLE,
    Lateness,
)
from levels.course.grading.marking.marks import Mark
from levels.course.grading.marking.time_doubts import Deadline
from levels.course.grading.reports.cells import Cell
from levels.course.numbers import out_of, points_text
from levels.course.pack import round_points

FIELDS: Final = ("decision", "total", "maximum", "total_status", "late_days", "late_from", "penalty")
"""What a result adds to each row of the CSV and JSON output."""

_NOT_REPLAYED: Final = ("other-level", "unreadable")


class ReviewCase(NamedTuple):
    """A suspicion to review. Its code changes with the evidence, so an old decision never covers new work."""

    code: str
    row: Mark
    attempt: Attempt | None

    @property
    def replayed(self) -> bool:
        """Whether the points at stake are known."""
        return self.attempt is None or self.attempt.verdict not in _NOT_REPLAYED

    @property
    def kind(self) -> str:
        """The code for all cases like this one; "" if it has to be decided on its own."""
        is_alone = self.row.verdict in ("ok", "unfinished", "disputed") and not self.row.same_as
        return f"case-{self.row.suspicion}" if self.row.suspicion and is_alone else ""

    def is_about_file(self, file: str) -> bool:
        return self.attempt is None and self.row.verdict == "other-student" and self.row.file in ("", file)


@dataclass(frozen=True)
class Result:
    """A student's rows, with the decisions applied, and the mark that follows from them.

    Attributes:
        late, times: how late the work that counts was, and each of the student's submissions.
        has_left: whether the student has left the course.
        doubts: the open questions on which the mark depends.
        omits_late_work: whether later work is left out, because the mark is at least as high without it.
        cleared: the codes of the cases that there would be without `--earlier`.
    """

    rows: Sequence[Mark]
    maximum: float
    decisions: Decisions = field(default_factory=Decisions)
    cases: Sequence[ReviewCase] = ()
    late: Lateness = field(default_factory=Lateness)
    per_day: float = 0
    due: datetime | None = None
    times: Sequence[Lateness] = ()
    doubts: Sequence[Doubt] = ()
    has_left: bool = False
    omits_late_work: bool = False
    cleared: frozenset[str] = frozenset()

    @property
    def student(self) -> str:
        return self.rows[0].student

    @property
    def name(self) -> str:
        return self.rows[0].name

    @property
    def label(self) -> str:
        return (
            f"{self.name} ({self.student})" if self.name else self.student or max(row.file for row in self.rows)
        )

    @property
    def status(self) -> str:
        if any(row.decision == "undecided" for row in self.rows):
            return "withheld"
        if self.decisions.mark is not None:
            return "overridden"
        if self.is_pending:
            return "withheld"
        return "graded" if any(row.plays for row in self.rows) else "none"

    @property
    def deadline(self) -> Deadline:
        return Deadline(self.due, self.decisions.extension)

    def in_doubt(self, doubts: Sequence[Doubt]) -> Result:
        """The same, withheld until these questions are answered."""
        if not doubts:
            return self
        asked = [row for row in self.rows if row.plays] or self.rows
        rows = [replace(row, decision="undecided") if row in asked else row for row in self.rows]
        return replace(self, rows=rows, doubts=(*self.doubts, *doubts))

    @property
    def has_failed_oral(self) -> bool:
        """Whether a failed oral check counts in the mark. It does not if the lecturer has set the mark."""
        return self.decisions.mark is None and "confirmed" in self.decisions.oral.values()

    @property
    def has_unreadable_time(self) -> bool:
        return any(each.source == UNREADABLE for each in (self.late, *self.times))

    @property
    def is_pending(self) -> bool:
        """Whether the mark waits only for work that is not graded yet."""
        if self.decisions.mark is not None or any(row.decision == "undecided" for row in self.rows):
            return False
        return any(row.verdict == "pending" and row.decision != "confirmed" for row in self.rows)

    @property
    def dropped_cases(self) -> list[str]:
        """The confirmed or open cases of a student who now gets a mark with no suspicion at all."""
        if self.cases or self.status != "graded":
            return []
        listed = ((code, word) for code, word in self.decisions.suspicions.items() if word != "accepted")
        return [code for code, word in listed if word == "confirmed" or code not in self.cleared]

    @property
    def late_days(self) -> int:
        """The number of days late, rounded up, after any extension."""
        return self.late.days(self.decisions.extension, self.due)

    @property
    def earned(self) -> float:
        return sum(row.points for row in self.rows)

    @property
    def penalty(self) -> float:
        return round_points(min(self.earned, self.late_days * self.per_day)) if self.status == "graded" else 0

    @property
    def total(self) -> float | None:
        """The mark for the gradebook; None if there is none to write."""
        if self.status in ("withheld", "none"):
            return None
        return round_points(self.earned - self.penalty if self.decisions.mark is None else self.decisions.mark)

    @property
    def text(self) -> str:
        """The total in words. Students read this too."""
        if self.has_left:
            return "no mark, because the student is no longer on the roster"
        if self.is_pending:
            return "not graded yet"
        if self.total is None:
            return "withheld until the lecturer has reviewed it" if self.status == "withheld" else "no mark"
        parts = [out_of(self.total, self.maximum)]
        if self.status == "overridden":
            parts.append("set by the lecturer")
        elif self.decisions.extension:
            days = f"{self.decisions.extension / timedelta(days=1):.3g}"
            is_vowel = days[0] == "8" or days.partition(".")[0] in ("11", "18")
            parts.append(f"with {'an' if is_vowel else 'a'} {days}-day extension")
        if self.penalty:
            days = quantity(self.late_days, "late day")
            parts.append(f"{points_text(self.penalty)} deducted for {days}, according to {self.late.source}")
        if self.omits_late_work:
            parts.append("later work does not count, because it would not raise the mark after its penalty")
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
