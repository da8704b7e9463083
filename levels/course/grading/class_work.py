"""Reads what a homework's marks depend on, apart from the submissions: the levels, the class and the rules."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from pathlib import Path

from levels.course.folder.course_checks import check_penalty
from levels.course.folder.course_file import Course
from levels.course.folder.former_students import former_students
from levels.course.folder.week import Week
from levels.course.grading.homework import Homework, homework_of
from levels.course.grading.marking.decisions import EVERYBODY, Decisions, read_decisions
from levels.course.grading.marking.decisions_file import DecisionsFile
from levels.course.grading.marking.doubts import TEAM, Doubt, case_code
from levels.course.grading.ownership.doubtful_teams import doubtful_teams, without_groups
from levels.course.grading.platforms.ledger import Enrollment
from levels.course.grading.replaying.assigned_variants import ByKey
from levels.course.grading.replaying.corrections import with_earlier_versions
from levels.course.grading.replaying.workers import SECONDS
from levels.course.identity import values
from levels.course.keys import read_key
from levels.course.moodle_zip import participant_number
from levels.course.penalty import Penalty
from levels.course.roster import Roster, read_roster
from levels.format.io.errors import file_error, line_errors
from levels.format.io.sanitize import clean


@dataclass(frozen=True)
class GradingOptions:
    """The options of `grade` and `oral` that can change a mark. `week` is set by `for_week`."""

    levels: str | None = None
    earlier: Sequence[str] = ()
    roster: str | None = None
    gradebook: str | None = None
    key_file: str | None = None
    decisions: str | None = None
    late_penalty: Penalty | None = None
    teams: bool = False
    last: bool = False
    column: str = ""
    seconds: float = SECONDS
    week: Week | None = None

    def for_course(self, course: Course) -> GradingOptions:
        """For work that is no homework of the course, such as an exam."""
        return replace(self, roster=self.roster or course.roster)

    def for_week(self, week: Week) -> GradingOptions:
        """Fill in whatever is missing from the settings of the week and its course."""
        course, saved = week.course, week.settings
        return replace(
            self.for_course(course),
            levels=self.levels or week.levels,
            earlier=sorted({course.name_of(each) for each in self.earlier}.union(saved.earlier)),
            gradebook=self.gradebook or (str(week.gradebook) if week.gradebook.exists() else None),
            key_file=self.key_file or (course.key if week.pack.exists() else None),
            decisions=self.decisions or str(week.decisions),
            teams=self.teams or saved.teams,
            last=self.last or saved.last,
            column=self.column or saved.column,
            week=week,
        )


@dataclass(frozen=True)
class ClassWork:
    """A homework and its class.

    Attributes:
        students: the roster, with what the gradebook adds, and with those who have left the course.
        book: the gradebook, or else the roster.
        given: each student's variants.
        penalty: the one that is set, even if there is no deadline. `per_day` is what a late day does cost.
        assigned: the day on which the homework was assigned, if it is known.
        decided: the decisions before grading; None without a file or a roster.
        team_doubts: by student, the question whether their group is a team.
        notes: on how the files were read.
    """

    options: GradingOptions
    homework: Homework
    students: Roster | None = None
    book: Roster | None = None
    enrollment: Enrollment | None = None
    given: ByKey | None = None
    penalty: Penalty | None = None
    per_day: float = 0
    assigned: date | None = None
    decided: Mapping[str, Decisions] | None = None
    team_doubts: Mapping[str, Doubt] = field(default_factory=dict)
    notes: Sequence[str] = ()


def class_work(options: GradingOptions) -> ClassWork:
    """Read the files that the options name. Raises `LevelErrors`, before anybody has waited for grading."""
    work = ClassWork(
        options, _homework(options), assigned=options.week.settings.assigned if options.week else None
    )
    for step in (_with_class, _with_key, _with_decisions, _with_teams, _with_penalty):
        work = step(work)
    return work


def _homework(options: GradingOptions) -> Homework:
    homework, week = homework_of(options.levels), options.week
    if week is None or homework.pack is None:
        return with_earlier_versions(homework, options.earlier, Path())
    earlier = [str(week.course.path(each)) for each in options.earlier]
    homework = replace(homework, pack=week.with_deadline(homework.pack))
    return with_earlier_versions(homework, earlier, week.course.root)


def _with_class(work: ClassWork) -> ClassWork:
    options, week = work.options, work.options.week
    roster = None if options.roster is None else read_roster(options.roster)
    book = roster if options.gradebook is None else read_roster(options.gradebook)
    if book is None:
        return work
    enrollment = Enrollment(roster or book, book)
    students = enrollment.roster
    if week is not None:
        is_courses_own = book is roster and Path(book.file) == week.course.path(week.course.tables.roster)
        if is_courses_own and any(map(participant_number, book.students)):
            # Its times of submission would be those of another week.
            message = (
                f"the course's roster is the worksheet of one assignment: save this week's as {week.gradebook}"
            )
            raise file_error(book.file, message)
        students = replace(students, students=(*students.students, *former_students(week.course, students)))
    notes = [f"{clean(each.file)}: {note}" for each in (roster, book) if each for note in each.notes]
    return replace(work, students=students, book=book, enrollment=enrollment, notes=notes)


def _with_key(work: ClassWork) -> ClassWork:
    if (file := work.options.key_file) is None:
        return work
    key = read_key(file)
    if work.homework.pack is None:
        raise file_error(file, "--key-file also needs the assigned pack: --levels PACK")
    return replace(work, given=ByKey(work.homework, key))


def _with_decisions(work: ClassWork) -> ClassWork:
    if work.options.decisions is None or work.students is None:
        return work
    file = DecisionsFile(work.options.decisions)
    return replace(work, decided=read_decisions(file, work.students, work.homework))


def _with_teams(work: ClassWork) -> ClassWork:
    """A doubtful group is graded as a team only once the lecturer has accepted it."""
    roster = work.students
    if not work.options.teams:
        return work
    if roster is None or not any(map(roster.directory.groups_of, roster.by_id)):
        message = "--teams needs to know the teams: pass a --roster with a “group” column"
        raise file_error(roster.file if roster else "", message)
    if zeros := [each for each in roster.students if "0" in values(each.identifiers, "group")]:
        message = "is “0” a group, or does it mean none? Write “Group 0”, or leave these cells empty"
        raise line_errors(roster.file, {zeros[0].row.line: message})
    answers = (work.decided or {}).get(EVERYBODY, Decisions()).cases
    apart, doubts = [], dict[str, Doubt]()
    for name, members, why in doubtful_teams(roster):
        code = case_code(TEAM, [name])
        if answers.get(code) != "accepted":
            apart.append(members)
        if answers.get(code) not in ("accepted", "confirmed"):
            fix = "Write accepted if it is a team, or confirmed if it means that they have none"
            doubts |= dict.fromkeys(members, Doubt(code, f"the group “{name}” {why}. {fix}"))
    return replace(work, students=replace(without_groups(roster, apart), teams=True), team_doubts=doubts)


def _with_penalty(work: ClassWork) -> ClassWork:
    homework, week, penalty = work.homework, work.options.week, work.options.late_penalty
    if penalty is not None and not homework.expected:
        raise file_error("", "--late-penalty also needs the pack: --levels PACK")
    applies, file = penalty is not None or homework.due is not None, ""
    if penalty is None and week is not None and homework.pack is not None:
        penalty, file = week.penalty, str(week.settings_file)
        if week.settings.late_penalty is None:
            check_penalty(week.course, homework.pack)
    if penalty is None:
        return work
    if problem := penalty.problem(homework.max_points):
        raise file_error(file, problem)
    return replace(work, penalty=penalty, per_day=penalty.per_day(homework.max_points) if applies else 0)
