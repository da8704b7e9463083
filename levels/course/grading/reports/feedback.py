"""A feedback file for each student. It names nobody else, and leaves out the lecturer's comments."""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Final

from engine.util.grammar import join_names, quantity
from levels.course.grading.graded import Attempt, Graded
from levels.course.grading.homework import Homework
from levels.course.grading.marking.marks import Mark
from levels.course.grading.marking.results import Result
from levels.course.grading.ownership.submissions import NOT_EXPORTED
from levels.course.grading.platforms.publishing import first_few
from levels.course.grading.replaying.failed_tries import LastTry
from levels.course.grading.replaying.grader import UNCHECKED
from levels.course.grading.reports.feedback_folder import FeedbackFolder, refuse_other_files
from levels.course.identity import same_id
from levels.course.moodle_zip import feedback_zip, participant_number
from levels.course.numbers import out_of
from levels.course.roster import Student
from levels.format.io.sanitize import clean
from levels.format.level import Level
from levels.store.outputs import Outputs

_DECISIONS: Final = {
    "accepted": "accepted by the lecturer",
    "confirmed": "not accepted by the lecturer",
    "mark": "reviewed by the lecturer",
}


def write_feedback(
    outputs: Outputs,
    folder: str,
    homework: Homework,
    results: Sequence[Result],
    worksheet: Mapping[str, Student],
    endings: Mapping[str, str],
    *,
    is_complete: bool,
) -> list[str]:
    """Write the files, and a zip for the students in Moodle's `worksheet`. Returns notes for the lecturer.

    `endings` has what follows each student's result. Unless the results are `is_complete`, a student without a
    submission keeps the feedback of an earlier run.
    """
    texts = {
        each.student: "\n".join([*_lines(homework, each), ""]).encode() for each in results if each.student
    }
    absent = [
        each.student
        for each in results
        if not is_complete and each.total is None and all(row.verdict == "missing" for row in each.rows)
    ]
    own, texts = texts, {id: text + endings.get(id, "").encode() for id, text in texts.items()}
    refuse_other_files(Path(folder), homework.title, texts)
    files = FeedbackFolder(Path(folder), outputs)
    kept = files.update(texts, own, absent)
    texts |= kept
    notes = [f"{clean(folder)}: {quantity(len(texts), 'feedback file')}"]
    if kept:
        why = "you edited it" if is_complete else "you edited it or this run has no submission"
        notes.append(f"Feedback kept, because {why}: {first_few(list(kept))}")
    if is_complete and (removed := files.remove_others(texts)):
        notes.append(f"Feedback removed, because it is for nobody in the class: {first_few(removed)}")
    archive, claims = Path(folder, "moodle-feedback.zip"), Counter(worksheet.values())
    rows = {id: row for id, row in worksheet.items() if claims[row] == 1 and participant_number(row)}
    if rows:
        outputs.write(archive, feedback_zip((row, "feedback.txt", texts[id]) for id, row in rows.items()))
        notes.append(
            f"{clean(str(archive))}: upload the marks first, or Moodle will skip them. "
            "Then choose “Upload multiple feedback files in a zip”"
        )
        if left_out := [id for id in texts if id not in rows]:
            notes.append(f"Not in that zip, because no row of the worksheet is theirs: {join_names(left_out)}")
    elif outputs.remove(archive, keep=True):
        notes.append(
            f"{clean(str(archive))} was out of date, and is removed. "
            "For a new one, pass Moodle's worksheet with --gradebook"
        )
    return notes


def last_tries(
    homework: Homework,
    results: Sequence[Result],
    files: Iterable[Graded],
    steps_of: Callable[[Level, LastTry], Sequence[str]],
) -> dict[str, str]:
    """By ID, why the student's last try failed in each level that lacks points.

    `steps_of` describes a run on cards.
    """
    attempts: dict[str, list[Attempt]] = {}
    for file in files:
        for id in (file.student, *file.teammates):
            attempts.setdefault(same_id(id), []).extend(file.attempts)
    texts = {}
    for result in results:
        tries, lines = latest_tries(attempts.get(same_id(result.student), ())), list[str]()
        for row in result.rows if result.status != "withheld" else ():
            level, found = homework.level(row.level) if row.level else None, tries.get(row.level)
            if level and found and not row.decision and row.points < homework.max_points_of(row.level):
                lines += ["", level.title, *found.lines(steps_of(level, found))]
        texts[result.student] = "".join(f"{line}\n" for line in lines)
    return texts


def latest_tries(attempts: Iterable[Attempt]) -> dict[str, LastTry]:
    """By level, the failure that ends the student's latest attempt."""
    own = (each for each in attempts if each.counts)
    by_time = sorted(own, key=lambda each: (each.began, each.moves, each.last_try is not None))
    latest = {each.level: each.last_try for each in by_time}
    return {level: found for level, found in latest.items() if found}


def _lines(homework: Homework, result: Result) -> Iterator[str]:
    yield from (homework.title, result.label, "", f"Total: {result.text}")
    if result.status == "withheld" and not result.is_pending:
        return
    yield ""
    for row in result.rows:
        if row.verdict == "pending":
            yield f"{homework.title_of(row.level) if row.level else 'Part of your submission'}: not graded yet"
        elif row.level:
            points = out_of(row.points, homework.max_points_of(row.level))
            yield f"{homework.title_of(row.level)}: {points} ({_explanation(row)})"
            yield from (f"    {night}" for night in row.nights if row.points)
        elif row.verdict == "disputed":
            yield f"The lecturer has reviewed the {row.reason}."
        elif row.decision:
            yield f"Part of your submission was {_DECISIONS[row.decision]}."
        elif row.reason == NOT_EXPORTED:
            yield f"One of your files could not be graded, because {row.reason}."
        elif row.verdict != "missing":
            yield "One of your files could not be graded. Submit the file that the game exports."


def _explanation(row: Mark) -> str:
    # Only the reason for a suspicion can name another student.
    return _DECISIONS[row.decision] if row.decision else row.reason.replace(f"; {UNCHECKED}", "")
