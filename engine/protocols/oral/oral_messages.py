"""OM(m): agreement by oral messages (Lamport, Shostak, Pease 1982, section 3)."""

from typing import Any

from engine.model.eig_tree import RelayingMachine, values_sent
from engine.model.events import Command, Decide, Event, RoundEnd, Start
from engine.model.orders import Ballot, Order
from engine.model.properties import agreement, consistency, lone_attacker, split, validity
from engine.model.protocol_spec import (
    CAPTURES,
    CRASHES,
    DEFAULT,
    ORDER,
    SEED,
    TRAITORS,
    Parameter,
    Protocol,
    check_message_count,
    generals,
)
from engine.model.verdict import Property

State = tuple[tuple[Order, ...], ...]


class OralMessages(RelayingMachine):
    """The commander sends an order, the lieutenants relay it m times, and each takes a recursive majority.

    Process 0 is the commander. OM(m) is correct if at most m generals are traitors and n > 3m (Theorem 1).

    The arguments are those of `RelayingMachine`; `generals` includes the commander.
    """

    id = "oral-messages"
    has_commander = True

    def __init__(self, generals: int, depth: int, default: Order | tuple[Order, ...] = "retreat") -> None:
        self.names = ("C", *(f"L{i}" for i in range(1, generals)))
        super().__init__(generals, depth, default, roots=(0,))

    def begin(self, process: int) -> State:
        return ()

    def step(self, process: int, state: Any, event: Event) -> tuple[State, tuple[Command, ...]]:
        if type(event) is Start:
            if process:
                return state, ()
            return state, (*self.tree.announce(process, event.input), Decide(event.input))
        if type(event) is not RoundEnd or process == 0:
            return state, ()
        values = self.tree.store(process, event.round, event.inbox)
        state = (*state, values)
        if event.round < self.rounds:
            return state, self.tree.relay(process, event.round, values)
        return state, (Decide(self.tree.resolve(process, state)[0][0]),)

    def properties(self) -> tuple[Property, ...]:
        lieutenants = range(1, self.processes)
        both = (agreement(lieutenants), validity(0, lieutenants))
        return (*both, consistency(both), split(lieutenants), lone_attacker(lieutenants))

    def ballots(self, process: int, state: Any) -> tuple[Ballot, ...]:
        return () if process == 0 else self.tree.ballots(process, state)


def oral_messages(
    generals: int, depth: int = 1, default: Order | tuple[Order, ...] = "retreat"
) -> OralMessages:
    """Build OM(depth). Raises `TooLarge` if a run would send too many values."""
    check_message_count(values_sent(generals, depth))
    return OralMessages(generals, depth, default)


ORAL_MESSAGES = Protocol(
    "oral-messages",
    "OM(m): the commander sends an order; the lieutenants relay what they heard, then vote.",
    oral_messages,
    (
        generals(sentence="how many generals, including the commander"),
        Parameter.number("depth", "how many times the order is relayed, m in OM(m)", 0, 30, required=True),
        ORDER,
        TRAITORS,
        DEFAULT,
        CAPTURES,
        CRASHES,
        SEED,
    ),
    "order",
    ("traitor", "network"),
    "Lamport, Shostak, Pease 1982",
    ("agreement", "validity", "consistency", "split", "lone"),
    symmetric_from=1,
)
