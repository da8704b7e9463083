"""The safety properties of Paxos, proved from quorum intersection.

Source: Lamport 2001, "Paxos Made Simple", section 2.2.

*Promises kept.* An acceptor never accepts a ballot below one that it promised or accepted. So the last ballot
that it accepted is the highest, and its promise reports that ballot. After the promise it accepts nothing
lower.

*Proposals safe.* A ballot belongs to one proposer, who proposes one value in it after receiving promises from a
majority. These acceptors have reported everything that they will ever accept below this ballot. The
proposer takes the value of the highest of these ballots, or its own value if there is none.

*Agreement.* A value chosen at ballot b was accepted by a majority. Every later proposal has promises from a
majority, and the two share an acceptor. By induction over the ballots, every later proposal has the same value.
A proposer that learns a value has heard it from a majority too.

*Validity.* Every value in a message comes from a proposer, whichever rule is broken.

Lost messages, crashes and restarts do not change this, because promises and accepted values are in stable
storage. If they are not (the mutant `forget-at-restart`), agreement still holds as long as two majorities share
more acceptors than can forget.
"""

from typing import Final

from engine.model.faults import Faults
from engine.model.network_faults import PERFECT
from engine.oracle.answers import impossible
from engine.oracle.question import DEFAULT_LIMITS, Answer, Question, SearchLimits, Unanswerable
from engine.protocols.paxos.machine import Paxos

MAJORITIES: Final = "two majorities"
"""The rule name: any two majorities share an acceptor."""

_PROPOSER_MUTANTS: Final = ("ignore-accepted", "lowest-accepted", "small-quorum")
"""The mutants in which a proposer breaks a rule; in all others an acceptor does."""


def answer(question: Question, limits: SearchLimits = DEFAULT_LIMITS) -> Answer:
    """An "impossible" answer, with a proof that uses this model's numbers."""
    model = question.model
    if not isinstance(model.machine, Paxos) or question.wanted or model.held:
        raise Unanswerable("only breaking a property of Paxos is answered here")
    values = {model.inputs[proposer] for proposer in model.machine.proposers}
    if question.about == "agreement" and len(values) == 1:
        lines: tuple[str, ...] = ("At most one value is ever chosen.", "All proposers start with the same one.")
    else:
        lines = proof(model.machine, question.about, model.faults)
    if not lines:
        raise Unanswerable("overlapping majorities do not prove the property")
    return impossible(MAJORITIES, *lines)


def proof(machine: Paxos, about: str, faults: Faults) -> tuple[str, ...]:
    """The proof that a property always holds, conclusion first; () if there is none."""
    if faults.traitors or faults.seats or faults.roads != PERFECT:
        return ()
    acceptors, quorum = len(machine.acceptors), min(machine.quorums)
    kept = (
        "An acceptor accepts no ballot below its promise, and its promise names the highest that it accepted."
    )
    if about == "validity":
        return (
            "Only a value that some proposer started with is chosen.",
            "A value in a letter is the sender's own, or comes from an earlier letter.",
        )
    shared = machine.majority + quorum - acceptors
    if machine.mutant == "forget-at-restart" and about == "agreement" and quorum >= machine.majority:
        forgetful = min(faults.crashes, faults.restarts, len(machine.mutants.intersection(machine.acceptors)))
        if 0 < forgetful < shared:
            return (
                "At most one value is ever chosen.",
                f"At most {forgetful} of {acceptors} acceptors can forget. A chosen value was accepted by"
                f" {machine.majority}, and any {quorum} share at least {shared} with them. So every later"
                " proposal hears of that value from one who remembers it, and keeps it.",
            )
    if _acceptor_may_misbehave(machine, faults):
        return ()
    if about == "promises-kept":
        return ("Every acceptor keeps its promises.", kept)
    if _proposer_may_misbehave(machine) or quorum < machine.majority:
        return ()
    safe = (
        f"A proposer first has the promises of {quorum} of {acceptors} acceptors. They name what they accepted"
        " below its ballot, and it proposes the value of the highest."
    )
    if about == "proposals-safe":
        return ("Every proposal respects what a majority has accepted before it.", kept, safe)
    if about == "agreement":
        return (
            "At most one value is ever chosen.",
            kept,
            safe,
            f"A chosen value was accepted by {machine.majority} of {acceptors} acceptors, and any {quorum}"
            f" share at least {shared} with them. So every later proposal hears of that value and keeps it.",
        )
    return ()


def _acceptor_may_misbehave(machine: Paxos, faults: Faults) -> bool:
    """Whether an acceptor may break a promise that it made."""
    mutant = machine.mutant
    if mutant in ("none", "promise-below-promise", *_PROPOSER_MUTANTS):
        return False
    if mutant == "forget-at-restart" and not faults.restarts:
        return False
    return not machine.mutants.isdisjoint(machine.acceptors)


def _proposer_may_misbehave(machine: Paxos) -> bool:
    """Whether a proposer may use too small a quorum, or ignore accepted values."""
    return machine.mutant in _PROPOSER_MUTANTS and not machine.mutants.isdisjoint(machine.proposers)
