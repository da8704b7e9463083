"""Zip files for Moodle's “Upload multiple feedback files in a zip”.

Moodle (mod/assign/feedback/file/importziplib.php) splits each name at its first four underscores, into the
student's name, participant number, plugin type, plugin name and file name. Only the number identifies the
student. Names that start with “.” or “~” are ignored.
"""

import re
from collections.abc import Iterable

from levels.course.archive import archive_of
from levels.course.identity import plain_words, values
from levels.course.roster import Student

HANDOUT_ZIP = "moodle-assignments.zip"
"""The zip that `assign` writes."""


def participant_number(student: Student) -> str:
    """The student's number in the grading worksheet that was joined last; "" if there is none."""
    numbers = [value for value in values(student.identifiers, "participant") if value.isdecimal()]
    return numbers[-1] if numbers else ""


def feedback_zip(files: Iterable[tuple[Student, str, bytes]]) -> bytes:
    """Zip (student, file name, content) triples. Every student needs a `participant_number`."""
    return archive_of({_prefix(student) + name: content for student, name, content in files})


def _prefix(student: Student) -> str:
    number = participant_number(student)
    if not number:
        raise ValueError(f"{student.label} has no Moodle participant number")
    name = "-".join(re.findall("[a-z0-9]+", plain_words(student.name)))[:40] or "participant"
    return f"{name}_{number}_assignsubmission_file_"
