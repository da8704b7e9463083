"""Formats orders, messages and numbers for display."""

from collections.abc import Sequence
from dataclasses import fields, is_dataclass, replace
from itertools import zip_longest
from typing import Any

from engine.model.configuration import Configuration
from engine.model.machine import Machine, note_round
from engine.model.orders import ATTACK, ORDERS, RETREAT, Order
from engine.model.properties import find_property
from engine.model.transitions import Model
from engine.protocols.two_generals.messengers import BundleMessage
from engine.util.grammar import upper

TIE = "tie"
BOTH = "attack and retreat"
_SHOWN = {ATTACK: "ATTACK", RETREAT: "RETREAT", BOTH: "ATTACK and RETREAT"}
_LETTERS = {ATTACK: "A", RETREAT: "R", TIE: "="}
NOTHING = "silence"
SEVERAL = "notes"


def shown(label: Any) -> str:
    """An engine label for a sentence: orders in capitals, everything else unchanged."""
    return _SHOWN.get(label, NOTHING if label is None else str(label))


def initial(label: Any) -> str:
    """An engine label for a cell: A, R, = for a tie, a dash for silence."""
    return _LETTERS.get(label, "–" if label in (None, NOTHING) else str(label))


def order_of(payload: Any) -> str:
    """The order in a message, "attack" or "retreat"; "" if it has none."""
    if isinstance(payload, BundleMessage):
        return ATTACK  # Every letter of the two generals is about marching at dawn.
    order = payload if isinstance(payload, str) else getattr(payload, "order", "")
    return str(order) if order in ORDERS else ""


def message_label(model: Model, payload: Any) -> str:
    """A message's label in a drawing: ATTACK or RETREAT if it mentions only one of them, else "notes"."""
    if payload is None:
        return ""
    named = {order} if (order := order_of(payload)) else orders_in(payload)
    return shown(named.pop()) if len(named) == 1 else SEVERAL


def orders_in(value: Any) -> set[str]:
    if is_dataclass(value):
        value = tuple(getattr(value, field.name) for field in fields(value))
    if isinstance(value, tuple | frozenset):
        return {order for part in value for order in orders_in(part)}
    return {value} if value in ORDERS else set()


def quoted(text: str) -> str:
    """Put text in quotation marks, unless it is already quoted."""
    return text if text.startswith("“") else f"“{text}”"


def round_of_total(model: Model, round_: int) -> str:
    """A round with the total: "round 2 of 3", "letter 1 of 4"."""
    name, last = round_label(model.machine, round_), round_label(model.machine, model.machine.rounds)
    return f"{name} of {last.split()[-1]}" if name[-1].isdigit() else name


def round_text(model: Model, round_: int) -> str:
    """A round in a sentence: "round 2", "letter 4"."""
    name = round_label(model.machine, round_)
    return name if name[-1].isdigit() else f"the {name}"


def format_sentence(text: str) -> str:
    """Format text as a sentence, with a capital letter and a full stop."""
    if not text:
        return ""
    return upper(text) + ("" if text[-1] in ".!?:" else ".")


def quote_chain(model: Model, path: Sequence[int]) -> str:
    """The generals who are quoted in a message with this path: “C said”, “L2: C said”; "" if nobody is."""
    if not path:
        return ""
    before = "".join(f"{model.name(p)}: " for p in reversed(path[1:]))
    return f"“{before}{model.name(path[0])} said”"


def received_text(model: Model, payload: Any) -> str:
    """A message as its receiver reads it: “ATTACK”, “C told me RETREAT”, “L3 told me: C said RETREAT”."""
    path = model.machine.path(payload)
    order = order_of(payload)
    if isinstance(payload, BundleMessage) or not order:
        return quoted(model.machine.message_text(payload))
    if not path:
        return f"“{shown(order)}”"
    if len(path) == 1:
        return f"“{model.name(path[0])} told me {shown(order)}”"
    before = "".join(f"{model.name(p)} said: " for p in reversed(path[1:-1]))
    return f"“{model.name(path[-1])} told me: {before}{model.name(path[0])} said {shown(order)}”"


def columns(rows: Sequence[Sequence[str]], gap: str = "  ") -> list[str]:
    """Align rows of cells in columns."""
    count = max((len(row) for row in rows), default=0)
    widths = [max((len(row[c]) for row in rows if c < len(row)), default=0) for c in range(count)]
    return [
        gap.join(f"{cell:<{width}}" for cell, width in zip(row, widths, strict=False)).rstrip() for row in rows
    ]


# How rounds are named on screen.


def round_label(machine: Machine, round_: int) -> str:
    """A round's name. Where an order is relayed, the order is round 1 and the first notes are round 2."""
    name = machine.round_name(round_)
    return f"round {round_}" if name == note_round(round_, machine.rounds) else name


# Compares what somebody sees in two worlds. Each engine puts a view into words, one item for each event.


def difference(name: str, fixed: Sequence[str], own: Sequence[str]) -> str:
    """A sentence on the first thing by which he can tell the player's world from the fixed one."""
    pairs = zip_longest(fixed, own, fillvalue="nothing more")
    clues = (f": in yours he gets {mine}, and in the other {other}" for other, mine in pairs if other != mine)
    return f"{upper(name)} can tell the two worlds apart{next(clues, '')}."


# Describes the outcome of a general's decision for a lecture audience, as in "marched alone".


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
