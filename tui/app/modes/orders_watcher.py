"""Checks a file of standing orders in the background, and again whenever it is saved."""

from collections.abc import Callable
from dataclasses import replace

from levels.cards.text.file import read_text
from levels.cards.text.program import LIMITS, check
from levels.format.io.errors import LevelErrors
from levels.format.level import Level
from tui.app.modes.challenge_watcher import FileWatcher
from tui.view.reports.challenge_slides import mistake_slides
from tui.view.reports.orders_file import Report, progress_slides, result_slides
from tui.view.reports.playback import Slide


class OrdersWatcher(FileWatcher):
    def __init__(self, level: Level, file: str, night: int | None) -> None:
        super().__init__([file])
        self._level, self._file, self._night = level, file, night

    def _progress_slides(self, done: int) -> list[Slide]:
        return progress_slides(self._level.id, done)

    def _result_slides(self, progress: Callable[[int], None], stopped: Callable[[], bool]) -> list[Slide]:
        limits = replace(LIMITS, stop=stopped, on_progress=progress)
        try:
            return result_slides(Report(check(self._level, read_text(self._file), self._night, limits)))
        except LevelErrors as mistake:
            return mistake_slides(self._level.id, str(mistake.errors[0]), ())
