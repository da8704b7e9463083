"""Caches a level's playable stages and their solutions.

An interactive game has its own cache. To replay many attempts in sequence, pass the same `LevelCache` to all
of them, so that each stage is built and solved only once.
"""

from dataclasses import replace
from typing import Final

from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.level import Level
from levels.format.stage_tables import Claim, Goal, Player, Reference, StageText
from levels.format.task_tables import task_form
from levels.stage.advice import claims
from levels.stage.advice.solver import solve
from levels.stage.advice.solver_cache import SolverCache
from levels.stage.playable import PlayableStage
from levels.stage.solution import Solution
from levels.stage.task import ClaimTask

Oracle = SolverCache[PlayableStage, Solution]

MAX_LEVELS: Final = 500
MAX_PLAYS: Final = 1_000
"""The limits of `SharedLevelCache`: the number of cached levels, and of attempts before a cache is rebuilt.

Each submission visits its levels in turn, so unless all of them fit, with their variants, none is ever reused.
"""


class LevelCache:
    """The playable stages of a level, each with its oracle. All are created on first use.

    `undealt` is the cache of the same level without its deal. It serves the stages that deal no cases.
    """

    def __init__(self, level: Level, seed: int = 0, undealt: LevelCache | None = None) -> None:
        self.level, self._seed, self._undealt = level, seed, undealt
        self._stages: dict[int, PlayableStage] = {}
        self._oracles: dict[int, Oracle] = {}
        self._numbers: dict[int, int] = {}
        self._claims: dict[int, LevelCache] = {}

    def make(self, stage: int) -> PlayableStage:
        """A new playable form of a stage, with agents of its own."""
        return PlayableStage(self.level.stages[stage], self._seed)

    def _shared(self, stage: int) -> LevelCache | None:
        task = self.level.stages[stage].task
        return None if task is not None and task.kind == "cases" else self._undealt

    def playing(self, stage: int, limits: SearchLimits) -> PlayableStage:
        """The playable form of a stage. `limits` limits its agents if it is not cached yet."""
        if shared := self._shared(stage):
            return shared.playing(stage, limits)
        if stage not in self._stages:
            self._stages[stage] = self.make(stage)
            self._stages[stage].set_limits(limits)
        return self._stages[stage]

    def set_limits(self, limits: SearchLimits) -> None:
        """Set new limits for the agents of all cached stages."""
        for playing in self._stages.values():
            playing.set_limits(limits)
        if self._undealt:
            self._undealt.set_limits(limits)

    def oracle(self, stage: int) -> Oracle:
        """The oracle of a stage. It works on a copy of the stage, so it can run in any thread."""
        if shared := self._shared(stage):
            return shared.oracle(stage)
        if stage not in self._oracles:
            self._oracles[stage] = SolverCache(lambda: self.make(stage), solve)
        return self._oracles[stage]

    def number(self, stage: int, claim: Claim) -> int:
        """The correct answer to the question after a claim."""
        if stage not in self._numbers:
            self._numbers[stage] = claims.answer(self.playing(stage, DEFAULT_LIMITS), claim)
        return self._numbers[stage]

    def after_claim(self, stage: int) -> LevelCache:
        """The cache of the level in which the cases of a played claim replace this stage."""
        if stage not in self._claims:
            self._claims[stage] = LevelCache(with_cases(self.level, stage), self._seed)
        return self._claims[stage]


class SharedLevelCache:
    """Shares one `LevelCache` between successive attempts with the same level and seed.

    Caches are discarded periodically, so that memory use stays bounded.
    """

    def __init__(self) -> None:
        self._caches: dict[tuple[str, tuple[int, ...], int], tuple[LevelCache, int]] = {}

    def __call__(self, level: Level, seed: int) -> LevelCache:
        if level.deal:
            return LevelCache(level, seed, self(level.with_deal(0), seed))
        key = level.digest, level.stage_rules, seed
        cache, used = self._caches.pop(key, (None, 0))
        if cache is None or used >= MAX_PLAYS:
            cache, used = LevelCache(level, seed), 0
        while len(self._caches) >= MAX_LEVELS:
            del self._caches[next(iter(self._caches))]
        self._caches[key] = cache, used + 1
        return cache


# A claim with `play`: once the oracle agrees, the stage is replaced by the cases that back the claim up.


def with_cases(level: Level, number: int) -> Level:
    """The level with the cases of its claim in place of stage `number`."""
    stage = level.stages[number]
    claim = stage.claim
    assert claim is not None
    rules, won = claim.text.rules if claim.text else None, stage.text.won if stage.text else None
    tables: dict[str, object] = {
        "task": ClaimTask.model_construct(kind="cases", stage=stage),
        "player": Player(role=task_form("cases").roles[0]),
        "goal": Goal(make="cases", do=claim.question, done=stage.goal.done),
        "text": StageText(rules=rules, won=won),
        "reference": Reference(),
        "cast": {},
        "names": {},
        "undo": True,
        **dict.fromkeys(("claim", "hall", "repair")),
    }
    stages = (*level.stages[:number], stage.model_copy(update=tables), *level.stages[number + 1 :])
    return replace(level, stages=stages, hints=(), text=level.text.model_copy(update={"rules": None}))
