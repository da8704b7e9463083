"""Asynchronous reliable broadcast (Bracha 1987, "Asynchronous Byzantine agreement protocols").

A traitor cannot make two loyal generals deliver different orders, or make one deliver while another never does.
A traitorous commander can prevent anyone from delivering.
"""

from dataclasses import dataclass
from typing import Any, Final, Literal

from engine.model.configuration import Configuration
from engine.model.events import Command, Decide, Event, Receive, Send, Start
from engine.model.faults import Faults
from engine.model.machine import Machine, Timing
from engine.model.orders import ATTACK, ORDERS, RETREAT, Order
from engine.model.properties import agreement, describe_decisions
from engine.model.protocol_spec import (
    CRASHES,
    FAIR,
    ORDER,
    SEED,
    TRAITORS,
    InvalidParameters,
    Parameter,
    Protocol,
    generals,
)
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict
from engine.model.versions import RulesVersion
from engine.util.fast_dataclasses import replace
from engine.util.grammar import quantity, with_verb

Kind = Literal["send", "echo", "ready"]
KINDS: Final[tuple[Kind, ...]] = ("send", "echo", "ready")


@dataclass(frozen=True, slots=True, order=True)
class Word:
    """A message: the commander's order ("send"), "echo", or "ready"."""

    kind: Kind
    order: Order


@dataclass(frozen=True, slots=True)
class BroadcastState:
    """The state of a process.

    Attributes:
        echoed: the order that it echoed, or None.
        readied: the order for which it sent READY, or None.
        delivered: the order that it delivered, or None.
        echoes: the echoes as (sender, order), sorted, including its own.
        readies: the READY messages, in the same form.
    """

    echoed: Order | None = None
    readied: Order | None = None
    delivered: Order | None = None
    echoes: tuple[tuple[int, Order], ...] = ()
    readies: tuple[tuple[int, Order], ...] = ()


class ReliableBroadcast(Machine):
    """Broadcast in three steps. Each process counts its own messages at once.

    1. Process 0 sends an order to all.
    2. On receiving the first order, a process sends ECHO to all.
    3. On more than (n+f)/2 ECHO or at least f+1 READY for an order, a process sends READY to all, once,
       preceded by ECHO if it has not echoed any order yet. On 2f+1 READY, it delivers the order.

    For n > 3f this guarantees agreement, validity (all loyal generals deliver a loyal commander's order) and
    totality (if one loyal general delivers, all do). If the commander is a traitor, it may never terminate.
    This class also accepts parameters beyond the bound, to show what fails.
    """

    id = "reliable-broadcast"
    has_commander = True
    timing = Timing.ASYNC
    measures = ("steps", "lies")
    voting = True
    reported_names = ("agreement", "validity", "totality")

    def __init__(self, generals: int, faults: int, whispers: bool = True) -> None:
        self.whispers = whispers
        self.processes = generals
        self.rounds = 0
        self.names = ("C", *(f"L{i}" for i in range(1, generals)))
        self.faults = faults
        self.echoes = (generals + faults) // 2 + 1
        self.support = faults + 1
        self.readies = 2 * faults + 1

    def begin(self, process: int) -> BroadcastState:
        return BroadcastState()

    def step(self, process: int, state: Any, event: Event) -> tuple[BroadcastState, tuple[Command, ...]]:
        if type(event) is Start and process == 0:
            sends = self._broadcast(process, Word("send", event.input))
            after, commands = self._receive(process, state, 0, Word("send", event.input))
            return after, (*sends, *commands)
        if type(event) is Receive:
            return self._receive(process, state, event.message.sender, event.message.payload)
        return state, ()

    def _broadcast(self, process: int, word: Word) -> tuple[Command, ...]:
        return tuple(Send(p, word) for p in range(self.processes) if p != process)

    def _receive(
        self, process: int, state: BroadcastState, sender: int, word: Word
    ) -> tuple[BroadcastState, tuple[Command, ...]]:
        """Store a message, then apply every rule that it enables."""
        commands: tuple[Command, ...] = ()
        if word.kind == "send":
            if sender != 0 or state.echoed is not None:
                return state, ()
            state = replace(state, echoed=word.order)
            commands = self._broadcast(process, Word("echo", word.order))
            sender, word = process, Word("echo", word.order)
        if word.kind == "echo":
            state = replace(state, echoes=_with_vote(state.echoes, sender, word.order))
        else:
            state = replace(state, readies=_with_vote(state.readies, sender, word.order))
        for order in ORDERS:
            enough = _count(state.echoes, order) >= self.echoes or _count(state.readies, order) >= self.support
            if enough and state.echoed is None and RulesVersion(self.rules).echoes_when_ready:
                state = replace(state, echoed=order, echoes=_with_vote(state.echoes, process, order))
                commands = (*commands, *self._broadcast(process, Word("echo", order)))
            if enough and state.readied is None:
                state = replace(state, readied=order, readies=_with_vote(state.readies, process, order))
                commands = (*commands, *self._broadcast(process, Word("ready", order)))
            if state.delivered is None and _count(state.readies, order) >= self.readies:
                state = replace(state, delivered=order)
                commands = (*commands, Decide(order))
        return state, commands

    # Traitors.

    def forgeries(self, process: int, payload: Any, receiver: int) -> tuple[Any, ...]:
        return (*(replace(payload, order=order) for order in ORDERS), None)

    def injectable_messages(self, process: int) -> tuple[tuple[int, Any], ...]:
        if not self.whispers:
            return ()
        kinds = KINDS if process == 0 else KINDS[1:]
        others = (p for p in range(self.processes) if p != process)
        return tuple((p, Word(kind, order)) for p in others for kind in kinds for order in ORDERS)

    # Display and properties.

    def words(self, payload: Any) -> str:
        lead = {"send": "my order", "echo": "he said", "ready": "ready to"}[payload.kind]
        return f"{lead} {payload.order.upper()}"

    def message_text(self, payload: Any) -> str:
        return f"echo {payload.order.upper()}" if payload.kind == "echo" else self.words(payload)

    def label(self, payload: Any) -> str:
        return "silence" if payload is None else str(payload.order)

    def path(self, payload: Any) -> tuple[int, ...]:
        return () if payload.kind == "send" else (0,)

    def recode(self, payload: Any) -> Any:
        return replace(payload, order={ATTACK: RETREAT, RETREAT: ATTACK}[payload.order])

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        counts = [
            f"{_count(heard, ATTACK)}A {_count(heard, RETREAT)}R" for heard in (state.echoes, state.readies)
        ]
        return (
            ("heard", state.echoed or "nothing"),
            ("echoes", counts[0]),
            ("ready for", state.readied or "nothing"),
            ("readies", counts[1]),
        )

    def fault_free_count(self, faults: Faults) -> int:
        """The loyal members of a quorum."""
        return max(0, self.readies - faults.max_traitors)

    def properties(self) -> tuple[Property, ...]:
        everybody = range(self.processes)
        return (
            agreement(
                everybody,
                "no two loyal generals deliver different orders",
                "two loyal generals deliver different orders",
            ),
            Property(
                "validity",
                "eventually",
                self._validity,
                "every loyal general delivers a loyal commander's order",
                "a loyal general does not deliver a loyal commander's order",
            ),
            Property(
                "totality",
                "eventually",
                self._totality,
                "if one loyal general delivers an order, all do",
                "one loyal general delivers an order, and another never does",
            ),
        )

    def _validity(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        for down, why in ((configuration.traitors, "is a traitor"), (configuration.crashed, "crashed")):
            if 0 in down:
                return PropertyVerdict(True, f"the commander {why}", stated=False)
        order = model.inputs[0]
        loyal = model.loyal(configuration)
        for p in loyal:
            if configuration.decisions[p] not in (None, order):
                did = self.decision_text(configuration.decisions[p])
                return PropertyVerdict(
                    False, f"{model.name(p)} {did} though the loyal commander said {order.upper()}"
                )
        waiting = [model.name(p) for p in loyal if configuration.decisions[p] is None]
        said = f"the loyal commander said {order.upper()}"
        if waiting:
            return PropertyVerdict(
                False, f"{said}, and {self._undelivered_text(model, configuration, waiting)}"
            )
        return PropertyVerdict(True, f"{said}: {describe_decisions(model, configuration, loyal)}", premise=said)

    def _totality(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        loyal = model.loyal(configuration)
        done = [model.name(p) for p in loyal if configuration.decisions[p] is not None]
        waiting = [model.name(p) for p in loyal if configuration.decisions[p] is None]
        if not done:
            return PropertyVerdict(True, "nobody has delivered an order")
        if waiting:
            without = self._undelivered_text(model, configuration, waiting)
            return PropertyVerdict(False, f"{with_verb(done, 'has', 'have')} delivered an order, and {without}")
        return PropertyVerdict(True, f"all have delivered: {describe_decisions(model, configuration, loyal)}")

    @staticmethod
    def _undelivered_text(model: Model, configuration: Configuration, waiting: list[str]) -> str:
        """Describe who has not delivered, and whether they still can."""
        if model.choice(configuration) is None:
            return with_verb(waiting, "never does", "never do")
        return f"{with_verb(waiting, 'has', 'have')} not yet"


def _with_vote(
    heard: tuple[tuple[int, Order], ...], sender: int, order: Order
) -> tuple[tuple[int, Order], ...]:
    return tuple(sorted({*heard, (sender, order)}))


def _count(heard: tuple[tuple[int, Order], ...], order: Order) -> int:
    return sum(said == order for _, said in heard)


def reliable_broadcast(
    generals: int, faults: int | None = None, bound: bool = True, whispers: bool = True
) -> ReliableBroadcast:
    """Build `ReliableBroadcast`; `faults` defaults to the maximum. With `bound`, require n > 3f."""
    if faults is None:
        faults = (generals - 1) // 3
    if bound and generals <= 3 * faults:
        many = quantity(faults, "traitor")
        need = f"tolerating {many} needs more than {3 * faults} generals (n > 3f), not {generals}"
        raise InvalidParameters(("faults",), need)
    return ReliableBroadcast(generals, faults, whispers)


RELIABLE_BROADCAST = Protocol(
    "reliable-broadcast",
    "Asynchronous broadcast (send, echo, ready): all loyal generals deliver the same order, or nobody does.",
    reliable_broadcast,
    (
        generals(2, 15, "how many generals (n), including the commander: n > 3f"),
        ORDER,
        Parameter.number(
            "faults",
            "how many traitors to tolerate (f); default: as many as possible",
            0,
            4,
            placeholder="as many as possible",
        ),
        Parameter.flag("bound", "whether the army must be large enough, n > 3f: true or false", absent=True),
        Parameter.flag("whispers", "whether traitors can also speak out of turn: true or false", absent=True),
        TRAITORS,
        CRASHES,
        FAIR,
        SEED,
    ),
    "order",
    ("traitor", "scheduler"),
    "Bracha 1987",
    ("agreement", "validity", "totality"),
)
