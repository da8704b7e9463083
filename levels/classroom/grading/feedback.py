"""A feedback file for each student. It names nobody else, and leaves out the lecturer's comments."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Final

from levels.classroom.grading._feedback_folder import update_folder
from levels.classroom.grading.grader import UNCHECKED
from levels.classroom.grading.homework import Homework
from levels.classroom.grading.marks import Mark
from levels.classroom.grading.publishing import _first_few
from levels.classroom.grading.results import Result
from levels.classroom.moodle_zip import feedback_zip, participant_number
from levels.classroom.roster import Student
from levels.io.file_errors import write_file
from levels.io.sanitize import clean
from levels.phrases import count, join_names

_DECISIONS: Final = {
    "accepted": "accepted by the lecturer",
    "confirmed": "not accepted by the lecturer",
    "mark": "reviewed by the lecturer",
}


def write_feedback(
    folder: str,
    homework: Homework,
    results: Sequence[Result],
    worksheet: Mapping[str, Student],
    places: Mapping[str, str] | None = None,
) -> list[str]:
    """Write the files, and a zip for the students in Moodle's `worksheet`. Returns notes for the lecturer.

    `places` has the end of each student's text, which depends on the rest of the class.
    """
    texts = {
        each.student: "\n".join([*_lines(homework, each), ""]).encode() for each in results if each.student
    }
    absent = [
        each.student
        for each in results
        if each.total is None and all(row.verdict == "missing" for row in each.rows)
    ]
    own, texts = texts, {id: text + (places or {}).get(id, "").encode() for id, text in texts.items()}
    kept = update_folder(Path(folder), texts, absent, own)
    texts |= kept
    notes = [f"{clean(folder)}: {count(len(texts), 'feedback file')}"]
    if kept:
        notes.append(
            f"Feedback kept, because you edited it or this run has no submission: {_first_few(list(kept))}"
        )
    archive, claims = Path(folder, "moodle-feedback.zip"), Counter(worksheet.values())
    rows = {id: row for id, row in worksheet.items() if claims[row] == 1 and participant_number(row)}
    if rows:
        write_file(archive, feedback_zip((row, "feedback.txt", texts[id]) for id, row in rows.items()))
        notes.append(
            f"{clean(str(archive))}: upload the marks first, or Moodle will skip them. "
            "Then choose “Upload multiple feedback files in a zip”"
        )
        if left_out := [id for id in texts if id not in rows]:
            notes.append(f"Not in that zip, because no row of the worksheet is theirs: {join_names(left_out)}")
    elif archive.exists():
        notes.append(f"{clean(str(archive))} was not updated: pass Moodle's worksheet with --gradebook")
    return notes


def _lines(homework: Homework, result: Result) -> Iterator[str]:
    yield from (homework.title, result.label, "", f"Total: {result.text}")
    if result.status == "withheld":
        return
    yield ""
    for row in result.rows:
        if row.level:
            points = f"{row.points:g} of {homework.max_points_of(row.level):g}"
            yield f"{homework.title_of(row.level)}: {points} ({_explanation(row)})"
            yield from (f"    {night}" for night in row.nights if row.points)
        elif row.decision:
            yield f"Part of your submission was {_DECISIONS[row.decision]}."
        elif row.verdict != "missing":
            yield "One of your files could not be graded. Submit the file that the game exports."


def _explanation(row: Mark) -> str:
    # Only the reason for a suspicion can name another student.
    return _DECISIONS[row.decision] if row.decision else row.reason.replace(f"; {UNCHECKED}", "")
