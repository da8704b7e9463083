"""The folder of one homework, and the settings that `assign` and `grade` save in it."""

import os
from collections.abc import Iterator
from contextlib import suppress
from datetime import UTC, date, datetime
from functools import cached_property
from html import escape
from pathlib import Path
from typing import Annotated, Any, Final, Literal

from pydantic import Field, PlainValidator

from levels.course.clock import read_time
from levels.course.folder.course_file import Course, LatePenalty, Name
from levels.course.folder.stored_submissions import ORIGINS
from levels.course.oral.sheets import EXAMINER
from levels.course.pack import PACK_FILE, Deadline, Pack, TimeZone, open_pack
from levels.course.penalty import Penalty
from levels.course.shipped_weeks import unpadded, weeks
from levels.format.field_types import Table
from levels.format.io.errors import LevelErrors, read_file, write_file
from levels.format.io.toml_source import BYTES, source_of
from levels.format.io.toml_text import toml_text
from levels.format.validate import tables_of

Style = Literal["text", "csv", "json", "canvas", "moodle"]
SETTINGS_FILE: Final = "settings.toml"
_HEADING: Final = (
    "# The settings of this homework. You may edit them, but assign and grade do not keep comments.\n"
)


def _date(value: object) -> date:
    try:
        return read_time(str(value)).date()
    except ValueError:
        raise ValueError("must be a date, as in 2027-01-15") from None


class WeekTables(Table):
    """`settings.toml`. Its paths are relative to the folder of `course.toml`."""

    format: Literal[1] = Field(1, description="Always 1.")
    assigned: Annotated[date, PlainValidator(_date)] | None = Field(
        None, description="The day of the first `assign`."
    )
    time_zone: TimeZone | None = Field(None, description="The time zone of `due`.")
    due: Deadline | None = Field(None, description="The pack's own deadline, if the course has none for it.")
    late_penalty: LatePenalty | None = Field(None, description="A penalty for this homework alone.")
    teams: bool = Field(False, description="Saved from `--teams`.")
    last: bool = Field(False, description="Saved from `--last`.")
    column: str = Field("", description="Saved from `--column`.")
    earlier: tuple[Name, ...] = Field((), description="Saved from `--earlier`.")
    levels: Name | None = Field(None, description="Saved from `--levels`, if the homework was not assigned.")
    decisions: Name | None = Field(None, description="Saved from `--decisions`.")
    stated_penalty: str = Field("", description="The late penalty that the handout states.")
    unstored_marks: bool = Field(False, description="`marks.csv` is still that of release 1.0.0.")
    feedback: tuple[Name, ...] = Field((), description="The folders of feedback to keep current.")
    html: tuple[Name, ...] = Field((), description="The reports to keep current.")
    oral: tuple[Name, ...] = Field((), description="The folders of oral sheets to keep current.")
    tables: dict[Name, Style] = Field(
        default_factory=dict, description="More tables of marks to keep current, each with its format."
    )


class Week:
    """A homework of a course. Its folder need not exist yet."""

    def __init__(self, course: Course, id: str) -> None:
        self.course, self.id = course, id
        self.folder = folder = course.folder / id
        self.pack, self.settings_file = folder / f"{id}.pack", folder / SETTINGS_FILE
        self.gradebook = folder / "gradebook.csv"
        self.submissions, self.marks = folder / "submissions", folder / "marks.csv"
        self.cache = folder / ".cache"

    @property
    def levels(self) -> str:
        """The pack to grade by; "" if there is none."""
        if self.pack.exists():
            return str(self.pack)
        return str(self.course.path(self.settings.levels)) if self.settings.levels else ""

    @property
    def settings(self) -> WeekTables:
        """Raises `LevelErrors` if the file is invalid."""
        return self._saved[1]

    @property
    def decisions(self) -> Path:
        name = self.settings.decisions
        return self.course.path(name) if name else self.folder / "decisions.csv"

    @property
    def penalty(self) -> Penalty | None:
        return self.settings.late_penalty or self.course.tables.late_penalty

    @cached_property
    def _saved(self) -> tuple[dict[str, Any], WeekTables]:
        file = str(self.settings_file)
        raw = read_file(file, BYTES) if self.settings_file.exists() else _text(self._inferred())
        source = source_of(raw, file, dates=True)
        return dict(source.data), tables_of(WeekTables, source, newest=1)

    def save(self, **changes: Any) -> None:
        """Change some settings. An empty value removes its key."""
        before = self._saved[0]
        data = {key: value for key, value in (before | changes).items() if value}
        if data != before or not self.settings_file.exists():
            write_file(self.settings_file, _text(data))
            del self._saved

    def save_assigned(self, pack: Pack) -> None:
        """Record the day and the pack's own deadline, which `self.pack` may not show."""
        first = self.settings.assigned or datetime.now(UTC).date()
        own = {} if self._is_assigned(pack) else self._own_deadline(pack)
        self.save(assigned=first.isoformat(), stated_penalty=str(self.penalty or "0%"), **own)

    def with_deadline(self, pack: Pack) -> Pack:
        """The current deadline counts, and not the one that `assign` has written into the pack."""
        own = self.settings.due if self._is_assigned(pack) else pack.due
        return pack.with_due(self.course.due(self.id) or own)

    def _is_assigned(self, pack: Pack) -> bool:
        return os.path.realpath(pack.file) == os.path.realpath(self.pack)

    def _own_deadline(self, pack: Pack) -> dict[str, str]:
        # `pack` may have copied it from the course.
        head = {} if pack.due == self.course.due(self.id) else pack.head
        return {key: head.get(key, "") for key in ("time_zone", "due")}

    def _inferred(self) -> dict[str, Any]:
        """Release 1.0.0 saved no settings, so they are read from what it has left in the course's folder."""
        found: dict[str, Any] = {
            "unstored_marks": self.marks.exists() and not (self.submissions / ORIGINS).exists()
        }
        with suppress(LevelErrors, OSError):
            day, pack = datetime.fromtimestamp(self.pack.stat().st_mtime, UTC).date(), open_pack(self.pack)
            near = [file for folder in (self.course.root, self.folder) for file in sorted(folder.iterdir())]
            is_shipped = self.id in (each.name for each in weeks())
            found |= {
                "assigned": day.isoformat(),
                **({} if is_shipped or self.course.due(self.id) else self._own_deadline(pack)),
                "feedback": [self.course.name_of(each) for each in near if _is_feedback(each, pack.title)],
                "html": [self.course.name_of(each) for each in near if _is_report(each, pack.title)],
                "oral": [self.course.name_of(self.folder)] if (self.folder / EXAMINER).exists() else [],
            }
        return {key: value for key, value in found.items() if value}


def _text(data: dict[str, Any]) -> bytes:
    return (_HEADING + toml_text({"format": 1} | data)).encode()


def _is_feedback(path: Path, title: str) -> bool:
    texts = path.glob("*.txt") if os.path.exists(path / ".checksums") else ()
    starts = [file.read_bytes().startswith(f"{title}\n".encode()) for file in texts]
    return 2 * sum(starts) > len(starts)


def _is_report(path: Path, title: str) -> bool:
    heading = f"<body><h1>{escape(title[:1].upper() + title[1:])}</h1>".encode()
    return path.suffix == ".html" and not path.name.startswith("oral-") and heading in path.read_bytes()


def assigned_weeks(course: Course) -> Iterator[Week]:
    """The homework that has a pack to grade by, in the order of the IDs."""
    folders = (each for each in sorted(course.folder.glob("*")) if each.is_dir())
    return (week for each in folders if (week := Week(course, each.name)).levels)


def week_named(course: Course, text: str) -> Week | None:
    """The homework that an argument means: by its ID, its folder, or a path in its stored submissions."""
    path = Path(os.path.realpath(text))
    # The lecturer's own homework has a folder of levels with that name.
    is_id = not path.exists() or (path / PACK_FILE).is_file()
    for week in assigned_weeks(course):
        if text in (week.id, unpadded(week.id)) and is_id:
            return week
        if path == week.folder.resolve() or path.is_relative_to(week.submissions.resolve()):
            return week
    return None
