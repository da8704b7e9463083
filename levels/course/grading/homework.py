"""The levels to grade against: a pack, an assignment, a level file, or the shipped campaign."""

import os
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from hashlib import sha256
from typing import TYPE_CHECKING, Any

from levels.course.clock import end_of_minute
from levels.course.night_marks import NightMark
from levels.course.pack import PACK_FILE, Pack, is_pack, open_pack
from levels.format import campaign
from levels.format.exam_file import QUESTIONS
from levels.format.level import Level
from levels.format.load import load

if TYPE_CHECKING:
    from levels.course.grading.graded import Attempt


@dataclass(frozen=True)
class Homework:
    """The levels that students were asked to play.

    Attributes:
        expected: the IDs of the levels that each student has to play, in order.
        pack: the pack; None for the campaign and for a level file.
        single: the levels that are not in a pack, by ID.
        path: where it was read from; None for the campaign.
        student: the ID of the student it was assigned to; "" if each submission identifies its own.
        earlier: the versions that were handed out before it was corrected; see `Attempt.version`.
        was_found: whether this is an earlier version that the lecturer did not name.
    """

    title: str
    expected: tuple[str, ...] = ()
    pack: Pack | None = None
    single: Mapping[str, Level] = field(default_factory=dict)
    path: str | None = None
    student: str = ""
    earlier: tuple[Homework, ...] = ()
    was_found: bool = False

    def __reduce__(self) -> tuple[Any, ...]:
        # Workers reload the levels, because their cached state cannot be pickled.
        return homework_of, (self.path, self.student), {"earlier": self.earlier, "was_found": self.was_found}

    def level(self, id: str) -> Level | None:
        """The lecturer's copy of a level; None if it is not part of the homework."""
        if self.pack is not None:
            return self.pack.level(id) if id in self.pack.ids else None
        if self.single:
            return self.single.get(id)
        shipped = campaign.shipped()
        return shipped.level(id) if shipped.has(id) else None

    def title_of(self, id: str) -> str:
        """The title of a level; its ID if it is not part of the homework."""
        level = self.level(id)
        return id if level is None else level.title

    def points(self, stars: int, solved: bool, answers: int | None = None) -> int | float:
        """The points for a level. Without a pack, each star or correct exam answer is worth one."""
        if self.pack is not None:
            return self.pack.points(stars, solved, answers)
        return stars if answers is None else answers

    def points_of(self, attempt: "Attempt") -> int | float:
        """The points for an attempt, with the share that its won stages earn."""
        if self.pack and attempt.wins is not None:
            return self._marking(self.pack, attempt).night_points(attempt.level, attempt.wins)
        if self.pack is None:
            return self.points(attempt.stars, attempt.solved, attempt.right)
        points = self.pack.level_points(attempt.level, attempt.stars, attempt.solved, attempt.right)
        if attempt.stage_stars:
            points = max(points, self.pack.share(attempt.stage_stars[: attempt.stages - 1], attempt.stages))
        return self.pack.weighted(attempt.level, points)

    def nights_of(self, attempt: "Attempt") -> tuple[NightMark, ...]:
        """What each night of an attempt earns; () unless it counts and is marked by night."""
        if self.pack is None or attempt.wins is None or not attempt.counts:
            return ()
        return self._marking(self.pack, attempt).night_marks(attempt.level, attempt.wins)

    def _marking(self, pack: Pack, attempt: "Attempt") -> Pack:
        """If an earlier version set other nights or weathers, those count unless the current ones earn more."""
        played = (self.earlier[attempt.version - 1].pack if attempt.version else None) or pack
        levels = (each.level(attempt.level) for each in (pack, played))
        nights = {(each.first_stage, len(each.stages), len(each.data.get("weather", ()))) for each in levels}
        options = [pack] if len(nights) == 1 else [pack, played.with_points_of(pack)]
        return max(options, key=lambda each: each.night_points(attempt.level, attempt.wins or ()))

    @property
    def max_points(self) -> int | float:
        return sum(self.max_points_of(id) for id in self.expected)

    def max_points_of(self, id: str) -> int | float:
        level = self.level(id)
        points = self.points(3, True, QUESTIONS if level is not None and level.exam else None)
        return self.pack.weighted(id, points) if self.pack else points

    @property
    def id(self) -> str:
        """The ID of the pack or the level; "campaign" if it is neither."""
        return self.pack.id if self.pack is not None else next(iter(self.single), "campaign")

    @property
    def digest(self) -> str:
        """Changes with anything that a replay can depend on, but not with the deadline."""
        if self.pack is None:
            return sha256(ascii([each.data for each in self.single.values()]).encode()).hexdigest()
        texts = [text for name, text in self.pack.texts.items() if name != PACK_FILE]
        head = self.pack.with_due(None).head
        return sha256(ascii((head, sorted(self.pack.alike), texts)).encode()).hexdigest()

    @property
    def due(self) -> datetime | None:
        """The last moment that is on time."""
        return end_of_minute(self.pack.due) if self.pack and self.pack.due else None


def homework_of(path: str | os.PathLike[str] | None, student: str = "") -> Homework:
    """Load a pack, assignment, level file or shipped level; the campaign if there is no path.

    An assignment overrides `student`. Raises `LevelErrors` if the homework is invalid.
    """
    if path is None:
        return Homework("the campaign", student=student)
    file = os.fspath(path)
    if is_pack(path) or file.endswith((".pack", ".assignment")):
        pack = open_pack(path)
        return Homework(pack.title, pack.ids, pack, path=file, student=student or pack.student)
    shipped = campaign.shipped()
    level = shipped.level(file) if shipped.has(file) and not os.path.exists(path) else load(path)
    return Homework(level.title, (level.id,), None, {level.id: level}, file, student)
