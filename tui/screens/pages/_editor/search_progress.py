"""The progress bar of the checker's search, and the offer of the slower enemy if the usual one cannot run."""

from collections.abc import Callable, Mapping, Sequence
from contextlib import AbstractContextManager
from typing import Final

from textual.widget import Widget

from engine.checker._simulator.host import EnemyUnavailableError
from engine.checker.search.verdicts import Result
from levels.format.page.page import Page
from tui.platform import IN_BROWSER
from tui.screens.dialogs import Notice
from tui.screens.pages._storm import Show, recorded
from tui.screens.worker import Wait
from tui.view.page._progress import Progress, following, slower_offer
from tui.view.panels.glyphs import Glyphs
from tui.view.panels.lines import InkLine, crop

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

    def ticking(self, page: Page | None = None) -> AbstractContextManager[None]:
        """A context in which a search reports its progress here, from any thread. The score needs `page`."""

        def post(progress: Progress) -> None:
            if IN_BROWSER and progress.contender and self.show is None:
                self.show = recorded(progress.contender)
            self._views[0].call_later(self._show, progress)

        return following(page, self.text, post)

    def _show(self, progress: Progress) -> None:
        self._progress, self.results = progress, progress.results
        for each in self._views:
            each.refresh()
        self.on_report(progress)

    def bar(self, page: Page, width: int, glyphs: Glyphs, has_score: bool = True) -> InkLine:
        """The progress bar, followed by the percentage and the score.

        The slower enemy does not count its steps ahead, so its bar counts weathers.
        """
        progress, length = self._progress, int(width * _BAR_SHARE)
        weathers = len(progress.results) / (len(page.weathers) + 1)
        filled = int(length * (weathers if progress.is_uncounted else progress.part))
        bar = (glyphs.full * filled, "network"), (glyphs.empty * (length - filled), "line")
        percent = f" {progress.percent:>3}" if progress.percent else ""
        score = f"  {progress.score}" if has_score else ""
        return crop((*bar, (percent, "network"), (score, "plain")), width, glyphs)


class SlowerEnemyOffer(Notice):
    """Says why the usual enemy cannot run. Enter calls `accept`."""

    BINDINGS = [("enter", "accept", "use the slower enemy")]

    def __init__(self, page: Page, error: EnemyUnavailableError, accept: Callable[[], None]) -> None:
        super().__init__("The enemy cannot run", slower_offer(page, error))
        self._accept = accept
        self.add_class("-wide")

    def key_hints(self) -> Sequence[tuple[str, str]]:
        return ("enter", "use the slower enemy"), ("esc", "back to your code")

    def action_accept(self) -> None:
        self.dismiss(None)
        self._accept()
