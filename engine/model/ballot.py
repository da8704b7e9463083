"""The votes that one process counts, as data that any panel can draw."""

from dataclasses import dataclass

from engine.model.orders import Order
from engine.util.fast_init import fast_init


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
