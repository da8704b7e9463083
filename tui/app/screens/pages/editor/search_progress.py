"""The progress bar of the checker's search."""

from collections.abc import Callable, Mapping
from typing import Final

from textual.widget import Widget

from engine.oracle.question import Result, SearchLimits
from levels.format.page.page import Page
from tui.app.screens.pages.storm import Show, recorded
from tui.app.screens.worker import Wait
from tui.platform import IN_BROWSER
from tui.view.debugger.progress import Progress, following
from tui.view.draw.glyphs import Glyphs
from tui.view.draw.lines import InkLine, crop

_BAR_SHARE: Final = 0.15


class SearchProgress:
    """The progress of a search for a run that breaks `text`.

    The search is running as long as the worker has its `wait`. The widgets are redrawn on each report.
    """

    def __init__(self, text: str, wait: Wait, header: Widget, *others: Widget) -> None:
        self.text, self.wait, self._views = text, wait, (header, *others)
        self.results: Mapping[int, Result] = {}
        self._progress = Progress()
        self.on_report: Callable[[Progress], None] = lambda _: None
        self.show: Show | None = None
        """In a browser, the contender's run. Only one job runs there at a time, so the search records it."""

    def reporting(self, page: Page, limits: SearchLimits) -> SearchLimits:
        """The limits, with callbacks by which a search reports its progress here, from any thread."""

        def post(progress: Progress) -> None:
            if IN_BROWSER and progress.contender and self.show is None:
                self.show = recorded(progress.contender)
            self._views[0].call_later(self._show, progress)

        return following(page, self.text, post, limits)

    def _show(self, progress: Progress) -> None:
        self._progress, self.results = progress, progress.results
        for each in self._views:
            each.refresh()
        self.on_report(progress)

    def bar(self, width: int, glyphs: Glyphs, has_score: bool = True) -> InkLine:
        """The progress bar, followed by the percentage and the score."""
        progress, length = self._progress, int(width * _BAR_SHARE)
        filled = int(length * progress.part)
        bar = (glyphs.full * filled, "network"), (glyphs.empty * (length - filled), "line")
        percent = f" {progress.percent:>3}" if progress.percent else ""
        score = f"  {progress.score}" if has_score else ""
        return crop((*bar, (percent, "network"), (score, "plain")), width, glyphs)
