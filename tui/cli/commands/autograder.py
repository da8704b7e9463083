"""`strategikon grade --autograder`: writes an autograder for Gradescope or Classroom 50."""

from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TextIO

from levels.course.grading.class_work import GradingOptions
from levels.course.grading.homework import homework_of
from levels.course.grading.platforms.autograders import Platform, write_autograder
from levels.course.grading.platforms.publishing import publishing_warnings
from levels.course.keys import read_key
from levels.course.roster import read_roster
from levels.format.io.sanitize import clean
from tui.cli.commands.class_files import class_files
from tui.web.page.build import refuse_inside_site


def autograder(platform: Platform, folder: str, options: GradingOptions, out: TextIO) -> int:
    refuse_inside_site(folder)
    found = class_files((), options.levels)
    options = replace(options, levels=found.levels)
    if found.week:
        options = options.for_week(found.week)
    homework = homework_of(options.levels)
    if found.week and homework.pack:
        homework = replace(homework, pack=found.week.with_deadline(homework.pack))
    students = None if options.roster is None else read_roster(options.roster)
    key = None if options.key_file is None else read_key(options.key_file)
    copies = found.course.root if found.course else Path()
    for file in write_autograder(platform, folder, homework, students, key, partial(print, file=out), copies):
        print(f"{clean(str(file))}: {file.stat().st_size / 1000:,.0f} KB", file=out)
    if platform == "classroom50":
        for warning in publishing_warnings(students):
            print(f"Warning: {warning}", file=out)
    return 0
