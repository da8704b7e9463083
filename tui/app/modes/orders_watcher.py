"""Checks a file of standing orders in the background, and again whenever it is saved."""

from collections.abc import Callable
from dataclasses import replace

from engine.oracle.question import DEFAULT_LIMITS
from levels.cards.text.file import read_text
from levels.cards.text.program import LIMITS, check
from levels.format.io.errors import LevelErrors
from levels.format.level import Level
from levels.format.page.page import page_of
from levels.typed.rulings import ErrorInRun, rule_file
from tui.app.modes.challenge_watcher import FileWatcher
from tui.view.reports import protocol_slides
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
            if self._level.is_page:
                ruling = rule_file(
                    page_of(self._level), self._file, replace(limits, states=DEFAULT_LIMITS.states)
                )
                return protocol_slides.result_slides(self._level.id, ruling)
            return result_slides(Report(check(self._level, read_text(self._file), self._night, limits)))
        except ErrorInRun as error:
            return protocol_slides.result_slides(self._level.id, error.ruling, str(error.errors[0]))
        except LevelErrors as mistake:
            return mistake_slides(self._level.id, str(mistake.errors[0]), ())
