"""The fewest lies that break oral messages from the initial state, computed from the parameters alone.

Given the value delivered to each receiver, the relays of a message are independent. A violation involves at
most two loyal lieutenants, called the *watched* ones, and by symmetry any two will do. So for each message it
is enough to know the fewest lies for each pair of results at the watched lieutenants. This depends on only a
few numbers, the arguments of `costs`.

Silence never helps a traitor. It costs one lie and is read as an order that the traitor could have sent at the
same cost or less. So only two values need to be tried for each message.
"""

from dataclasses import dataclass
from functools import lru_cache
from typing import Literal

from engine.model.orders import ATTACK, RETREAT, Order
from engine.oracle.oral.knapsack import (
    IMPOSSIBLE_COSTS,
    INFINITE_COST,
    Costs,
    add_cost,
    majority_costs,
    min_costs,
    votes_needed,
)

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


@dataclass(frozen=True, slots=True)
class OralInstance:
    """The parameters of an instance of OM(m) in its initial state.

    Attributes:
        generals: n, including the commander.
        depth: m; more than n-2 counts as n-2.
        traitors: t, including a traitorous commander. All of them may lie.
        default: the order that breaks ties.
    """

    generals: int
    depth: int
    traitors: int
    commander_loyal: bool
    order: Order = ATTACK
    default: Order = RETREAT

    @property
    def loyal_count(self) -> int:
        """The number of loyal lieutenants."""
        return self.generals - 1 - self.traitors + (not self.commander_loyal)

    def applies(self, condition: Condition) -> bool:
        """Whether a condition applies to this instance; if not, it cannot be violated."""
        validity = self.commander_loyal and self.loyal_count >= 1
        agreement = self.loyal_count >= 2
        return {"agreement": agreement, "validity": validity}.get(condition, agreement or validity)

    def fewest_lies(self, condition: Condition) -> int | None:
        """The fewest lies that violate a condition; None if that is impossible or it does not apply."""
        candidates = []
        order = int(self.order == ATTACK)
        if condition != "agreement" and self.applies("validity"):
            c0, _, c1, _ = self._costs(order, False)
            candidates.append(c0 if order else c1)
        if condition != "validity" and self.applies("agreement"):
            _, c01, c10, _ = self._costs(order, True)
            candidates.append(min(c01, c10))
        least = min(candidates, default=INFINITE_COST)
        return None if least == INFINITE_COST else least

    def _costs(self, order: int, both: bool) -> Costs:
        tie = int(self.default == ATTACK)
        traitor_lieutenants = self.traitors - (not self.commander_loyal)
        return costs(
            min(self.depth, max(self.generals - 2, 0)),
            self.commander_loyal,
            order,
            True,
            both,
            self.loyal_count - 1 - both,
            traitor_lieutenants,
            (tie, tie),
        )
