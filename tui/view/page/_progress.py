"""Describes an attack on a blank page that is not finished: how far it is, or why it cannot go on."""

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from typing import Final

from engine.checker._simulator.host import EnemyUnavailableError
from engine.checker.search.verdicts import Result
from levels.format.page.page import Page
from levels.io.sanitize import clean
from levels.page._judging.enemies import enemy_of, reporting_progress, slower_warning
from levels.page._judging.if_won import if_won
from levels.page.briefing import bounds
from levels.page.rulings import Ruling, reporting
from tui.view.page.results import amounts

_MAX_ERROR: Final = 400


@dataclass(frozen=True)
class Progress:
    """What an attack has found so far.

    Attributes:
        results: by the number of the weather.
        part: how much of the simulator's work is done, from 0 to 1. It stays 0 if that `is_uncounted`.
        if_won: the name and the scores of a win, once the calm run has passed.
    """

    results: Mapping[int, Result] = field(default_factory=dict)
    part: float = 0
    is_uncounted: bool = False
    if_won: Ruling | None = None

    @property
    def score(self) -> str:
        return f"If it holds: {amounts(self.if_won.scores)}." if self.if_won and self.if_won.scores else ""

    @property
    def contender(self) -> Ruling | None:
        """`if_won`, once every weather has survived its first attack, and a long one is still to come."""
        if self.if_won is None or len(self.results) < len(weathers := self.if_won.page.weathers):
            return None
        return self.if_won if "tested" in self.results.values() or any(map(bounds, weathers)) else None

    @property
    def percent(self) -> str:
        """The progress, such as "42%", or "" at zero. It stops at 99%, as the planned steps are an estimate."""
        return f"{min(99, int(100 * self.part))}%" if self.part else ""


@contextmanager
def following(page: Page | None, text: str, show: Callable[[Progress], None]) -> Iterator[None]:
    """Call `show` with the progress of any search of `text` that this thread runs inside the block."""
    now = Progress(is_uncounted=page is not None and enemy_of(page) == "python")

    def update(progress: Progress) -> None:
        nonlocal now
        show(now := progress)

    def on_result(number: int, result: Result) -> None:
        # After a failure, harder weathers have no verdict.
        results = {at: each for at, each in now.results.items() if result != "fails" or at < number}
        ruling = now.if_won if now.results or page is None else if_won(page, text)
        update(replace(now, results={**results, number: result}, if_won=None if result == "fails" else ruling))

    with reporting(on_result), reporting_progress(lambda part: update(replace(now, part=part))):
        yield


def slower_offer(page: Page, error: EnemyUnavailableError) -> list[str]:
    """The lines of a message that says why the simulator cannot run, and offers the slower enemy instead."""
    return [
        clean(error.in_one_line, _MAX_ERROR),
        "",
        "This says nothing about your protocol, and your text is kept.",
        "",
        "The slower enemy of version 0.5.0 can attack it instead, and a win earns stars. "
        + slower_warning(page),
    ]
