"""A random player who does not give up after one try."""

from collections.abc import Hashable
from itertools import product
from random import Random

from engine.oracle.question import SearchLimits
from levels.certification.guessing import (
    MAX_DRAWS,
    MAX_TURNS,
    _closest_share,
    _random_drafts,
    stage_start,
    submit,
)
from levels.session import moves
from levels.session.level_game import LevelGame
from levels.session.play import play
from levels.session.position import Position
from levels.session.stars import Score, excess, long_nights
from levels.stage.task import Task


def best_guess(
    game: LevelGame, number: int, failures: int, random: Random, limits: SearchLimits, moves_left: int = 0
) -> Score | None:
    """The score after the cheapest random win of a stage; None if there is none within so many failures.

    The player corrects a wrong answer where that is possible, and otherwise starts the stage again. One who has
    `moves_left` also remembers: they repeat no try that has failed, and learn a series of cases by heart.
    """
    start, stage = stage_start(game, number, limits), game.level.stages[number]
    if stage.claim is not None and stage.goal.expect == "impossible":
        if stage.claim.shown:
            return Score((*start.score.spent, None)) if _closest_share(start) * failures >= 1 else None
        if stage.claim.play is None:  # The player counts up from 0.
            return (
                Score((*start.score.spent, None))
                if game.workings.number(number, stage.claim) < failures
                else None
            )
        start = play(start, moves.Claim(), limits, answers=False).position
    if moves_left and isinstance(task := start.turns.model, Task) and task.is_series:
        return _by_heart(start, moves_left, limits)
    best: Score | None = None
    failed: set[Hashable] | None = set() if moves_left else None
    while failures > 0:
        end, wrong = _try(start, failures, random, limits, failed)
        failures -= max(1, wrong)
        if end and (best is None or (end.spent[number] or 0) < (best.spent[number] or 0)):
            best = end
            if not (excess(stage, end.spent[number]) or number in long_nights(game.level, end)):
                break
    return best


def _by_heart(position: Position, moves_left: int, limits: SearchLimits) -> Score | None:
    """Try each case's answers in order. A new attempt deals the same cases, so the known ones are replayed."""
    known = 0
    while position.status == "playing":
        is_first = True
        for labels in product(*(each.labels for each in position.batch)):
            if (moves_left := moves_left - 1) < 0:
                return None
            after = submit(position, dict(enumerate(labels)), limits)
            if after and after.score.wrong_checks == position.score.wrong_checks:
                break
            is_first = False
        else:
            return None
        known += 1
        position, moves_left = after, moves_left - (0 if is_first else known)
    return position.score if moves_left >= 0 else None


def _try(
    position: Position, failures: int, random: Random, limits: SearchLimits, failed: set[Hashable] | None
) -> tuple[Score | None, int]:
    """The score if this try wins, and its number of wrong answers. It avoids and adds to `failed` answers."""
    boldness = random.random()
    for _ in range(MAX_TURNS):
        for _ in range(MAX_DRAWS):
            drafts = _random_drafts(position, random, boldness)
            answer = position.run.now, tuple(sorted(drafts.items()))
            if failed and answer in failed:
                boldness = random.random()
            elif after := submit(position, drafts, limits):
                break
        else:
            break
        is_wrong, position = after.score.wrong_checks > position.score.wrong_checks, after
        if position.status in ("won", "between"):
            return position.score, position.score.wrong_checks
        task = position.turns.model
        is_over = isinstance(task, Task) and task.ends_try(position.run.now)
        if failed is not None and (is_wrong or is_over or position.status == "lost"):
            failed.add(answer)
        if position.status == "lost" or is_over or position.score.wrong_checks >= failures:
            break
        if is_wrong:
            boldness = random.random()
    return None, position.score.wrong_checks
