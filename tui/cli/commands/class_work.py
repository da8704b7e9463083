"""What `grade` and `oral` share: the course's defaults, the class, and whose work each submission is."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, TextIO

from levels.course.course_file import COURSE_FILE, Course, open_course
from levels.course.grading.graded import Graded
from levels.course.grading.homework import Homework, homework_of
from levels.course.grading.ownership.submissions import count_submissions
from levels.course.grading.ownership.teams import shared_with_groups, with_namesakes_apart
from levels.course.grading.platforms.ledger import Enrollment
from levels.course.grading.replaying.assigned_variants import ByKey
from levels.course.grading.replaying.corrections import CorrectedGrader, with_earlier_versions
from levels.course.grading.replaying.grader import Grader
from levels.course.identity import values
from levels.course.keys import read_key
from levels.course.moodle_zip import participant_number
from levels.course.roster import Roster, read_roster
from levels.course.shipped_weeks import week_or_path
from levels.format.io.errors import file_error, line_errors
from levels.format.io.sanitize import clean
from tui.cli.progress import show_count


@dataclass(frozen=True)
class ClassWork:
    """A homework and its class. `book` is the gradebook, or else the roster, and `notes` are about both."""

    homework: Homework
    students: Roster | None
    book: Roster | None
    enrollment: Enrollment | None
    given: ByKey | None
    notes: Sequence[str]

    def grader(self, courses: bool = False) -> Grader:
        return (CorrectedGrader if self.homework.earlier else Grader)(
            self.homework, self.students, self.given, courses
        )

    def with_owners(self, files: Sequence[Graded]) -> list[Graded]:
        return (
            with_namesakes_apart(files) if self.students is None else shared_with_groups(files, self.students)
        )


def class_work(
    paths: Sequence[str],
    levels: str | None,
    earlier: Sequence[str],
    roster: str | None,
    gradebook: str | None,
    key_file: str | None,
    teams: bool,
) -> ClassWork:
    """Read the files that the options name. Raises `LevelErrors`."""
    _refuse_packs(paths, levels)
    homework = with_earlier_versions(_with_deadline(homework_of(levels)), earlier)
    students = None if roster is None else read_roster(roster)
    book = students if gradebook is None else read_roster(gradebook)
    notes = [f"{clean(each.file)}: {note}" for each in (students, book) if each for note in each.notes]
    enrollment = None if book is None else Enrollment(students or book, book)
    students = None if enrollment is None else enrollment.roster
    if teams:
        students = _in_teams(students)
    key = None if key_file is None else read_key(key_file)
    if key is not None and homework.pack is None:
        raise file_error(key_file or "", "--key-file also needs the assigned pack: --levels PACK")
    return ClassWork(homework, students, book, enrollment, None if key is None else ByKey(homework, key), notes)


def with_course(paths: Sequence[str], options: Mapping[str, Any]) -> tuple[dict[str, Any], Course | None, str]:
    """Fill in the inputs that are missing. Returns them, the course, and the homework's ID or ""."""
    course, filled = open_course(), dict(options)
    if course is None:
        beside = filter(Path.is_file, (Path(each).parent / COURSE_FILE for each in paths))
        if not options["levels"] and (file := next(beside, None)) and file.parent != Path():
            raise file_error(
                str(file), "this course is in another folder: run the command there, or pass --levels"
            )
        return filled, None, ""
    filled["levels"] = week_or_path(options["levels"]) if options["levels"] else course.pack_of(paths)
    homework = homework_of(filled["levels"])
    if homework.student:
        return filled, None, ""
    filled["roster"] = options["roster"] or course.roster
    if homework.pack is None:
        return filled, course, ""
    id = homework.id
    filled["gradebook"] = options["gradebook"] or course.gradebook(id)
    filled["decisions"] = options["decisions"] or str(course.folder(id) / "decisions.csv")
    if course.pack(id).exists():
        filled["key_file"] = options["key_file"] or course.key
    if not (options["roster"] or filled["gradebook"]) and any(
        map(participant_number, read_roster(course.roster).students)
    ):
        # Its times of submission would be those of another week.
        fix = f"save this week's as {course.folder(id) / 'gradebook.csv'}"
        raise file_error(
            course.roster, f"the roster in {COURSE_FILE} is the worksheet of one assignment: {fix}"
        )
    return filled, course, id


def _with_deadline(homework: Homework) -> Homework:
    """The course's deadline counts, even if it was changed after `assign`."""
    if homework.pack and not homework.student and (course := open_course()):
        return replace(homework, pack=homework.pack.with_due(course.due(homework.id)))
    return homework


def _refuse_packs(paths: Sequence[str], levels: str | None) -> None:
    """With `--levels` and real submissions, a pack may be a student's wrong upload, which gets its own row."""
    packs = [path for path in paths if path.lower().endswith(".pack")]
    if packs and (levels is None or len(packs) == len(paths)):
        usage = f"strategikon grade SUBMISSIONS --levels {clean(packs[0])}"
        raise file_error(packs[0], f"this is the homework, not a submission: run {usage}")


def _in_teams(roster: Roster | None) -> Roster:
    if roster is None or not any(map(roster.directory.groups_of, roster.by_id)):
        message = "--teams needs to know the teams: pass a --roster with a “group” column"
        raise file_error(roster.file if roster else "", message)
    if zeros := [each for each in roster.students if "0" in values(each.identifiers, "group")]:
        message = "is “0” a group, or does it mean none? Write “Group 0”, or leave these cells empty"
        raise line_errors(roster.file, {zeros[0].row.line: message})
    return replace(roster, teams=True)


# The progress bar of the commands that replay a class's submissions.


def with_progress[T](results: Iterable[T], paths: Sequence[str], err: TextIO) -> Iterator[T]:
    """Pass the results for the submissions in `paths` through, and count them in the status line."""
    total = count_submissions(paths) if err.isatty() else 0
    show_count(0, total, "submissions")
    for done, each in enumerate(results, 1):
        show_count(done, total, "submissions")
        yield each
