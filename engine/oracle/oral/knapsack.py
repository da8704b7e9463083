"""Combine the votes of several receivers at minimum cost, as a knapsack problem.

Every receiver of a message adds one vote to the tally of each of the two watched lieutenants. So it adds a pair
of votes, and the cost of each pair is given by a `Costs`.
"""

from functools import lru_cache
from typing import Final, Literal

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

    This is the inverse of the rule in `engine.model.orders.winning_order`.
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


# The fewest lies that break oral messages from the initial state, computed from the parameters alone.
#
# Given the value delivered to each receiver, the relays of a message are independent. A violation involves at
# most two loyal lieutenants, called the *watched* ones, and by symmetry any two will do. So for each message it
# is enough to know the fewest lies for each pair of results at the watched lieutenants. This depends on only a
# few numbers, the arguments of `costs`.
#
# Silence never helps a traitor. It costs one lie and is read as an order that the traitor could have sent at
# the same cost or less. So only two values need to be tried for each message.

Condition = Literal["agreement", "validity", "consistency"]

Ties = tuple[int, int]
"""How each of the two watched lieutenants breaks ties: 1 for ATTACK, 0 for RETREAT."""

SEND_COSTS = ((0, INFINITE_COST), (INFINITE_COST, 0)), ((0, 1), (1, 0))
"""The cost in lies, indexed by [sender is a traitor][order held][order sent]."""


@lru_cache(maxsize=1 << 16)
def costs(
    left: int, loyal: bool, holds: int, a: bool, b: bool, others: int, traitors: int, ties: Ties = (0, 0)
) -> Costs:
    """The fewest lies for each pair of results at a message that has not been relayed yet.

    Args:
        left: how many rounds follow the one in which the message is sent.
        loyal: whether its sender is loyal. A traitor may send each receiver a different value.
        holds: the honest value: 1 for ATTACK, 0 for RETREAT.
        a: whether the first watched lieutenant is among the receivers. If not, its result counts as 0.
        b: the same for the second.
        others: how many other receivers are loyal, or traitors who are always honest.
        traitors: how many receivers are traitors who may lie.
    """
    told = SEND_COSTS[not loyal][holds]
    if left == 0:
        return _last_round_costs(told, a, b)
    entries: list[Costs] = []
    if a:
        below = _relayed(told, left - 1, True, False, b, others, traitors, ties)
        entries.append((below[0][0], below[0][1], below[1][0], below[1][1]))
    if b:
        below = _relayed(told, left - 1, True, a, False, others, traitors, ties)
        entries.append((below[0][0], below[1][0], below[0][2], below[1][2]))
    if others:
        entries += [min_costs(*_relayed(told, left - 1, True, a, b, others - 1, traitors, ties))] * others
    if traitors:
        entries += [min_costs(*_relayed(told, left - 1, False, a, b, others, traitors - 1, ties))] * traitors
    votes = a + b + others + traitors
    return majority_costs(tuple(sorted(entries)), votes_needed(votes, ties[0]), votes_needed(votes, ties[1]))


def _last_round_costs(told: tuple[int, int], a: bool, b: bool) -> Costs:
    """The costs in the last round, where the two watched lieutenants simply use the values they receive."""
    at_a, at_b = told if a else (0, INFINITE_COST), told if b else (0, INFINITE_COST)
    return at_a[0] + at_b[0], at_a[0] + at_b[1], at_a[1] + at_b[0], at_a[1] + at_b[1]


def _relayed(
    told: tuple[int, int], left: int, loyal: bool, a: bool, b: bool, others: int, traitors: int, ties: Ties
) -> tuple[Costs, Costs]:
    """The costs of the relay by a receiver that gets RETREAT, and by one that gets ATTACK."""
    below = []
    for holds in (0, 1):
        if told[holds] == INFINITE_COST:
            below.append(IMPOSSIBLE_COSTS)
        else:
            subtree = costs(left, loyal, holds, a, b, others, traitors, ties)
            below.append(add_cost(subtree, told[holds]))
    return below[0], below[1]
