"""A random player who does not give up after one try."""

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
    game: LevelGame, number: int, failures: int, random: Random, limits: SearchLimits
) -> Score | None:
    """The score after the cheapest random win of a stage; None if there is none within so many failures.

    The player corrects a wrong answer where that is possible, and otherwise starts the stage again.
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
    best: Score | None = None
    while failures > 0:
        end, wrong = _try(start, failures, random, limits)
        failures -= max(1, wrong)
        if end and (best is None or (end.spent[number] or 0) < (best.spent[number] or 0)):
            best = end
            if not (excess(stage, end.spent[number]) or number in long_nights(game.level, end)):
                break
    return best


def _try(position: Position, failures: int, random: Random, limits: SearchLimits) -> tuple[Score | None, int]:
    """The score if this try wins, and its number of wrong answers."""
    boldness = random.random()
    for _ in range(MAX_TURNS):
        draws = (submit(position, _random_drafts(position, random, boldness), limits) for _ in range(MAX_DRAWS))
        if (after := next(filter(None, draws), None)) is None:
            break
        is_wrong, position = after.score.wrong_checks > position.score.wrong_checks, after
        if position.status in ("won", "between"):
            return position.score, position.score.wrong_checks
        task = position.turns.model
        is_over = isinstance(task, Task) and task.ends_try(position.run.now)
        if position.status == "lost" or is_over or position.score.wrong_checks >= failures:
            break
        if is_wrong:
            boldness = random.random()
    return None, position.score.wrong_checks
