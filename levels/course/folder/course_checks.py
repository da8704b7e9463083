"""Finds the settings in `course.toml` that are well-formed, but would give wrong marks."""

from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from levels.course.folder.course_file import Course
from levels.course.folder.week import assigned_weeks
from levels.course.pack import PACK_FILE, Pack, open_pack, pack_id
from levels.course.shipped_weeks import unpadded, weeks
from levels.format.io.errors import LevelErrors
from levels.format.io.problems import Problem
from levels.format.parameter_values import suggestion

_OWN_HOMEWORK = tuple(f"{'*/' * depth}{name}" for name in (PACK_FILE, "*.pack") for depth in range(4))


def check_deadlines(course: Course, *others: str) -> None:
    """Raise `LevelErrors` if a deadline names no homework. `others` are IDs that the command was given."""
    known = {*others, *(week.id for week in assigned_weeks(course))}
    known |= {name for each in weeks() for name in (each.name, unpadded(each.name))}
    if not course.tables.due.keys() <= known:
        known |= _own_homework(course).keys()
    fix = "Correct the ID, or put # before this line until that homework is in the course's folder"
    problems = [
        Problem(("due", id), f"there is no homework “{id}”{suggestion(id, sorted(known)) or '.'} {fix}", True)
        for id in course.tables.due
        if id not in known
    ]
    if problems:
        raise LevelErrors(course.source.errors(problems))


def check_penalty(course: Course, pack: Pack) -> None:
    """Raise `LevelErrors` if the course's penalty lacks a unit, and would take most of this pack's mark."""
    penalty = course.tables.late_penalty
    if penalty and (problem := penalty.problem(pack.max_points)):
        raise LevelErrors(course.source.errors([Problem(("late_penalty",), f"in {pack.id}, {problem}")]))


def check_course(course: Course) -> None:
    """Check the settings against all the homework that is assigned or has a deadline. Raises `LevelErrors`."""
    check_deadlines(course)
    if course.tables.late_penalty and not course.tables.late_penalty.unit:
        for pack in _homework(course):
            check_penalty(course, pack)


def _homework(course: Course) -> Iterator[Pack]:
    paths = {name: each for each in weeks() for name in (each.name, unpadded(each.name))}
    paths |= _own_homework(course)
    paths = {id: paths[id] for id in course.tables.due if id in paths}
    paths |= {week.id: Path(week.levels) for week in assigned_weeks(course)}
    return map(open_pack, paths.values())


def _own_homework(course: Course) -> dict[str, Path]:
    """The packs near the course's file, by ID."""
    found: dict[str, Path] = {}
    for file in (file for pattern in _OWN_HOMEWORK for file in sorted(course.root.glob(pattern))):
        path = file.parent if file.name == PACK_FILE else file
        with suppress(LevelErrors):
            found.setdefault(str(pack_id(path)), path)
    return found
