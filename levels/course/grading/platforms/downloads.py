"""Parses the file names in a learning platform's download.

docs/reference/grading.md shows an example of each format and lists the sources.
"""

import re
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime, tzinfo
from typing import Final, Literal

from levels.course.clock import read_time
from levels.course.identity import Identifier, IdType

Platform = Literal["canvas", "canvas quiz", "moodle", "blackboard", "brightspace"]

GRADESCOPE_METADATA: Final = "submission_metadata.yml"
UNREADABLE_TIME: Final = "unreadable"
"""Stands for a time in that file which is not understood."""
BLACKBOARD_RECEIPT: Final = re.compile(r"_attempt_\d{4}(-\d\d){5}\.txt\Z")

_DATE: Final = re.compile(r"(?<!\d)(20\d\d(_[0-3]?\d){2}|([0-3]?\d_){2}20\d\d)(?!\d)")
_ATTACHMENT: Final = r"_(?:\d+_|text\.html|link\.html)"
_PATTERNS: Final[tuple[tuple[Platform, str], ...]] = (
    ("canvas", rf"(?P<late>LATE_)?anon_[A-Za-z0-9]+{_ATTACHMENT}"),
    ("canvas quiz", r"(?P<name>[-\w]*?)(?P<number>\d+)_question_\d+_\d+_"),
    ("canvas", rf"(?P<name>[^\s.-]+?)(?P<late>_LATE|_late)?_(?P<number>\d+){_ATTACHMENT}"),
    ("moodle", r"(?P<name>.+?)(?:_(?P<number>\d+))?_assignsubmission_"),
    ("blackboard", r".+?_(?P<name>.+?)_attempt_(?P<time>\d{4}(?:-\d\d){5})"),
    ("brightspace", r"\d+-\d+ - (?P<name>.+?) ?- (?=[^-]*\d{4})(?=(?P<time>.+?)(?: - |\.[a-z]{3,}\Z|\Z))"),
)


@dataclass(frozen=True, slots=True)
class DownloadName:
    """What a platform wrote into a file name.

    Attributes:
        name: a student or a group. For Blackboard, a text that ends in the login.
        number: the platform's number for them; "" if there is none.
        late: whether the platform marked the submission as late.
        time: when it was submitted, from year to second; empty if the name does not say, or is not understood.
        depth: the index of the part of the path that the platform has named.
    """

    platform: Platform
    name: str
    number: str
    late: bool
    time: tuple[int, ...]
    depth: int = field(default=0, compare=False)

    @property
    def account(self) -> Identifier | None:
        """The number with its type, assuming that it is a student's and not a group's."""
        id_type: IdType = "participant" if self.platform == "moodle" else "canvas"
        return Identifier(id_type, self.number) if self.number else None

    @property
    def has_unreadable_time(self) -> bool:
        return self.platform in ("blackboard", "brightspace") and not self.time

    def moment(self, zone: tzinfo | None) -> datetime | None:
        """`time` in a time zone; the earlier instant if it is ambiguous."""
        if not self.time:
            return None
        year, month, day, hour, minute, second = self.time
        return datetime(year, month, day, hour, minute, second, tzinfo=zone)


def path_parts(path: str) -> list[str]:
    """The folders and the file name in a path, outermost first."""
    return [part for part in path.replace("\\", "/").split("/") if part]


def parse_path(path: str) -> DownloadName | None:
    """Parse the first platform prefix in a path. Whatever follows it was chosen by the student."""
    parts = path_parts(path)
    for depth, part in enumerate(parts):
        # Canvas makes no folders, and a lecturer's “week_3_2026_all” would fit its pattern.
        uploaded = depth == len(parts) - 1 or (depth > 0 and part.lower().endswith(".zip"))
        matches = [
            (platform, match)
            for platform, pattern in _PATTERNS
            if (match := re.match(pattern, part))
            and (platform != "canvas" or (uploaded and not _is_date(match)))
        ]
        if matches:
            platform, match = min(matches, key=lambda pair: pair[1].end())
            name, number, late, time = (
                match.groupdict().get(key) or "" for key in ("name", "number", "late", "time")
            )
            return DownloadName(platform, name.strip(), number, bool(late), _timestamp(time), depth)
    return None


def _is_date(match: re.Match[str]) -> bool:
    """Whether Canvas's numbers are really a date, as in a student's own “hw_2027_01_19.jsonl”."""
    date = _DATE.search(match.string)
    return date is not None and date.start() < match.end()


def _timestamp(text: str) -> tuple[int, ...]:
    """A file name has no colons, so Blackboard writes 20-00-00, and Brightspace 800 PM or 2000."""
    text = re.sub(r"(?<=-\d\d)-(\d\d)-(\d\d)-(\d\d)\Z", r" \1:\2:\3", text)
    text = re.sub(r"(?i)(?<=\d{4} )(\d\d?)[_ .]?(\d\d)(?=(\s?[AP]M)?\Z)", r"\1:\2", text)
    with suppress(ValueError):
        if ":" in text:
            return read_time(text).timetuple()[:6]
    return ()
