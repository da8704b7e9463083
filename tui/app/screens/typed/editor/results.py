"""The checker's results for the texts that the player has tried, and the status line that shows them."""

from collections.abc import Callable, Mapping
from typing import Final

from textual.widget import Widget

from engine.oracle.question import Result, SearchLimits
from levels.cards.text.file import text_of
from levels.explain.edits import LastEdit
from levels.format.level import Level
from levels.format.page.page import Page, page_of
from levels.typed.rulings import Ruling, as_typed, tidied
from levels.typed.task import PageState
from tui.app.screens.typed.editor.host import Host
from tui.app.screens.typed.storm import Show, recorded
from tui.app.screens.worker import Wait
from tui.platform import IN_BROWSER
from tui.view.draw.glyphs import Glyphs
from tui.view.draw.lines import InkLine, Tone, crop
from tui.view.typed.notes import never_ran_note
from tui.view.typed.results import AttackFindings, amounts, following, headline, open_records, victory


class Results:
    """Looks up results in the saved game, and holds those that are not saved there."""

    def __init__(self, screen: Host) -> None:
        self._screen = screen
        self.longer: dict[str, Ruling] = {}
        """By text, the result of its proof or longest attack. These are not moves, so the stars stay."""
        self.edits: dict[str, LastEdit] = {}
        """By text, how it differs from the try before it."""

    @property
    def now(self) -> PageState:
        """The page's state in the saved game."""
        now: PageState = self._screen.session.run.now
        return now

    @property
    def last(self) -> Ruling | None:
        """The result of the last run, or of a longer attack on the same text."""
        return self._latest(self.now.last)

    @property
    def current(self) -> Ruling | None:
        """The result of the last run, if that was of the text in the editor."""
        last = self.last
        return last if last and last.text == tidied(self._screen.editor.text) else None

    @property
    def last_result(self) -> Ruling | None:
        """The result of the last text that could be run."""
        earlier = (node.run.now.last for node in self._screen.session.step.position.node.ancestors())
        last = next((each for each in (self.now.last, *earlier) if each and not each.mistake), None)
        return self._latest(last)

    @property
    def last_failure(self) -> Ruling | None:
        """The last result that has a failing run."""
        earlier = (node.run.now.last for node in self._screen.session.step.position.node.ancestors())
        return next((each for each in (self.last, *earlier) if each and each.verdict.attack), None)

    def _latest(self, ruling: Ruling | None) -> Ruling | None:
        return self.longer.get(ruling.text, ruling) if ruling and ruling.verdict.holds else ruling


# The texts of the editor's status line, each with its tone.


def search_status(search: SearchProgress, typed: str) -> tuple[str, Tone]:
    """The status during a search, while the editor has the text `typed`."""
    if search.text == tidied(typed):
        return f"{search.wait.text} …; {{leave}} stops it.", "network"
    return "The enemy is still attacking your previous version; {leave} stops it.", "network"


def result_status(screen: Host, page: Page, results: Results, shown: Ruling) -> tuple[str, Tone]:
    """The status when the editor's text has the result `shown`."""
    if shown.verdict.error:
        details = f"{screen.game.keyring.key('show-result')} shows it."
        return f"Your protocol cannot be judged, because of a mistake in the level. {details}", "gold"
    if shown.verdict.holds and (untested := never_ran_note(shown)):
        scores = f": {amounts(shown.scores)}" if shown.scores else ""
        return f"{victory(shown)}{scores}. {untested}", "gold"
    if shown.scores:
        return f"{victory(shown)}: {amounts(shown.scores)}. {open_records(page, results.now)}", "loyal"
    return headline(as_typed(shown, text_of(screen.editor.text, "")))


def untried_status(screen: Host, level: Level, results: Results) -> tuple[str, Tone]:
    """The status when the editor's text has not run yet."""
    page, last, run = page_of(level), results.last, screen.game.keyring.key("try-protocol")
    if last is None:
        return f"{level.text.before} Press {run} to let {page.file.words.enemy} attack it.", "plain"
    if last.verdict.attack:
        return f"Before your edits, in {headline(last)[0]}", "muted"
    return f"This version has not run yet. {open_records(page, results.now)}", "muted"


# The progress bar of the checker's search.

_BAR_SHARE: Final = 0.15


class SearchProgress:
    """The progress of a search for a run that breaks `text`.

    The search is running as long as the worker has its `wait`. The widgets are redrawn on each report.
    """

    def __init__(self, text: str, wait: Wait, header: Widget, *others: Widget) -> None:
        self.text, self.wait, self._views = text, wait, (header, *others)
        self.results: Mapping[int, Result] = {}
        self._progress = AttackFindings()
        self.on_report: Callable[[AttackFindings], None] = lambda _: None
        self.show: Show | None = None
        """In a browser, the contender's run. Only one job runs there at a time, so the search records it."""

    def reporting(self, page: Page, limits: SearchLimits) -> SearchLimits:
        """The limits, with callbacks by which a search reports its progress here, from any thread."""

        def post(progress: AttackFindings) -> None:
            if IN_BROWSER and progress.contender and self.show is None:
                self.show = recorded(progress.contender)
            self._views[0].call_later(self._show, progress)

        return following(page, self.text, post, limits)

    def _show(self, progress: AttackFindings) -> None:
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
