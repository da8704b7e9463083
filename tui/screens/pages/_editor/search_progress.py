"""Follows the enemy's attack on a blank page, and offers the slower enemy if the usual one cannot run."""

from collections.abc import Callable, Mapping, Sequence
from contextlib import AbstractContextManager
from typing import Final

from textual.widget import Widget

from engine.checker._simulator.host import EnemyUnavailableError
from engine.checker.search.verdicts import Result
from levels.format.page.page import Page
from tui.screens.dialogs import Notice
from tui.screens.worker import Wait
from tui.view.page._progress import Progress, following, slower_offer
from tui.view.panels.glyphs import Glyphs
from tui.view.panels.lines import InkLine, crop

_BAR_SHARE: Final = 0.15


class SearchProgress:
    """A search of this text, and how far it is. It runs as long as the worker has its `wait`."""

    def __init__(self, text: str, wait: Wait, header: Widget, *others: Widget) -> None:
        self.text, self.wait, self._views = text, wait, (header, *others)
        self.results: Mapping[int, Result] = {}
        self._progress = Progress()

    def ticking(self, page: Page | None = None) -> AbstractContextManager[None]:
        """A search within this context reports here, from any thread. The score needs the `page`."""

        def post(progress: Progress) -> None:
            self._views[0].call_later(self._show, progress)

        return following(page, self.text, post)

    def _show(self, progress: Progress) -> None:
        self._progress, self.results = progress, progress.results
        for each in self._views:
            each.refresh()

    def bar(self, page: Page, width: int, glyphs: Glyphs) -> InkLine:
        """The slower enemy does not count its steps ahead, so its bar counts weathers."""
        progress, length = self._progress, int(width * _BAR_SHARE)
        weathers = len(progress.results) / (len(page.weathers) + 1)
        filled = int(length * (weathers if progress.is_uncounted else progress.part))
        bar = (glyphs.full * filled, "network"), (glyphs.empty * (length - filled), "line")
        percent = f" {progress.percent:>3}" if progress.percent else ""
        return crop((*bar, (percent, "network"), (f"  {progress.score}", "plain")), width, glyphs)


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
