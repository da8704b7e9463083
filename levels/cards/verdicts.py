"""Caches the verdicts of a night: in memory for all of its games, and for a copy of a level, in a store."""

import json
from collections.abc import Callable
from dataclasses import dataclass, fields, replace
from functools import lru_cache
from typing import Final

from engine.checker.search.verdict_data import from_data, to_data
from engine.checker.search.verdicts import Verdict
from engine.language.setup import Handlers
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.level import Level, Stage
from levels.format.orders.night import Night
from levels.format.orders.stages import NightTask, stage_of
from levels.format.verdict_store import VerdictStore
from levels.stage.turns import unless_stopped

MAX_CACHED: Final = 256


class Verdicts:
    def __init__(self, night: Night) -> None:
        self._night = night
        self._known: dict[Handlers, Verdict] = {}

    def __call__(self, orders: Handlers, limits: SearchLimits = DEFAULT_LIMITS) -> Verdict:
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

    def within(self, limits: SearchLimits) -> Callable[[Handlers], Verdict]:
        """A function that gives a player's verdicts, and raises `Stopped` once `limits` cancel a search."""
        return lambda orders: (
            self._known.get(orders) or unless_stopped(self(orders, limits.with_states()), limits)
        )


verdicts_of = lru_cache(maxsize=64)(Verdicts)


# Makes a copy of a level whose nights look up their verdicts in a store before they search.
#
# Only that copy sees what the store says. The original level, which `check` and grading load, never does.


@dataclass(frozen=True, eq=False, kw_only=True)
class _StoredNight(Night):
    original: Night
    store: VerdictStore
    digest: str

    def verdict(self, orders: Handlers, limits: SearchLimits = DEFAULT_LIMITS) -> Verdict:
        if self.setups is not self.original.setups:
            # A modified copy of the night does not match the digest.
            return super().verdict(orders, limits)
        key = json.dumps([self.digest, self.number, limits.states, sorted(orders.bodies)])
        if stored := from_data(self.store.get(key), self.setups, orders):
            return stored
        # A search with a lower limit must give the same result whatever has been searched before.
        search = verdicts_of(self.original) if limits.states == DEFAULT_LIMITS.states else self.original.verdict
        verdict = search(orders, limits)
        if not limits.stopped:
            self.store.put(key, to_data(verdict, self.setups))
        return verdict


def with_store(level: Level, store: VerdictStore) -> Level:
    def stored(stage: Stage) -> Stage:
        assert isinstance(stage.task, NightTask)
        night = stage.task.night
        night = _stored(night.original if isinstance(night, _StoredNight) else night, store, level.play_digest)
        return stage.model_copy(update={"task": stage_of(night, stage.task.inherited).task})

    return replace(level, stages=tuple(map(stored, level.stages)))


@lru_cache(maxsize=32)
def _stored(night: Night, store: VerdictStore, digest: str) -> Night:
    """A copy of a night that looks up its verdicts in a store.

    The copy is cached, so that all games with one store share the verdicts that are already in memory.
    """
    copied = {each.name: getattr(night, each.name) for each in fields(night)}
    return _StoredNight(**copied, original=night, store=store, digest=digest)
