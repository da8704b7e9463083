"""Redundant computers as on the space shuttle: they compare their outputs and vote out the ones that differ.

Voting masks a faulty computer, but only if all computers read the same input. If a faulty source sends
different values to different computers, healthy ones disagree. The vote then excludes a healthy computer, or
finds no majority. OM(1) with the source as commander does not have this problem: there the computers exchange
what they *read* before they use it, not what they computed from it.

Sources: Driscoll, Hall, Sivencrona, Zumsteg 2003 for this kind of fault; NASA's STS-126 review of
12 November 2008 for the failed diode in the multiplexer FA2 before STS-124.
"""

from dataclasses import dataclass
from typing import Any, Final

from engine.model.configuration import Configuration
from engine.model.events import Command, Decide, Event, RoundEnd, Send, Start
from engine.model.machine import Machine, Timing
from engine.model.orders import ATTACK, ORDERS, RETREAT, Order, received
from engine.model.properties import agreement, describe_decisions
from engine.model.protocol_spec import (
    CAPTURES,
    DEFAULT,
    MAX_GENERALS,
    ORDER,
    SEED,
    TRAITORS,
    Protocol,
    generals,
)
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict
from engine.util.fast_dataclasses import replace
from engine.util.grammar import with_verb

READING: Final = "reading"
OUTPUT: Final = "output"


@dataclass(frozen=True, slots=True, order=True)
class Signal:
    """A reading from the source, or the output of a computer."""

    kind: str
    order: Order


@dataclass(frozen=True, slots=True)
class Computer:
    """The state of a computer.

    Attributes:
        reading: what it read, which is also its output; None before it has read anything.
        outputs: the output of every computer, its own included, or None for a missing one; () before the
            comparison.
    """

    reading: Order | None = None
    outputs: tuple[Order | None, ...] = ()


class MajorityVote(Machine):
    """The source sends a reading to each computer. Each outputs what it read, and compares all outputs.

    Process 0 is the source, called MDM. Each computer decides on its output, and votes out the computers that
    differ from a majority of all computers. Readings are not exchanged.
    """

    id = "majority-vote"
    timing = Timing.ROUNDS
    measures = ("lies",)
    voting = True

    def __init__(self, generals: int, default: Order | tuple[Order, ...] = RETREAT) -> None:
        self.processes = generals
        self.rounds = 2
        self.names = ("MDM", *(f"GPC{i}" for i in range(1, generals)))
        self.computers = range(1, generals)
        self.defaults = (default,) * generals if isinstance(default, str) else tuple(default)

    def begin(self, process: int) -> Computer:
        return Computer()

    def step(self, process: int, state: Any, event: Event) -> tuple[Computer, tuple[Command, ...]]:
        assert isinstance(state, Computer)
        if type(event) is Start and process == 0:
            signal = Signal(READING, event.input)
            sends = tuple(Send(p, signal) for p in self.computers)
            return replace(state, reading=event.input), (*sends, Decide(event.input))
        if type(event) is not RoundEnd or process == 0:
            return state, ()
        signals: dict[int, Signal] = {m.sender: m.payload for m in event.inbox}
        if event.round == 1:
            heard = signals.get(0)
            reading = received(heard.order if heard else None, self.defaults[process])
            output = Signal(OUTPUT, reading)
            sends = tuple(Send(p, output) for p in self.computers if p != process)
            return replace(state, reading=reading), sends
        outputs: dict[int, Order | None] = {
            p: signal.order for p, signal in signals.items() if signal.kind == OUTPUT
        }
        outputs[process] = state.reading
        state = replace(state, outputs=tuple(outputs.get(p) for p in self.computers))
        return state, (Decide(state.reading),)

    def majority(self, state: Computer) -> Order | None:
        """The majority output among all computers in this computer's view, or None."""
        return next((order for order in ORDERS if 2 * state.outputs.count(order) > len(self.computers)), None)

    def voted_out(self, state: Computer) -> tuple[int, ...]:
        """The computers that this one votes out: all that differ from the majority, possibly itself."""
        majority = self.majority(state)
        if majority is None:
            return ()
        return tuple(p for p, output in zip(self.computers, state.outputs, strict=True) if output != majority)

    # Traitors.

    def forgeries(self, process: int, payload: Any, receiver: int) -> tuple[Signal | None, ...]:
        return (*(Signal(payload.kind, order) for order in ORDERS), None)

    # Display.

    def words(self, payload: Any) -> str:
        return f"{'reading' if payload.kind == READING else 'I put out'} {payload.order.upper()}"

    def message_text(self, payload: Any) -> str:
        return f"{'reading' if payload.kind == READING else 'output'}: {payload.order.upper()}"

    def label(self, payload: Any) -> str:
        return "silence" if payload is None else str(payload.order)

    def recode(self, payload: Any) -> Signal:
        return Signal(payload.kind, RETREAT if payload.order == ATTACK else ATTACK)

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        if process == 0:
            return ()
        if not state.outputs:
            return (("reading", state.reading.upper() if state.reading else ""),)
        out = [self.names[p] for p in self.voted_out(state)]
        excluded = " ".join(out) if len(out) < 3 else f"{len(out)} of them"
        return (
            ("reading", str(state.reading).upper()),
            ("outputs", tally(state)),
            ("votes out", excluded or "nobody"),
        )

    def round_subtitle(self, round_: int) -> str:
        return ("readings", "outputs")[round_ - 1]

    def report(self, model: Model, configuration: Configuration) -> dict[str, Any]:
        seen = self._healthy_states(model, configuration)
        return {"voted_out": {str(p): list(self.voted_out(state)) for p, state in seen.items()}}

    # Properties.

    def properties(self) -> tuple[Property, ...]:
        return (
            agreement(
                self.computers,
                "all healthy computers give the same output",
                "two healthy computers give different outputs",
            ),
            Property(
                "validity",
                "always",
                self._validity,
                "every healthy computer outputs what a healthy source read",
                "a healthy computer outputs something that a healthy source did not read",
            ),
            Property(
                "majority",
                "always",
                self._majority,
                "the outputs have a majority",
                "the outputs have no majority",
            ),
            Property(
                "healthy-stay",
                "always",
                self._no_healthy_excluded,
                "no healthy computer is voted out",
                "a healthy computer is voted out",
            ),
        )

    def reported(self) -> tuple[str, ...]:
        return tuple(promise.name for promise in self.properties())

    def _healthy_states(self, model: Model, configuration: Configuration) -> dict[int, Computer]:
        """The states of the healthy computers that have compared the outputs."""
        states = configuration.states
        return {p: states[p] for p in model.loyal(configuration) if p and states[p].outputs}

    def _validity(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        if 0 not in model.loyal(configuration):
            return PropertyVerdict(True, f"{model.name(0)} is faulty", stated=False)
        order = model.inputs[0]
        healthy = [p for p in model.loyal(configuration) if p]
        for p in healthy:
            if configuration.decisions[p] not in (None, order):
                did = model.machine.decision_text(configuration.decisions[p])
                return PropertyVerdict(
                    False, f"{model.name(p)} {did} though {model.name(0)} read {order.upper()}"
                )
        premise = f"{model.name(0)} read {order.upper()}"
        return PropertyVerdict(
            True, f"{premise}: {describe_decisions(model, configuration, healthy)}", premise=premise
        )

    def _majority(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        seen = self._healthy_states(model, configuration)
        if not seen:
            return PropertyVerdict(True, "the outputs have not been compared", stated=False)
        for p, state in seen.items():
            if self.majority(state) is None:
                return PropertyVerdict(
                    False, f"{model.name(p)} sees {tally(state)}: no majority, so nobody can be voted out"
                )
        first = next(iter(seen))
        return PropertyVerdict(True, f"{model.name(first)} sees {tally(seen[first])}")

    def _no_healthy_excluded(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        seen = self._healthy_states(model, configuration)
        if not seen:
            return PropertyVerdict(True, "the outputs have not been compared", stated=False)
        for p, state in seen.items():
            out = [j for j in self.voted_out(state) if j in seen]
            if out:
                who = with_verb([model.name(j) for j in out], "is", "are")
                return PropertyVerdict(
                    False, f"{who} healthy but voted out: {model.name(p)} sees {tally(state)}"
                )
        return PropertyVerdict(True, "no healthy computer is voted out")


def tally(state: Computer) -> str:
    """Summarise the outputs in a computer's view: "3 A, 1 R". Missing ones appear as "-"."""
    silent = state.outputs.count(None)
    counts = f"{state.outputs.count(ATTACK)} A, {state.outputs.count(RETREAT)} R"
    return f"{counts}, {silent} -" if silent else counts


MAJORITY_VOTE = Protocol(
    "majority-vote",
    "A simple model of the space shuttle: computers compare their outputs, and vote out the ones that differ.",
    MajorityVote,
    (
        generals(3, MAX_GENERALS, "how many processes: the source of the readings, and the computers"),
        replace(ORDER, sentence="what the source reads, attack or retreat"),
        TRAITORS,
        DEFAULT,
        CAPTURES,
        SEED,
    ),
    "order",
    ("traitor", "network"),
    "STS-124, 2008; Driscoll, Hall, Sivencrona, Zumsteg 2003",
    ("agreement", "validity", "majority", "healthy-stay"),
    symmetric_from=1,
)
