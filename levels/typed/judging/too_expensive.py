"""Withholds a tested win from code so expensive that it was hardly tested. Padding could hide any bug."""

from collections.abc import Sequence
from typing import Final

from engine.checker.search.fault_models import is_calm
from engine.checker.search.verdicts import Verdict
from engine.language.parse.syntax import CodeError
from engine.simulator.attacker import Weather
from engine.simulator.schedule import steps_of_a_tested_win

MIN_SHARE: Final = 0.004
"""The part of the planned steps that a tested win must have had."""


def require_enough_steps(verdict: Verdict, weathers: Sequence[Weather]) -> None:
    """Raise `CodeError` if a win rests on too few simulated steps."""
    if not verdict.holds:
        return
    results = zip(verdict.results, weathers, strict=False)
    is_tested = any(result == "tested" and not is_calm(weather[0]) for result, weather in results)
    if is_tested and 0 < verdict.simulated < (needed := int(MIN_SHARE * steps_of_a_tested_win(weathers, 1))):
        raise CodeError(
            f"this code is too expensive to test: it used up the budget in {verdict.simulated:,} steps, and a "
            f"win needs {needed:,}. Shorten its longest loops"
        )
