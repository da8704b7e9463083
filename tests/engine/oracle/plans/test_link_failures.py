"""Skipping equivalent link failures gives the same assessment as trying all of them."""

from itertools import combinations

import pytest

from engine.oracle.plans import assessment
from engine.oracle.plans.adversary import Adversary, link_failures
from engine.oracle.plans.plan import Plan
from engine.oracle.question import DEFAULT_LIMITS

LINE = ((0, 1), (1, 2), (2, 3))
SHORTCUTS = ((0, 2), (0, 3), (1, 3))


@pytest.mark.soak
def test_skipped_failures_change_no_verdict_or_attack(monkeypatch: pytest.MonkeyPatch) -> None:
    enemy = Adversary(falls=1)
    plans = [
        Plan.of("signed-messages", generals=4, depth=depth, edges=LINE + added)
        for depth in (1, 2)
        for count in range(4)
        for added in combinations(SHORTCUTS, count)
    ]

    def results() -> list[tuple]:
        found = (assessment._assess(plan, enemy, DEFAULT_LIMITS) for plan in plans)
        return [(each.verdict, each.because, each.attack) for each in found]

    reduced = results()
    assert {verdict for verdict, *_ in reduced} == {"holds", "broken"}
    assert set(assessment._distinct_cuts(plans[-1], enemy, ())) < set(link_failures(plans[-1], enemy))
    monkeypatch.setattr(assessment, "_distinct_cuts", lambda plan, enemy, seats: link_failures(plan, enemy))
    assert results() == reduced
