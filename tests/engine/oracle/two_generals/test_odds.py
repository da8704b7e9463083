"""Two-generals odds by closed form, convolution, enumeration and seeded simulation."""

from fractions import Fraction
from math import comb
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.faults import Faults
from engine.model.orders import ATTACK, RETREAT
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.oracle.two_generals.odds import (
    LossyNetwork,
    Odds,
    binomial,
    chain,
    exact_odds,
    flood,
    plan,
    receipt,
    simulate,
)
from engine.protocols import machine
from engine.protocols.two_generals.messengers import Messengers
from tests.engine.worlds import om, two
from tests.soak import scaled

QUARTER = Fraction(1, 4)
CHANCES = [Fraction(0), Fraction(1, 10), QUARTER, Fraction(1, 2), Fraction(9, 10), Fraction(1)]


def three_ways(formula: Odds, p: Fraction, protocol: str, **parameters: Any) -> None:
    """Check that the closed form, convolution and enumeration give the same four fractions."""
    army = machine(protocol, **parameters)
    assert isinstance(army, Messengers)
    assert plan(army, p) == formula
    assert Odds.of(exact_odds(two(protocol, **parameters), p)) == formula


@pytest.mark.parametrize("p", CHANCES)
@pytest.mark.parametrize("k", range(1, 8))
def test_the_methods_agree_on_chains(k: int, p: Fraction) -> None:
    three_ways(chain(k, p), p, "acknowledgements", depth=k)
    if p < 1:
        # At any depth, a disaster given that anyone attacks is as likely as the loss of one message.
        assert chain(k, p).alone / (1 - chain(k, p).neither) == p


@pytest.mark.parametrize("p", CHANCES)
@pytest.mark.parametrize("k", [1, 2, 3, 5, 20])
def test_the_methods_agree_on_floods(k: int, p: Fraction) -> None:
    three_ways(flood(k, p), p, "flooding-messengers", copies=k)


@pytest.mark.parametrize("p", CHANCES)
@pytest.mark.parametrize(("k", "r"), [(1, 1), (1, 3), (2, 1), (3, 3), (4, 2)])
def test_the_methods_agree_on_receipts(k: int, r: int, p: Fraction) -> None:
    three_ways(receipt(k, r, p), p, "act-on-acknowledgement", copies=k, acks=r)


def test_the_published_vectors() -> None:
    """p = 1/4, as decimal fractions with as many digits as they were published."""

    def digits(odds: Odds, places: int = 4) -> tuple[float, ...]:
        return tuple(round(float(x), places) for x in (odds.both, odds.alone, odds.neither))

    assert digits(chain(1, QUARTER)) == (0.75, 0.25, 0)
    assert digits(chain(2, QUARTER)) == (0.5625, 0.1875, 0.25)
    assert digits(chain(3, QUARTER), 6) == (0.421875, 0.140625, 0.4375)
    assert digits(chain(6, QUARTER)) == (0.1780, 0.0593, 0.7627)
    assert digits(flood(3, QUARTER), 6) == (0.984375, 0.015625, 0)
    assert flood(5, QUARTER).alone == Fraction(1, 1024)
    assert digits(receipt(1, 1, QUARTER)) == (0.5625, 0.1875, 0.25)
    assert digits(receipt(3, 3, QUARTER), 6) == (0.968994, 0.015381, 0.015625)
    assert (receipt(1, 1, QUARTER).first, receipt(1, 1, QUARTER).second) == (0, Fraction(3, 16))


@pytest.mark.parametrize(("k", "copies"), [(2, 2), (3, 3), (5, 2)])
def test_several_copies_act_like_one_more_reliable_messenger(k: int, copies: int) -> None:
    """With c copies per hop, p becomes p^c. The sum is over the first message whose copies are all lost."""
    for p in CHANCES:
        assert chain(k, p, copies) == chain(k, p**copies)
    lost = QUARTER**copies
    found = [Fraction(0)] * 4
    for arrived in range(k + 1):
        chance = (1 - lost) ** arrived * (lost if arrived < k else 1)
        # Belisarius waits for the last even-numbered message, and Narses for the last odd-numbered one.
        marching = [arrived >= k // 2 * 2, arrived >= (k + 1) // 2 * 2 - 1]
        found[2 * (not marching[0]) + (not marching[1])] += chance
    assert Odds(*found) == chain(k, QUARTER, copies)


@pytest.mark.parametrize("budget", [2, 3, 4, 5])
def test_flooding_is_the_safest_use_of_messengers(budget: int) -> None:
    """P(one alone) = p^N, the minimum over all strategies, but one general bears all the risk."""
    best = flood(budget, QUARTER)
    assert best.alone == best.first == QUARTER**budget
    others = [chain(budget, QUARTER)] + [receipt(k, budget - k, QUARTER) for k in range(1, budget)]
    assert all(odds.alone > best.alone for odds in others)


Plan = tuple[list[tuple[int, int]], tuple[int, int]]


@st.composite
def plans(draw: st.DrawFn) -> Plan:
    """Any plan of up to five messages; each is sent at the start or in reply to an earlier one."""
    letters: list[tuple[int, int]] = []
    for number in range(1, draw(st.integers(1, 5)) + 1):
        sender = draw(st.integers(0, 1))
        before = [0, *(j for j in range(1, number) if letters[j - 1][0] != sender)]
        letters.append((sender, draw(st.sampled_from(before))))
    return letters, (draw(st.integers(0, 3)), draw(st.integers(0, 3)))


@settings(max_examples=scaled(60))
@given(plans(), st.sampled_from(CHANCES))
def test_the_methods_agree_on_any_plan(drawn: Plan, p: Fraction) -> None:
    messages, marches = drawn
    parameters = {"messages": messages, "marches": marches}
    army = machine("messenger-plan", **parameters)
    assert isinstance(army, Messengers)
    assert plan(army, p) == Odds.of(exact_odds(two("messenger-plan", **parameters), p))


def test_nobody_attacks_without_an_attack_order() -> None:
    assert exact_odds(two("acknowledgements", wish=RETREAT, depth=3), QUARTER) == {(RETREAT, RETREAT): 1}


def test_there_are_no_odds_if_an_adversary_chooses() -> None:
    with pytest.raises(ValueError, match="traitor:1 chooses here"):
        exact_odds(om(4, 1, traitors=(1,)), QUARTER)
    counted = Rounds(machine("flooding-messengers", copies=3), (ATTACK, None), Faults(captures=1))
    with pytest.raises(ValueError, match="not lost independently"):
        exact_odds(counted, QUARTER)


class TestSimulation:
    @pytest.mark.soak
    def test_the_true_value_lies_in_the_interval(self) -> None:
        """The confidence is 99.9 %, and the seed makes the result repeatable."""
        found = simulate(two("acknowledgements", depth=3), QUARTER, matches=1000, seed=1)
        truth = exact_odds(two("acknowledgements", depth=3), QUARTER)
        assert sum(found.counts.values()) == 1000
        assert 0.06 < found.margin < 0.07
        assert all(found.contains(decisions, chance) for decisions, chance in truth.items())
        assert found == simulate(two("acknowledgements", depth=3), QUARTER, matches=1000, seed=1)

    def test_a_different_probability_lies_outside_it(self) -> None:
        found = simulate(two("flooding-messengers", copies=1), QUARTER, matches=400, seed=2)
        low, high = found.interval((ATTACK, ATTACK))
        assert low < 0.75 < high
        assert not found.contains((ATTACK, ATTACK), Fraction(1, 2))

    def test_the_interval_follows_hoeffdings_inequality(self) -> None:
        """The four outcomes' error terms, 2 exp(-2 N margin^2) each, add up to 1 - confidence."""
        from math import exp

        found = simulate(two("flooding-messengers", copies=1), QUARTER, 50, 3, Fraction(19, 20))
        assert 4 * 2 * exp(-2 * 50 * found.margin**2) == pytest.approx(1 / 20)
        assert found.interval((RETREAT, RETREAT))[0] == 0

    def test_identical_messengers_are_captured_independently(self) -> None:
        model = two("flooding-messengers", copies=3)
        run: Run[Any] = Run(model)
        assert run.pending is not None
        raiders = LossyNetwork(QUARTER, seed=4)
        picks = [raiders.pick(run, run.pending) for _ in range(2000)]
        for taken in range(4):
            expected = comb(3, taken) * 0.25**taken * 0.75 ** (3 - taken)
            assert abs(picks.count(taken) / 2000 - expected) < 0.05
            assert binomial(3, taken, QUARTER) == Fraction(expected)
        assert LossyNetwork(Fraction(0), 1).pick(run, run.pending) == 0
        assert LossyNetwork(Fraction(1), 1).pick(run, run.pending) == 3
