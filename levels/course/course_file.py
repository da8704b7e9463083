"""What is the same in every week of a course: `course.toml`."""

import os
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Annotated, Final, Literal

from pydantic import AfterValidator, Field, PlainValidator

from levels.course.grading.ownership.submissions import find_submissions
from levels.course.instructions import checked_address, checked_page
from levels.course.pack import PENALTY, Deadline, TimeZone
from levels.course.shipped_weeks import unpadded, weeks
from levels.format.field_types import Id, Table
from levels.format.io.errors import file_error, read_file
from levels.format.io.toml_source import BYTES, source_of
from levels.format.validate import tables_of
from levels.store.transcript import Transcript, transcripts_in

COURSE_FILE: Final = "course.toml"
Name = Annotated[str, Field(min_length=1, max_length=1000)]


def _penalty(value: object) -> str:
    if not PENALTY.fullmatch(text := str(value).strip()):
        raise ValueError('must be points or a percentage of the maximum, such as 2 or "10%"')
    return text


class CourseTables(Table):
    """`course.toml`. Its paths are relative to its folder."""

    roster: Name = Field("students.csv", description="The class roster, as for `--roster`.")
    key: Name = Field("course.key", description="Your secret key. `assign` creates it.")
    folder: Name = Field("out", description="Each homework gets a folder in here, named after its ID.")
    time_zone: TimeZone | None = Field(
        None, description="The time zone of the deadlines, such as Europe/Berlin."
    )
    late_penalty: Annotated[str, PlainValidator(_penalty)] | None = Field(
        None, description='What a late day costs: points, or a share of the maximum such as "10%".'
    )
    platform: Literal["canvas", "moodle", "other"] = Field(
        "other", description="The gradebook that `marks.csv` is for. With `other`, it is a plain table."
    )
    page: Annotated[str, AfterValidator(checked_page)] = Field(
        "", description="The students' link: where they play in a browser."
    )
    install: Annotated[str, AfterValidator(checked_address)] = Field(
        "", description="The wheel or git+URL that students install."
    )
    due: dict[Id, Deadline] = Field(
        default_factory=dict,
        description="The deadlines by homework ID, as in a pack. They override a pack's own.",
    )


@dataclass(frozen=True)
class Course:
    """The course in the current folder."""

    tables: CourseTables

    @property
    def roster(self) -> str:
        """Raises `LevelErrors` if there is none."""
        if not os.path.exists(path := os.path.expanduser(self.tables.roster)):
            fix = f"save the class list there, or change “roster” in {COURSE_FILE}"
            raise file_error(path, f"there is no such file: {fix}")
        return path

    @property
    def key(self) -> str:
        return os.path.expanduser(self.tables.key)

    def due(self, id: str) -> datetime | None:
        is_other_homework = os.path.exists(short := unpadded(id)) or self.folder(short).exists()
        return self.tables.due.get(id) or (None if is_other_homework else self.tables.due.get(short))

    def folder(self, id: str) -> Path:
        """Where everything about one homework goes."""
        return Path(self.tables.folder).expanduser() / id

    def pack(self, id: str) -> Path:
        """The homework as it was handed out, to grade by."""
        return self.folder(id) / f"{id}.pack"

    def gradebook(self, id: str) -> str | None:
        """The platform's gradebook for this homework, if the lecturer has saved one."""
        return str(path) if (path := self.folder(id) / "gradebook.csv").exists() else None

    def pack_of(self, submissions: Sequence[str]) -> str | None:
        """The pack that most of these submissions are from; None if they name none. Raises `LevelErrors`."""
        ids = Counter(id for each in find_submissions(submissions) for id in _packs_in(each.raw, each.name))
        for id, _ in ids.most_common(1):
            if not self.pack(id).exists():
                fix = f"run `strategikon assign {id}` first, or name the pack with --levels"
                raise file_error(
                    str(self.pack(id)), f"the submissions are for {id}, but its pack is missing: {fix}"
                )
            return str(self.pack(id))
        return None


def _packs_in(raw: bytes, name: str) -> set[str]:
    games = (each for each in transcripts_in(raw, name) if isinstance(each, Transcript)) if raw else ()
    return {each.header.pack for each in games if each.header.pack}


def open_course() -> Course | None:
    """None if the current folder has no course. Raises `LevelErrors` if its file is invalid."""
    if not os.path.exists(COURSE_FILE):
        return None
    source = source_of(read_file(COURSE_FILE, BYTES), COURSE_FILE, dates=True)
    # A level may be called “course” too.
    return None if "id" in source.data else Course(tables_of(CourseTables, source))


def course_template() -> str:
    deadlines = "".join(f"# {each.name} = 2027-01-15T23:59:00\n" for each in weeks()[:2])
    return f"""\
# A Strategikon course. Run these in this folder every week:
#   strategikon assign week-01
#   strategikon grade DOWNLOAD.zip
roster = "students.csv"       # any table with an ID, e-mail or name column, or your platform's export
key = "course.key"            # assign creates it; keep it secret
time_zone = "Europe/Berlin"   # change this to yours
late_penalty = "0%"           # of the maximum, for each day begun, such as "10%"
platform = "other"            # or "canvas" or "moodle", for a file that its gradebook imports
# page = "https://example.org/game/"                  # the students' link, from `strategikon page`
# install = "git+https://example.org/strategikon"     # or where they install the game from

[due]  # a date and a time, or a date for the end of that day
{deadlines}"""
