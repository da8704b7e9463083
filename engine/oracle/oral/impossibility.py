"""Proofs that an instance of oral messages is safe for every possible set of traitors."""

from engine.model.configuration import Configuration
from engine.model.network_faults import PERFECT
from engine.model.transitions import Model
from engine.oracle.oral.lemmas import Proof, Step, prove
from engine.oracle.question import Question, Unanswerable
from engine.oracle.seatings import seatings
from engine.protocols.oral.oral_messages import OralMessages


def oral_machine(model: Model) -> OralMessages:
    """The model's machine. Raises `Unanswerable` unless it is oral messages with lies as the only faults."""
    faults = model.faults
    if not isinstance(model.machine, OralMessages) or model.held or faults.crashes:
        raise Unanswerable("only oral messages without crashes can be answered by counting lies")
    if faults.captures != 0 or faults.roads != PERFECT:
        raise Unanswerable("network faults are not supported, only lies")
    return model.machine


def possible_traitor_sets(question: Question, now: Configuration) -> list[tuple[int, ...]]:
    """The traitor sets that are still possible, up to symmetry. Lieutenants differ only in their defaults."""
    defaults = oral_machine(question.model).defaults
    found = seatings(question.model, now, lambda p: (p == 0, defaults[p]))
    return [tuple(sorted({*now.traitors, *seating.seats})) for seating in found]


def lemma_proofs(question: Question, now: Configuration) -> Proof:
    """Instantiate the two lemmas for this model, for each class of seatings that the player could take."""
    model, machine = question.model, oral_machine(question.model)
    steps: list[Step] = []
    proves, seen = True, set()
    for traitors in possible_traitor_sets(question, now):
        ties = {machine.defaults[p] for p in range(1, machine.processes) if p not in traitors}
        tie = ties.pop() if len(ties) == 1 else None
        kind = len(traitors), 0 in traitors, tie
        if kind in seen:
            continue
        seen.add(kind)
        yours = all(question.owns(f"traitor:{p}") for p in traitors)
        proof = prove(
            machine.processes, machine.depth, len(traitors), 0 not in traitors, model.inputs[0], tie, yours
        )
        steps += proof.steps
        proves = proves and proof.proves
    return Proof(proves, tuple(steps))
