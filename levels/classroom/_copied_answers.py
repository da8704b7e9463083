"""Tests whether a level's variants stop a student from copying a friend's answers key for key."""

from collections.abc import Sequence
from itertools import islice
from typing import Any

from engine.run import Run
from levels.advice.solver import solve_within_limits
from levels.classroom.proof import TIMEOUT_SECONDS
from levels.format.level import Level
from levels.stage.playable import PlayableStage


def variants_won_by_copying(variants: Sequence[Level]) -> int:
    """How many variants are won by the oracle's answers to the first, entered by their menu positions."""
    stages = [PlayableStage(stage) for stage in variants[0].stages]
    wins = [solve_within_limits(stage, TIMEOUT_SECONDS)[0].run for stage in stages]
    answers = {at: _picks(stages[at], run) for at, run in enumerate(wins) if run is not None}
    return sum(
        all(_wins(PlayableStage(variant.stages[at]), picks) for at, picks in answers.items())
        for variant in variants
    )


def has_own_cases(level: Level) -> bool:
    """Whether a pack deals each student their own series of cases in this level."""
    return bool(level.dealer) and any(
        (stage.task is not None and stage.task.kind == "cases") or (stage.claim and stage.claim.play)
        for stage in level.stages
    )


def _picks(stage: PlayableStage, run: Run[Any]) -> list[int]:
    return [pick for choice, pick in zip(run.choices, run.picks, strict=True) if stage.mine(choice)]


def _wins(stage: PlayableStage, picks: Sequence[int]) -> bool:
    run, left = stage.beginning, iter(picks)
    while not run.over:
        batch = stage.batch(run)
        chosen = list(zip(batch, islice(left, len(batch)), strict=False))
        if not chosen or any(pick >= len(choice.options) for choice, pick in chosen):
            return False
        run = stage.dispatch(run, {at: choice.options[pick].label for at, (choice, pick) in enumerate(chosen)})
    return bool(stage.judge(run).reached)
