"""The two orders, and the rules by which a general combines several of them."""

from collections.abc import Iterable
from typing import Final

Order = str

ATTACK: Final[Order] = "attack"
RETREAT: Final[Order] = "retreat"
SILENCE: Final = None
"""A missing message. In a synchronous run, a general notices it when the round ends."""

ORDERS: Final[tuple[Order, Order]] = (ATTACK, RETREAT)


def received(value: Order | None, default: Order) -> Order:
    """The order that a general assumes on receiving `value`.

    Silence and invalid values are replaced by the default on receipt, before they are relayed or counted
    (Lamport, Shostak, Pease 1982, step 2 of OM). Replacing them later would be a different protocol.
    """
    return value if value in ORDERS else default


def majority(votes: Iterable[Order | None], default: Order = RETREAT) -> Order:
    """The order with a strict majority of the votes, or `default` if there is none.

    This is the first of the two `majority` functions of Lamport, Shostak and Pease. Invalid votes count as
    `default`.
    """
    attacks = retreats = 0
    for vote in votes:
        if received(vote, default) == ATTACK:
            attacks += 1
        else:
            retreats += 1
    return winning_order(attacks, attacks + retreats, default)


def winning_order(attacks: int, votes: int, default: Order) -> Order:
    """The one rule for a count of votes, which OM(m) and its solvers use too: a tie is the default."""
    if 2 * attacks == votes:
        return default
    return ATTACK if 2 * attacks > votes else RETREAT


def choice(orders: Iterable[Order], default: Order = RETREAT) -> Order:
    """The order to follow, given the *set* of signed orders received (Lamport, Shostak, Pease 1982).

    A single order is followed. No order, or two different ones, give the default.
    """
    distinct = {order for order in orders if order in ORDERS}
    return distinct.pop() if len(distinct) == 1 else default
