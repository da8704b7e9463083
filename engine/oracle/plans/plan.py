"""Plans (a protocol with its parameters and network) and their costs.

A plan contains no faults or inputs; the adversary chooses those. A bill lists the resources that a plan uses,
and a price assigns a cost to each resource.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from fractions import Fraction
from functools import lru_cache
from itertools import combinations
from typing import Any, Final, NamedTuple

from engine.model.eig_tree import values_sent
from engine.model.faults import Faults
from engine.model.machine import Machine, Timing
from engine.model.network_faults import PERFECT, NetworkFaults
from engine.model.orders import ATTACK
from engine.model.protocol_spec import InvalidParameters, Parameter
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.model.timing.synchronous import Rounds
from engine.model.transitions import Model
from engine.oracle.message_counts import message_count
from engine.protocols import PROTOCOLS
from engine.protocols.middleware.naming import Naming
from engine.protocols.oral.oral_messages import OralMessages
from engine.protocols.signed.signed_messages import SignedMessages
from engine.protocols.synchronous.phase_king import PhaseKing

Amounts = tuple[tuple[str, int], ...]
"""(name, quantity) pairs, sorted by name."""


@dataclass(frozen=True, slots=True)
class Plan:
    """A protocol with its parameters. Create one with `Plan.of`, which validates them.

    Attributes:
        parameters: (name, value) pairs, sorted by name.
        roads: the network that it runs on.
        goods: extra purchases, such as adapters or links.
    """

    protocol: str
    parameters: tuple[tuple[str, Any], ...]
    roads: NetworkFaults = PERFECT
    goods: Amounts = ()

    @classmethod
    def of(
        cls,
        protocol: str,
        roads: NetworkFaults = PERFECT,
        goods: Mapping[str, int] | None = None,
        **parameters: Any,
    ) -> Plan:
        """Create a plan, validating its parameters against the protocol's specification.

        Raises:
            KeyError: there is no such protocol.
            InvalidParameters: a parameter is unknown, missing or out of range.
        """
        table = PROTOCOLS[protocol]
        for name, value in parameters.items():
            row = table.parameter(name)
            if row is None or not row.built:
                raise InvalidParameters((name,), f"{protocol} has no parameter “{name}”")
            _check(row, value)
        for row in table.parameters:
            if row.built and row.required and row.name not in parameters:
                raise InvalidParameters((row.name,), f"{protocol} needs “{row.name}”: {row.sentence}")
        frozen = tuple(
            (name, _freeze(value, table.parameter(name))) for name, value in sorted(parameters.items())
        )
        return cls(protocol, frozen, roads, tuple(sorted((goods or {}).items())))

    @property
    def machine(self) -> Machine:
        """The plan's machine, shared among equal plans. Raises `TooLarge`, or ValueError for bad parameters."""
        return _build(self.protocol, self.parameters)

    def value(self, name: str) -> Any:
        """The value of a parameter, or its default if it was not given."""
        given = dict(self.parameters)
        if name in given:
            return given[name]
        row = PROTOCOLS[self.protocol].parameter(name)
        return None if row is None else row.absent

    def model(self, inputs: tuple[Any, ...], faults: Faults) -> Model:
        timing = Asynchronous if self.machine.timing is Timing.ASYNC else Rounds
        return timing(self.machine, inputs, faults)


def _check(row: Parameter, value: Any) -> None:
    numbers = [value] if row.kind == "number" else list(value) if row.kind == "numbers" else []
    for number in numbers:
        low = row.least is not None and number < row.least
        if low or (row.most is not None and number > row.most):
            raise InvalidParameters(
                (row.name,), f"“{row.name}” must be from {row.least} to {row.most}, not {number}"
            )
    if row.kind == "word" and value not in row.words:
        raise InvalidParameters((row.name,), f"“{row.name}” must be one of {', '.join(row.words)}, not {value}")
    if row.only is not None and value != row.only:
        raise InvalidParameters((row.name,), f"“{row.name}” must be {row.only} here, not {value}")


def _freeze(value: Any, row: Parameter | None = None) -> Any:
    """Convert a value to hashable nested tuples. A row given as a mapping is put in column order."""
    if isinstance(value, Mapping) and row is not None:
        return tuple(_freeze(value[column.name]) for column in row.columns)
    return tuple(_freeze(each, row) for each in value) if isinstance(value, list | tuple) else value


@lru_cache(maxsize=64)
def _build(protocol: str, parameters: tuple[tuple[str, Any], ...]) -> Machine:
    return PROTOCOLS[protocol].build(**dict(parameters))


def inputs_for(plan: Plan, order: Any) -> tuple[Any, ...]:
    """The input vector in which every process that takes an input gets this order."""
    machine, kind = plan.machine, PROTOCOLS[plan.protocol].inputs
    nobody = (None,) * machine.processes
    if kind == "none":
        return nobody
    wishes = 1 if kind == "order" else machine.processes if machine.input_count is None else machine.input_count
    return ((order,) * wishes + nobody)[: machine.processes]


def roads_of(plan: Plan) -> tuple[tuple[int, int], ...]:
    """The plan's undirected links."""
    machine = plan.machine
    edges = plan.value("edges") or plan.roads.edges
    if edges is not None:
        return tuple(sorted({(min(a, b), max(a, b)) for a, b in edges}))
    return tuple(combinations(range(machine.processes), 2))


# Costs.


def bill(plan: Plan) -> dict[str, int]:
    """The resources that a plan uses in a fault-free run with the order ATTACK.

    `values` are messages as the protocol counts them. `packets` bundle what one process sends another in a
    round; in an asynchronous protocol each message is a packet. `keys` are key pairs, one for each signing
    process. `links` are connected pairs of processes. `lookups` are directory queries. `capacity` is the
    required link capacity per round, if the plan sets one.

    Oral messages and Phase King are counted by formula: (n-1) + (n-1)(n-2) + ... values (LSP 1982), and
    (f+1)(2n(n-1) + n-1) messages. All other protocols are run.
    """
    machine = plan.machine
    values, packets = _message_counts(plan, machine)
    lookups = {"lookups": _sent(plan).lookups} if isinstance(machine, Naming) else {}
    found = {
        "generals": machine.processes,
        "rounds": machine.rounds,
        "values": values,
        "packets": packets,
        "keys": machine.processes if isinstance(machine, SignedMessages) else 0,
        "links": len(roads_of(plan)),
        "capacity": plan.roads.capacity or 0,
    }
    numbers = {name: value for name, value in plan.parameters if type(value) is int}
    return numbers | found | lookups | dict(plan.goods)


def _message_counts(plan: Plan, machine: Machine) -> tuple[int, int]:
    if plan.roads == PERFECT and isinstance(machine, OralMessages):
        n = machine.processes
        return values_sent(n, machine.depth), n - 1 + machine.depth * (n - 1) * (n - 2)
    if plan.roads == PERFECT and isinstance(machine, PhaseKing):
        words = message_count(machine.processes, machine.faults, machine.variant)
        return words, words
    return count_traffic(plan)


def count_traffic(plan: Plan) -> tuple[int, int]:
    """The values and packets of an honest run, counted in its journal."""
    sent = _sent(plan)
    return sent.values, sent.packets


class Traffic(NamedTuple):
    """The traffic of an honest run. `lookups` are the queries of a directory's clients."""

    values: int
    packets: int
    lookups: int


def _sent(plan: Plan) -> Traffic:
    # Extra purchases do not affect the traffic.
    return _sent_by(Plan(plan.protocol, plan.parameters, plan.roads))


@lru_cache(maxsize=512)
def _sent_by(plan: Plan) -> Traffic:
    run = Run(plan.model(inputs_for(plan, ATTACK), Faults(roads=plan.roads))).finish_honestly()
    sent = [entry for entry in run.journal if entry.kind == "sent"]
    lookups = sum(entry.payload.what == "ask" for entry in sent) if isinstance(plan.machine, Naming) else 0
    if plan.machine.timing is Timing.ASYNC:
        return Traffic(len(sent), len(sent), lookups)
    return Traffic(len(sent), len({(entry.round, entry.process, entry.peer) for entry in sent}), lookups)


@dataclass(frozen=True, slots=True)
class Price:
    """The unit price of each resource, for example in gold. Unlisted resources are free.

    `Price.of(values=1)` counts messages, and `Price.of(values=1, keys=10)` also
    charges for keys.
    """

    each: tuple[tuple[str, int | Fraction], ...]

    @classmethod
    def of(cls, **each: int | Fraction) -> Price:
        return cls(tuple(sorted(each.items())))

    def total(self, amounts: Mapping[str, int]) -> int | Fraction:
        return sum((cost * amounts.get(name, 0) for name, cost in self.each), start=0)


WORDS: Final = Price.of(values=1)
