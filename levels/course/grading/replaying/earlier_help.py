"""Counts help across a student's attempts at a level, in packs of format 2 or later.

The game carries help over by itself, but only among the attempts in one data folder.
"""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime

from levels.course.grading.graded import Attempt
from levels.course.grading.replaying.attempt_result import stars_text
from levels.game.stars import HELPED_BEFORE


def after_earlier_help(attempt: Attempt, others: Iterable[Attempt]) -> Attempt:
    """The attempt with the cost of the help in those that ended before it began."""
    if not (attempt.unaided or attempt.wins) or not attempt.began:
        return attempt
    # A hint at a level that had to be corrected does not count against the corrected one.
    others = (each for each in others if each.version == attempt.version)
    helped = (
        each for each in others if each.level == attempt.level and each.counts and each.help and each.began
    )
    earlier = [each for each in helped if _began(each) + (each.seconds or 0) < _began(attempt)]
    # Where parts are marked, only a hint that gave a move has a cost. Those for a fix are free.
    earlier = [each for each in earlier if each.wins is None or each.hinted]
    if attempt.wins:
        hinted = {stage for each in earlier for stage in each.hinted}
        wins = tuple(win._replace(hinted=win.hinted or win.stage in hinted) for win in attempt.wins)
        attempt = replace(attempt, wins=wins)
    if not earlier or not attempt.unaided:
        return attempt
    stars = tuple(each - (stage < attempt.unaided) for stage, each in enumerate(attempt.stage_stars))
    attempt = replace(attempt, stage_stars=stars, unaided=0)
    if not attempt.solved or stars[-1] == attempt.stars:
        return attempt
    reason = stars_text(stars[-1], (HELPED_BEFORE, *attempt.remarks))
    return replace(attempt, stars=stars[-1], reason=reason if attempt.verdict == "ok" else attempt.reason)


def _began(attempt: Attempt) -> float:
    return datetime.fromisoformat(attempt.began).timestamp()
