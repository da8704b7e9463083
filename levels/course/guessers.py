"""Estimates the mark of a student who keeps guessing.

Retries are free, or cost a star only within one attempt. So the guesser collects a winning answer for each
stage, and is then marked as if they had played the level again with those answers, without a mistake.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from random import Random
from typing import Final, NamedTuple

from engine.oracle.question import SearchLimits
from levels.certification.guessing import stage_start
from levels.certification.limits import Limits
from levels.certification.persistence import Win, best_guess
from levels.course.attack_marks import ATTACK, has_attack, has_fix
from levels.course.grading.graded import Attempt
from levels.course.grading.homework import Homework
from levels.course.numbers import out_of
from levels.course.pack import Pack
from levels.format.level import Level
from levels.format.page.page import page_of
from levels.format.upgrade.formats import PackFormat
from levels.game import moves
from levels.game.level_game import LevelGame
from levels.game.play import play
from levels.game.stars import NightWin, Score, stars_so_far
from levels.stage.turns import Stopped
from levels.typed.attack.random_play import random_attack

GUESSERS: Final = 5
FAILURES: Final = 200
SLOW_FAILURES: Final = 50
"""The losses and wrong answers that a guesser allows at one stage, and in a level with `slow = true`."""
MOVES: Final = 300
"""The answers that a guesser gives to one series of cases, counting those that they replay."""
METHOD: Final = (
    f"for “guessing earns”, {GUESSERS} simulated students choose moves, whole plans and sets of cards at "
    f"random, take no hint, and give up after {FAILURES} failures at one stage ({SLOW_FAILURES} in slow "
    "levels). After half of those, they avoid their earlier failures, and learn a series of cases in up to "
    f"{MOVES} moves. The figure is the best of their marks. A student who is more patient, or reads why a try "
    "failed, can earn more"
)


@dataclass(frozen=True)
class Guessed:
    """The guessers' best mark, and the share of them that won the whole level, without memory and with."""

    points: float
    maximum: float
    wins: float
    wins_with_memory: float

    @property
    def summary(self) -> str:
        return f"guessing earns {out_of(self.points, self.maximum)} points"

    @property
    def is_most(self) -> bool:
        return 2 * self.points > self.maximum


class Guesser(NamedTuple):
    points: float
    wins: bool
    wins_without_memory: bool


def guessed(pack: Pack, level: Level, limits: Limits) -> Guessed | None:
    """None for an exam, which allows one answer to each question, or if time runs out."""
    if level.once:
        return None
    try:
        results = list(guessers(pack, level, limits))
    except Stopped:
        return None
    return Guessed(
        max(each.points for each in results),
        pack.max_points_of(level.id),
        sum(each.wins_without_memory for each in results) / GUESSERS,
        sum(each.wins for each in results) / GUESSERS,
    )


def guessers(pack: Pack, level: Level, limits: Limits) -> Iterator[Guesser]:
    """Simulate one guesser after the other. Raises `Stopped` if time runs out."""
    game, homework = LevelGame(level), Homework(pack.title, pack.ids, pack)
    for seed in range(GUESSERS):
        attempt, is_forgetful = _attempt(game, Random(seed), limits, PackFormat(pack.format).gives_shares)
        yield Guesser(homework.points_of(attempt), attempt.solved, is_forgetful)


def _attempt(game: LevelGame, random: Random, limits: Limits, has_shares: bool) -> tuple[Attempt, bool]:
    """A guesser's result, and whether they won without remembering anything."""
    level = game.level
    if level.is_page:
        wins = tuple(_attacks(level, random, limits.agents)) if has_attack(level) else None
        is_solved = bool(wins) and not has_fix(level)
        return Attempt(level.id, "ok", "", solved=is_solved, wins=wins), is_solved
    failures, remembers, stars = SLOW_FAILURES if level.slow else FAILURES, False, list[int]()
    score = Score((0,) * level.first_stage, bet=level.bet.answer if level.bet else "")
    won: Win | None = None
    for number in range(level.first_stage, len(level.stages)):
        with limits.stage(number):
            if won:  # The next stage may build on this guesser's own answer.
                start = play(won.end, moves.NextStage(), limits.agents, answers=False).position
            else:
                start = stage_start(game, number, limits.agents).updated(score=score)
            won = best_guess(start, failures, MOVES, random, limits.agents)
        if won is None:
            break
        score, remembers = won.end.score, remembers or won.needs_memory
        stars.append(stars_so_far(level, score))
    is_solved = len(score.spent) == len(level.stages)
    return Attempt(
        level.id,
        "ok",
        "",
        solved=is_solved,
        stars=stars[-1] if is_solved else 0,
        stages=len(level.stages),
        stage_stars=tuple(stars) if has_shares else (),
        wins=score.wins if level.is_marked_by_night else None,
    ), is_solved and not remembers


def _attacks(level: Level, random: Random, limits: SearchLimits) -> Iterator[NightWin]:
    """The random attacks that break a page's starter. Nobody guesses a protocol."""
    page = page_of(level)
    assert page.target is not None
    start, table = page.target.start(), page.target.table
    for _ in range(FAILURES):
        if limits.stopped:
            raise Stopped
        if (end := random_attack(page, start, table.limit, random)).is_broken:
            yield NightWin(ATTACK, len(end.decisions) > table.par, hinted=False)
