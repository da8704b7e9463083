"""A complete protocol in one file: each process sends its order to all, and follows the first that arrives."""

from typing import Any

from engine.model.events import Command, Decide, Event, Receive, Send, Start
from engine.model.machine import Machine, Timing
from engine.model.properties import agreement, termination
from engine.model.protocol_spec import CRASHES, INPUTS, SEED, SHARED_INPUT, Protocol, generals
from engine.model.verdict import Property


class FirstReply(Machine):
    """A process's state is the first order that it received, or None."""

    id = "first-reply"
    timing = Timing.ASYNC
    measures = ("steps",)

    def __init__(self, generals: int) -> None:
        self.processes, self.rounds = generals, 0
        self.names = ("Ada", "Bo", "Cy", "Di")[:generals]

    def begin(self, process: int) -> None:
        return None

    def step(self, process: int, state: Any, event: Event) -> tuple[Any, tuple[Command, ...]]:
        if isinstance(event, Start):
            return state, tuple(Send(p, event.input) for p in range(self.processes) if p != process)
        if isinstance(event, Receive) and state is None:
            return event.message.payload, (Decide(event.message.payload),)
        return state, ()

    def properties(self) -> tuple[Property, ...]:
        return agreement(range(self.processes)), termination(range(self.processes))

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        return (("first reply", state or "awaited"),)


FIRST_REPLY = Protocol(
    FirstReply.id,
    "Each process follows the first order that it receives.",
    FirstReply,
    (generals(2, 4), INPUTS, SHARED_INPUT, CRASHES, SEED),
    inputs="inputs",
    roles=("scheduler",),
    promises=("agreement", "termination"),
    suggested="termination",
)
