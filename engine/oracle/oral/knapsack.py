"""Combine the votes of several receivers at minimum cost, as a knapsack problem.

Every receiver of a message adds one vote to the tally of each of the two watched lieutenants. So it adds a pair
of votes, and the cost of each pair is given by a `Costs`.
"""

from functools import lru_cache
from typing import Final

Costs = tuple[int, int, int, int]
"""The fewest lies for each pair of votes (first watched, second watched): 00, 01, 10, 11. 1 is ATTACK."""

INFINITE_COST: Final = 1 << 40
"""The cost of an impossible outcome. Adding to it saturates."""

CERTAIN_COSTS: Final[tuple[Costs, Costs, Costs, Costs]] = (
    (0, INFINITE_COST, INFINITE_COST, INFINITE_COST),
    (INFINITE_COST, 0, INFINITE_COST, INFINITE_COST),
    (INFINITE_COST, INFINITE_COST, 0, INFINITE_COST),
    (INFINITE_COST, INFINITE_COST, INFINITE_COST, 0),
)
"""SURE[i] is the cost table in which pair i is free and all other pairs are impossible."""

IMPOSSIBLE_COSTS: Final[Costs] = (INFINITE_COST, INFINITE_COST, INFINITE_COST, INFINITE_COST)
"""The cost table in which every pair is impossible."""

_PAIRS: Final = ((0, 0), (0, 1), (1, 0), (1, 1))
_SHIFTS: Final = dict(zip(CERTAIN_COSTS, _PAIRS, strict=True))


def add_cost(prices: Costs, by: int) -> Costs:
    if by == 0:
        return prices
    c00, c01, c10, c11 = prices
    return (
        min(c00 + by, INFINITE_COST),
        min(c01 + by, INFINITE_COST),
        min(c10 + by, INFINITE_COST),
        min(c11 + by, INFINITE_COST),
    )


def min_costs(one: Costs, other: Costs) -> Costs:
    return min(one[0], other[0]), min(one[1], other[1]), min(one[2], other[2]), min(one[3], other[3])


def votes_needed(votes: int, tie: int) -> int:
    """The number of ATTACK votes, out of `votes`, needed for a majority if ties go to `tie`.

    This is the inverse of the rule in `engine.model.orders._winner`.
    """
    return (votes + 1) // 2 if tie else votes // 2 + 1


@lru_cache(maxsize=1 << 16)
def majority_costs(entries: tuple[Costs, ...], need_a: int, need_b: int) -> Costs:
    """The minimum cost of each pair of majority results, with one voter per entry.

    Args:
        entries: each voter's cost table. The order does not matter, but sorting gives more cache hits.
        need_a: the number of ATTACK votes that the first watched lieutenant needs for a majority.
        need_b: the same for the second.
    """
    at_a = at_b = 0
    groups: dict[Costs, int] = {}
    for entry in entries:
        shift = _SHIFTS.get(entry)
        if shift is None:
            groups[entry] = groups.get(entry, 0) + 1
        else:
            at_a += shift[0]
            at_b += shift[1]
    if not groups:
        return CERTAIN_COSTS[2 * (at_a >= need_a) + (at_b >= need_b)]
    largest = max(groups, key=groups.__getitem__)
    count = groups.pop(largest)
    tallies = {(at_a, at_b): 0}
    for entry, times in groups.items():
        for _ in range(times):
            tallies = _with_voter(tallies, entry)
    # Handle the largest group of identical voters last, since for them only the number of missing votes
    # matters.
    best = [INFINITE_COST] * 4
    for (at_a, at_b), cost in tallies.items():
        for pair, more in enumerate(uniform_majority_costs(largest, count, need_a - at_a, need_b - at_b)):
            if cost + more < best[pair]:
                best[pair] = cost + more
    return best[0], best[1], best[2], best[3]


def _with_voter(tallies: dict[tuple[int, int], int], entry: Costs) -> dict[tuple[int, int], int]:
    extended: dict[tuple[int, int], int] = {}
    for (add_a, add_b), more in zip(_PAIRS, entry, strict=True):
        if more < INFINITE_COST:
            for (at_a, at_b), cost in tallies.items():
                key = at_a + add_a, at_b + add_b
                if cost + more < extended.get(key, INFINITE_COST):
                    extended[key] = cost + more
    return extended


@lru_cache(maxsize=1 << 16)
def uniform_majority_costs(entry: Costs, count: int, need_a: int, need_b: int) -> Costs:
    """Like `majority_costs`, for `count` voters with the same costs."""
    c00, c01, c10, c11 = entry
    # Too few votes for ATTACK means enough votes for RETREAT, so the same function answers both.
    few_a, few_b = count - need_a + 1, count - need_b + 1
    return (
        _at_least(count, few_a, few_b, c11, c10, c01, c00),
        _at_least(count, few_a, need_b, c10, c11, c00, c01),
        _at_least(count, need_a, few_b, c01, c00, c11, c10),
        _at_least(count, need_a, need_b, c00, c01, c10, c11),
    )


def _at_least(count: int, at_a: int, at_b: int, c00: int, c01: int, c10: int, c11: int) -> int:
    """The minimum cost of at least `at_a` and `at_b` ATTACK votes from `count` identical voters.

    The cost is piecewise linear in the number of voters who vote ATTACK at both lieutenants. So the minimum is
    at a breakpoint.
    """
    at_a, at_b = max(at_a, 0), max(at_b, 0)
    if at_a > count or at_b > count:
        return INFINITE_COST
    free = min(c00, c01, c10, c11)
    best = INFINITE_COST
    for both in (max(at_a + at_b - count, 0), min(at_a, at_b), max(at_a, at_b), count):
        only_a, only_b = max(at_a - both, 0), max(at_b - both, 0)
        rest = count - both - only_a - only_b
        if rest >= 0:
            best = min(best, both * c11 + only_a * c10 + only_b * c01 + rest * free)
    return best
