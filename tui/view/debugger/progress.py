"""Describes how far an attack on a blank page has got."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace

from engine.oracle.question import DEFAULT_LIMITS, Result, SearchLimits
from levels.format.page.page import Page
from levels.typed.briefing import bounds
from levels.typed.judging.if_won import if_won
from levels.typed.rulings import Ruling
from tui.view.debugger.results import amounts


@dataclass(frozen=True)
class Progress:
    """What an attack has found so far.

    Attributes:
        results: by the number of the weather.
        part: how much of the simulator's work is done, from 0 to 1.
        if_won: the name and the scores of a win, once the calm run has passed.
    """

    results: Mapping[int, Result] = field(default_factory=dict)
    part: float = 0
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


def following(
    page: Page | None, text: str, show: Callable[[Progress], None], limits: SearchLimits = DEFAULT_LIMITS
) -> SearchLimits:
    """The limits, with callbacks that pass the progress of a search of `text` to `show`."""
    now = Progress()

    def update(progress: Progress) -> None:
        nonlocal now
        show(now := progress)

    def on_result(number: int, result: Result) -> None:
        # After a failure, harder weathers have no verdict.
        results = {at: each for at, each in now.results.items() if result != "fails" or at < number}
        ruling = now.if_won if now.results or page is None else if_won(page, text)
        update(replace(now, results={**results, number: result}, if_won=None if result == "fails" else ruling))

    return replace(limits, on_result=on_result, on_simulated=lambda part: update(replace(now, part=part)))
