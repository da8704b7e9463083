"""The adversary model that a plan must withstand, and the cases that cover all its choices."""

from collections.abc import Hashable, Iterator
from dataclasses import dataclass
from fractions import Fraction
from itertools import combinations, product
from math import comb, prod
from typing import Final, Literal

from engine.model.configuration import Configuration, Measure
from engine.model.faults import Faults
from engine.model.machine import Machine
from engine.model.network_faults import PERFECT, LinkCut
from engine.model.orders import ORDERS, Order
from engine.model.transitions import Model
from engine.model.verdict import Property
from engine.oracle.plans.plan import Plan, inputs_for, roads_of
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from engine.protocols import PROTOCOLS
from engine.protocols.oral.interactive_consistency import InteractiveConsistency
from engine.protocols.oral.oral_messages import OralMessages
from engine.protocols.signed.signed_messages import SignedMessages
from engine.protocols.synchronous.flood_set import FloodSet
from engine.protocols.synchronous.majority_vote import MajorityVote
from engine.protocols.synchronous.phase_king import PhaseKing
from engine.util.fast_dataclasses import replace


@dataclass(frozen=True, slots=True)
class Adversary:
    """An adversary's capabilities, and the conditions that must hold despite them.

    Attributes:
        traitors: the maximum number of traitors, in any seats.
        seats: if given, the exact set of traitors, overriding `traitors`.
        captures: the total number of messages that may be captured.
        crashes, restarts: how many processes may crash, and how many may restart.
        fair: the maximum delay of a message in scheduler picks (asynchronous only), if bounded.
        fifo: whether messages between the same two processes arrive in order (asynchronous only).
        delays, rewrites, replays: how many messages the network may delay, rewrite or replay.
        falls: how many links may fail permanently, each in any round.
        loss: the independent loss probability of each message, or None.
        risk: the maximum acceptable probability of a disaster: one general attacks alone, or a payment is
            reversed. With `drawn`: the probability that the traitors' seats allow an attack.
        success: the minimum acceptable probability that both generals attack.
        drawn: whether exactly `traitors` traitors are seated uniformly at random.
        formula: the formula for the probability that a payment is lost (`longest_chain.FORMULAS`).
        orders: the possible inputs.
        conditions: the conditions that must hold; by default, all the protocol's invariants.

    Raises:
        ValueError: random loss is combined with adversarial attacks, which have no probability.
    """

    traitors: int = 0
    seats: tuple[int, ...] | None = None
    captures: int = 0
    crashes: int = 0
    restarts: int = 0
    fair: int | None = None
    fifo: bool = False
    delays: int = 0
    rewrites: int = 0
    replays: int = 0
    falls: int = 0
    loss: Fraction | None = None
    risk: Fraction = Fraction(0)
    success: Fraction = Fraction(0)
    drawn: bool = False
    formula: Literal["exact", "nakamoto"] = "exact"
    orders: tuple[Order, ...] = ORDERS
    conditions: tuple[str, ...] = ()

    def __post_init__(self) -> None:
        chooses = self.traitors or self.seats or self.captures or self.crashes or self.falls
        if self.loss is not None and (chooses or self.delays or self.rewrites or self.replays):
            raise ValueError("random message loss cannot be combined with attacks that the enemy chooses")

    @property
    def only_lies(self) -> bool:
        """Whether traitors are the adversary's only means of attack."""
        messages = self.captures or self.delays or self.rewrites or self.replays or self.loss is not None
        return not (messages or self.crashes or self.falls)

    @property
    def measure(self) -> Measure | None:
        """The cost measure for attacks; None if the adversary has several means, whose costs are summed."""
        lies = self.traitors > 0 or bool(self.seats)
        messages = self.delays + self.rewrites + self.replays > 0
        means: list[tuple[bool, Measure]] = [
            (lies, "lies"),
            (self.captures > 0, "captures"),
            (self.crashes > 0, "crashes"),
            (messages, "captures" if self.captures else "letters"),
        ]
        used = {measure for has, measure in means if has}
        return used.pop() if len(used) == 1 else None


def conditions_of(adversary: Adversary, machine: Machine) -> tuple[Property, ...]:
    """The conditions that must hold, in the protocol's order.

    `consistency` is agreement and validity together, so it is only included if it is asked for by name.

    Raises:
        KeyError: the protocol has no such property.
    """
    promised = {promise.name: promise for promise in machine.properties()}
    if adversary.conditions:
        return tuple(promised[name] for name in adversary.conditions)
    return tuple(p for p in promised.values() if p.kind == "always" and p.name != "consistency")


@dataclass(frozen=True, slots=True)
class AdversaryCase:
    """The adversary's choices before the run: the traitors' seats, the inputs, and the link failures."""

    seats: tuple[int, ...]
    inputs: tuple[Order | None, ...]
    cuts: tuple[LinkCut, ...] = ()

    def model(self, plan: Plan, adversary: Adversary) -> Model:
        return plan.model(self.inputs, faults_of(plan, adversary, self.seats, self.cuts))


def faults_of(
    plan: Plan, adversary: Adversary, seats: tuple[int, ...], cuts: tuple[LinkCut, ...] = ()
) -> Faults:
    """The faults of a plan with these traitors and link failures."""
    roads = replace(
        plan.roads,
        cuts=(*plan.roads.cuts, *cuts),
        delays=adversary.delays,
        rewrites=adversary.rewrites,
        replays=adversary.replays,
    )
    return Faults(
        seats,
        captures=adversary.captures,
        crashes=adversary.crashes,
        restarts=adversary.restarts,
        fair=adversary.fair,
        roads=roads,
        fifo=adversary.fifo,
    )


def placements(plan: Plan, adversary: Adversary) -> Iterator[tuple[int, ...]]:
    """The possible traitor sets up to symmetry, smallest first; ValueError if `enemy.seats` is invalid."""
    kinds = symmetry_keys(plan)
    everybody = range(len(kinds))
    if adversary.seats is not None:
        if not set(adversary.seats) <= set(everybody):
            raise ValueError(f"the seats are numbered from 0 to {len(kinds) - 1}")
        yield tuple(sorted(adversary.seats))
        return
    sizes = [adversary.traitors] if adversary.drawn else range(min(adversary.traitors, len(kinds)) + 1)
    for size in sizes:
        seen: set[Hashable] = set()
        for seats in combinations(everybody, size):
            key = tuple(sorted(map(repr, (kinds[p] for p in seats))))
            if key not in seen:
                seen.add(key)
                yield seats


def class_size(plan: Plan, seats: tuple[int, ...]) -> int:
    """The size of this seat set's equivalence class."""
    kinds = symmetry_keys(plan)
    return prod(
        comb(kinds.count(kind), sum(kinds[p] == kind for p in seats)) for kind in {kinds[p] for p in seats}
    )


def symmetry_keys(plan: Plan) -> tuple[Hashable, ...]:
    """A symmetry key for each process: processes with equal keys are interchangeable.

    All keys differ if the protocol has no known symmetry or the network is not perfect.
    """
    machine = plan.machine
    everybody = range(machine.processes)
    if plan.roads == PERFECT:
        if isinstance(machine, OralMessages | MajorityVote):
            return tuple((p == 0, machine.defaults[p]) for p in everybody)
        if isinstance(machine, PhaseKing):
            return tuple((min(p, machine.faults + 1), machine.defaults[p]) for p in everybody)
        if isinstance(machine, InteractiveConsistency | FloodSet):
            return tuple((False, machine.defaults[p]) for p in everybody)
    return tuple(everybody)


def inputs(plan: Plan, adversary: Adversary, seats: tuple[int, ...] = ()) -> Iterator[tuple[Order | None, ...]]:
    """All possible input vectors, up to symmetry."""
    kind = PROTOCOLS[plan.protocol].inputs
    if kind == "none":
        yield inputs_for(plan, None)
    elif kind == "order":
        yield from (inputs_for(plan, order) for order in adversary.orders)
    else:
        nobody = inputs_for(plan, None)
        wishes = plan.machine.processes if plan.machine.input_count is None else plan.machine.input_count
        kinds = [(kind, p in seats) for p, kind in enumerate(symmetry_keys(plan))]
        seen: set[Hashable] = set()
        for orders in product(adversary.orders, repeat=wishes):
            key = tuple(sorted(map(repr, zip(kinds, orders, strict=False))))
            if adversary.falls or key not in seen:
                seen.add(key)
                yield (*orders, *nobody[wishes:])


def link_failures(plan: Plan, adversary: Adversary) -> Iterator[tuple[LinkCut, ...]]:
    """All schedules of link failures, fewest failures first, starting with none."""
    rounds = range(1, plan.machine.rounds + 1)
    for size in range(adversary.falls + 1):
        for roads in combinations(roads_of(plan), size):
            for times in product(rounds, repeat=size):
                yield tuple(LinkCut(a, b, since) for (a, b), since in zip(roads, times, strict=True))


def theorem_2_applies(plan: Plan) -> bool:
    """Whether SM(m)'s Theorem 2 applies: a complete graph, fresh signatures, and one decision rule."""
    machine = plan.machine
    if not isinstance(machine, SignedMessages) or not machine.fresh or not machine.is_standard:
        return False
    complete = all(len(neighbours) == machine.processes - 1 for neighbours in machine.neighbours)
    return complete and len(set(machine.defaults)) == 1 and len(set(machine.choices)) == 1


# Count the traitor behaviours that break a signed-messages plan, by enumeration.

MAX_STOLEN: Final = 2
"""The maximum number of stolen keys for counting. Each extra key multiplies the behaviours by hundreds."""


@dataclass(frozen=True, slots=True)
class BehaviourCounts:
    total: int
    broken: int


def behaviour_counts(
    plan: Plan, adversary: Adversary, limits: SearchLimits = DEFAULT_LIMITS
) -> BehaviourCounts | None:
    """Count the traitors' behaviours over all their seats and orders; None if a limit was reached.

    Raises:
        KeyError: the protocol has no such property.
        ValueError: too many keys are stolen.
    """
    if len(plan.machine.stolen) > MAX_STOLEN:
        raise ValueError(f"at most {MAX_STOLEN} seals can be stolen when counting all behaviours")
    total = broken = states = 0
    conditions = conditions_of(adversary, plan.machine)
    for seats in placements(plan, adversary):
        for initial in inputs(plan, adversary, seats):
            model = AdversaryCase(seats, initial).model(plan, adversary)
            # Behaviours that lead to equal configurations have equal outcomes, so they are counted together.
            rounds: dict[Configuration, int] = {model.initial(): 1}
            while rounds:
                after: dict[Configuration, int] = {}
                for begin, count in rounds.items():
                    stack = [begin]
                    while stack:
                        now = stack.pop()
                        states += 1
                        if limits.should_stop(states):
                            return None
                        choice = model.choice(now)
                        if choice is None:
                            total += count
                            verdicts = (condition.judge(model, now) for condition in conditions)
                            broken += count * any(verdict.stated and not verdict.holds for verdict in verdicts)
                            continue
                        for option in range(len(choice.options)):
                            successor = model.apply(now, option)
                            if successor.picked:
                                stack.append(successor)
                            else:
                                after[successor] = after.get(successor, 0) + count
                rounds = after
    return BehaviourCounts(total, broken)
