"""`strategikon grade` and `oral`: finds the homework that they are about, in a course or without one."""

from collections.abc import Sequence
from dataclasses import replace
from typing import TextIO

from levels.course.folder.course_checks import check_deadlines
from levels.course.folder.course_file import COURSE_FILE
from levels.course.grading.class_work import GradingOptions, class_work
from levels.format.io.errors import file_error
from tui.cli.commands.class_files import class_files
from tui.cli.commands.grade_course import CourseGrading
from tui.cli.commands.grading_run import GradingRun, Storage
from tui.cli.commands.wanted import Wanted


def grade(
    paths: Sequence[str],
    options: GradingOptions,
    wanted: Wanted,
    *,
    dry_run: bool = False,
    out: TextIO,
    err: TextIO,
) -> int:
    """Returns 1 if something needs the lecturer's review. Raises `LevelErrors`.

    If the enemy is unavailable, work that needs it is left pending, and that error is raised after all the
    outputs are written.
    """
    found = class_files(paths, options.levels)
    options = replace(options, levels=found.levels)
    if found.course is None and not paths:
        fix = f"files, folders or a platform's zip file. Only a course with a {COURSE_FILE} remembers them"
        raise file_error("", f"specify the submissions: {fix}")
    if found.course is not None:
        check_deadlines(found.course, *([found.week.id] if found.week else ()))
        if not dry_run and (found.week or not paths):
            return CourseGrading(found.course, out, err).grade(found, options, wanted)
        if not paths:
            raise file_error("", "--dry-run needs submissions, or the ID of a homework")
        options = options.for_week(found.week) if found.week else options.for_course(found.course)
    if wanted.is_oral and wanted.output is None:
        raise file_error("", "specify an output folder: -o DIR")
    run = GradingRun(class_work(options), wanted.targets("text"), found.paths, out, err)
    outcome = run.grade(found, Storage(is_complete=bool(found.named), is_dry=dry_run))
    outcome.print_notes(err)
    if found.course and not dry_run:
        print("These submissions are for no homework of the course, so they were not stored", file=err)
    return outcome.exit_code()
