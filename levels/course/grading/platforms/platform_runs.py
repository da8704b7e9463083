"""Grades one submission on Gradescope or Classroom 50, using the files that `autograders` wrote."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from math import inf
from pathlib import Path
from typing import Final

from levels.course.grading.graded import Graded
from levels.course.grading.homework import Homework, homework_of
from levels.course.grading.marking.marks import Mark, Marks
from levels.course.grading.ownership.submissions import NOT_EXPORTED, Submission, find_submissions
from levels.course.grading.replaying.assigned_variants import read_table
from levels.course.grading.replaying.grader import NOT_GRADED, UNCHECKED, Grader
from levels.course.grading.replaying.workers import grade_all
from levels.course.grading.reports.feedback import latest_tries
from levels.format.io.errors import LevelErrors

PACK: Final = "homework.pack"
TABLE: Final = "students.json"

_Score = tuple[str, str, bool, float, float, str]
"""The fields of the script's `PlatformScore`: level, title, passed, points, maximum and reason."""

_NO_ATTEMPTS: Final = (
    "No attempts at this homework were found. Submit the file that `strategikon export` writes."
)
_NOT_LISTED: Final = "{} is not on the roster, so the autograder did not check whose attempts these are."
_NO_MEMBERS: Final = (
    "The platform does not list the authors, so the autograder did not check whose attempts these are."
)

_PENDING: Final = (
    "Some of your work is not graded yet, so this is not your final mark. Please show this message to your "
    "lecturer, who can grade your file with `strategikon grade`."
)

_DISPUTED: Final = (
    "Your game recorded more points than today's judge gives, so this is not your final mark. Please show this "
    "message to your lecturer, who decides."
)

_BOILERPLATE: Final = ("readme", "license", "result.json", "release-body.md")
"""Prefixes of file names that are common in a repository and are not submissions."""
_MAX_PROBLEMS: Final = 10


def grade_submission(
    here: Path,
    submission: Path,
    accounts: Sequence[str],
    until: float = inf,
    on_progress: Callable[[list[_Score], list[str]], object] = lambda scores, notes: None,
) -> tuple[list[_Score], list[str]]:
    """Return a score for each level, and notes on the whole submission.

    `on_progress` gets the same before each level is graded. What is left when `time.monotonic` reaches `until`
    stays pending.
    """
    homework = homework_of(here / PACK)
    graders, notes = _graders(homework, here / TABLE, accounts)
    assert homework.pack is not None
    # The slowest go last, so that running out of time affects the fewest levels.
    left = [each.id for each in sorted(homework.pack.levels, key=lambda each: (each.is_page, each.has_nights))]
    files: dict[tuple[int, int], Graded] = {}
    with suppress(TimeoutError):
        while left:
            on_progress(*_report(homework, list(files.values()), notes, left))
            found: dict[tuple[int, int], Graded] = {}
            for author, grader in enumerate(graders):
                grader.feedback, grader.exact_scores, grader.best_only, grader.only = True, False, True, left[0]
                found |= {(author, at): file for at, file in _replay(grader, submission, notes, until)}
            for key, file in found.items():
                earlier = files.get(key, replace(file, attempts=()))
                files[key] = replace(
                    file if file.pending else earlier, attempts=earlier.attempts + file.attempts
                )
            del left[0]
    return _report(homework, list(files.values()), notes, left)


def _report(
    homework: Homework, files: list[Graded], notes: list[str], left: Sequence[str]
) -> tuple[list[_Score], list[str]]:
    """The scores and notes for what has been graded. The levels that are `left` have not."""
    notes = list(notes)
    if left:
        files = [file for file in files if file.attempts or file.pending]
    elif any(file.attempts for file in files):
        lacks_level = not set(homework.expected) <= {each.level for file in files for each in file.attempts}
        files = [file for file in files if _is_export(file) or (lacks_level and file.problem == NOT_EXPORTED)]
    else:
        notes.insert(0, _NO_ATTEMPTS)
        files = [file for file in files if not Path(file.file).name.lower().startswith(_BOILERPLATE)]
    files.sort(key=lambda file: (not _is_export(file), file.problem != NOT_EXPORTED))
    problems = list(dict.fromkeys(_problems(files)))
    notes += problems[:_MAX_PROBLEMS]
    if len(problems) > _MAX_PROBLEMS:
        notes.append(f"... and {len(problems) - _MAX_PROBLEMS} more.")
    marks = Marks(homework)
    for number, file in enumerate(files):
        if file.attempts or file.pending:
            # A group counts as a single student.
            marks.add(number, replace(file, student="you"))
    rows = list(marks.rows())
    if (pending := [row for row in rows if row.verdict == "pending"]) or left:
        notes[:0] = [_PENDING, *(f"{row.file}: {row.reason}" for row in pending if row.file and not row.level)]
    if disputed := [row.reason for row in rows if row.verdict == "disputed"]:
        notes[:0] = [_DISPUTED, *disputed]
    return list(_scores(homework, files, rows, left)), list(dict.fromkeys(notes))


def _is_export(file: Graded) -> bool:
    return bool(file.attempts or file.others or file.pending) or ".jsonl" in file.file.lower()


def _graders(homework: Homework, table: Path, accounts: Sequence[str]) -> tuple[list[Grader], list[str]]:
    """Return a grader for each author, or one that accepts anybody's attempts, with notes that say why."""
    if not table.exists():
        return [Grader(homework)], []
    if not accounts:
        return [Grader(homework)], [_NO_MEMBERS]
    roster, variants = read_table(table.read_text(encoding="utf-8"), homework)
    given = variants if any(variants.rows) else None
    graders = []
    for account in accounts:
        student = roster.find(account)
        if student is None:
            return [Grader(homework)], [_NOT_LISTED.format(account or "Your account")]
        graders.append(Grader(replace(homework, student=student.id), roster, given))
    return graders, []


def _replay(grader: Grader, submission: Path, notes: list[str], until: float) -> Iterator[tuple[int, Graded]]:
    """Replay every file in the submission. If the folder cannot be listed, add the reason to `notes`."""
    names: list[str] = []

    def anonymous_files() -> Iterator[Submission]:
        # The account identifies the student. Looking up file names too would cost a slow hash each.
        try:
            for file in find_submissions([submission]):
                names.append(file.name)
                yield replace(file, name="submission")
        except LevelErrors as errors:
            notes.extend(f"{Path(error.file).name}: {error.message}" for error in errors.errors)

    for number, graded in grade_all(grader, anonymous_files(), processes=1, until=until):
        yield number, replace(graded, file=names[number])


def _problems(files: Sequence[Graded]) -> Iterator[str]:
    for file in files:
        if file.problem:
            yield f"{file.file}: {file.problem}"
        elif not file.attempts:
            yield f"{file.file}: the attempts in this file are not part of this homework"


def _scores(
    homework: Homework, files: Sequence[Graded], marks: Sequence[Mark], left: Sequence[str]
) -> Iterator[_Score]:
    rows = {row.level: row for row in marks if row.plays or row.verdict == "pending"}
    tries = latest_tries(attempt for file in files for attempt in file.attempts)
    unreadable = [file for file in files if file.problem]
    for level in homework.expected:
        title, maximum = homework.title_of(level), homework.max_points_of(level)
        if level in left:
            yield (
                level,
                title,
                False,
                0,
                maximum,
                f"pending: {NOT_GRADED.format('the autograder ran out of time or memory')}",
            )
        elif row := rows.get(level):
            # No autograder has the key, so that remark would mislead; the notes give the real cause.
            reason = f"{row.verdict}: {row.reason}".replace(f"; {UNCHECKED}", "")
            if level in tries and row.points < maximum:
                reason = "\n".join((reason, *tries[level].lines()))
            yield level, title, row.solved and row.verdict == "ok", row.points, maximum, reason
        elif unreadable:
            yield level, title, False, 0, maximum, f"unreadable: {next(_problems(unreadable))}"
        else:
            yield level, title, False, 0, maximum, "missing: no attempt at this level was submitted"
