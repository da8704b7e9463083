"""One army: a run of OM(1) or SM(1) whose choices are the traitor's messages and the loyal decisions."""

from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from itertools import product
from typing import Final

from engine.model.configuration import Choice, Configuration
from engine.model.faults import Faults
from engine.model.orders import ATTACK, ORDERS, RETREAT, Order
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.protocols import machine

PHASES: Final = ("order", "relay", "decide")
COMMANDER: Final = 0
BOTH: Final = "attack and retreat"
SILENCE: Final = "silence"


class Army:
    """Three or four generals, one of them a traitor.

    The engine skips ahead to the next choice, so `run` may already hold the messages of a later phase.

    Attributes:
        order: the commander's order, if the commander is loyal.
        messages: the labels of what a general can try to send. Picks are indexes into it.
        protocol_run: the same messages, with every loyal decision made by the protocol.
    """

    def __init__(
        self, number: int, size: int, signed: bool, traitor: int, order: Order, picks: Iterable[int] = ()
    ) -> None:
        self.number, self.size, self.signed, self.traitor, self.order = number, size, signed, traitor, order
        self.messages = (*ORDERS, BOTH, SILENCE) if signed else (*ORDERS, SILENCE)
        self.loyal_lieutenants = [seat for seat in range(1, size) if seat != traitor]
        self.model = Rounds(
            machine("signed-messages" if signed else "oral-messages", generals=size, depth=1),
            (order, *[None] * (size - 1)),
            Faults(traitors=(traitor,)),
            held=self.loyal_lieutenants,
        )
        self.run = Run(self.model, picks)
        self.protocol_run = self._finish_honestly()

    def receivers(self, seat: int, phase: str) -> list[int]:
        """The generals to whom this one sends a message in a phase."""
        sends = phase == ("order" if seat == COMMANDER else "relay")
        return [other for other in range(1, self.size) if sends and other != seat]

    def message(self, sender: int, receiver: int) -> str:
        """The label of what one general sends to another. A traitor's is final once its phase has ended."""
        link = ("delivered", sender, receiver)
        orders = {
            e.payload.order
            for e in self.protocol_run.journal
            if (e.kind, e.process, e.peer) == link and e.payload
        }
        return BOTH if len(orders) > 1 else next(iter(orders), SILENCE)

    def default_message(self, sender: int, receiver: int) -> str:
        """What the computer tries to send: the protocol's message, or a lie if it plays the traitor."""
        if sender != self.traitor:
            return self.message(sender, receiver)
        if sender == COMMANDER:
            return ORDERS[receiver % 2]
        return RETREAT if self.order == ATTACK else ATTACK

    def close(self, phase: str, answers: Mapping[int, Sequence[int]]) -> None:
        """End a phase with the picks of each seat. The computer plays the seats that have none."""
        while (choice := self.run.pending) is not None and _phase_of(choice) == phase:
            self.run.extend(self._option(choice, answers.get(choice.subject.process)))
        if self.receivers(self.traitor, phase):
            self.protocol_run = self._finish_honestly()

    def _option(self, choice: Choice, picks: Sequence[int] | None) -> int:
        labels, phase = [option.label for option in choice.options], _phase_of(choice)
        if phase == "decide":
            return labels.index(ORDERS[picks[0]]) if picks else choice.honest
        sender, receiver = choice.subject.process, choice.subject.receiver
        if picks:
            wanted = self.messages[picks[self.receivers(sender, phase).index(receiver)]]
        else:
            wanted = self.default_message(sender, receiver)
        if wanted not in labels:
            # A signature cannot be forged, so only the order that the commander signed gets through.
            wanted = self.order if wanted == BOTH else SILENCE
        return labels.index(wanted)

    def by_protocol(self) -> Configuration:
        """The final state if every loyal lieutenant follows the protocol on the same messages."""
        return self.protocol_run.now

    def _finish_honestly(self) -> Run[Configuration]:
        """The run with the traitor's messages so far, and everything else by the protocol."""
        sent = sum(_phase_of(choice) != "decide" for choice in self.run.choices)
        return Run(self.model, self.run.picks[:sent]).finish_honestly()

    @property
    def fell_apart(self) -> bool:
        """Whether the loyal lieutenants disagreed, or disobeyed a loyal commander."""
        return self._is_broken(self.run.now)

    @property
    def fell_by_protocol(self) -> bool:
        """Whether the army falls apart on the same messages if its loyal generals follow the protocol."""
        return self._is_broken(self.by_protocol())

    def _is_broken(self, end: Configuration) -> bool:
        return not find_property(self.model, "consistency").judge(self.model, end).holds

    def _can_break(self, run: Run[Configuration]) -> bool:
        """Whether the traitor can still break the protocol from this run."""
        choice = run.pending
        if choice is None or _phase_of(choice) == "decide":
            return self._is_broken(run.finish_honestly().now)
        return any(self._can_break(run.then(option)) for option in range(len(choice.options)))


@cache
def breakable_deals(size: int, signed: bool) -> tuple[tuple[int, Order], ...]:
    """The (traitor's seat, commander's order) pairs for which the protocol can be broken."""
    armies = (Army(0, size, signed, *deal) for deal in product(range(size), ORDERS))
    return tuple((army.traitor, army.order) for army in armies if army._can_break(army.run))


def _phase_of(choice: Choice) -> str:
    return "decide" if choice.subject.kind == "decision" else PHASES[choice.subject.round - 1]
