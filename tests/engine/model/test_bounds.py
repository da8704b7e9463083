"""The theorems about oral messages: exhaustive where possible, otherwise random; and their tight bounds."""

from itertools import product

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.orders import ATTACK, RETREAT
from engine.model.properties import find_property
from engine.model.run import Run
from tests.engine import reference
from tests.engine.worlds import om, runs, say
from tests.soak import scaled


def broken(run: Run) -> set[str]:
    """The conditions (IC1, IC2) that a run violates."""
    model = run.model
    return {
        name for name in ("agreement", "validity") if not find_property(model, name).judge(model, run.now).holds
    }


def behaviours(n: int, m: int, traitors: tuple[int, ...], orders: tuple[str, ...]) -> list[set[str]]:
    return [broken(run) for order in orders for run in runs(om(n, m, order, traitors))]


class TestEveryBehaviour:
    """Attack, retreat and silence for every message, through `choice` and `apply`."""

    def test_three_generals_and_a_traitor_commander(self) -> None:
        """Fact 5: 9 runs, all with agreement."""
        found = behaviours(3, 1, (0,), (ATTACK,))
        assert found == [set()] * 9

    @pytest.mark.parametrize("traitor", [1, 2])
    def test_three_generals_and_a_traitor_lieutenant(self, traitor: int) -> None:
        """6 runs. If the order is ATTACK, RETREAT and silence break validity. Nothing breaks agreement."""
        found = behaviours(3, 1, (traitor,), (ATTACK, RETREAT))
        assert len(found) == 6
        assert sum("validity" in each for each in found) == 2
        assert not any("agreement" in each for each in found)

    def test_four_generals_and_a_traitor_commander(self) -> None:
        found = behaviours(4, 1, (0,), (ATTACK,))
        assert found == [set()] * 27

    @pytest.mark.parametrize("traitor", [1, 2, 3])
    def test_four_generals_and_a_traitor_lieutenant(self, traitor: int) -> None:
        found = behaviours(4, 1, (traitor,), (ATTACK, RETREAT))
        assert found == [set()] * 18

    def test_an_extra_round_can_hurt(self) -> None:
        """OM(2) with n=4 and one traitor fails although n > 3t: OM(m) needs n > 2t + m."""
        assert any("validity" in each for each in behaviours(4, 2, (3,), (ATTACK,)))

    @pytest.mark.parametrize("n", [5, 6, 7])
    def test_one_traitor_in_larger_armies(self, n: int) -> None:
        """A lieutenant's messages to the n-2 others: 3^(n-2) runs for each order."""
        found = behaviours(n, 1, (n - 1,), (ATTACK, RETREAT))
        assert found == [set()] * (2 * 3 ** (n - 2))


class TestAMillionAtOnce:
    """The recursion of the paper on numbers in which every bit is a behaviour.

    Silence has the effect of RETREAT, so two values for each message cover all three (fact 2). Messages from
    traitor to traitor are left out, since no loyal general hears them.
    """

    def test_fact_4_six_generals_and_a_traitor_commander_keep_agreement(self) -> None:
        """OM(2), traitors 0 and L5: all 2^20 behaviours."""
        ones, at = reference.all_behaviours(6, 2, (0, 5), ATTACK)
        assert ones.bit_count() == 2**20
        assert not any(at[1] ^ at[i] for i in (2, 3, 4))

    @pytest.mark.soak
    def test_7_six_generals_and_two_traitor_lieutenants_lose_validity(self) -> None:
        """OM(2), traitors L4 and L5, order ATTACK: 8,459,025 of 2^24 behaviours; with order RETREAT none."""
        ones, at = reference.all_behaviours(6, 2, (4, 5), ATTACK)
        assert ones.bit_count() == 2**24
        lost = ones & ~(at[1] & at[2] & at[3])
        assert lost.bit_count() == 8_459_025
        assert abs(lost.bit_count() / 2**24 - 10_078 / 20_000) < 0.01
        # A tie gives RETREAT. So with that order, n = 2t + m is enough.
        _, at = reference.all_behaviours(6, 2, (4, 5), RETREAT)
        assert not at[1] | at[2] | at[3]

    def test_7_two_traitors_against_om_1(self) -> None:
        """n=7, m=1, traitors 0 and L6: exactly 300 of 1,024 behaviours break agreement."""
        _, at = reference.all_behaviours(7, 1, (0, 6), ATTACK)
        assert sum((at[1] ^ at[i]).bit_count() > 0 for i in (2, 3, 4, 5)) == 4
        differing = (at[1] ^ at[2]) | (at[1] ^ at[3]) | (at[1] ^ at[4]) | (at[1] ^ at[5])
        assert differing.bit_count() == 300

    def test_8_seven_generals_and_two_traitors_keep_agreement(self) -> None:
        """OM(2), traitors 0 and L6: all 2^30 behaviours.

        L6's 20 messages about loyal relays are varied in the bits; each relay's instance of OM(1) is solved
        once for either order that it may relay. The commander's 5 messages, and L6's 5 messages about them, are
        varied one by one (2^10 combinations). Then step (3) of OM(2) follows.
        """
        n, traitors, loyal = 7, (0, 6), (1, 2, 3, 4, 5)
        inner = [slot for slot in reference.slots(n, 2, traitors) if len(slot[0]) == 3 and slot[1] in loyal]
        inner = [(path, to) for path, to in inner if path[1] in loyal]
        assert len(inner) == 20
        ones = (1 << (1 << 20)) - 1
        words = {slot: reference.column(place, 20) for place, slot in enumerate(inner)}
        instance = {
            (j, order): reference.bitwise(range(1, 7), j, 1, order, words, (0,))
            for j in loyal
            for order in (0, ones)
        }
        checked = 0
        for orders in product((0, ones), repeat=5):
            told = dict(zip(loyal, orders, strict=True))
            # The lies change only one of a lieutenant's votes, so each majority is computed once.
            majorities = {
                (i, bool(vote)): reference.bit_vote(
                    [told[i], vote, *(instance[j, told[j]][i] for j in loyal if j != i)]
                )
                for i in loyal
                for vote in (0, ones)
            }
            for lies in product((0, 1), repeat=5):
                relay = dict(zip((((0, 6), i) for i in loyal), lies, strict=True))
                instance[6, 0] = reference.bitwise(range(1, 7), 6, 1, 0, relay, (0,))
                uses = [majorities[i, bool(instance[6, 0][i])] for i in loyal]
                assert all(use == uses[0] for use in uses)
                checked += ones.bit_length()
        assert checked == 2**30

    @pytest.mark.soak
    @settings(max_examples=scaled(40), deadline=None)
    @given(st.sampled_from([(6, 2, (0, 5)), (6, 2, (4, 5)), (7, 1, (0, 6))]), st.data())
    def test_each_bit_matches_a_run_of_the_engine(self, case: tuple, data: st.DataObject) -> None:
        n, m, traitors = case
        told = [(path, to) for path, to in reference.slots(n, m, traitors) if to not in traitors]
        bit = data.draw(st.integers(0, 2 ** len(told) - 1))
        words = {slot: (ATTACK if bit >> place & 1 else RETREAT) for place, slot in enumerate(told)}
        run = say(om(n, m, ATTACK, traitors), words)
        _, at = _columns(case)
        for i in range(1, n):
            if i not in traitors:
                assert run.now.decisions[i] == (ATTACK if at[i] >> bit & 1 else RETREAT)


_KNOWN: dict = {}


def _columns(case: tuple) -> tuple[int, dict[int, int]]:
    if case not in _KNOWN:
        n, m, traitors = case
        _KNOWN[case] = reference.all_behaviours(n, m, traitors, ATTACK)
    return _KNOWN[case]


SEED = st.integers(0, 10**6)
ORDER = st.sampled_from([ATTACK, RETREAT])


class TestTheoremsOnRandomTraitors:
    @settings(max_examples=scaled(80), deadline=None)
    @given(st.sampled_from([(4, 1), (5, 1), (6, 1), (7, 1), (7, 2), (8, 2)]), st.data(), SEED, ORDER)
    def test_theorem_1(self, size: tuple[int, int], data: st.DataObject, seed: int, order: str) -> None:
        """n > 3m with at most m traitors: both conditions hold."""
        n, m = size
        traitors = tuple(sorted(data.draw(st.sets(st.integers(0, n - 1), max_size=m))))
        run = say(om(n, m, order, traitors), reference.random_words(n, m, traitors, seed))
        assert broken(run) == set()

    @pytest.mark.soak
    @settings(max_examples=scaled(10), deadline=None)
    @given(st.sets(st.integers(0, 9), min_size=3, max_size=3), SEED, ORDER)
    def test_theorem_1_for_ten(self, where: set[int], seed: int, order: str) -> None:
        traitors = tuple(sorted(where))
        run = say(om(10, 3, order, traitors), reference.random_words(10, 3, traitors, seed))
        assert broken(run) == set()

    @settings(max_examples=scaled(60), deadline=None)
    @given(st.sampled_from([(6, 1, 2), (7, 2, 2), (8, 3, 2), (8, 1, 3), (5, 2, 1)]), st.data(), SEED, ORDER)
    def test_lemma_1(self, size: tuple[int, int, int], data: st.DataObject, seed: int, order: str) -> None:
        """n > 2t + m with a loyal commander: validity holds, even if t > m."""
        n, m, t = size
        traitors = tuple(sorted(data.draw(st.sets(st.integers(1, n - 1), max_size=t))))
        run = say(om(n, m, order, traitors), reference.random_words(n, m, traitors, seed))
        assert "validity" not in broken(run)

    @pytest.mark.parametrize(("n", "m"), [(3, 1), (6, 2)])
    def test_the_bound_is_tight(self, n: int, m: int) -> None:
        """n = 3m: m lieutenants who always say RETREAT."""
        traitors = tuple(range(n - m, n))
        words = dict.fromkeys(reference.slots(n, m, traitors), RETREAT)
        assert "validity" in broken(say(om(n, m, ATTACK, traitors), words))

    def test_nine_generals_and_three_traitors(self) -> None:
        """n = 3m for m = 3, with the recursion and with the engine."""
        traitors = (6, 7, 8)
        words = dict.fromkeys(reference.slots(9, 3, traitors), RETREAT)
        run = say(om(9, 3, ATTACK, traitors), words)
        assert "validity" in broken(run)
        assert run.now.decisions[1] == reference.recursive(9, 3, ATTACK, words, [RETREAT] * 9)[1]
