"""What is the same in every week of a course: `course.toml`, the secret key, and the shipped weeks."""

import os
import secrets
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
from levels.format.field_types import Id, Table
from levels.format.io.errors import file_error, read_file
from levels.format.io.files import reason
from levels.format.io.text_encoding import decode_lossy, encoding_of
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


# The lecturer's secret key, which determines the variants that students get.

MIN_KEY_LENGTH: Final = 16
MAX_KEY_BYTES: Final = 4_096
"""The minimum length of a key, and the maximum size of its file."""


def read_key(path: str | os.PathLike[str]) -> bytes:
    """Read a key, ignoring surrounding whitespace. Raises `LevelErrors` if the file has none."""
    file = os.fspath(path)
    raw = read_file(file, MAX_KEY_BYTES)
    # A key may be random bytes, so it is read as text only if an editor has given it a byte-order mark.
    text, encoding = decode_lossy(raw), encoding_of(raw)
    is_text = encoding == "utf-16" or (encoding == "utf-8-sig" and "\ufffd" not in text)
    key = (text.encode() if is_text else raw).strip()
    if len(raw) > MAX_KEY_BYTES or len(key) < MIN_KEY_LENGTH:
        lengths = f"{MIN_KEY_LENGTH} to {MAX_KEY_BYTES:,} characters"
        message = f"invalid key: it needs {lengths}; strategikon assign creates one"
        raise file_error(file, message)
    return key


def make_key(path: str | os.PathLike[str]) -> bytes:
    """Write a random key to a new file that only its owner can read. Raises `LevelErrors` on failure."""
    key = secrets.token_hex(32).encode()
    try:
        Path(path).parent.mkdir(parents=True, exist_ok=True)
        descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
        with open(descriptor, "wb") as stream:
            stream.write(key + b"\n")
    except OSError as error:
        raise file_error(os.fspath(path), f"cannot be written: {reason(error)}") from None
    return key


# The thirteen weeks of labs that ship with the game. Each is a folder in `levels/weeks/`, ready to pack.

FOLDER: Final = Path(__file__).parents[1] / "weeks"


def weeks() -> list[Path]:
    return sorted(FOLDER.glob("week-*"))


def week_or_path(name: str) -> str:
    """A pack's path, as given, or else the folder of the shipped week with this name."""
    shipped = (each for each in weeks() if name in (each.name, unpadded(each.name)))
    return name if os.path.exists(name) else str(next(shipped, name))


def unpadded(id: str) -> str:
    """People write week-7 for week-07."""
    return id.replace("week-0", "week-")
