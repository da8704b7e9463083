"""Plan assessment: theorems and symmetry reduction against brute force, limits, caching and wording."""

from collections.abc import Iterable
from fractions import Fraction
from itertools import combinations, product
from math import comb

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.faults import Faults
from engine.model.network_faults import NetworkFaults
from engine.model.orders import ATTACK, ORDERS, RETREAT
from engine.oracle.plans import assessment
from engine.oracle.plans.adversary import (
    Adversary,
    class_size,
    inputs,
    link_failures,
    placements,
    symmetry_keys,
)
from engine.oracle.plans.assessment import Assessment, assess, attack_hint, cheapest
from engine.oracle.plans.plan import WORDS, Plan, Price, roads_of
from engine.oracle.question import SearchLimits
from engine.oracle.two_generals.odds import exact_odds
from tests.engine.oracle.drawings import QUARTER, THOUSANDTH, om, replays, sm, staffs, walked
from tests.soak import scaled, soak

# Signed messages: the theorem, and one lie beyond it.


@pytest.mark.parametrize(("n", "m", "t"), [(4, 0, 1), (4, 1, 2), (10, 2, 3), (10, 3, 4), soak(13, 4, 5)])
def test_one_lie_breaks_signatures_when_traitors_exceed_rounds(n: int, m: int, t: int) -> None:
    found = assess(sm(n, m), Adversary(traitors=t))
    assert found.verdict == "broken"
    assert found.attack is not None
    assert (found.attack.cost, found.attack.least, len(found.attack.seats)) == (1, True, m + 1)
    replays(found.attack)
    assert assess(sm(n, m), Adversary(traitors=m)).verdict == "holds"


@pytest.mark.parametrize("n", [4, 5, soak(7)])
def test_a_signed_retreat_order_is_harder_to_break(n: int) -> None:
    """1 lie, then n-1, then n: the victim must not hear RETREAT at all."""
    for m, lies in ((0, 1), (1, n - 1), (2, n)):
        if m + 1 <= n - 2:
            found = assess(sm(n, m), Adversary(traitors=m + 1, orders=(RETREAT,)))
            assert found.attack is not None
            assert (found.attack.cost, found.attack.least) == (lies, True)
            replays(found.attack)


# Cross-checks.


@pytest.mark.parametrize(
    "default",
    [
        *ORDERS,
        (RETREAT, ATTACK, RETREAT, RETREAT),
        (ATTACK, RETREAT, ATTACK, ATTACK),
        (RETREAT, RETREAT, ATTACK, ATTACK),
    ],
)
@pytest.mark.parametrize(("n", "m"), [(3, 0), (3, 1), (4, 0), (4, 1), soak(4, 2)])
def test_oral_messages_match_brute_force_over_all_placements(
    n: int, m: int, default: str | tuple[str, ...]
) -> None:
    default = default if isinstance(default, str) else default[:n]
    plan = om(n, m, default=default)
    costs = []
    for seats in [(), *((p,) for p in range(n))]:
        costs += [walked(plan, seats, order) for order in ORDERS]
    least = min((cost for cost in costs if cost is not None), default=None)
    found = assess(plan, Adversary(traitors=1))
    assert found.verdict == ("holds" if least is None else "broken")
    assert (found.attack.cost if found.attack else None) == least
    if found.attack:
        replays(found.attack)


@settings(max_examples=scaled(25), deadline=None, derandomize=True)
@given(st.data())
def test_any_message_plan_matches_brute_force(data: st.DataObject) -> None:
    messages: list[tuple[int, int]] = []
    for number in range(1, data.draw(st.integers(0, 4)) + 1):
        sender = data.draw(st.integers(0, 1))
        before = [0, *(j for j in range(1, number) if messages[j - 1][0] != sender)]
        messages.append((sender, data.draw(st.sampled_from(before))))
    marches = data.draw(st.tuples(st.integers(0, 3), st.integers(0, 3)))
    plan = Plan.of("messenger-plan", messages=messages, marches=marches)
    captures = data.draw(st.integers(0, 3))
    costs = [walked(plan, (), order, captures) for order in ORDERS]
    least = min((cost for cost in costs if cost is not None), default=None)
    found = assess(plan, Adversary(captures=captures))
    assert (found.attack.cost if found.attack else None) == least
    assert found.verdict == ("holds" if least is None else "broken")


def test_placements_are_enumerated_up_to_symmetry() -> None:
    assert list(placements(om(5, 1), Adversary(traitors=2))) == [(), (0,), (1,), (0, 1), (1, 2)]
    assert list(placements(om(5, 1), Adversary(traitors=2, drawn=True))) == [(0, 1), (1, 2)]
    assert list(placements(om(5, 1), Adversary(seats=(3, 2)))) == [(2, 3)]
    assert list(placements(sm(3, 1), Adversary(traitors=1))) == [(), (0,), (1,), (2,)]
    assert len(set(symmetry_keys(om(4, 1, roads=NetworkFaults(capacity=3))))) == 4
    plans = [om(7, 1), staffs(ATTACK, RETREAT), Plan.of("phase-king", generals=7, faults=2), sm(5, 1)]
    for plan, count in product(plans, (1, 2, 3)):
        ways = [class_size(plan, seats) for seats in placements(plan, Adversary(traitors=count, drawn=True))]
        assert sum(ways) == comb(plan.machine.processes, count)


def test_inputs_are_enumerated_up_to_symmetry() -> None:
    flood = Plan.of("flood-set", generals=3, faults=1)
    assert list(inputs(flood, Adversary())) == [
        (ATTACK, ATTACK, ATTACK), (ATTACK, ATTACK, RETREAT),
        (ATTACK, RETREAT, RETREAT), (RETREAT, RETREAT, RETREAT),
    ]  # fmt: skip
    assert len(list(inputs(flood, Adversary(), (1,)))) == 6
    assert len(list(inputs(flood, Adversary(falls=1)))) == 8
    assert list(inputs(om(3, 1), Adversary(orders=(RETREAT,)))) == [(RETREAT, None, None)]
    assert list(inputs(Plan.of("remote-call", style="no-retry"), Adversary())) == [(None, None)]


def test_random_seating_counts_every_placement() -> None:
    plan = om(6, 2)
    broken = 0
    for seats in combinations(range(6), 2):
        broken += assess(plan, Adversary(seats=seats)).verdict == "broken"
    found = assess(plan, Adversary(traitors=2, drawn=True))
    assert found.risk is not None
    assert found.risk.disaster == Fraction(broken, 15) == Fraction(2, 3)


def test_link_failures_are_enumerated_by_link_and_round() -> None:
    plan = sm(3, 1, edges=((1, 0), (1, 2)))
    assert roads_of(plan) == ((0, 1), (1, 2))
    assert [len(cuts) for cuts in link_failures(plan, Adversary(falls=2))] == [0] + [1] * 4 + [2] * 4
    assert roads_of(om(3, 1)) == ((0, 1), (0, 2), (1, 2))
    assert roads_of(om(3, 1, roads=NetworkFaults(edges=((2, 1),)))) == ((1, 2),)


def test_a_random_key_makes_the_risk_small() -> None:
    """Information levels: the exact odds match an enumeration of all keys and losses."""
    plan = Plan.of("information-levels", rounds=2)
    found = assess(plan, Adversary(loss=QUARTER, risk=Fraction(1, 2)))
    assert found.risk is not None
    odds = found.risk.odds
    assert odds is not None
    chances = exact_odds(plan.model((ATTACK, ATTACK), Faults(captures=None)), QUARTER)
    assert odds.alone == sum(chance for (a, b), chance in chances.items() if a != b)
    assert found.verdict == "holds"
    # An adversary that sees the key can split them. Nothing is random then, so no risk is assessed.
    assert assess(plan, Adversary(captures=2), SearchLimits(4)).verdict == "unknown"


# Limits, caching and wording.


def king(generals: int, faults: int) -> Plan:
    return Plan.of("phase-king", generals=generals, faults=faults)


def test_only_complete_assessments_are_cached() -> None:
    plan, enemy = king(3, 1), Adversary(traitors=1)
    assessment._CACHE.clear()
    short = assess(plan, enemy, SearchLimits(3))
    assert short.verdict == "unknown"
    assert short.because.text == f"The search was stopped by its state limit after {short.states} cases."
    known = assess(plan, enemy)
    assert known.verdict == "broken"
    assert assess(plan, enemy, SearchLimits(1)) is known


def test_the_ledger_says_whether_an_unknown_result_matters() -> None:
    """Four generals are safe by a theorem; three need a search, which does not finish."""
    assessment._CACHE.clear()
    enemy = Adversary(traitors=1)
    plans = [king(3, 1), king(4, 1)]
    found = cheapest(plans, enemy, WORDS, SearchLimits(3))
    assert found.best is not None
    assert found.best.assessment.plan == plans[1]
    assert not found.certain
    assert cheapest(plans, enemy, Price.of(faults=1), SearchLimits(3)).certain
    assert not cheapest(plans[:1], enemy, WORDS, SearchLimits(3)).certain
    assert cheapest(plans, enemy, WORDS).certain


def test_progress_spans_all_cases_and_the_caller_can_stop() -> None:
    assessment._CACHE.clear()
    told: list[int] = []
    found = assess(king(3, 1), Adversary(traitors=1), SearchLimits(on_progress=told.append))
    assert told == sorted(told)
    assert found.states - 16 < told[-1] <= found.states
    assessment._CACHE.clear()
    stopped = assess(king(3, 1), Adversary(traitors=1), SearchLimits(stop=lambda: True))
    assert stopped.verdict == "unknown"


def test_the_cache_is_bounded(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(assessment, "MAX_CACHED_RESULTS", 2)
    assessment._CACHE.clear()
    for n in (4, 5, 6):
        assess(om(n, 1), Adversary(traitors=1))
    assert len(assessment._CACHE) == 1


def texts(plans: Iterable[tuple[Plan, Adversary]]) -> list[str]:
    return [assess(plan, enemy).because.text for plan, enemy in plans]


def test_the_text_of_an_assessment() -> None:
    assert texts(
        [
            (om(7, 2), Adversary(traitors=2)),
            (sm(4, 1), Adversary(traitors=1)),
            (Plan.of("phase-king", generals=4, faults=1), Adversary(traitors=1)),
            (Plan.of("phase-king", generals=5, faults=1, variant=2), Adversary(traitors=1)),
            (Plan.of("flooding-messengers", copies=2), Adversary(captures=1)),
            (Plan.of("flooding-messengers", copies=2), Adversary(captures=2)),
            (Plan.of("acknowledgements", depth=1), Adversary(captures=1)),
            (Plan.of("flooding-messengers", copies=5), Adversary(loss=QUARTER, risk=THOUSANDTH)),
            (om(7, 1), Adversary(traitors=2, drawn=True)),
            (sm(4, 0), Adversary(seats=(0,))),
        ]
    ) == [
        "Nothing breaks it: this is proved for this number of traitors.",
        "Nothing breaks it: among 2 seals one is loyal, or the commander is (LSP 1982, Theorem 2).",
        "Nothing breaks it: 4 generals are more than 3 times 1 traitor (Berman, Garay, Perry 1989).",
        "Nothing breaks it: 5 generals are more than 4 times 1 traitor (Berman, Garay 1989).",
        "Nothing breaks it: every possible case was checked.",
        "2 captures break it: Belisarius marches, Narses stays.",
        "1 capture breaks it: Belisarius marches, Narses stays.",
        "The chance of a disaster is 0.09766 %, and the chance that both march is 99.9 %"
        " (exact, over all possible losses).",
        "6 of the 21 ways to place the traitors let them defeat the plan.",
        "C breaks it with 1 lie (sending RETREAT to L1): L2 attacks, L1 retreats.",
    ]


def test_the_hint_is_the_failing_proof_step() -> None:
    """Six generals and depth three: in the last vote, two traitors outvote one loyal general."""
    found = assess(om(6, 3), Adversary(traitors=2))
    assert attack_hint(found) == (
        "A loyal lieutenant says ATTACK. Each loyal tent counts 4 votes on it: 2 honest, which the"
        " traitors cannot change, and 2 theirs; a tie, which counts as RETREAT: lies can win."
    )
    turned = assess(om(6, 3, default="attack"), Adversary(traitors=2, orders=(RETREAT,)))
    assert turned.attack is not None
    assert attack_hint(turned) == (attack_hint(found) or "").replace("RETREAT", "-").replace(
        "ATTACK", "RETREAT"
    ).replace("-", "ATTACK")
    assert attack_hint(assess(om(7, 2), Adversary(traitors=2))) is None
    staff = assess(staffs(ATTACK, RETREAT), Adversary(traitors=2))
    assert attack_hint(staff) == "All loyal tents count the same 6 votes, but they count a tie differently."
    assert attack_hint(assess(sm(4, 0), Adversary(traitors=1))) is None


def test_an_unknown_condition_is_refused() -> None:
    with pytest.raises(KeyError):
        assess(om(4, 1), Adversary(traitors=1, conditions=("glory",)))
    found: Assessment = assess(om(4, 1), Adversary(traitors=1, conditions=("consistency",)))
    assert found.verdict == "holds"


def test_unfinished_tables_claim_nothing() -> None:
    """With two different defaults the lemmas do not apply, and more than two tables are needed."""
    assessment._CACHE.clear()
    found = assess(staffs(ATTACK, RETREAT), Adversary(traitors=2), SearchLimits(2))
    assert found.verdict == "unknown"
    assert assess(staffs(ATTACK, RETREAT), Adversary(traitors=2)).verdict == "broken"


def test_random_loss_cannot_be_combined_with_attacks() -> None:
    with pytest.raises(ValueError, match="random message loss"):
        Adversary(loss=QUARTER, captures=1)
    with pytest.raises(ValueError, match="random message loss"):
        Adversary(loss=QUARTER, seats=(1,))
    found = assess(om(4, 1), Adversary(loss=QUARTER))
    assert (found.verdict, found.because.text) == ("unknown", "The odds of this plan are not known.")
    many = assess(Plan.of("information-levels", rounds=7), Adversary(loss=QUARTER))
    assert many.verdict == "unknown"


def test_a_nonexistent_seat_is_refused() -> None:
    with pytest.raises(ValueError, match="numbered from 0 to 3"):
        assess(om(4, 1), Adversary(seats=(4,)))
