"""Consensus despite crashes in f+1 rounds (FloodSet), and a variant that decides early.

A process that crashes while it is sending reaches only some of its receivers. The scheduler chooses them.

Sources: FloodSet, Lynch, Distributed Algorithms (1996), section 6.2; early deciding, Dolev, Reischuk,
Strong 1990 and Charron-Bost, Schiper 2004.
"""

from dataclasses import dataclass
from typing import Any, ClassVar

from engine.model.configuration import Configuration
from engine.model.events import Command, Decide, Event, Message, RoundEnd, Send, Start
from engine.model.faults import Faults
from engine.model.machine import Machine, Timing
from engine.model.orders import ATTACK, ORDERS, RETREAT, Order
from engine.model.orders import choice as obeyed
from engine.model.peer_properties import unanimity, uniformity
from engine.model.properties import agreement, termination
from engine.model.protocol_spec import (
    CAPTURES,
    CRASHES,
    DEFAULT,
    INPUTS,
    SEED,
    SHARED_INPUT,
    InvalidParameters,
    Parameter,
    Protocol,
    generals,
)
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict
from engine.util.fast_dataclasses import replace
from engine.util.grammar import join_names, quantity

MAX_PROCESSES = 10
"""The maximum number of processes. A crash has 2^(n-1) options, one for each subset of the receivers."""


@dataclass(frozen=True, slots=True, order=True)
class Heard:
    """A message: the orders that its sender knows, and whether it has decided."""

    orders: tuple[Order, ...]
    decided: bool = False


@dataclass(frozen=True, slots=True)
class FloodSetState:
    """The state of a process.

    Attributes:
        orders: the orders it knows, sorted.
        senders: the other processes it heard from in the last round (early deciding only).
        before: those it heard from in the round before that.
        decided: the round in which it decided, or 0.
    """

    orders: tuple[Order, ...] = ()
    senders: tuple[int, ...] = ()
    before: tuple[int, ...] = ()
    decided: int = 0


class FloodSet(Machine):
    """Each process broadcasts all orders it knows for `rounds` rounds, then decides the only one it knows.

    A process that knows both decides its default. With at most f crashes, f+1 rounds are enough. If n >= f+2, f
    rounds are not: a chain of f crashes can hide an order from all survivors but one.

    Raises:
        InvalidParameters: f is not below n.
    """

    id = "flood-set"
    timing = Timing.ROUNDS
    measures = ("crashes",)
    early: ClassVar[bool] = False
    announce = False
    """Whether a process tells the others that it has decided, so that they decide too."""
    voting = True

    def __init__(
        self,
        generals: int,
        faults: int,
        rounds: int | None = None,
        default: Order | tuple[Order, ...] = RETREAT,
    ) -> None:
        if faults >= generals:
            raise InvalidParameters(
                ("faults",), f"faults must be less than generals: at most {generals - 1} here, not {faults}"
            )
        self.processes = generals
        self.faults = faults
        self.rounds = faults + 1 if rounds is None else rounds
        self.names = tuple(f"G{i + 1}" for i in range(generals))
        self.defaults = (default,) * generals if isinstance(default, str) else tuple(default)

    def begin(self, process: int) -> FloodSetState:
        everybody = self._others(process) if self.early else ()
        return FloodSetState(senders=everybody, before=everybody)

    def step(self, process: int, state: Any, event: Event) -> tuple[FloodSetState, tuple[Command, ...]]:
        assert isinstance(state, FloodSetState)
        if type(event) is Start:
            state = replace(state, orders=(event.input,))
            return state, self._broadcast(process, state)
        if type(event) is not RoundEnd:
            return state, ()
        state = self._receive(state, event.inbox)
        commands: tuple[Command, ...] = ()
        if not state.decided and (event.round == self.rounds or self._can_decide(state, event.inbox)):
            state = replace(state, decided=event.round)
            commands = (Decide(obeyed(state.orders, self.defaults[process])),)
        if event.round < self.rounds:
            commands += self._broadcast(process, state)
        return state, commands

    def _receive(self, state: FloodSetState, inbox: tuple[Message, ...]) -> FloodSetState:
        received = {order for message in inbox for order in message.payload.orders}
        return replace(state, orders=tuple(sorted({*state.orders, *received})))

    def _can_decide(self, state: FloodSetState, inbox: tuple[Message, ...]) -> bool:
        """Whether a process can decide before the last round."""
        return False

    def _broadcast(self, process: int, state: FloodSetState) -> tuple[Command, ...]:
        heard = Heard(state.orders, self.announce and state.decided > 0)
        return tuple(Send(p, heard) for p in self._others(process))

    def _others(self, process: int) -> tuple[int, ...]:
        return tuple(p for p in range(self.processes) if p != process)

    def forgeries(self, process: int, payload: Any, receiver: int) -> tuple[Heard | None, ...]:
        """The payloads that the network may rewrite a message to. Processes never lie in this model."""
        several = ((ATTACK,), (RETREAT,), tuple(sorted(ORDERS)))
        return (*(Heard(orders, payload.decided) for orders in several), None)

    # Display.

    def words(self, payload: Any) -> str:
        orders = " and ".join(order.upper() for order in payload.orders)
        return f"{orders}, and I have decided" if payload.decided else orders

    def label(self, payload: Any) -> str:
        return "silence" if payload is None else self.words(payload).lower()

    def recode(self, payload: Any) -> Any:
        swapped = {ATTACK: RETREAT, RETREAT: ATTACK}
        return replace(payload, orders=tuple(sorted(swapped[order] for order in payload.orders)))

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        heard = "both orders" if len(state.orders) > 1 else "".join(state.orders).upper()
        return (
            ("has heard of", heard),
            ("decided", f"in round {state.decided}" if state.decided else "not yet"),
        )

    def round_subtitle(self, round_: int) -> str:
        return "own orders" if round_ == 1 else "all they heard"

    def report(self, model: Model, configuration: Configuration) -> dict[str, Any]:
        return {"decided_in": {str(p): state.decided or None for p, state in enumerate(configuration.states)}}

    # Properties.

    def fault_free_count(self, faults: Faults) -> int:
        """The rounds in which nobody crashes (Lynch 1996, section 6.2)."""
        return max(0, self.rounds - faults.crashes)

    def properties(self) -> tuple[Property, ...]:
        everybody = range(self.processes)
        return (
            agreement(everybody, "all survivors agree", "two survivors decide differently"),
            uniformity(everybody),
            unanimity(everybody),
            termination(everybody),
        )

    def reported(self) -> tuple[str, ...]:
        return tuple(promise.name for promise in self.properties())


class EarlyDeciding(FloodSet):
    """FloodSet in which a process decides as soon as the crashes so far allow it.

    A process decides after the first round in which it heard from the same processes as in the previous round,
    or, with `announce`, in which another process announced a decision. Before round 1 it counts as having heard
    from everyone. It keeps sending after its decision, so announcements only save time.

    With t crashes, all survivors have decided by round t+1, and agree. A process that decides and crashes at
    once may have decided differently. Uniform agreement would take t+2 rounds.
    """

    id = "early-deciding"
    early = True

    def __init__(
        self,
        generals: int,
        faults: int,
        rounds: int | None = None,
        default: Order | tuple[Order, ...] = RETREAT,
        announce: bool = True,
    ) -> None:
        super().__init__(generals, faults, rounds, default)
        self.announce = announce

    def _receive(self, state: FloodSetState, inbox: tuple[Message, ...]) -> FloodSetState:
        senders = tuple(sorted({message.sender for message in inbox}))
        return replace(super()._receive(state, inbox), senders=senders, before=state.senders)

    def _can_decide(self, state: FloodSetState, inbox: tuple[Message, ...]) -> bool:
        return state.senders == state.before or any(message.payload.decided for message in inbox)

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        heard, *rest = super().facts(process, state)
        return (heard, ("heard from", str(len(state.senders))), ("before that", str(len(state.before))), *rest)

    def properties(self) -> tuple[Property, ...]:
        return (
            *super().properties(),
            Property(
                "promptness",
                "eventually",
                _promptness,
                "with t crashes, all survivors decide by round t+1",
                "with t crashes, a survivor has not decided by round t+1",
            ),
        )


def _promptness(model: Model, configuration: Configuration) -> PropertyVerdict:
    """Whether all survivors decided by round t+1, where t is the number of crashes so far."""
    crashes = len(configuration.crashed)
    due = crashes + 1
    late = []
    for p in model.loyal(configuration):
        when = configuration.states[p].decided
        if when > due or (not when and configuration.round > due):
            late.append(model.name(p))
    counted = "no crash" if not crashes else quantity(crashes, "crash")
    if late:
        return PropertyVerdict(False, f"with {counted}, {join_names(late)} had not decided by round {due}")
    return PropertyVerdict(True, f"with {counted}, no survivor needed longer than round {due}")


def _protocol(
    machine: type[FloodSet], sentence: str, source: str, promises: tuple[str, ...], *own: Parameter
) -> Protocol:
    return Protocol(
        machine.id,
        sentence,
        machine,
        (
            generals(2, MAX_PROCESSES, "how many processes"),
            Parameter.number(
                "faults",
                "how many crashes to tolerate (f), below the number of processes",
                0,
                MAX_PROCESSES - 1,
                required=True,
            ),
            INPUTS,
            SHARED_INPUT,
            Parameter.number("rounds", "how many rounds; default: f+1", 1, MAX_PROCESSES, placeholder="f+1"),
            DEFAULT,
            *own,
            CRASHES,
            CAPTURES,
            SEED,
        ),
        "inputs",
        ("scheduler", "network"),
        source,
        promises,
        symmetric_from=0,
    )


FLOOD_SET = _protocol(
    FloodSet,
    "Each process broadcasts every order it knows for f+1 rounds. If it then knows only one, it follows it.",
    "Lynch 1996, section 6.2",
    ("agreement", "uniform-agreement", "validity", "termination"),
)

EARLY_DECIDING = _protocol(
    EarlyDeciding,
    "Like flood-set, but a process that hears from the same processes in two rounds running decides at once.",
    "Dolev, Reischuk, Strong 1990; Charron-Bost, Schiper 2004",
    ("agreement", "uniform-agreement", "validity", "termination", "promptness"),
    Parameter.flag("announce", "whether a process also decides when it hears that another has", absent=True),
)
