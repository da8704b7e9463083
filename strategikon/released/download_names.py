"""Identifies a student from the name of a downloaded file alone."""

from dataclasses import dataclass

from levels.classroom.grading._ownership.owners import owners_of
from levels.classroom.grading._platforms.downloads import parse_path
from levels.classroom.roster import Roster, Student


@dataclass(frozen=True, slots=True)
class Named:
    """The details in a downloaded file's name.

    `student` is None unless exactly one student in the roster matches. `said` is the name found, or "". `late`
    is the course platform's own flag.
    """

    student: Student | None = None
    said: str = ""
    late: bool = False


def named(path: str, roster: Roster | None) -> Named:
    """Identify the student who submitted a file from its path, including the folders."""
    ids = owners_of(path, roster).ids
    student = roster.by_id[ids[0]] if roster is not None and len(ids) == 1 else None
    download = parse_path(path)
    if download is None:
        return Named(student, student.id if student else "")
    return Named(student, download.name, download.late)
