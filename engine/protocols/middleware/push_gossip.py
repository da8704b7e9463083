"""Push gossip: in each round, every informed process sends the rumour to random targets.

Also called simple epidemics (Demers and others 1987). With one message per process and round, all n processes
know the rumour after about log2 n + ln n rounds (Frieze, Grimmett 1985). `gossip-membership` spreads its
updates this way.
"""

from typing import Any, ClassVar

from engine.model.configuration import Measure
from engine.model.events import Answer, Ask, Command, Decide, Event, RoundEnd, Send, Start
from engine.model.machine import Machine, Timing
from engine.model.orders import Order
from engine.model.properties import agreement, termination, validity
from engine.model.protocol_spec import CAPTURES, CRASHES, ORDER, SEED, Parameter, Protocol, generals
from engine.model.verdict import Property


class PushGossip(Machine):
    """Process 0 starts with an order. In each round, nature picks the receivers for each informed process.

    Args:
        fanout: how many messages each process sends in a round. Several may go to the same receiver.
    """

    id = "push-gossip"
    timing = Timing.ROUNDS
    diagram = "chart"
    measures: ClassVar[tuple[Measure, ...]] = ("captures", "crashes")

    def __init__(self, generals: int, rounds: int = 8, fanout: int = 1) -> None:
        self.processes = generals
        self.rounds = rounds
        self.fanout = fanout
        self.names = tuple(f"P{p}" for p in range(generals))

    def begin(self, process: int) -> Order | None:
        return None

    def step(self, process: int, state: Any, event: Event) -> tuple[Any, tuple[Command, ...]]:
        match event:
            case Start(order):
                if process:
                    return state, ()
                return order, (Decide(order), *self._ask_targets(process, 1))
            case Answer(_, name):
                return state, (Send(self.names.index(name), state),)
            case RoundEnd(round_, inbox):
                news = state is None and bool(inbox)
                heard: tuple[Command, ...] = (Decide(inbox[0].payload),) if news else ()
                state = inbox[0].payload if news else state
                more = (
                    self._ask_targets(process, round_ + 1) if state is not None and round_ < self.rounds else ()
                )
                return state, (*heard, *more)
            case _:
                return state, ()

    def _ask_targets(self, process: int, round_: int) -> tuple[Command, ...]:
        """Ask nature for this round's targets."""
        others = tuple(name for p, name in enumerate(self.names) if p != process)
        keys = (
            f"whom to tell in round {round_}" + (f", no. {i + 1}" if i > 0 else "") for i in range(self.fanout)
        )
        return tuple(Ask(key, others, "nature") for key in keys)

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        return (("rumour", "not heard" if state is None else str(state)),)

    def properties(self) -> tuple[Property, ...]:
        everybody = range(self.processes)
        others = range(1, self.processes)
        return (
            agreement(
                everybody, "no two processes know different rumours", "two processes know different rumours"
            ),
            validity(0, others),
            termination(everybody),
        )


PUSH_GOSSIP = Protocol(
    "push-gossip",
    "In each round, everybody who knows a rumour tells it to somebody chosen at random.",
    PushGossip,
    (
        generals(sentence="how many processes; the first one knows the rumour"),
        ORDER,
        Parameter.number("rounds", "how many rounds", 1, 50, absent=8),
        Parameter.number("fanout", "how many others each process tells in a round", 1, 5, absent=1),
        CAPTURES,
        CRASHES,
        SEED,
    ),
    "order",
    ("nature", "network", "scheduler"),
    "Demers and others 1987; Frieze, Grimmett 1985",
    ("agreement", "validity", "termination"),
    suggested="termination",
)
