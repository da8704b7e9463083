"""The two orders, the rules by which a general combines several of them, and the votes that he counts."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final

from engine.util.fast_dataclasses import fast_init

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


# The votes that one process counts, as data that any panel can draw.


@fast_init
@dataclass(frozen=True, slots=True)
class Ballot:
    """One majority vote taken by one process.

    Attributes:
        about: the path whose value is voted on. (0,) is the commander's order; (0, 3) is the commander's order
            as relayed by general 3.
        voters: the processes whose votes are counted, in ascending order. The counting process votes too,
            with the value it received.
        votes: the order counted for each voter, after defaults and nested votes.
        tie: whether neither order has a strict majority.
    """

    about: tuple[int, ...]
    voters: tuple[int, ...]
    votes: tuple[Order, ...]
    attacks: int
    tie: bool
    result: Order
