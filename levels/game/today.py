"""The question of the day and a student's exams: which comes next, and the result to share."""

from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta
from secrets import randbelow
from typing import Final

from levels.format.exam_file import PATH_EXAMS, day_in_words, exam_id, exam_seed, today_day, today_id
from levels.format.level import Level
from levels.game.move_rules import Refused
from levels.game.opening import replay
from levels.game.session import LevelSession, Session
from levels.stage.task import Task
from levels.store.home import Home
from levels.store.progress import Unfinished
from levels.store.transcript import TranscriptError, read_transcript


def today() -> date:
    """The date on this computer's clock."""
    return datetime.now().date()


def has_begun(day: date) -> bool:
    """Whether a day has begun somewhere on earth: the players of one day live in all time zones."""
    return day <= max(today(), (datetime.now(UTC) + _MAX_UTC_OFFSET).date())


_MAX_UTC_OFFSET: Final = timedelta(hours=14)
"""How far the first time zone is ahead of UTC."""


@dataclass(frozen=True, slots=True)
class DayResult:
    """The player's result for one day.

    Attributes:
        marks: whether each part of the answer was right, or each star of a level was earned.
        row: the length of the streak, including this day.
    """

    day: date
    marks: tuple[bool, ...]
    row: int

    @property
    def line(self) -> str:
        """A spoiler-free line to share."""
        marks = "".join("+" if mark else "-" for mark in self.marks)
        row = f", {self.row} days in a row" if self.row > 1 else ""
        return f"Strategikon, {day_in_words(self.day)}: [{marks}]{row}"


def result_of(level: Level, home: Home, session: Session | None = None) -> DayResult | None:
    """The result of the first finished attempt at a daily level, or None.

    `session` is a game that has just ended, in case it could not be saved.
    """
    day = today_day(level.id)
    if day is None:
        return None
    for file, play in home.plays().items():
        if play.header.level == level.id and play.won:
            try:
                session = replay(read_transcript(file), level).session
            except Refused, TranscriptError:
                continue
            break
    if not isinstance(session, LevelSession) or session.status != "won":
        return None
    return DayResult(day, _marks(session), days_in_a_row(home, day))


def _marks(session: LevelSession) -> tuple[bool, ...]:
    model = session.playing.model
    if isinstance(model, Task) and (parts := model.right_parts(session.run.now)):
        return parts
    return tuple(star.earned for star in session.stars)


def days_in_a_row(home: Home, day: date) -> int:
    progress, count = home.progress(), 0
    while progress.won(today_id(day - timedelta(count))):
        count += 1
    return count


# Picks a student's next exam: an unfinished one, or one with a new number.

MAX_RANDOM_EXAM: Final = 9_999
"""How many exams a random one is drawn from. Numbers that differ only in four digits are easy to share."""


def unfinished_exam(home: Home, id: str = "") -> Unfinished | None:
    """The most recent unfinished exam, or None. `id` restricts the search to one exam."""
    games = home.progress().unfinished
    if id:
        return next((game for game in games if game.level_id == id), None)
    return next((game for game in games if exam_seed(game.level_id) is not None), None)


def new_exam(home: Home) -> str:
    """The id of an exam on the main path with a random number, preferably an untried one."""
    progress = home.progress()
    for _ in range(100):
        seed = PATH_EXAMS[1 + randbelow(MAX_RANDOM_EXAM)]
        if not progress.tried(exam_id(seed)):
            break
    return exam_id(seed)
