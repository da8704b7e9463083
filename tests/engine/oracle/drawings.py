"""Helpers for the plan tests: building plans, replaying attacks, reading ledgers, brute-force search."""

from fractions import Fraction
from typing import Any

from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.orders import RETREAT
from engine.model.properties import find_property
from engine.model.run import Run
from engine.oracle.explore import explore
from engine.oracle.plans.assessment import PlanComparison
from engine.oracle.plans.attacks import Attack
from engine.oracle.plans.plan import Plan

QUARTER = Fraction(1, 4)
THOUSANDTH = Fraction(1, 1000)


def om(n: int, m: int, **rest: Any) -> Plan:
    return Plan.of("oral-messages", generals=n, depth=m, **rest)


def sm(n: int, m: int, **rest: Any) -> Plan:
    return Plan.of("signed-messages", generals=n, depth=m, **rest)


def replays(found: Attack) -> None:
    """Check that the attack is a finished run with the reported violation and cost."""
    run = found.run
    assert run.over
    again: Run[Configuration] = Run(run.model, run.picks)
    # A run's model is typed as any transition system; this one is a protocol's.
    verdict = find_property(again.model, found.condition).judge(again.model, again.now)
    assert verdict.stated
    assert not verdict.holds
    assert found.why == verdict.why
    deeds = sum(cost for measure, cost in again.spent().items() if measure not in ("steps", "crashes"))
    crashes = sum(entry.kind == "crashed" for entry in again.journal)
    assert deeds + crashes + len(found.cuts) == found.cost
    assert again.now.traitors == found.seats


def verdicts(found: PlanComparison) -> list[tuple[Any, str, int | None]]:
    """Each entry's price, verdict and cheapest attack cost. Every attack is replayed."""
    rows: list[tuple[Any, str, int | None]] = []
    for entry in found.entries:
        attack = entry.assessment.attack
        if attack is not None:
            replays(attack)
        rows.append((entry.price, entry.assessment.verdict, attack.cost if attack else None))
    return rows


def won(found: PlanComparison) -> dict[str, Any]:
    """The parameters of the best plan, which must be certain."""
    assert found.best is not None
    assert found.certain
    return dict(found.best.assessment.plan.parameters)


def walked(plan: Plan, seats: tuple[int, ...], order: str, captures: int = 0) -> int | None:
    """The cheapest attack by brute force, without the oracle; None if there is none."""
    inputs = (order, *(None,) * (plan.machine.processes - 1))
    model = plan.model(inputs, Faults(seats, captures=captures, roads=plan.roads))
    promises = [find_property(model, name) for name in ("agreement", "validity")]
    found = explore(Run(model), lambda now: not all(p.judge(model, now).holds for p in promises))
    assert found.verdict != "unknown"
    return found.cost


def staffs(first: str, second: str) -> Plan:
    """The army of slide 28, where L1 to L4 and L5 to L7 have separate defaults."""
    return om(8, 2, default=(RETREAT, *(first,) * 4, *(second,) * 3))
