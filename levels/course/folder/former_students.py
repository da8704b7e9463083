"""Remembers who has been on the roster, so that a student who leaves is not taken for a typo or a stranger."""

import json
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Final, NamedTuple

from pydantic import TypeAdapter

from levels.course.assignment import SUFFIX
from levels.course.folder.course_file import Course
from levels.course.identity import Identifier, Identity, same_id, values
from levels.course.pack import read_assignment
from levels.course.roster import Roster, Student
from levels.course.sheet import Row
from levels.format.io.errors import LevelErrors, file_error, write_file


class _Enrolment(NamedTuple):
    """`first` and `last` number the versions of the roster that had the student."""

    identity: Identity
    first: int = 0
    last: int = 0


_PEOPLE: Final = TypeAdapter(dict[str, _Enrolment])


def enrolled_file(course: Course) -> Path:
    return course.folder / ".enrolled.json"


def remember_students(course: Course, roster: Roster) -> None:
    """Raises `LevelErrors`."""
    people = _with_roster(_enrolled(course), roster)
    content, file = json.dumps(people, sort_keys=True).encode(), enrolled_file(course)
    if not file.exists() or file.read_bytes() != content:
        write_file(file, content)


def former_students(course: Course, roster: Roster) -> Iterator[Student]:
    """Those who are no longer on the roster, under their ID or under a corrected one."""
    people, current = _with_roster(_enrolled(course), roster), set(map(same_id, roster.by_id))
    for id, (identity, _, last) in sorted(people.items()):
        if same_id(id) in current:
            continue
        # Two students who were on the roster together are two people, even with one name.
        later = frozenset(each for each in roster.by_id if people[each].first > last)
        if later.isdisjoint(each.id for each in roster.matching(*identity)):
            name, email = (next(iter(values(identity, kind)), "") for kind in ("name", "email"))
            yield Student(id, name, email, (id,), Row(0, ()), identity, has_left=True, enrolled_later=later)


def _with_roster(people: dict[str, _Enrolment], roster: Roster) -> dict[str, _Enrolment]:
    version = max((each.last for each in people.values()), default=0)
    if roster.by_id.keys() != {id for id, each in people.items() if each.last == version}:
        version += 1
    return people | {
        each.id: _Enrolment(each.identifiers, people[each.id].first if each.id in people else version, version)
        for each in roster.students
    }


def _enrolled(course: Course) -> dict[str, _Enrolment]:
    try:
        return _PEOPLE.validate_python(json.loads(enrolled_file(course).read_bytes()))
    except FileNotFoundError:
        return dict(_assigned(course))
    except ValueError:
        raise file_error(str(enrolled_file(course)), "this record is damaged: delete it") from None


def _assigned(course: Course) -> Iterator[tuple[str, _Enrolment]]:
    """Release 1.0.0 kept no such record, but it wrote an assignment for everybody in every week."""
    for file in {each.name: each for each in sorted(course.folder.glob(f"*/*{SUFFIX}"))}.values():
        with suppress(LevelErrors):
            about = read_assignment(file)
            yield (
                about.student,
                _Enrolment((Identifier("id", about.student), Identifier("name", about.name or ""))),
            )
