"""The messages that traitors can send in one round of SM(m), with their costs and effects.

A message is either what a loyal general would send, or a lie. A lie costs 1, whatever it says.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final

from engine.model.agents import Loyal
from engine.model.scripted_agents import Script
from engine.oracle.question import Unanswerable
from engine.oracle.signed.final_orders import Mask
from engine.oracle.signed.position import (
    DONE,
    OrderKnowledge,
    Position,
    Roles,
    SignedOrders,
    Signers,
    TraitorKnowledge,
    predicted_orders,
)

SlotKey = tuple[int, int, int]
"""(round, speaker, receiver)."""

Lies = dict[SlotKey, Mask]
"""The slots in which the player's traitors lie, and the withheld orders that they send there."""

BIT: Final = (1, 2)
"""The masks for ATTACK alone and RETREAT alone."""


@dataclass(frozen=True, slots=True)
class RoundStart:
    """The start of a round. The fields are those of `Position`."""

    round: int
    out: Mask
    knowing: TraitorKnowledge


class TraitorMoves:
    """The traitors' messages in all rounds from a position on. Those already chosen stay fixed."""

    def __init__(self, army: Roles, begin: Position) -> None:
        self.army, self.begin = army, begin

    def honest(self, moment: RoundStart, speaker: int, receiver: int) -> Mask:
        """The withheld orders that a loyal general in the speaker's place would send to the receiver."""
        if moment.round == 1:
            return self.army.order & ~moment.out if speaker == 0 else 0
        known = moment.knowing[self.army.lieutenants.index(speaker)]
        return sum(bit for bit, signers in zip(BIT, known, strict=True) if signers and receiver not in signers)

    def fixed(self, moment: RoundStart, speaker: int, receiver: int) -> SignedOrders | None:
        """The message in a slot that the search does not control; None if it does."""
        if moment.round == self.begin.round and (speaker, receiver) in self.begin.said:
            return self.begin.said[speaker, receiver]
        if speaker in self.army.mine:
            return None
        honest = self.honest(moment, speaker, receiver)
        if not self.army.can_sign(moment.round, speaker, receiver):
            return 0, {}
        agent = self.army.agents[speaker]
        if isinstance(agent, Loyal):
            said = honest
        else:
            said = predicted_orders(self.army, moment.round, speaker, receiver, honest) & ~moment.out
        if receiver not in self.army.lieutenants:
            return said, {}
        message = self.letter(moment, speaker, receiver, said, said == honest)
        if isinstance(agent, Script) and said == honest and moment.out:
            # Which signatures the traitor uses depends on whether it is also honest about the orders that are
            # out.
            other = self.letter(moment, speaker, receiver, said, False)
            if any(self._matters(moment, receiver, bit, {*message[bit]} ^ {*other[bit]}) for bit in message):
                raise Unanswerable("the seals of this traitor cannot be predicted")
        return said, message

    def _matters(self, moment: RoundStart, receiver: int, bit: Mask, seals: set[int]) -> bool:
        """Whether the signers of a message to a traitor matter, because it does not relay to them."""
        lacking = [
            t for t, known in zip(self.army.lieutenants, moment.knowing, strict=True) if known[bit - 1] is None
        ]
        return receiver in lacking and not seals.isdisjoint(lacking) and moment.round + 2 <= self.army.last

    def letter(
        self, moment: RoundStart, speaker: int, receiver: int, said: Mask, honest: bool
    ) -> dict[Mask, Signers]:
        """The signers of each order that a traitor sends. An honest message uses a loyal general's chain."""
        army, message = self.army, {}
        for place, bit in enumerate(BIT):
            if bit & said:
                if honest and moment.round > 1:
                    signers = moment.knowing[army.lieutenants.index(speaker)][place]
                    message[bit] = (*(signers or ()), speaker)
                else:
                    message[bit] = army.smallest_chain(moment.round, speaker, receiver)
        return message

    def default_orders(self, moment: RoundStart, speaker: int, receiver: int) -> tuple[Mask, bool]:
        """The withheld orders in a slot if the player does not lie there, and whether the player could."""
        fixed = self.fixed(moment, speaker, receiver)
        return (self.honest(moment, speaker, receiver), True) if fixed is None else (fixed[0], False)

    def cheapest_message(self, moment: RoundStart, receivers: Sequence[int], wanted: Mask) -> Lies | None:
        """The fewest lies that send exactly these withheld orders to these receivers in total, or None.

        A sender who would otherwise send a different order must lie, and can then send anything. If nobody has
        to lie, one extra lie can supply everything that is missing.
        """
        heard, lies, available = 0, dict[SlotKey, Mask](), list[SlotKey]()
        for speaker in self.army.speakers(moment.round):
            for p in receivers:
                said, controlled = self.default_orders(moment, speaker, p)
                place = moment.round, speaker, p
                if controlled and self.army.can_sign(*place):
                    available.append(place)
                if not said & ~wanted:
                    heard |= said
                elif controlled:
                    lies[place] = 0
                else:
                    return None
        missing = wanted & ~heard
        if missing and lies:
            lies[next(iter(lies))] = missing
        elif missing and available:
            lies[available[0]] = missing | self.honest(moment, *available[0][1:])
        elif missing:
            return None
        return lies

    def reachable_knowledge(
        self, moment: RoundStart, t: int, kept: Mask
    ) -> dict[tuple[OrderKnowledge, OrderKnowledge], Lies]:
        """Each state of knowledge that a traitor lieutenant can reach in a round, with the fewest lies."""
        army = self.army
        before = moment.knowing[army.lieutenants.index(t)]
        missing = sum(bit for bit, known in zip(BIT, before, strict=True) if known is None and bit & kept)
        found: dict[tuple[OrderKnowledge, OrderKnowledge], Lies] = {(None, None): {}}
        for speaker in army.speakers(moment.round):
            if not army.can_sign(moment.round, speaker, t):
                continue
            told: dict[tuple[OrderKnowledge, OrderKnowledge], Lies] = {}
            for message, lie in self._messages(moment, speaker, t, missing):
                for arrived, lies in found.items():
                    key = (
                        _relayed_signers(arrived[0], message.get(1)),
                        _relayed_signers(arrived[1], message.get(2)),
                    )
                    if key not in told or len(lies) + len(lie) < len(told[key]):
                        told[key] = {**lies, **lie}
            found = told
        outcomes: dict[tuple[OrderKnowledge, OrderKnowledge], Lies] = {}
        for arrived, lies in found.items():
            known = [
                DONE if not bit & kept or had is not None else seals if bit & missing else None
                for bit, had, seals in zip(BIT, before, arrived, strict=True)
            ]
            if (key := (known[0], known[1])) not in outcomes or len(lies) < len(outcomes[key]):
                outcomes[key] = lies
        return outcomes

    def _messages(
        self, moment: RoundStart, speaker: int, t: int, open_: Mask
    ) -> Iterator[tuple[dict[Mask, Signers], Lies]]:
        """The messages that a traitor can send to one who lacks these orders: the honest one, then lies."""
        fixed = self.fixed(moment, speaker, t)
        if fixed is not None:
            yield fixed[1], {}
            return
        honest = self.honest(moment, speaker, t)
        yield self.letter(moment, speaker, t, honest, True), {}
        for said in range(4) if open_ else ():
            if not said & ~open_ and said != honest & open_:
                yield self.letter(moment, speaker, t, said, False), {(moment.round, speaker, t): said}


def _relayed_signers(one: OrderKnowledge, other: OrderKnowledge) -> OrderKnowledge:
    """The signers that are relayed if two messages bring the same order: the greater chain."""
    return max((seals for seals in (one, other) if seals), default=None)
