"""Caches the verdicts of a night for all of its games, since many students submit the same orders."""

from collections.abc import Callable
from functools import lru_cache
from typing import Final

from engine.checker.search.verdicts import Verdict
from engine.language.setup import Orders
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.orders.night import Night
from levels.stage.turns import unless_stopped

MAX_CACHED: Final = 256


class Verdicts:
    def __init__(self, night: Night) -> None:
        self._night = night
        self._known: dict[Orders, Verdict] = {}

    def __call__(self, orders: Orders, limits: SearchLimits = DEFAULT_LIMITS) -> Verdict:
        """The verdict on orders, from the cache or a new search.

        A search that was cancelled, or had other limits than a player's, is cached only if it finished.
        """
        if known := self._known.get(orders):
            return known
        verdict = self._night.verdict(orders, limits)
        if verdict.holds is not None or (limits.states == DEFAULT_LIMITS.states and not limits.stopped):
            if len(self._known) >= MAX_CACHED:
                self._known.clear()
            self._known[orders] = verdict
        return verdict

    def within(self, limits: SearchLimits) -> Callable[[Orders], Verdict]:
        """A function that gives a player's verdicts, and raises `Stopped` once `limits` cancel a search."""
        return lambda orders: (
            self._known.get(orders) or unless_stopped(self(orders, limits.with_states()), limits)
        )


verdicts_of = lru_cache(maxsize=64)(Verdicts)
