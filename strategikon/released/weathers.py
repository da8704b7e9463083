"""The verdicts of 40c156d8 on a typed protocol, in which only a proof wins. Its limits have no effect now."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from engine.checker._earlier.enemy.first_attacker import LONG_RUNS as LONG_RUNS
from engine.checker._earlier.enemy.first_attacker import QUICK_RUNS as QUICK_RUNS
from engine.checker._earlier.enemy.first_attacker import SHORT_RUNS as SHORT_RUNS
from engine.checker.search.driver import Options, check
from engine.checker.search.fault_models import is_calm
from engine.checker.search.verdicts import Verdict
from engine.checker.setup import Orders, Setup
from engine.oracle.question import SearchLimits

Weather = Sequence[Setup]

SHORTENING: Final = 1_500
"""The limit in states on the search for a shorter failure: with the same input, and again with the others."""
OUT_OF_REACH: Final = 15
"""That search cannot get as far as a failure of this many steps, so it gets less for such."""
COLLECTED: Final = 5_000
"""After a search of this many states, its memory is freed before the next begins."""
ROUGH_RUNS: Final = 25
ROUGH_STATES: Final = 600
"""The number of short runs that `judge_roughly` tries, and its limit in states on each search."""


def judge(weathers: Sequence[Weather], orders: Orders, limits: SearchLimits) -> tuple[int, Verdict]:
    """The number of weathers before the first that does not hold, and the verdict on that one, or on all."""
    return _proofs_only(weathers, *check(weathers, orders, limits, Options(needs_proof=True, enemy="python")))


def judge_roughly(
    weathers: Sequence[Weather], orders: Orders, limits: SearchLimits
) -> tuple[int, Verdict] | None:
    """What `judge` returns, but with any failing run in place of a short one."""
    return _proofs_only(
        weathers, *check(weathers, orders, limits, Options(needs_proof=True, enemy="python", shortens=False))
    )


def _proofs_only(weathers: Sequence[Weather], passed: int, verdict: Verdict) -> tuple[int, Verdict]:
    first = int(len(weathers) > 1 and is_calm(weathers[0][0]))  # A calm run that was cut used to hold.
    if verdict.holds and "tested" in verdict.results[first:]:
        return verdict.results.index("tested", first), replace(verdict, holds=None)
    return passed, verdict
