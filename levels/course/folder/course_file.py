"""`course.toml`, which has what is the same in every week, and how each command finds it."""

import os
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Annotated, Final, Literal

from pydantic import AfterValidator, Field, PlainValidator

from levels.course.instructions import checked_address, checked_page
from levels.course.pack import PACK_FILE, Deadline, Pack, TimeZone
from levels.course.penalty import Penalty, read_penalty
from levels.course.shipped_weeks import unpadded, weeks
from levels.format.field_types import Id, Table
from levels.format.io.errors import file_error, read_file
from levels.format.io.toml_source import BYTES, Source, source_of
from levels.format.validate import tables_of

COURSE_FILE: Final = "course.toml"
Name = Annotated[str, Field(min_length=1, max_length=1000)]
LatePenalty = Annotated[Penalty, PlainValidator(read_penalty)]


class CourseTables(Table):
    """`course.toml`. Its paths are relative to its folder."""

    roster: Name = Field("students.csv", description="The class roster, as for `--roster`.")
    key: Name = Field("course.key", description="Your secret key. `assign` creates it.")
    folder: Name = Field("out", description="Each homework gets a folder in here, named after its ID.")
    time_zone: TimeZone | None = Field(
        None, description="The time zone of the deadlines, such as Europe/Berlin."
    )
    late_penalty: LatePenalty | None = Field(
        None, description='What a late day costs: a share of the maximum such as "10%", or "2 points".'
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
    """A course. `root` is the folder of its file, from the current folder."""

    root: Path
    tables: CourseTables
    source: Source

    def path(self, name: str) -> Path:
        """Where a path in one of the course's files leads."""
        return self.root / os.path.expanduser(name)

    def name_of(self, path: str | os.PathLike[str]) -> str:
        """The opposite of `path`. A name inside the course stays right if its folder is moved."""
        root, whole = Path(os.path.realpath(self.root)), Path(os.path.realpath(path))
        return whole.relative_to(root).as_posix() if whole.is_relative_to(root) else str(whole)

    @property
    def file(self) -> Path:
        return self.root / COURSE_FILE

    @property
    def folder(self) -> Path:
        """Each homework has a folder in here."""
        return self.path(self.tables.folder)

    @property
    def roster(self) -> str:
        """Raises `LevelErrors` if there is none."""
        if not (path := self.path(self.tables.roster)).exists():
            fix = f"save the class list there, or change “roster” in {self.file}"
            raise file_error(str(path), f"there is no such file: {fix}")
        return str(path)

    @property
    def key(self) -> str:
        return str(self.path(self.tables.key))

    def due(self, id: str) -> datetime | None:
        short = unpadded(id)
        is_other_homework = (self.path(short) / PACK_FILE).exists() or (
            self.folder / short / f"{short}.pack"
        ).exists()
        return self.tables.due.get(id) or (None if is_other_homework else self.tables.due.get(short))

    def with_deadline(self, pack: Pack) -> Pack:
        """The course's deadline overrides the pack's own."""
        return pack.with_due(self.due(pack.id) or pack.due)


def find_course(*paths: str | None) -> Course | None:
    """The nearest course at or above the current folder, or else above these paths; None if there is none.

    Raises:
        LevelErrors: its file is invalid, or the paths are in different courses.
    """
    if course := _nearest(os.curdir):
        return course
    # A folder that is given may be a student's, so a course file in it does not count.
    above = (os.path.join(path, os.pardir) for path in paths if path and os.path.exists(path))
    found = list({os.path.realpath(each.root): each for each in map(_nearest, above) if each}.values())
    if len(found) > 1:
        message = f"some of the files belong to this course, and some to {found[1].file}: give those of one"
        raise file_error(str(found[0].file), message)
    return found[0] if found else None


def _nearest(folder: str) -> Course | None:
    start = Path(os.path.abspath(folder))
    for root in (start, *start.parents):
        if not os.path.isfile(root / COURSE_FILE):
            continue
        # Messages name the course's files from the current folder, unless the path was absolute.
        if course := read_course(root if os.path.isabs(folder) else Path(os.path.relpath(root))):
            return course
    return None


def read_course(root: Path) -> Course | None:
    """None if the file is a level, which may be called “course” too. Raises `LevelErrors`."""
    file = str(root / COURSE_FILE)
    source = source_of(read_file(file, BYTES), file, dates=True)
    return None if "id" in source.data else Course(root, tables_of(CourseTables, source), source)


def course_template() -> str:
    deadlines = "".join(f"# {each.name} = 2027-01-15T23:59:00\n" for each in weeks()[:2])
    return f"""\
# A Strategikon course. Run these every week, in this folder or below it:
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
