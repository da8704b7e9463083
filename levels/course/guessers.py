"""Estimates the mark of a student who keeps guessing.

Retries are free, or cost a star only within one attempt. So the guesser collects a winning answer for each
stage, and is then marked as if they had played the level again with those answers, without a mistake.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from functools import cache
from hashlib import sha256
from random import Random
from typing import Final, NamedTuple

from pydantic import TypeAdapter

from engine.oracle.question import SearchLimits
from levels.certification.certificate import Limits
from levels.certification.persistence import Win, best_guess
from levels.certification.random_plays import stage_start
from levels.course.grading.graded import Attempt
from levels.course.grading.homework import Homework
from levels.course.night_marks import ATTACK, has_attack, has_fix
from levels.course.numbers import out_of
from levels.course.pack import Pack
from levels.course.shipped_weeks import FOLDER
from levels.format.level import Level
from levels.format.page.page import page_of
from levels.format.upgrade.formats import PackFormat
from levels.game import moves
from levels.game.level_game import LevelGame
from levels.game.play import play
from levels.game.stars import NightWin, Score, best_lines, stars_so_far
from levels.stage.turns import Stopped
from levels.typed.attack.random_play import random_attack

GUESSERS: Final = 5
FAILURES: Final = 200
SLOW_FAILURES: Final = 50
"""The losses and wrong answers that a guesser allows at one stage, and in a level with `slow = true`."""
MOVES: Final = 300
"""The answers that a guesser gives to one series of cases, counting those that they replay."""
STORED: Final = FOLDER / "guessing.json"
"""The guessers of the levels in the shipped weeks, by `key_of`. `python -m tools.guessing` writes it."""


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


class Guesser(NamedTuple):
    """What one guesser has won, whatever the marking scheme. The first four fields are those of `Attempt`."""

    solved: bool
    stars: int
    stage_stars: tuple[int, ...]
    wins: tuple[NightWin, ...] | None
    needs_memory: bool = False

    def points(self, pack: Pack, level: Level) -> float:
        attempt = Attempt(level.id, "ok", "", self.solved, self.stars, stages=len(level.stages), wins=self.wins)
        if PackFormat(pack.format).gives_shares:
            attempt = replace(attempt, stage_stars=self.stage_stars)
        return Homework(pack.title, pack.ids, pack).points_of(attempt)


def guessed(pack: Pack, level: Level, limits: Limits) -> Guessed | None:
    """None for an exam, which allows one answer to each question, or if time runs out."""
    if level.once:
        return None
    try:
        results = stored_guessers().get(key_of(level)) or list(guessers(level, limits))
    except Stopped:
        return None
    return Guessed(
        max(each.points(pack, level) for each in results),
        pack.max_points_of(level.id),
        sum(each.solved and not each.needs_memory for each in results) / GUESSERS,
        sum(each.solved for each in results) / GUESSERS,
    )


@cache
def stored_guessers() -> dict[str, list[Guesser]]:
    return TypeAdapter(dict[str, list[Guesser]]).validate_json(STORED.read_bytes())


def key_of(level: Level) -> str:
    """Covers what the guessers' results depend on: the moves, the stages that are set, and the pars."""
    pars = [(stage.goal.par, best_lines(stage)) for stage in level.stages]
    attack = [level.data.get("attack", {}).get(each) for each in ("par", "limit")]
    rules = level.set_nights, level.stage_rules, level.counts_lines, bool(level.dealer), level.slow
    return f"{level.id} {sha256(repr((level.play_digest, pars, attack, rules)).encode()).hexdigest()[:16]}"


def guessers(level: Level, limits: Limits) -> Iterator[Guesser]:
    """Simulate one guesser after the other. Raises `Stopped` if time runs out."""
    game = LevelGame(level)
    return (_guesser(game, Random(seed), limits) for seed in range(GUESSERS))


def _guesser(game: LevelGame, random: Random, limits: Limits) -> Guesser:
    level = game.level
    if level.is_page:
        wins = tuple(dict.fromkeys(_attacks(level, random, limits.agents))) if has_attack(level) else None
        return Guesser(bool(wins) and not has_fix(level), 0, (), wins)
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
    wins = score.wins if level.is_marked_by_night else None
    return Guesser(is_solved, stars[-1] if is_solved else 0, tuple(stars), wins, remembers)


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
