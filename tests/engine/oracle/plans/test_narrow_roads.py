"""Links with limited capacity: the shortcuts agree with runs and with a search over all lies."""

from collections import Counter

import pytest

from engine.model.faults import Faults
from engine.model.network_faults import NetworkFaults
from engine.model.orders import ATTACK
from engine.model.properties import find_property
from engine.model.run import Run
from engine.oracle.plans.adversary import Adversary, AdversaryCase, inputs, placements
from engine.oracle.plans.assessment import assess
from engine.oracle.plans.attacks import SearchBudget, attack
from engine.oracle.plans.narrow_roads import max_link_load
from engine.oracle.plans.plan import Plan, inputs_for
from engine.oracle.question import DEFAULT_LIMITS
from tests.soak import soak


def oral(generals: int, depth: int, capacity: int | None = None) -> Plan:
    return Plan.of("oral-messages", NetworkFaults(capacity=capacity), generals=generals, depth=depth)


def searched(plan: Plan, enemy: Adversary) -> tuple[str, int | None]:
    """The verdict of the search over all lies, and the fewest lies that break the plan."""
    costs = []
    for seats in placements(plan, enemy):
        for woken in inputs(plan, enemy, seats):
            found = attack(plan, enemy, AdversaryCase(seats, woken), SearchBudget(DEFAULT_LIMITS))
            assert found.verdict != "unknown"
            if found.attack is not None:
                costs.append(found.attack.cost)
    return ("broken", min(costs)) if costs else ("holds", None)


@pytest.mark.parametrize(
    ("generals", "depth"), [(2, 0), (3, 1), (4, 1), (4, 2), (5, 2), (5, 3), (6, 3), (7, 2), (10, 3)]
)
def test_the_busiest_link_matches_an_honest_run(generals: int, depth: int) -> None:
    plan = oral(generals, depth)
    run = Run(plan.model(inputs_for(plan, ATTACK), Faults())).finish_honestly()
    loads = Counter((entry.round, entry.process, entry.peer) for entry in run.journal if entry.kind == "sent")
    assert max_link_load(plan.machine) == max(loads.values())


@pytest.mark.parametrize(("generals", "depth", "capacity"), [(3, 1, 1), (4, 1, 1), (4, 2, 1), soak(5, 1, 3)])
def test_a_link_that_is_never_full_is_perfect(generals: int, depth: int, capacity: int) -> None:
    plan, enemy = oral(generals, depth, capacity), Adversary(traitors=1)
    found = assess(plan, enemy)
    cost = found.attack.cost if found.attack else None
    assert (found.verdict, cost) == searched(plan, enemy)
    assert found.plan == plan
    assert found.costs["capacity"] == capacity


@pytest.mark.parametrize("traitors", [0, pytest.param(1, marks=pytest.mark.soak)])
def test_with_full_links_the_verdict_matches_the_search(traitors: int) -> None:
    plan, enemy = oral(5, 2, 1), Adversary(traitors=traitors)
    found = assess(plan, enemy)
    assert found.verdict == searched(plan, enemy)[0]
    if found.attack is not None:
        run = found.attack.run
        assert not find_property(run.model, found.attack.condition).judge(run.model, run.now).holds


def test_losing_five_of_six_relays_breaks_it_without_a_traitor() -> None:
    found = assess(oral(10, 3, 7), Adversary(traitors=3))
    assert found.attack is not None
    assert found.attack.cost == 0
    assert sum(entry.kind == "lost" for entry in found.attack.run.journal) == 2520
    assert found.because.text == (
        "In the last round each road loses 35 of 42 letters: "
        "L1 to L9 retreat though the loyal commander said ATTACK."
    )
