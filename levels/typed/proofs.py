"""Decides what a weather earns if it is tested but not proved. A pack chooses one of three rules.

- "optional": it counts like a proved one. This is the rule outside packs, and the default from format 4.
- "required": only proved weathers count.
- "to win": a win needs proofs, but a protocol that fails earns every milder weather. Packs before format 4
  have this rule, because they were handed out when a protocol without a proof could not win.

A calm run that was cut has no proof of its own. It counts once the next weather is proved, even within bounds.
"""

from collections.abc import Sequence
from dataclasses import replace
from itertools import takewhile
from typing import Final

from engine.checker.search.verdicts import Verdict
from engine.oracle.question import Result
from levels.format.level import Level
from levels.format.page.page import ProofRule, page_of, with_page

RULE_TEXTS: Final[dict[ProofRule, str]] = {
    "required": "This homework needs proofs: a weather that is only tested earns no points, and no win.",
    "to win": "This homework needs proofs: a protocol that is only tested does not win.",
}


def with_scheme(level: Level, rule: ProofRule, has_par: bool = True) -> Level:
    """A level under the parts of a pack's marking scheme that concern pages."""
    if not level.is_page or ((page := page_of(level)).proofs, page.has_par) == (rule, has_par):
        return level
    return with_page(level, replace(page, proofs=rule, has_par=has_par))


def under_rule(rule: ProofRule, passed: int, verdict: Verdict) -> tuple[int, Verdict]:
    """Apply a pack's proof rule to a verdict and its number of passed weathers.

    If a win lacks a proof that it needs, `holds` becomes None, and `passed` stops at that weather.

    If the first two weathers lack one, it stops at the second, whose proof would also count for a calm run.
    """
    if rule != "optional" and verdict.holds and (proved := _proved(verdict.results)) < len(verdict.results):
        both_lack_one = verdict.results[:2] == ("tested", "tested")
        return 1 if both_lack_one else proved, replace(verdict, holds=None)
    return passed, verdict


def weathers_earned(rule: ProofRule, passed: int, verdict: Verdict) -> int:
    """How many of the `passed` weathers earn points."""
    needs_proof = rule == "required" or "undecided" in verdict.results
    return _proved(verdict.results) if needs_proof else passed


def _proved(results: Sequence[Result]) -> int:
    """The number of weathers before the first that lacks a proof."""
    if tuple(results[:2]) == ("tested", "proved"):
        results = ("proved", *results[1:])
    return len(list(takewhile(lambda result: result == "proved", results)))
