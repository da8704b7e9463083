"""Verifies a transcript's claims under earlier releases' rules, when today's rules give a try less credit.

Earlier rules never add what is not claimed, so a mark is the one that the player's game has shown.
"""

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from itertools import product
from typing import Final

from engine.oracle.question import SearchLimits
from levels.format.page.page import Page
from levels.format.verdict_store import VerdictStore
from levels.page._judging.earlier_rules import earlier_pages
from levels.page._judging.enemies import slower_enemy
from levels.page.rulings import Ruling, mistake_in, rule, scores_if_won
from levels.page.saved_tries import SavedTry, saved_ruling
from levels.stage.turns import Stopped

_NO_SEARCH: Final = SearchLimits(stop=lambda: True)


class Claims:
    """Checks the wins, weathers and records that one transcript claims against earlier rules."""

    def __init__(self, page: Page, tries: Sequence[SavedTry]) -> None:
        self._page, self._tries = page, tries
        self._stars = max((each.stars for each in tries), default=0)
        # Version 0.4.0 saved nothing about a failure, although its weathers earned points.
        self._may_omit_failures = page.proofs == "to win" and not any(each.result for each in tries)

    def best_ruling(self, saved: SavedTry, ruling: Ruling, judge: Callable[[Page], Ruling]) -> Ruling:
        """Today's `ruling`, or a better one that `judge` gives on the page under an earlier release."""
        for page in earlier_pages(self._page):
            if ruling.verdict.holds:
                may_gain = self._lacks_a_star(ruling) and not _records(page, saved) <= ruling.records
            else:
                may_gain = self._weathers(page, saved) > ruling.earned
            if may_gain and not mistake_in(page, saved.text) and _worth(found := judge(page)) > _worth(ruling):
                ruling = found if saved.claims_win or not found.verdict.holds else ruling
        return ruling

    def cached_win(self, saved: SavedTry, store: VerdictStore) -> Ruling | None:
        """The win that a try claims, if the store has it for either enemy and any release that counts."""
        if not saved.claims_win or mistake_in(self._page, saved.text):
            return None
        for is_slower, page in product((False, True), (self._page, *earlier_pages(self._page))):
            with suppress(Stopped), slower_enemy(is_slower):
                ruling = rule(page, saved.text, _NO_SEARCH, store, full_proof=False)
                if ruling.verdict.holds:
                    return ruling
        return None

    def weathers(self, saved: SavedTry) -> int:
        """The most weathers that earlier rules may give a try."""
        return max((self._weathers(page, saved) for page in self._accepting(saved)), default=0)

    def records(self, saved: SavedTry) -> set[str]:
        """The records that earlier rules may give a try."""
        pages = self._accepting(saved) if saved.claims_win else ()
        return {name for page in pages for name in _records(page, saved)}

    def _accepting(self, saved: SavedTry) -> Iterator[Page]:
        return (each for each in earlier_pages(self._page) if not mistake_in(each, saved.text))

    def _weathers(self, page: Page, saved: SavedTry) -> int:
        if saved.claims_win:
            # After a win, a text that was refused also looks like one. It counts only if a new star follows.
            has_all_stars = any(each.stars == self._stars for each in self._tries if each.at < saved.at)
            return 0 if has_all_stars and mistake_in(self._page, saved.text) else len(page.weathers)
        if page.enemy and (failure := saved_ruling(page, saved)):  # Only in a pack do weathers earn points.
            return failure.earned
        return len(page.weathers) - 1 if self._may_omit_failures and not page.release.accepts_tests else 0

    def _lacks_a_star(self, win: Ruling) -> bool:
        return len(win.records) < len(win.best) and self._stars > 1 + bool(win.records)


def slower_win(page: Page, judge: Callable[[Page], Ruling]) -> Ruling | None:
    """A win against the slower enemy, which `judge` uses, under a release that let it stand in."""
    pages = (each for each in (page, *earlier_pages(page)) if each.release.has_compiled_enemy)
    return next((each for each in map(judge, pages) if each.verdict.holds), None)


def _records(page: Page, saved: SavedTry) -> set[str]:
    return {name for name, score in scores_if_won(page, saved.text).items() if score <= page.records[name]}


def _worth(ruling: Ruling) -> tuple[bool, int, int]:
    return bool(ruling.verdict.holds), ruling.earned, len(ruling.records)
