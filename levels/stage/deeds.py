"""Describes the outcome of a general's decision for a lecture audience, as in "marched alone"."""

from dataclasses import replace

from engine.model.configuration import Configuration
from engine.model.orders import ATTACK, Order
from engine.model.properties import find_property
from engine.model.transitions import Model


def decision_text(model: Model, now: Configuration, general: int, decision: Order) -> str:
    """The outcome of a general's decision in a finished run, as in "61 of 80 of you marched alone"."""
    commander = model.machine.has_commander
    others = {now.decisions[p] for p in model.loyal(now) if p != general and (p or not commander)}
    others.discard(None)
    if others and decision not in others:
        return "marched alone" if decision == ATTACK else "stayed behind"
    if len(others) > 1:
        return f"{'marched' if decision == ATTACK else 'stayed'} with only part of the army"
    decisions = tuple(decision if p == general else value for p, value in enumerate(now.decisions))
    if not find_property(model, "validity").judge(model, replace(now, decisions=decisions)).holds:
        return "disobeyed a loyal commander" if commander else "acted against your own wish"
    return "decided correctly"
