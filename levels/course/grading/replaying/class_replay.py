"""Replays a class's submissions, or takes their results from the cache."""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from levels.course.grading.class_work import ClassWork
from levels.course.grading.graded import Graded
from levels.course.grading.marking.decisions import EVERYBODY
from levels.course.grading.ownership.submissions import Submission
from levels.course.grading.replaying.corrections import CorrectedGrader
from levels.course.grading.replaying.grader import Grader
from levels.course.grading.replaying.result_cache import ResultCache
from levels.course.grading.replaying.workers import grade_all


@dataclass(frozen=True)
class ClassReplay:
    """`submissions` is read more than once, so that only one of them is in memory at a time.

    Attributes:
        cache: the folder of cached results; None to cache nothing.
        feedback, report: whether to search for what those need too.
        verdicts: see `grade_all`.
    """

    work: ClassWork
    submissions: Iterable[Submission]
    cache: Path | None = None
    feedback: bool = False
    report: bool = False
    verdicts: dict[str, Any] | None = None

    def __iter__(self) -> Iterator[tuple[int, Graded]]:
        """Each result with the number of its submission, as soon as it is known."""
        again = set()
        for number, graded in self._results(best_only=True):
            if self._needs_next_best(graded):
                again.add(number)
            else:
                yield number, graded
        if again:
            yield from self._results(best_only=False, numbers=again)

    def _needs_next_best(self, graded: Graded) -> bool:
        """A win leaves the other attempts in its file unsearched, but a confirmed case gives way to them."""
        work = self.work
        if work.options.decisions is None or not any(each.beaten_by == "a win" for each in graded.attempts):
            return False
        if work.decided is None or work.students is None:
            return True
        groups = work.students.directory.groups_of(graded.student)
        ids = (graded.student, *graded.teammates, *graded.candidates, *(id for each in groups for id in each))
        words = [word for id in ids if id in work.decided for word in work.decided[id].suspicions.values()]
        words += work.decided[EVERYBODY].cases.values() if EVERYBODY in work.decided else ()
        return "confirmed" in words

    def _results(self, best_only: bool, numbers: Collection[int] | None = None) -> Iterator[tuple[int, Graded]]:
        grader = self._grader(best_only)
        cache = None if self.cache is None else ResultCache(self.cache, grader)
        if cache is not None:
            digests, missing = [], set()
            for number, submission in self._numbered(numbers):
                digests.append(submission.digest)
                if graded := cache.get(submission):
                    yield number, graded
                else:
                    missing.add(number)
            if numbers is None:
                cache.keep_only(digests)
            if not (numbers := missing):
                return
        running: dict[int, tuple[int, Submission]] = {}

        def started() -> Iterator[Submission]:
            for at, (number, submission) in enumerate(self._numbered(numbers)):
                running[at] = number, submission
                yield submission

        for at, graded in grade_all(
            grader, started(), seconds=self.work.options.seconds, verdicts=self.verdicts
        ):
            number, submission = running.pop(at)
            if cache is not None:
                cache.put(submission, graded)
            yield number, graded

    def _numbered(self, numbers: Collection[int] | None) -> Iterator[tuple[int, Submission]]:
        return (each for each in enumerate(self.submissions) if numbers is None or each[0] in numbers)

    def _grader(self, best_only: bool) -> Grader:
        work = self.work
        kind = CorrectedGrader if work.homework.earlier else Grader
        grader = kind(work.homework, work.students, work.given, self.report)
        grader.feedback = grader.exact_scores = self.feedback
        grader.compares = not work.homework.student  # With an assignment, a student checks their own marks.
        grader.best_only = best_only
        return grader
