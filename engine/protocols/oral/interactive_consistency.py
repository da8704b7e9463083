"""IC(m): everyone learns a vector of all orders (Pease, Shostak, Lamport 1980).

It runs one OM(m) with each process as the commander. Each process decides the majority of the vector.
"""

from dataclasses import replace
from typing import Any

from engine.model.configuration import Configuration
from engine.model.eig_tree import Levels, RelayingMachine, values_sent
from engine.model.events import Command, Decide, Event, RoundEnd, Start
from engine.model.orders import Ballot, Order, majority
from engine.model.properties import split
from engine.model.protocol_spec import (
    CAPTURES,
    CRASHES,
    DEFAULT,
    INPUTS,
    SEED,
    SHARED_INPUT,
    TRAITORS,
    Parameter,
    Protocol,
    check_message_count,
    generals,
)
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict

State = tuple[Order | None, Levels]


class InteractiveConsistency(RelayingMachine):
    """Every process is the commander of its own instance of OM(m). See `RelayingMachine` for the arguments."""

    id = "interactive-consistency"

    def __init__(self, generals: int, depth: int, default: Order | tuple[Order, ...] = "retreat") -> None:
        self.names = tuple(f"L{i}" for i in range(1, generals + 1))
        super().__init__(generals, depth, default, roots=tuple(range(generals)))

    def begin(self, process: int) -> State:
        return None, ()

    def step(self, process: int, state: Any, event: Event) -> tuple[State, tuple[Command, ...]]:
        own, levels = state
        if type(event) is Start:
            return (event.input, ()), self.tree.announce(process, event.input)
        if type(event) is not RoundEnd:
            return state, ()
        values = self.tree.store(process, event.round, event.inbox)
        state = (own, (*levels, values))
        if event.round < self.rounds:
            return state, self.tree.relay(process, event.round, values)
        return state, (Decide(majority(self.vector(process, state), self.defaults[process])),)

    def vector(self, process: int, state: Any) -> tuple[Order, ...]:
        """A process's vector of orders, one per process, after the last round."""
        own, levels = state
        resolved = list(self.tree.resolve(process, levels)[0])
        resolved.insert(process, own)
        return tuple(resolved)

    def properties(self) -> tuple[Property, ...]:
        return (
            Property(
                "agreement",
                "always",
                self._agreement,
                "all loyal generals have the same vector",
                "two loyal generals have different vectors",
            ),
            Property(
                "validity",
                "always",
                self._validity,
                "all loyal vectors contain the true orders of all loyal generals",
                "a loyal vector contains a wrong order for a loyal general",
            ),
            replace(split(range(self.processes)), promised=False),
        )

    def ballots(self, process: int, state: Any) -> tuple[Ballot, ...]:
        return self.tree.ballots(process, state[1])

    def _vectors(self, model: Model, configuration: Configuration) -> dict[int, tuple[Order, ...]]:
        return {
            p: self.vector(p, configuration.states[p])
            for p in model.loyal(configuration)
            if configuration.decisions[p] is not None
        }

    def _agreement(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        vectors = self._vectors(model, configuration)
        if len(vectors) < 2:
            return PropertyVerdict(True, "there are fewer than two loyal generals", stated=False)
        first, *others = vectors
        for p in others:
            for j, (mine, theirs) in enumerate(zip(vectors[first], vectors[p], strict=True)):
                if mine != theirs:
                    ours = f"{model.name(first)} has {mine.upper()} for {model.name(j)}"
                    return PropertyVerdict(False, f"{ours}, {model.name(p)} {theirs.upper()}")
        return PropertyVerdict(True, "all loyal generals have the same vector")

    def _validity(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        for p, vector in self._vectors(model, configuration).items():
            for j in model.loyal(configuration):
                if vector[j] != model.inputs[j]:
                    return PropertyVerdict(
                        False,
                        f"{model.name(p)} has {vector[j].upper()} for the loyal {model.name(j)},"
                        f" who said {model.inputs[j].upper()}",
                    )
        return PropertyVerdict(True, "all loyal vectors contain the true orders of all loyal generals")

    def report(self, model: Model, configuration: Configuration) -> dict[str, Any]:
        loyal = model.loyal(configuration)
        return {"vectors": [list(self.vector(p, configuration.states[p])) for p in loyal]}


def interactive_consistency(
    generals: int, depth: int = 1, default: Order | tuple[Order, ...] = "retreat"
) -> InteractiveConsistency:
    """Build IC(depth). Raises `TooLarge` if a run would send too many values."""
    check_message_count(generals * values_sent(generals, depth))
    return InteractiveConsistency(generals, depth, default)


INTERACTIVE_CONSISTENCY = Protocol(
    "interactive-consistency",
    "One OM(m) per general. With n > 3m and at most m traitors, loyal generals get the same list of orders.",
    interactive_consistency,
    (
        generals(sentence="how many generals"),
        Parameter.number("depth", "how many times the orders are relayed, m in OM(m)", 0, 30, required=True),
        INPUTS,
        SHARED_INPUT,
        TRAITORS,
        DEFAULT,
        CAPTURES,
        CRASHES,
        SEED,
    ),
    "inputs",
    ("traitor", "network"),
    "Pease, Shostak, Lamport 1980",
    ("agreement", "validity", "split"),
    symmetric_from=0,
)
