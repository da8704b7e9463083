"""Copies of one message on different routes: the minimum cut, and the probability that all are lost.

Each copy (a *rider*) passes through a set of gates, and is lost if any of them is closed. It can also be lost
at random on an open route.
"""

from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from fractions import Fraction
from itertools import combinations

RouteGates = frozenset[str]
"""The gates on one route."""


def minimum_cut(riders: Collection[RouteGates], most: int) -> tuple[str, ...] | None:
    """The alphabetically first minimum cut of at most `most` gates that blocks every route, or None."""
    gates = sorted(frozenset().union(*riders))
    for size in range(min(most, len(gates)) + 1):
        for closed in combinations(gates, size):
            if all(rider.intersection(closed) for rider in riders):
                return closed
    return None


@dataclass(frozen=True, slots=True)
class GateOdds:
    """The exact probability of each outcome for the message; they add up to 1.

    Attributes:
        lost: no copy arrives.
        narrow: a copy arrives, although some gate is closed.
        calm: a copy arrives, and every gate is open.
    """

    lost: Fraction
    narrow: Fraction
    calm: Fraction


def odds(riders: Sequence[RouteGates], closed: Fraction, loss: Fraction = Fraction(0)) -> GateOdds:
    """The exact odds for one copy on each of the routes `riders`.

    Gates are closed independently with probability `closed`. A copy on an open route is lost with probability
    `loss`.
    """
    routes = Counter(riders)
    gates = sorted(frozenset().union(*riders))
    lost = calm = Fraction(0)
    for size in range(len(gates) + 1):
        chance = closed**size * (1 - closed) ** (len(gates) - size)
        for closed_gates in combinations(gates, size):
            unblocked = sum(count for route, count in routes.items() if not route.intersection(closed_gates))
            lost += chance * loss**unblocked
            if not closed_gates:
                calm = chance * (1 - loss**unblocked)
    return GateOdds(lost, 1 - lost - calm, calm)
