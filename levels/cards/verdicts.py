"""Caches the verdicts of a night for all of its games, since many students submit the same orders."""

from functools import lru_cache, partial
from typing import Final

from engine.checker.search.verdicts import Verdict
from engine.language.setup import Orders
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.orders.night import Night
from levels.stage.job_limits import run_search
from levels.stage.known_results import known_result

MAX_CACHED: Final = 256


class Verdicts:
    def __init__(self, night: Night) -> None:
        self._night = night
        self._known: dict[Orders, Verdict] = {}

    def __call__(self, orders: Orders, limits: SearchLimits = DEFAULT_LIMITS) -> Verdict:
        """The verdict on orders, from the cache or a new search.

        Raises `Stopped` if the search is cancelled through `job_limits`.
        """
        known: Verdict | None = known_result(orders) or self._known.get(orders)
        return known or run_search(partial(self._search, orders), limits)

    def _search(self, orders: Orders, limits: SearchLimits) -> Verdict:
        """Search for a verdict, and cache it.

        A search that was cancelled, or had other limits than a player's, is cached only if it finished.
        """
        verdict = self._night.verdict(orders, limits)
        if verdict.holds is not None or (limits.states == DEFAULT_LIMITS.states and not limits.stopped):
            if len(self._known) >= MAX_CACHED:
                self._known.clear()
            self._known[orders] = verdict
        return verdict


verdicts_of = lru_cache(maxsize=64)(Verdicts)
