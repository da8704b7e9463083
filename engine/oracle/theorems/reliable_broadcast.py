"""Reliable broadcast: what its thresholds guarantee (Bracha 1987, section 3).

There are n generals, t of them traitors. A general is ready for an order after e echoes of it, or after s
others are ready for it. It delivers the order when d are ready. Here s = f+1 and d = 2f+1.

*Uniqueness.* If s > t, the first loyal general to be ready for an order has e echoes of it. If 2e - n > t, two
such sets of echoes share a loyal general, and that one echoes only one order. So all loyal generals who are
ever ready are ready for the same order. If d > t as well, nobody delivers another.

*Totality.* A general who delivers has d READY messages, at least d - t of them loyal. If d - t >= s,
every loyal general hears from these and is ready for the same order too. If n - t >= d, that is enough for
everybody to deliver.

*Validity.* Every loyal general echoes the order of a loyal commander. If n - t >= e, every loyal
general is then ready, and if n - t >= d, delivers. By the first argument, no other order is delivered.

These proofs hold for every schedule, every behaviour of the traitors and every position. If an inequality
fails, they are inconclusive.
"""

from typing import Final

from engine.model.faults import Faults
from engine.model.network_faults import PERFECT
from engine.model.properties import find_property
from engine.oracle.answers import impossible
from engine.oracle.question import DEFAULT_LIMITS, Answer, Question, SearchLimits, Unanswerable
from engine.protocols.asynchronous.reliable_broadcast import ReliableBroadcast
from engine.util.grammar import quantity

QUORUMS: Final = "quorums"
"""The rule name: any two large enough groups share a loyal general."""


def answer(question: Question, limits: SearchLimits = DEFAULT_LIMITS) -> Answer:
    """An "impossible" answer, with the inequalities that prove it."""
    model = question.model
    if not isinstance(model.machine, ReliableBroadcast) or question.wanted or model.held:
        raise Unanswerable("only breaking a property of reliable broadcast is answered here")
    if not find_property(model, question.about).judge(model, question.start.now).stated:
        raise Unanswerable("the property does not apply here")
    lines = proof(model.machine, question.about, model.faults)
    if not lines:
        raise Unanswerable("the thresholds do not prove the property")
    return impossible(QUORUMS, *lines)


def proof(machine: ReliableBroadcast, about: str, faults: Faults) -> tuple[str, ...]:
    """The proof that a property always holds, conclusion first; () if there is none."""
    n, t = machine.processes, faults.max_traitors
    loyal, echoes, support, readies = n - t, machine.echoes, machine.support, machine.readies
    shared = 2 * echoes - n
    who = quantity(t, "traitor")
    if support <= t or shared <= t or readies <= t or faults.roads != PERFECT:
        return ()
    one = (
        f"Becoming ready takes {echoes} echoes, or {support} others who are ready. The first loyal "
        f"general to be ready has the echoes, since there are fewer than {support} traitors.",
        f"Two sets of {echoes} echoes from {n} generals share at least {shared} generals. At most {who} can be"
        " among those, so one is loyal and echoes only once. So all loyal generals are ready for the same"
        " order.",
    )
    if about == "agreement":
        return ("All loyal generals who deliver an order deliver the same one.", *one)
    # A general that crashes or is cut off stops sending, so the others may wait forever.
    if faults.crashes or faults.captures != 0 or loyal < readies:
        return ()
    last = f"In the end all {loyal} loyal generals are ready, and each needs only {readies} to deliver."
    if about == "totality" and readies - t >= support:
        some = (
            f"A general delivers after hearing that {readies} are ready, at least {readies - t} of them loyal."
            f" Everybody hears from those, and {support} are enough to be ready too."
        )
        return ("If one loyal general delivers an order, all do.", *one, some, last)
    if about == "validity" and loyal >= echoes:
        some = f"All {loyal} loyal generals echo the order, and {echoes} echoes make each of them ready."
        return ("Every loyal general delivers a loyal commander's order.", *one, some, last)
    return ()
