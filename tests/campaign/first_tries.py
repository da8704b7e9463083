"""How often a stage is won by luck: by a player who tries once, at random."""

from collections.abc import Hashable
from random import Random

from engine.oracle.question import SearchLimits
from levels.certification.random_plays import (
    MAX_DRAWS,
    MAX_TURNS,
    first_try_won,
    random_drafts,
    stage_start,
    submit,
)
from levels.game import moves
from levels.game.level_game import LevelGame
from levels.game.play import play
from levels.game.position import Position
from levels.generals.tasks.plan import Plan

DIGITS = 10


def random_win_rate(game: LevelGame, number: int, games: int, limits: SearchLimits) -> float:
    """The share of seeded random tries that win a stage.

    If the goal is impossible, the player claims so, and then guesses the cases or one digit.
    """
    start = stage_start(game, number, limits)
    claim = game.level.stages[number].claim
    if claim is not None and game.level.stages[number].goal.expect == "impossible":
        if claim.shown:
            return _closest_share(start)
        if claim.play is None:
            return (game.cache.number(number, claim) < DIGITS) / DIGITS
        start = play(start, moves.Claim(), limits, answers=False).position
    known: dict[Hashable, Position | None] = {}
    return sum(_random_try(start, Random(seed), known, limits) for seed in range(games)) / games


def _closest_share(start: Position) -> float:
    """The share of a stage's plans after which a claim with `shown` is accepted."""
    task = start.turns.model
    assert isinstance(task, Plan)
    return sum(bool(task.closest([picks])) for _, picks in task.settings) / max(1, len(task.settings))


def _random_try(
    position: Position, random: Random, known: dict[Hashable, Position | None], limits: SearchLimits
) -> bool:
    """Some players change little and others a lot, so each try first draws how likely a change is."""
    boldness = random.random()
    for _ in range(MAX_TURNS):
        for _ in range(MAX_DRAWS):
            drafts = random_drafts(position, random, boldness)
            key = position.run.picks, tuple(sorted(drafts.items()))
            if key not in known:
                known[key] = submit(position, drafts, limits)
            if after := known[key]:
                break
        else:
            return False
        position = after
        if (won := first_try_won(position)) is not None:
            return won
    return False
