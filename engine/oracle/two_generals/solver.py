"""The two-generals solver: the fewest captures that make one general march alone (Gray 1978).

Both generals decide by counting messages, so identical messages are interchangeable: see
`engine.oracle.two_generals.count`.

Theorem (Akkoyunlu, Ekanadham, Huber 1975; here from any position): remove the remaining messages one by one,
starting with the last round. Only the receiver notices each removal. Suppose that both generals march if all
messages arrive, but not if none do. Then at some point in between one of them marches alone. So with enough
captures only "never attacks" and "always attacks" are safe plans.
"""

from typing import Final

from engine.model.configuration import Configuration
from engine.model.network_faults import PERFECT
from engine.model.orders import ATTACK
from engine.model.properties import find_property
from engine.model.run import Run
from engine.oracle.answers import gave_up, impossible, not_applicable, reported_cost
from engine.oracle.question import DEFAULT_LIMITS, Answer, Question, SearchLimits, Unanswerable
from engine.oracle.two_generals.count import BundleTree, Tables, TargetDecisions
from engine.oracle.two_generals.explanations import (
    explain_budget,
    explain_captures,
    explain_no_captures,
    explain_safe_plan,
)
from engine.protocols.two_generals.messengers import Messengers

DISAGREEMENTS: Final[tuple[tuple[TargetDecisions, TargetDecisions], ...]] = (
    ("march", "stay"),
    ("stay", "march"),
)
BOTH_STAY: Final[tuple[TargetDecisions, TargetDecisions]] = ("stay", "stay")


def answer(question: Question, patience: SearchLimits = DEFAULT_LIMITS) -> Answer:
    """The fewest additional captures that give a two-generals property the wanted value.

    It works from any position, even in the middle of a round's messages.

    Raises:
        Unanswerable: the protocol is different, there are faults besides captures, or the network is not the
            only owner with choices.
    """
    machine = supported_machine(question)
    end = question.start.finish_honestly()
    if question.reached(end.now):
        return _without_captures(question, end)
    begun, over = bool(question.start.picks), question.start.over
    if question.about == "agreement" and not question.wanted and not (begun and over):
        # If all messages arrive, nobody marches alone: both march, or neither does.
        safe = max(machine.marches) <= 0 or (not over and BundleTree(machine, question.start.now).safe)
        rule = explain_safe_plan(question, end, safe)
        if rule is not None:
            return Answer("impossible", rule, proof=(rule.text,))
    if over or question.about != "agreement" or question.model.inputs[0] != ATTACK:
        return _without_captures(question, end)
    return _fewest(question, machine, patience)


def supported_machine(question: Question) -> Messengers:
    """The question's machine. Raises `Unanswerable` as `answer` does."""
    model = question.model
    machine, faults = model.machine, model.faults
    if not isinstance(machine, Messengers):
        raise Unanswerable("only the two generals protocol is supported")
    if faults.roads != PERFECT or faults.crashes:
        raise Unanswerable("crashes and faulty links are not supported, only captures")
    if faults.traitors or faults.seats or model.held:
        raise Unanswerable("only the network may choose")
    if not question.owns("network"):
        raise Unanswerable("the network must be searched over")
    if question.measure not in (None, "none", "captures"):
        raise Unanswerable("only captures are counted here")
    if question.about not in {promise.name for promise in machine.properties()}:
        raise Unanswerable(f"{question.about} is not a property of this protocol")
    return machine


def _without_captures(question: Question, end: Run[Configuration]) -> Answer:
    """The answer when captures do not help: the outcome either happens anyway or is unreachable."""
    verdict = find_property(question.model, question.about).judge(question.model, end.now)
    if question.reached(end.now):
        because = explain_no_captures(question, verdict.why)
        return Answer("winnable", because, reported_cost(question, 0), end)
    if not verdict.stated:
        return not_applicable(verdict.why)
    if question.start.over:
        return impossible("it is over", f"There are no choices left: {verdict.why}.")
    if question.about == "termination":
        return impossible("the last round", "Both decide after the last round, whatever they hold by then.")
    if question.model.inputs[0] != ATTACK:
        return impossible("no wish", f"It does not matter here what the city captures: {verdict.why}.")
    text = f"If no letter is taken, {verdict.why}; if one is taken, nothing is promised."
    return impossible("nothing is promised", text)


def _fewest(question: Question, machine: Messengers, limits: SearchLimits) -> Answer:
    """The cheapest wanted outcome, if the capture budget allows it."""
    messages = BundleTree(machine, question.start.now)
    tables = Tables(messages, limits)
    aims = (BOTH_STAY,) if question.wanted else DISAGREEMENTS
    total = sum(node.copies for node in messages.nodes)
    most = 1
    # A few captures are usually enough, so double the bound from 1 to keep the searches small.
    while not any(found := [tables.fewest(aim, most) for aim in aims]) and most < total:
        most *= 2
    if tables.ended:
        return gave_up(tables.states)
    left = _captures_left(question)
    best = min((p for p in found if p is not None), key=lambda p: p.captures, default=None)
    if best is None or (left is not None and best.captures > left):
        # The proof also names what the other outcome costs, if it is possible.
        rest = [tables.fewest(aim, total) if p is None else p for aim, p in zip(aims, found, strict=True)]
        costs = [None if p is None else p.captures for p in rest]
        because, proof = explain_budget(question, machine, costs, left, not tables.ended)
        return Answer("impossible", because, proof=proof, states=tables.states)
    line = _attack_run(question, best.takes)
    because = explain_captures(question, machine, best.captures, line)
    return Answer("winnable", because, reported_cost(question, best.captures), line, states=tables.states)


def _captures_left(question: Question) -> int | None:
    """The remaining capture budget, or None if unlimited."""
    most, now = question.model.faults.captures, question.start.now
    return None if most is None else most - now.taken - sum(now.picked)


def _attack_run(question: Question, takes: dict[int, int]) -> Run[Configuration]:
    """The run in which this many messages of each bundle are captured."""
    run = question.start.then()
    while not run.over:
        fate = run.now.agenda[len(run.now.picked)]
        run.extend(takes.get(fate.messages[0].payload.bundle, 0))
    return run
