"""How often a stage is won by luck: by a player who tries once, at random."""

from collections.abc import Hashable, Mapping
from random import Random
from typing import Final

from engine.oracle.question import SearchLimits
from levels.game import moves
from levels.game.level_game import LevelGame
from levels.game.play import play
from levels.game.position import Position
from levels.game.stars import Score
from levels.stage.task import Task
from levels.tasks.plan import Plan

MAX_TURNS: Final = 200
MAX_DRAWS: Final = 20
"""How often to draw answers that conflict, such as too many crashes, before the try counts as lost."""
DIGITS: Final = 10


def stage_start(game: LevelGame, number: int, limits: SearchLimits) -> Position:
    """The first board of a stage, as if the bet were placed and all earlier stages won."""
    return game.start(limits=limits, stage=number).updated(bet=0, score=Score((0,) * number))


def submit(position: Position, drafts: Mapping[int, str], limits: SearchLimits) -> Position | None:
    """The position after dispatching these drafts; None if they are refused."""
    drafted = position.updated(tree=position.tree.grow(position.run, drafts, "", dispatched=False))
    return None if drafted.obstacle else play(drafted, moves.Dispatch(), limits, answers=False).position


def first_try_won(position: Position) -> bool | None:
    """The result of the first try of a stage, after a dispatch; None while that try goes on."""
    if position.status != "playing":
        return position.status != "lost"
    task = position.turns.model
    is_over = isinstance(task, Task) and task.ends_try(position.run.now)
    return False if position.score.wrong_checks or is_over else None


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
            return (game.workings.number(number, claim) < DIGITS) / DIGITS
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
            drafts = _random_drafts(position, random, boldness)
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


def _random_drafts(position: Position, random: Random, boldness: float) -> dict[int, str]:
    drafts, required = dict(position.drafts), position.game.required(position)
    for place, choice in enumerate(position.batch):
        # A letter at the gate must be decided, but letting it through is not a change.
        blank = choice.subject.kind in required and place not in drafts
        if random.random() < boldness or (blank and choice.subject.kind != "fate"):
            drafts[place] = random.choice(choice.options).label
        elif blank:
            drafts[place] = choice.option(None).label
    return drafts
