"""The vote knapsack, checked against brute force."""

from itertools import product

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.oracle.oral.knapsack import (
    CERTAIN_COSTS,
    IMPOSSIBLE_COSTS,
    INFINITE_COST,
    Costs,
    add_cost,
    majority_costs,
    min_costs,
    uniform_majority_costs,
    votes_needed,
)
from tests.soak import scaled

PRICES = st.one_of(st.integers(0, 5), st.just(INFINITE_COST))
ENTRIES = st.one_of(
    st.sampled_from(CERTAIN_COSTS),
    st.tuples(PRICES, PRICES, PRICES, PRICES).filter(lambda entry: min(entry) < INFINITE_COST),
)


def one_by_one(entries: list[Costs], need_a: int, need_b: int) -> Costs:
    best = [INFINITE_COST] * 4
    for votes in product(range(4), repeat=len(entries)):
        cost = sum(entry[vote] for entry, vote in zip(entries, votes, strict=True))
        at_a, at_b = sum(vote >> 1 for vote in votes), sum(vote & 1 for vote in votes)
        place = 2 * (at_a >= need_a) + (at_b >= need_b)
        best[place] = min(best[place], cost)
    return best[0], best[1], best[2], best[3]


@settings(max_examples=scaled(200))
@given(st.lists(ENTRIES, max_size=5), st.integers(0, 6), st.integers(0, 6))
def test_arbitrary_voters_match_brute_force(entries: list[Costs], need_a: int, need_b: int) -> None:
    assert majority_costs(tuple(entries), need_a, need_b) == one_by_one(entries, need_a, need_b)


@pytest.mark.soak
@settings(max_examples=scaled(200))
@given(ENTRIES, st.integers(1, 6), st.integers(-1, 8), st.integers(-1, 8))
def test_identical_voters_match_brute_force(entry: Costs, count: int, need_a: int, need_b: int) -> None:
    assert uniform_majority_costs(entry, count, need_a, need_b) == one_by_one([entry] * count, need_a, need_b)


def test_a_tie_break_for_attack_needs_one_vote_fewer() -> None:
    assert [votes_needed(votes, 0) for votes in range(1, 7)] == [1, 2, 2, 3, 3, 4]
    assert [votes_needed(votes, 1) for votes in range(1, 7)] == [1, 1, 2, 2, 3, 3]


def test_cost_table_arithmetic() -> None:
    assert add_cost((0, 1, INFINITE_COST, 2), 1) == (1, 2, INFINITE_COST, 3)
    assert add_cost((0, 1, INFINITE_COST, 2), 0) == (0, 1, INFINITE_COST, 2)
    assert min_costs((0, 1, INFINITE_COST, 2), IMPOSSIBLE_COSTS) == (0, 1, INFINITE_COST, 2)
    assert min_costs((0, 1, INFINITE_COST, 2), (1, 0, 3, 2)) == (0, 0, 3, 2)
