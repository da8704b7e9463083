"""A counterexample for PBFT when view changes omit prepared requests (the mutant `forget-prepared`).

One replica commits a request, and the others leave the view before they hear of it. The next view does not know
about the request, and a traitor who is the primary of one of the two views assigns its sequence number to
another request.
"""

from collections.abc import Iterator
from functools import partial
from typing import Final

from engine.model.actions import Expiry
from engine.model.configuration import Configuration, Slot
from engine.model.run import Run
from engine.oracle.question import DEFAULT_LIMITS, Answer, Explanation, Question, SearchLimits, Unanswerable
from engine.oracle.staging import Plan, ScriptedRun, first_scripted_attack
from engine.protocols.pbft.machine import Pbft
from engine.protocols.pbft.messages import Commit, Prepare, PrePrepare
from engine.util.fast_dataclasses import replace

LOST_COMMIT: Final = "a forgotten request"
"""The rule name: the next view does not know about a committed request."""


def answer(question: Question, limits: SearchLimits = DEFAULT_LIMITS) -> Answer:
    """Construct a run in which a committed request's sequence number is reassigned."""
    machine = question.model.machine
    if not isinstance(machine, Pbft) or question.about != "agreement" or question.wanted or question.model.held:
        raise Unanswerable("only broken agreement of PBFT is answered here")
    if machine.mutant != "forget-prepared" or machine.views < 2 or len(machine.requests) < 2:
        raise Unanswerable("no view forgets what an earlier one has committed")
    line = first_scripted_attack(question, _plans, lambda replica: replica)
    text = (
        "One replica commits a request, and the others change the view before they do. Nobody reports the"
        " request, so another one gets its number."
    )
    return Answer("winnable", Explanation(LOST_COMMIT, text), None, line)


def _plans(question: Question) -> Iterator[Plan]:
    """One attack for each view whose primary is a traitor."""
    machine, traitors = question.model.machine, question.start.now.traitors
    assert isinstance(machine, Pbft)
    views = (view for view in range(machine.views) if machine.primary(view) in traitors)
    return (partial(_attack_run, question, machine, view) for view in views)


def _attack_run(question: Question, machine: Pbft, faulty_view: int) -> Run[Configuration]:
    """The run in which the primary of `faulty_view` swaps the sequence numbers of the first two requests."""
    first, second = machine.requests[:2]
    swapped = {first: second, second: first}

    def tamper(slot: Slot) -> PrePrepare | Commit:
        honest: PrePrepare | Commit = slot.honest
        by_primary = slot.sender == machine.primary(faulty_view)
        if not by_primary or type(honest) not in (PrePrepare, Commit) or honest.view != faulty_view:
            return honest
        return replace(honest, request=swapped.get(honest.request, honest.request))

    *others, alone = question.model.loyal(question.start.now)
    staging = ScriptedRun(question, tamper)
    staging.deliver(
        lambda message: type(message.payload) in (PrePrepare, Prepare) and message.payload.view == 0
    )
    staging.deliver(lambda message: type(message.payload) is Commit and message.receiver == alone)
    for view in range(max(1, faulty_view)):
        staging.apply_events(*(Expiry(replica, f"view {view}") for replica in others))
    return staging.finish()
