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

from engine.checker._releases import Release
from engine.checker._simulator.attacker import EnemyKind
from engine.checker.search.verdicts import Result, Verdict
from levels.format.campaign import shipped
from levels.format.level import Level
from levels.format.page.page import Page, PageTask, ProofRule, page_of
from levels.page._judging.par import without_par

RULE_TEXTS: Final[dict[ProofRule, str]] = {
    "required": "This homework needs proofs: a weather that is only tested earns no points, and no win.",
    "to win": "This homework needs proofs: a protocol that is only tested does not win.",
}


def with_proof_rule(
    level: Level,
    rule: ProofRule,
    enemy: EnemyKind | None = None,
    releases: tuple[Release, ...] = Page.releases,
) -> Level:
    if not level.is_page:
        return level
    page = page_of(level)
    if (page.proofs, page.enemy, page.releases) == (rule, enemy, releases):
        return level
    if not releases[0].has_edge_cases and (not page.target or page.target.table.fix):
        # Edge cases and par do not count then, and an earlier release would reject a student's copy with them.
        data = {key: each for key, each in without_par(level.data).items() if key != "edge_case"}
        if page.target:  # It would also reject these texts.
            data["attack"] = {key: e for key, e in data["attack"].items() if key not in ("so_far", "prompt")}
        level = replace(level, data=data)
    return _with_page(level, replace(page, proofs=rule, enemy=enemy, releases=releases))


def with_current_playbook(level: Level) -> Level:
    """Gives a copy of a built-in page the campaign's playbook, if it has none and the same rules."""
    page, campaign = page_of(level), shipped()
    if page.file.simulation.plays or not campaign.has(level.id) or not campaign.level(level.id).is_page:
        return level
    current = page_of(campaign.level(level.id))
    if current.digest != page.digest or not current.file.simulation.plays:
        return level
    pairs = zip(page.weathers, current.weathers, strict=True)
    return _with_page(level, replace(page, weathers=tuple(replace(a, setups=b.setups) for a, b in pairs)))


def _with_page(level: Level, page: Page) -> Level:
    return replace(level, stages=(level.stages[0].model_copy(update={"task": PageTask.of(page)}),))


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
    return _proved(verdict.results) if rule == "required" else passed


def _proved(results: Sequence[Result]) -> int:
    """The number of weathers before the first that lacks a proof."""
    if tuple(results[:2]) == ("tested", "proved"):
        results = ("proved", *results[1:])
    return len(list(takewhile(lambda result: result == "proved", results)))
