"""The orders that loyal lieutenants hold at the end of SM(m), and the cheapest outcome that meets the goal.

A property of signed messages classifies each loyal lieutenant separately and then counts: how many attack, or
how many hold both orders. So the cheapest outcome can be found greedily, changing the cheapest lieutenants
first.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from engine.model.orders import ATTACK, ORDERS, RETREAT, Order
from engine.protocols.signed.signed_messages import SignedMessages

Mask = int
"""A set of orders: 1 for ATTACK, 2 for RETREAT, 3 for both."""

BITS: Final[dict[Order, Mask]] = {ATTACK: 1, RETREAT: 2}
BOTH: Final[Mask] = 3
INFINITE_COST: Final = 1_000_000
"""Costs at or above this value mean "impossible"."""


def orders_in(mask: Mask) -> tuple[Order, ...]:
    """The orders in a bit mask, ATTACK first."""
    return tuple(order for order in ORDERS if BITS[order] & mask)


@dataclass(frozen=True, slots=True)
class GoalOutcomes:
    """The outcomes that meet the goal.

    Attributes:
        marked: for each loyal lieutenant and each of the four sets of orders, whether a lieutenant with that
            set is counted.
        wanted: the counts of marked lieutenants that meet the goal.
    """

    marked: tuple[tuple[bool, ...], ...]
    wanted: frozenset[int]

    def cheapest(self, costs: Sequence[Sequence[int]]) -> tuple[int, tuple[Mask, ...]] | None:
        """The minimum cost of meeting the goal, and each lieutenant's orders then; None if impossible.

        `costs` has, for each loyal lieutenant, the cost of holding each of the four sets of orders.
        """
        rows = []
        for each, row in zip(self.marked, costs, strict=True):
            sides = [[mask for mask in range(4) if each[mask] is side] for side in (False, True)]
            rows.append(
                [min(((row[mask], mask) for mask in masks), default=(INFINITE_COST, 0)) for masks in sides]
            )
        deltas = [row[1][0] - row[0][0] for row in rows]
        # Change the cheapest first. On a tie, change the first or leave the last unchanged.
        ranked = sorted(range(len(rows)), key=lambda i: (deltas[i], i if deltas[i] > 0 else -i))
        total = sum(row[0][0] for row in rows)
        best: tuple[int, int] | None = None
        for count in range(len(rows) + 1):
            if count:
                total += deltas[ranked[count - 1]]
            if count in self.wanted and total < (INFINITE_COST if best is None else best[0]):
                best = total, count
        if best is None:
            return None
        chosen = set(ranked[: best[1]])
        return best[0], tuple(row[i in chosen][1] for i, row in enumerate(rows))


def goal_outcomes(
    machine: SignedMessages, loyal: Sequence[int], about: str, wanted: bool, order: Order | None
) -> GoalOutcomes:
    """The outcomes for the loyal lieutenants in which the property `about` has the truth value `wanted`.

    `order` is None if the commander is a traitor. An unknown property raises KeyError.
    """
    everybody = len(loyal)
    numbers = frozenset(range(everybody + 1))
    obeying = {everybody if order == ATTACK else 0}
    alike = {0, everybody}
    held = {
        "agreement": alike,
        "validity": obeying,
        "consistency": obeying if order is not None else alike,
        "split": {everybody // 2} if everybody and everybody % 2 == 0 else set(),
        # A loyal commander signs one order a day, so no two messages can incriminate it.
        "proof": numbers - {0},
    }[about]
    marked: tuple[tuple[bool, ...], ...]
    if about == "proof":
        marked = tuple((False, False, False, order is None) for _ in loyal)
    else:
        marked = tuple(tuple(machine.chosen(p, orders_in(mask)) == ATTACK for mask in range(4)) for p in loyal)
    return GoalOutcomes(marked, numbers & held if wanted else numbers - held)
