"""Interprets the SUBMISSIONS and `--levels` that `grade`, `oral`, `puzzles` and the autograders are given."""

import os
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

from levels.course.folder.course_file import Course, find_course
from levels.course.folder.filing import Filing
from levels.course.folder.stored_submissions import StoredSubmissions
from levels.course.folder.week import Week, assigned_weeks, week_named
from levels.course.grading.homework import homework_of
from levels.course.grading.ownership.submissions import Submission, find_submissions
from levels.course.shipped_weeks import week_or_path
from levels.format.io.errors import file_error
from levels.format.io.sanitize import clean


@dataclass(frozen=True)
class ClassFiles:
    """Iterating it reads the submissions: those under `paths`, and the stored ones of a week that was named.

    Attributes:
        paths: the files and folders that were given.
        levels: the path of `--levels`; None if the course has the pack, or for the campaign.
        course: None if there is none, or if a student is checking their own assignment.
        week: the homework that the command is mainly about; None if it is no pack, or nothing names one.
        named: the weeks that were named in place of submissions.
    """

    paths: Sequence[str]
    levels: str | None = None
    course: Course | None = None
    week: Week | None = None
    named: Sequence[Week] = ()
    filing: Filing | None = None

    def __iter__(self) -> Iterator[Submission]:
        yield from find_submissions(self.paths)
        for week in self.named[:1]:
            yield from StoredSubmissions(week.submissions)


def class_files(paths: Sequence[str], levels: str | None) -> ClassFiles:
    """Raises `LevelErrors`."""
    _refuse_packs(paths, levels)
    course = find_course(*paths, levels)
    if course is None:
        return ClassFiles(paths, levels)
    weeks = {path: week_named(course, path) for path in paths}
    found = ClassFiles([path for path in paths if not weeks[path]], None, course)
    found = replace(found, named=[each for each in weeks.values() if each])
    for path in found.paths:
        if not os.path.exists(path) and week_or_path(path) != path:
            raise file_error(
                path, f"this week is not assigned yet: run `strategikon assign {clean(path)}` first"
            )
        if course.folder.resolve().is_relative_to(Path(path).resolve()):
            raise file_error(path, "this folder holds the course itself: give the downloads, or nothing at all")
    filing = Filing(found.paths)
    if levels is not None:
        found = _with_levels(found, course, levels)
        return replace(found, filing=filing) if found.course else ClassFiles(paths, levels)
    return replace(found, week=next(iter(found.named), None) or main_week(course, filing), filing=filing)


def _with_levels(found: ClassFiles, course: Course, levels: str) -> ClassFiles:
    if not os.path.exists(levels) and (week := week_named(course, levels)):
        return replace(found, week=week)
    homework = homework_of(levels := week_or_path(levels))
    if homework.student:
        return replace(found, course=None)
    week = Week(course, homework.id) if homework.pack else None
    is_assigned = week is not None and week.pack.resolve() == Path(levels).resolve()
    return replace(found, week=week, levels=None if is_assigned else levels)


def main_week(course: Course, filing: Filing) -> Week | None:
    """The homework that most files are from. Raises `LevelErrors` if the course does not have it."""
    if not filing.main:
        return None
    if week := next((each for each in assigned_weeks(course) if each.id == filing.main), None):
        return week
    id = clean(filing.main)
    fix = f"run `strategikon assign {id}` first, or name the pack with --levels"
    message = f"the submissions are for {id}, but its pack is missing: {fix}"
    raise file_error(str(course.folder / id / f"{id}.pack"), message)


def _refuse_packs(paths: Sequence[str], levels: str | None) -> None:
    """With `--levels` and real submissions, a pack may be a student's wrong upload, which gets its own row."""
    packs = [path for path in paths if path.lower().endswith(".pack")]
    if packs and (levels is None or len(packs) == len(paths)):
        usage = f"strategikon grade SUBMISSIONS --levels {clean(packs[0])}"
        raise file_error(packs[0], f"this is the homework, not a submission: run {usage}")
