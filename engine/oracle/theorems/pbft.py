"""Safety of PBFT: its quorums allow only one request per sequence number (Castro, Liskov 1999, section 4.5).

Of n replicas t are faulty. A quorum is q replicas, and 2q - n > t, so two quorums always share a loyal replica.

*One view.* A replica has prepared a request when it has the primary's pre-prepare and prepares from q - 1
backups, itself included. Two requests prepared for the same number would share a loyal replica. But in one view
a loyal replica proposes or accepts only one request for each number. So they are the same request.

*Later views.* A replica that commits a request as number k has heard from q replicas that had prepared it. A
view change needs q replicas, so at least one of them is loyal and had prepared the request. That replica
reports what it last prepared as number k. By induction, nothing else was prepared as k in the views between,
and nobody can show a certificate that does not exist. So the new primary must propose the same request as k, or
all loyal replicas reject its message.

*Without reports.* In the mutant `forget-prepared` no view knows what earlier ones prepared. But all loyal
primaries number the requests in the same order, so only a traitor primary can do harm.

*Requests.* An executed request was named by some replica, and no primary or traitor can name a request that no
client signed. The null request executes nothing.

Lost messages, crashes and restarts do not change this: a replica keeps its log, and merely falls silent. The
proofs hold for every schedule, every behaviour of the traitors and every position.

*If two quorums may share only traitors*, a traitor primary and its accomplices equivocate between the two
halves of the loyal replicas, and form a quorum with each half. That run is the answer if there is no cost
measure.
"""

from dataclasses import replace
from typing import Final

from engine.model.actions import Say
from engine.model.configuration import Choice, Configuration
from engine.model.faults import Faults
from engine.model.network_faults import PERFECT
from engine.model.run import Run
from engine.oracle.answers import finish_run, for_each_seating, impossible
from engine.oracle.question import DEFAULT_LIMITS, Answer, Explanation, Question, SearchLimits, Unanswerable
from engine.oracle.search import cast_is_random
from engine.protocols.pbft.machine import Pbft
from engine.protocols.pbft.messages import Commit, Prepare, PrePrepare
from engine.util.grammar import quantity

QUORUMS: Final = "quorums"
"""The rule name: any two quorums share a loyal replica."""

EQUIVOCATION: Final = "two stories"
"""The rule name: traitors in the intersection of two quorums equivocate."""


def answer(question: Question, limits: SearchLimits = DEFAULT_LIMITS) -> Answer:
    """An "impossible" answer with the inequality that proves it, or a constructed counterexample."""
    model = question.model
    if not isinstance(model.machine, Pbft) or question.wanted or model.held:
        raise Unanswerable("only breaking a property of PBFT is answered here")
    lines = proof(model.machine, question.about, model.faults)
    if lines:
        return impossible(QUORUMS, *lines)
    if question.about != "agreement" or question.measure not in (None, "none") or cast_is_random(question):
        raise Unanswerable("overlapping quorums do not prove the property")
    runs = (finish_run(_equivocate, each) for each in for_each_seating(question, lambda replica: replica == 0))
    line = next((run for run in runs if question.reached(run.now)), None)
    if line is None:
        raise Unanswerable("equivocation does not break the property")
    text = "The traitors tell the two halves of the loyal replicas two stories, and make up a quorum with each."
    return Answer("winnable", Explanation(EQUIVOCATION, text), None, line)


def proof(machine: Pbft, about: str, faults: Faults) -> tuple[str, ...]:
    """The proof that a property always holds, conclusion first; () if there is none."""
    n, t, quorum = machine.processes, faults.max_traitors, machine.quorum
    if faults.roads != PERFECT:
        return ()
    if about == "validity":
        return (
            "Only what clients asked for is executed.",
            "Nobody can name a request that no client signed, neither a traitor nor a primary. The null request"
            " executes nothing.",
        )
    if about == "agreement" and n - t < 2:
        return ("Only one replica is loyal, so nobody can commit another request.",)
    agreed = "No two loyal replicas commit different requests for the same number."
    if about == "agreement" and len(machine.requests) == 1:
        return agreed, "There is only one request."
    if about == "agreement" and machine.mutant == "forget-prepared" and not _may_lead(machine, faults):
        return (
            agreed,
            "Only a primary assigns numbers, and every primary is loyal. Nobody reports earlier numbers "
            "to it, so it gives each request the number that it had before.",
        )
    shared = 2 * quorum - n
    who = quantity(t, "traitor")
    forgets = machine.mutant == "forget-prepared" and machine.views > 1
    if about != "agreement" or shared <= t or quorum <= t or forgets:
        return ()
    lines = (
        agreed,
        f"Two quorums of {quorum} among {n} replicas share at least {shared}. At most {who} can be among"
        " those, so they include a loyal one, who backs one request for each number in a view. So only that"
        " request is prepared in the view.",
    )
    if machine.views == 1:
        return lines
    return (
        *lines,
        f"A request is committed after {quorum} replicas prepared it, and {quorum} must ask for a later view."
        " A loyal replica is in both groups, and reports the request.",
        "The new primary must propose that request again for its number, or the loyal replicas reject its"
        " message. So no later view prepares another one.",
    )


def _may_lead(machine: Pbft, faults: Faults) -> bool:
    """Whether a traitor may be the primary of some view."""
    return any(machine.primary(view) in (*faults.traitors, *faults.seats) for view in range(machine.views))


def _equivocate(run: Run[Configuration], choice: Choice) -> int:
    """Swap r1 and r2 in messages to the second half of the loyal replicas; otherwise be honest."""
    loyal = run.protocol.loyal(run.now)
    if choice.subject.kind != "word" or choice.subject.receiver not in loyal[len(loyal) // 2 :]:
        return choice.honest
    actions = [option.action for option in choice.options]
    match actions[choice.honest]:
        case Say(PrePrepare() | Prepare() | Commit() as message, receiver):
            request = {"r1": "r2", "r2": "r1"}.get(message.request, message.request)
            if (lie := Say(replace(message, request=request), receiver)) in actions:
                return actions.index(lie)
    return choice.honest
