"""Judges saved work by the rules of the releases that may have saved it.

A transcript does not say which release ran a protocol, and could not be trusted if it did. So the page lists
the releases that count: all of them, or those that the lecturer's pack allows.
"""

from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import lru_cache

from engine.standing_orders._releases import Release
from levels.format.page.page import Page
from levels.page.rulings import Ruling


@lru_cache(maxsize=32)
def under_release(page: Page, release: Release) -> Page:
    """The page, judged only by the rules of this release."""
    return replace(page, releases=(release,))


def earlier_pages(page: Page) -> Iterator[Page]:
    """The page under each earlier release that counts, newest first."""
    return (under_release(page, release) for release in page.releases[1:])


def earlier_win(page: Page, judge: Callable[[Page], Ruling]) -> Ruling | None:
    """The newest of the earlier releases' rulings that is a win."""
    return next((each for each in map(judge, earlier_pages(page)) if each.verdict.holds), None)
