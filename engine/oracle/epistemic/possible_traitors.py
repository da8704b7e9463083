"""The sets of traitors that are consistent with a general's view in oral messages.

A loyal general relays what it received. So if the sender and the receiver of a message are both loyal, their
reports of it to a third general match. A *contradiction* is a pair whose reports differ, or a general who was
silent when a loyal one would have sent a message. A set of traitors explains everything if and only if it
contains one of each contradicting pair and everybody who was silent. In other words, it is a vertex cover of
the contradiction graph.

This is clearly necessary. It is also sufficient. Take any order that the general was told, and follow its path
back over loyal generals to the last traitor on it, or to the commander. Everything that the general heard from
there on is the same order, since no two of these contradict each other. And the traitor could tell the first
loyal general after it that order, whatever the traitor itself had heard.

The tree and its use for finding traitors come from Bar-Noy, Dolev, Dwork, Strong, "Shifting gears", 1987.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from itertools import combinations
from math import comb
from typing import Any, Literal

from engine.model.configuration import Configuration
from engine.model.eig_tree import Path
from engine.model.events import RoundEnd
from engine.model.faults import Faults
from engine.model.orders import Order
from engine.model.properties import describe_decisions, find_property
from engine.model.run import Run
from engine.model.transitions import Model
from engine.model.verdict import PropertyVerdict
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits, Unanswerable
from engine.protocols.oral.interactive_consistency import InteractiveConsistency
from engine.protocols.oral.oral_messages import OralMessages
from engine.util.fast_dataclasses import replace

Heard = Mapping[Path, Order | None]
"""What a general heard: path (ending with the speaker) -> order, or None if the speaker was silent."""

Mark = Literal["loyal", "traitor", "cannot tell"]


@dataclass(frozen=True, slots=True)
class Contradiction:
    """Two conflicting reports, or a missing one.

    Attributes:
        path: the relay path, ending with the first sender.
        said: what that sender sent the observer directly; None if it was silent.
        teller: the general whose report differs; -1 if the contradiction is a silence.
        told: what `teller` claims to have received from the first sender.
    """

    path: Path
    said: Order | None
    teller: int = -1
    told: Order | None = None

    @property
    def suspects(self) -> frozenset[int]:
        """The generals involved, at least one of whom is a traitor."""
        return frozenset((self.path[-1],) if self.teller < 0 else (self.path[-1], self.teller))

    def sentence(self, model: Model, reader: str) -> str:
        """Describe the contradiction for the player. `reader` names the observer, e.g. "you"."""
        speaker = model.name(self.path[-1])
        before = "".join(f"{model.name(p)} said that " for p in reversed(self.path[1:-1]))
        if len(self.path) > 1:
            before = f"that {before}{model.name(self.path[0])} said "
        if self.teller < 0:
            about = f" about {model.name(self.path[0])}" if before else ""
            return f"{speaker} told {reader} nothing{about}: he is a traitor."
        said, told = str(self.said).upper(), str(self.told).upper()
        teller = model.name(self.teller)
        return (
            f"{speaker} told {reader} {before}{said}; {teller} says that {speaker} told him {before}{told}:"
            f" {speaker} or {teller} is a traitor."
        )


def tolerated_traitors(model: Model) -> int:
    """The number of traitors a protocol tolerates: m for OM(m) and SM(m), else f; 0 if nobody can lie."""
    machine = model.machine
    if "lies" not in machine.measures:
        return 0
    return min(machine.tolerated_traitors(), machine.processes - 1)


def max_traitors(run: Run[Configuration]) -> int:
    """How many traitors to consider: as many as the protocol tolerates, or more if there really are more."""
    model = run.protocol
    actual = len(run.now.traitors) + model.seats_to_take(run.now)
    return min(max(tolerated_traitors(model), actual), model.machine.processes - 1)


def is_supported(model: Model) -> bool:
    """Whether a model is oral messages with lies as its only faults."""
    faults = model.faults
    plain = Faults(faults.traitors, faults.seats, takes=faults.takes)
    is_oral = isinstance(model.machine, OralMessages | InteractiveConsistency)
    return is_oral and faults == plain and not (model.sends and model.held)


def oral_machine(model: Any) -> OralMessages | InteractiveConsistency:
    """The machine of an `is_supported` model. Raises `Unanswerable` for any other."""
    if not isinstance(model, Model) or not is_supported(model):
        raise Unanswerable("this needs oral messages with no faults other than lies")
    assert isinstance(model.machine, OralMessages | InteractiveConsistency)
    return model.machine


def received_orders(
    run: Run[Configuration], general: int, rounds: int | None = None
) -> dict[Path, Order | None]:
    """Everything a general received in `rounds` rounds (default: all completed ones), including silences.

    Raises `Unanswerable` unless the model is `is_supported`.
    """
    tree = oral_machine(run.model).tree
    told: dict[Path, Order | None] = {}
    for event in run.view(general):
        if not isinstance(event, RoundEnd) or (rounds is not None and event.round > rounds):
            continue
        said = {(*m.payload.path, m.sender): m.payload.order for m in event.inbox}
        for path in tree.levels[event.round - 1]:
            if general not in path:
                told[path] = said.get(path)
    return told


def contradictions(told: Heard) -> tuple[Contradiction, ...]:
    """All contradictions among the received messages, shortest paths first."""
    found: list[Contradiction] = []
    for path, order in told.items():
        if order is None:
            found.append(Contradiction(path, None))
        elif len(path) > 1:
            said = told[path[:-1]]
            if said is not None and said != order:
                found.append(Contradiction(path[:-1], said, path[-1], order))
    return tuple(sorted(found, key=lambda c: (len(c.path), c.path, c.teller)))


def explains(traitors: Iterable[int], suspicions: Iterable[frozenset[int]]) -> bool:
    """Whether a set of traitors includes a member of every group of suspects."""
    chosen = frozenset(traitors)
    return all(chosen & pair for pair in suspicions)


def count_traitor_sets(processes: int, most: int) -> int:
    """The number of sets of up to `most` traitors that exclude the observing general."""
    return sum(comb(processes - 1, size) for size in range(most + 1))


def consistent_sets(
    run: Run[Configuration],
    general: int,
    most: int | None = None,
    rounds: int | None = None,
    limits: SearchLimits = DEFAULT_LIMITS,
) -> tuple[frozenset[int], ...] | None:
    """All sets of at most `most` traitors that explain a loyal general's view, smallest first.

    `most` defaults to `max_traitors`; `rounds` and errors are as in `received_orders`. Returns None if
    there are more sets to examine than `limits` allows.
    """
    machine = oral_machine(run.model)
    most = max_traitors(run) if most is None else most
    return sets_explaining(received_orders(run, general, rounds), machine.processes, general, most, limits)


def sets_explaining(
    told: Heard, processes: int, general: int, most: int, limits: SearchLimits = DEFAULT_LIMITS
) -> tuple[frozenset[int], ...] | None:
    """Like `consistent_sets`, but given only the general's received messages."""
    pairs = {c.suspects for c in contradictions(told)}
    certain = frozenset(p for pair in pairs if len(pair) == 1 for p in pair)
    open_pairs = [pair for pair in pairs if not pair & certain]
    others = [p for p in range(processes) if p != general and p not in certain]
    found: list[frozenset[int]] = []
    examined = 0
    if len(certain) > most:
        return ()
    for size in range(max(0, min(most, processes - 1) - len(certain)) + 1):
        for chosen in combinations(others, size):
            examined += 1
            if limits.should_stop(examined):
                return None
            if explains(chosen, open_pairs):
                found.append(certain.union(chosen))
    return tuple(sorted(found, key=lambda traitors: (len(traitors), sorted(traitors))))


def classify_processes(sets: Iterable[frozenset[int]], processes: int, general: int) -> dict[int, Mark]:
    """Classify every other process as loyal, traitor or undetermined, given all possible traitor sets."""
    sets = tuple(sets)
    known: dict[int, Mark] = {}
    for p in range(processes):
        if p != general:
            guilty = [p in traitors for traitors in sets]
            known[p] = "traitor" if all(guilty) else "cannot tell" if any(guilty) else "loyal"
    return known


# A general's duty: to obey a loyal commander, or else to agree with the other loyal generals.
#
# This duty depends on the world and not on what the general sees. Two worlds can look the same to a general yet
# require different decisions. That is what makes agreement impossible (Lamport, Shostak, Pease 1982, section
# 2).


@dataclass(frozen=True, slots=True)
class Duty:
    """What a general must do in a world, and why.

    Attributes:
        order: the required decision; None if every decision is wrong, or none is.
        parted: whether every decision is wrong because the others already disagree.
        why: the reason, as a phrase without a full stop.
    """

    order: Any
    parted: bool
    why: str

    def broken_by(self, decision: Any) -> bool:
        """Whether this decision violates the duty."""
        return self.parted or (self.order is not None and decision != self.order)


def duty(run: Run[Configuration], general: int) -> Duty:
    """What a general must decide in a run. An unfinished run is completed honestly first.

    Validity comes first: a loyal commander's order, or the input in the two generals problem. If validity
    allows either decision, agreement requires the one that the other loyal generals make.
    """
    run = run.finish_honestly()
    model, now = run.protocol, run.now
    required = _by_validity(model, now, general)
    if required is not None:
        return required
    # A commander has given its order and need not agree.
    exempt = {general, 0} if model.machine.has_commander else {general}
    others = [p for p in model.loyal(now) if p not in exempt and now.decisions[p] is not None]
    decisions = {now.decisions[p] for p in others}
    if not decisions:
        return Duty(None, False, "nobody else is loyal")
    if len(decisions) > 1:
        return Duty(None, True, f"the others disagree: {describe_decisions(model, now, others)}")
    return Duty(decisions.pop(), False, describe_decisions(model, now, others))


def _by_validity(model: Model, now: Configuration, general: int) -> Duty | None:
    """The duty that validity alone imposes on a general; None if it imposes none."""
    if model.machine.has_commander and general == 0:
        return Duty(model.inputs[0], False, "it is his own order")
    if isinstance(model.machine, InteractiveConsistency):
        return None  # Its validity is about lists, which nobody decides.
    alone: dict[Any, PropertyVerdict] = {}
    for value in model.machine.verdicts:
        decisions = tuple(value if p == general else None for p in range(model.machine.processes))
        try:
            alone[value] = find_property(model, "validity").judge(model, replace(now, decisions=decisions))
        except KeyError:
            return None
    allowed = [value for value, verdict in alone.items() if verdict.holds]
    if len(allowed) != 1:
        return None
    verdict = alone[allowed[0]]
    return Duty(allowed[0], False, verdict.premise or verdict.why)
