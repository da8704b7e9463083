"""Counterexamples for reliable broadcast with more traitors than it tolerates (Bracha 1987).

A general that receives f+1 READY messages for an order sends READY too. So more than f traitors can, on their
own, make any loyal general ready for any order. They equivocate: one order goes to some loyal generals, and a
different order or nothing to the rest. Each group delivers what it received.
"""

from collections.abc import Iterator, Mapping
from functools import partial
from typing import Final

from engine.model.configuration import Configuration, Slot
from engine.model.orders import ATTACK, ORDERS, Order
from engine.model.run import Run
from engine.oracle.question import DEFAULT_LIMITS, Answer, Explanation, Question, SearchLimits, Unanswerable
from engine.oracle.staging import Plan, ScriptedRun, first_scripted_attack
from engine.protocols.asynchronous.reliable_broadcast import ReliableBroadcast, Word
from engine.util.fast_dataclasses import replace

TOO_MANY_TRAITORS: Final = "too many traitors"
"""The rule name: f+1 traitors can make any general send READY."""

Equivocation = Mapping[int, Order]
"""The order that the traitors send to each loyal general. Generals that are not listed receive nothing."""


def answer(question: Question, limits: SearchLimits = DEFAULT_LIMITS) -> Answer:
    """Construct a run in which the traitors equivocate."""
    model = question.model
    if not isinstance(model.machine, ReliableBroadcast) or question.wanted or model.held:
        raise Unanswerable("only breaking a property of reliable broadcast is answered here")
    support, traitors = model.machine.support, model.faults.max_traitors
    if traitors < support:
        raise Unanswerable("there are too few traitors to make anybody ready")
    line = first_scripted_attack(question, _plans, lambda general: general == 0)
    text = (
        f"A general is ready for an order if {support} others are. There are {traitors} traitors, so they alone"
        " can make anybody ready, and they tell each general what they like."
    )
    return Answer("winnable", Explanation(TOO_MANY_TRAITORS, text), None, line)


def _plans(question: Question) -> Iterator[Plan]:
    return (partial(_attack_run, question, story) for story in _equivocations(question))


def _equivocations(question: Question) -> Iterator[Equivocation]:
    """Yield the attacks: a different order to each half, one order to as few as can deliver it, and silence."""
    model = question.model
    machine, loyal = model.machine, model.loyal(question.start.now)
    assert isinstance(machine, ReliableBroadcast)
    first: Order = model.inputs[0] or ATTACK
    second = next(order for order in ORDERS if order != first)
    half = len(loyal) // 2
    yield {**dict.fromkeys(loyal[:half], first), **dict.fromkeys(loyal[half:], second)}
    few = max(1, machine.readies - len(question.start.now.traitors))
    yield dict.fromkeys(loyal[:few], first)
    yield dict.fromkeys(loyal[-few:], second)
    yield {}


def _attack_run(question: Question, story: Equivocation) -> Run[Configuration]:
    """Deliver the traitors' messages first, then those between generals that received the same order."""
    traitors = question.start.now.traitors

    def tamper(slot: Slot) -> Word | None:
        honest: Word = slot.honest
        if slot.receiver in traitors:
            return honest
        return replace(honest, order=story[slot.receiver]) if slot.receiver in story else None

    staging = ScriptedRun(
        question, tamper, [(who, to, Word("ready", order)) for who in traitors for to, order in story.items()]
    )
    staging.deliver(lambda message: message.sender in traitors)
    staging.deliver(lambda message: story.get(message.sender) == story.get(message.receiver))
    return staging.finish()
