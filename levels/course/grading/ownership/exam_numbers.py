"""Finds the students who sat another exam than their class. Anybody can rehearse a number of their choice."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace

from levels.course.grading.graded import Attempt, Graded, Suspicion


def with_other_exams_flagged(files: Sequence[Graded]) -> list[Graded]:
    """For grading without a pack. The class's exam is the one that the most students sat, if there is one."""
    sat = {(file.student or file.file, e.level) for file in files for e in file.attempts if e.right is not None}
    ranked = Counter(exam for _, exam in sat).most_common(2)
    if len(ranked) < 2:
        return list(files)
    (first, most), (_, fewer) = ranked
    set_exam = first if most > fewer else ""
    why = (
        f"most of the class sat {set_exam}"
        if set_exam
        else "the class sat several exams, and none is the main one"
    )

    def flagged(attempt: Attempt) -> Attempt:
        return (
            attempt
            if attempt.right is None or attempt.level == set_exam
            else replace(attempt, suspicion=Suspicion("exam", why))
        )

    return [replace(file, attempts=tuple(map(flagged, file.attempts))) for file in files]
