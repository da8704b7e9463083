"""The message-count formulas against runs and bills, and the minimum army sizes against the oracle."""

import pytest

from engine.oracle.message_counts import KING_VARIANT, min_generals, total_messages
from engine.oracle.plans.adversary import Adversary
from engine.oracle.plans.assessment import assess
from engine.oracle.plans.plan import Plan, bill, count_traffic

PLANS = {
    "oral-messages": lambda generals, rounds: Plan.of("oral-messages", generals=generals, depth=rounds),
    "signed-messages": lambda generals, rounds: Plan.of("signed-messages", generals=generals, depth=rounds),
    "phase-king": lambda generals, faults: Plan.of(
        "phase-king", generals=generals, faults=faults, variant=KING_VARIANT
    ),
}


@pytest.mark.parametrize("protocol", PLANS)
@pytest.mark.parametrize(("generals", "traitors"), [(3, 1), (5, 1), (5, 2), (6, 3), (4, 0)])
def test_the_formula_counts_what_a_run_sends(protocol: str, generals: int, traitors: int) -> None:
    plan = PLANS[protocol](generals, traitors)
    assert total_messages(protocol, generals, traitors) == bill(plan)["values"] == count_traffic(plan)[0]


@pytest.mark.parametrize("protocol", ["oral-messages", "phase-king"])
def test_the_minimum_army_holds_and_one_general_fewer_does_not(protocol: str) -> None:
    least = min_generals(protocol, 1)
    assert assess(PLANS[protocol](least, 1), Adversary(traitors=1)).verdict == "holds"
    assert assess(PLANS[protocol](least - 1, 1), Adversary(traitors=1)).verdict == "broken"


def test_signed_messages_need_only_two_loyal_lieutenants() -> None:
    assert (
        assess(PLANS["signed-messages"](min_generals("signed-messages", 2), 2), Adversary(traitors=2)).verdict
        == "holds"
    )
