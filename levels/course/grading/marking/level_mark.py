"""Works out a student's mark for one level from their attempts, for `grade`, the export and the screens."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from math import inf
from typing import Final

from levels.course.attack_marks import ATTACK, has_attack, has_fix, is_fixed, progress_text
from levels.course.grading.graded import Attempt, Verdict
from levels.course.grading.homework import Homework
from levels.course.grading.replaying.attempt_result import TESTED, stars_text
from levels.format.level import Level
from levels.game.stars import NightWin

_VERDICT_RANK: Final[Sequence[Verdict]] = (
    "unreadable",
    "missing",
    "other-level",
    "other-student",
    "pending",
    "edited",
    "unfinished",
    "ok",
)
"""Of two attempts with equal points, the one whose verdict comes later counts."""

COMBINED: Final = "the attack and the fix are from different attempts"


@dataclass(frozen=True)
class LevelMark:
    """The `attempt` that counts. `sources` has its index, or those of the two that it combines."""

    attempt: Attempt
    points: int | float
    sources: tuple[int, ...]


def level_mark(
    homework: Homework,
    attempts: Sequence[Attempt],
    is_suspect: Callable[[int], bool] = lambda at: False,
    combines: bool = True,
) -> LevelMark:
    """The best attempt, or the best attack with the best fix if they earn more. Ties go to the first.

    A combination takes the identity of a source that `is_suspect`, so that the lecturer's decision applies.
    """
    options: list[tuple[Attempt, tuple[int, ...]]] = [(each, (at,)) for at, each in enumerate(attempts)]
    for version in sorted({each.version for each in attempts}) if combines else ():
        played = (homework, *homework.earlier)[version]
        level = played.level(attempts[0].level)
        own = {at: each for at, each in enumerate(attempts) if each.version == version and _is_sound(each)}
        if level and has_attack(level) and has_fix(level) and (parts := _best_parts(own)):
            sources = sorted(parts, key=lambda at: (is_suspect(at), at), reverse=True)
            options.append((_combined(level, own[sources[0]], own[sources[1]], parts), tuple(sources)))
    marks = (LevelMark(each, homework.points_of(each) if each.counts else 0, at) for each, at in options)
    return max(marks, key=_rank)


def start_time(attempt: Attempt) -> float:
    """When an attempt began, in seconds. One without a start time counts as the latest."""
    return datetime.fromisoformat(attempt.began).timestamp() if attempt.began else inf


def _rank(mark: LevelMark) -> tuple[float, ...]:
    attempt = mark.attempt
    # In an exam the earliest attempt counts, because it reveals the answers.
    early = -start_time(attempt) if attempt.right is not None else 0
    return attempt.counts, early, mark.points, _VERDICT_RANK.index(attempt.verdict), attempt.stars


def _is_sound(attempt: Attempt) -> bool:
    return attempt.counts and attempt.verdict in ("ok", "unfinished")


def _best_parts(attempts: dict[int, Attempt]) -> dict[int, NightWin]:
    """The best attack and then the best fix, by the index of their attempts; {} unless those are two."""
    wins = [(at, win) for at, each in attempts.items() for win in each.wins or ()]
    attacks = [each for each in wins if each[1].stage == ATTACK]
    attack = min(attacks, key=lambda each: (each[1].hinted, each[1].is_long), default=None)
    fix = max((each for each in wins if each not in attacks), key=lambda each: each[1].stage, default=None)
    return dict((attack, fix)) if attack and fix and attack[0] != fix[0] else {}


def _combined(level: Level, main: Attempt, other: Attempt, parts: dict[int, NightWin]) -> Attempt:
    attack, fix = wins = tuple(parts.values())
    solved = is_fixed(level, fix)
    missing = ["your attack was longer than par"] if attack.is_long else []
    if attack.hinted:
        missing.append("you took help before you broke the protocol")
    stars = (3 - len(missing)) * solved
    tested = solved and (main._has_tested_winner or other._has_tested_winner)
    result = stars_text(stars, missing) if solved else progress_text(level, wins)
    return replace(
        main,
        verdict="ok" if solved else "unfinished",
        reason="; ".join((result, *([TESTED] if tested else []), COMBINED)),
        solved=solved,
        stars=stars,
        wins=wins,
        tested=tested,
        traits=(*main.traits, *other.traits),
    )
