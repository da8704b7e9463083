"""Makes a copy of a level whose nights look up their verdicts in a store before they search.

Only that copy sees what the store says. The original level, which `check` and grading load, never does.
"""

import json
from dataclasses import dataclass, fields, replace
from functools import lru_cache

from engine.checker.search.verdict_data import from_data, to_data
from engine.checker.search.verdicts import Verdict
from engine.language.setup import Orders
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.cards.verdicts import verdicts_of
from levels.format.level import Level, Stage
from levels.format.orders.night import Night
from levels.format.orders.stages import NightTask, stage_of
from levels.format.verdict_store import VerdictStore


@dataclass(frozen=True, eq=False, kw_only=True)
class _StoredNight(Night):
    original: Night
    store: VerdictStore
    digest: str

    def verdict(self, orders: Orders, limits: SearchLimits = DEFAULT_LIMITS) -> Verdict:
        if self.setups is not self.original.setups:
            # A modified copy of the night does not match the digest.
            return super().verdict(orders, limits)
        key = json.dumps([self.digest, self.number, limits.states, sorted(orders.blocks)])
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
