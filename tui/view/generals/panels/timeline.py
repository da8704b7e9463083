"""Builds the Timeline and the Map: who has sent what to whom, round by round."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final

from levels.key_text import KeyText
from levels.phrases import SEVERAL, message_label, round_label, shown
from tui.view.board.lazy_panel import lazy_panel
from tui.view.board.model import Panel
from tui.view.draw.field import Camp, Field, FieldRoad
from tui.view.draw.lines import Line
from tui.view.draw.messages import OPEN
from tui.view.draw.timeline import Arrow, Mark, Timeline
from tui.view.stage.visibility import State, Visibility, VisibleMessage

WINDOW: Final = 16
"""The number of most recent steps shown."""

TIMELINE_HELP = KeyText(
    "Time runs to the right, with a line for each general and a vertical stroke for each message, marked A or"
    " R where it arrives. Decisions are on the right; ? marks a forecast. {earlier} and {later} step through "
    "your moves, and {left-right} also visit moves that you undid."
)
STEPS_HELP = KeyText(
    "Time runs to the right, with a line for each process and a column for each step: a letter that arrived, "
    "× a crash, ! a timer that ran out. Letters on the road are drawn where they were sent. {earlier} and "
    "{later} step through your moves."
)


def timeline_panel(sight: Visibility) -> Panel:
    """Show all rounds, or the latest steps of an asynchronous run."""
    text = STEPS_HELP if sight.stepwise else TIMELINE_HELP
    return lazy_panel("timeline", "Timeline", lambda: _timeline(sight), "more", text)


def _timeline(sight: Visibility) -> Timeline:
    if sight.stepwise:
        first, now = max(0, sight.clock - WINDOW + 1), sight.clock
        columns = ["start" if step == 0 else str(step) for step in range(first, now + 1)]
        arrows = tuple(_async_arrows(sight, first))
    else:
        speaking = any(choice.subject.kind in ("word", "fate") for choice in sight.scene.batch)
        first, now = 1, max(1, sight.round if speaking else sight.rounds_over + 1)
        columns = [_column(sight, number) for number in range(sight.model.machine.rounds)]
        arrows = tuple(Arrow(w.round - 1, w.sender, w.receiver, w.order, w.state, w.lie) for w in wires(sight))
    return Timeline(
        lanes=tuple(sight.name(p) for p in sight.processes),
        columns=tuple(columns),
        arrows=arrows,
        decisions=tuple(decision(sight, p) for p in sight.processes),
        now=now - first,
        steps=sight.scene.steps,
        marks=tuple(mark(sight, p) for p in sight.processes),
        events=sight.cached(("marks", first, sight.scene.secrets), lambda: tuple(marks(sight, first))),
        stepwise=sight.stepwise,
    )


def _column(sight: Visibility, number: int) -> str:
    named = sight.model.machine.round_subtitle(number + 1)
    if named:
        return named
    return str(number + 1) if sight.is_two_generals else round_label(sight.model.machine, number + 1)


def _async_arrows(sight: Visibility, first: int) -> Iterable[Arrow]:
    """The messages of an asynchronous run that are in transit, or have arrived since step `first`."""
    crashed = set(sight.run.now.crashed)
    for message in sight.visible_messages:
        arrived = message.arrived
        open_ = arrived < 0 and message.state == "sent"
        if open_ and message.receiver in crashed:
            continue
        if 0 <= arrived < first or (arrived < 0 and not open_ and message.round < first):
            continue
        yield Arrow(
            max(-1, message.round - first),
            message.sender,
            message.receiver,
            message_label(sight.model, message.payload),
            "open" if open_ else message.state,
            message.lie,
            None if arrived < 0 else arrived - first,
            "" if message.payload is None else sight.model.machine.message_text(message.payload),
        )


def marks(sight: Visibility, first: int) -> Iterable[Mark]:
    """Crashes, restarts, timeouts, coins and decisions since `first`, as far as the player may know them."""
    for entry in sight.run.journal:
        column = entry.round - first
        if column < 0 or (sight.viewers is not None and entry.process not in sight.viewers):
            continue
        match entry.kind:
            case "crashed" | "restarted":
                yield Mark(column, entry.process, entry.kind)
            case "timeout":
                yield Mark(column, entry.process, "timeout", str(entry.payload))
            case "answered":
                yield Mark(
                    column, entry.process, "coin", sight.answers.get(id(entry), ("", str(entry.payload)))[1]
                )
            case "decided" if sight.stepwise:
                # In a synchronous run, decisions are shown at the end of the lanes.
                yield Mark(column, entry.process, "decided", sight.model.machine.decision_text(entry.payload))


def decision(sight: Visibility, process: int) -> str:
    """The text at the end of a lane: the decision, or `?` and what the general would decide now."""
    if sight.decided[process]:
        return sight.decided[process]
    return f"?{sight.provisional[process]}" if sight.provisional[process] else ""


def mark(sight: Visibility, process: int) -> str:
    """A lane's label: "traitor", "crashed", "you" or ""."""
    kind = sight.kind(process)
    if kind in ("traitor", "crashed"):
        return kind
    return "you" if process in sight.seats else ""


# Merges each round's messages by sender and receiver, for drawing.


@dataclass(frozen=True, slots=True)
class Wire:
    """One round's messages on a link. `order` is ATTACK, RETREAT, "notes" for several, or "" for none."""

    round: int
    sender: int
    receiver: int
    order: str
    state: State
    lie: bool


def wires(sight: Visibility, rounds: Iterable[int] | None = None) -> tuple[Wire, ...]:
    """The combined messages of `rounds` (by default, all rounds), in the order sent."""
    if rounds is None:
        return sight.cached("wires", lambda: _combined(sight, sight.visible_messages, by_round=True))
    wanted = set(rounds)
    return tuple(wire for wire in wires(sight) if wire.round in wanted)


def on_the_road(sight: Visibility) -> tuple[Wire, ...]:
    """The combined messages in transit in an asynchronous run."""
    crashed = set(sight.run.now.crashed)
    travelling = (
        message
        for message in sight.visible_messages
        if message.arrived < 0 and message.state in ("sent", *OPEN)
    )
    return _combined(
        sight, (message for message in travelling if message.receiver not in crashed), by_round=False
    )


def _combined(sight: Visibility, messages: Iterable[VisibleMessage], by_round: bool) -> tuple[Wire, ...]:
    groups: dict[tuple[int, int, int], list[VisibleMessage]] = {}
    for message in messages:
        groups.setdefault((message.round if by_round else 0, message.sender, message.receiver), []).append(
            message
        )
    return tuple(
        Wire(*key, order=_order(sight, group), state=_state(group), lie=any(t.lie for t in group))
        for key, group in groups.items()
    )


def _order(sight: Visibility, group: list[VisibleMessage]) -> str:
    orders = {message_label(sight.model, message.payload) for message in group if message.payload is not None}
    if len(orders) == 1:
        return orders.pop()
    return SEVERAL if orders else ""


def _state(group: list[VisibleMessage]) -> State:
    if all(message.payload is None for message in group):
        return "silent"
    states = [message.state for message in group]
    order: tuple[State, ...] = ("draft", "gate", "sent", "captured")
    return next((state for state in order if state in states), "silent")


# Builds the Map panel: the city, the camps and the current messengers.

MAP_HELP = (
    "The city and the camps around it, with each general's decision. † is a traitor or a lie, and ? is a "
    "general you know nothing about. Dotted roads carry this round's messages."
)
HILLS_HELP = "Two hills, the city in the valley between them, and the letters on the road."


def map_panel(sight: Visibility, rounds: Iterable[int] | None = None, below: tuple[Line, ...] = ()) -> Panel:
    """Build the map with the messengers of `rounds` (by default, the current round)."""
    text = HILLS_HELP if sight.is_two_generals else MAP_HELP
    return lazy_panel("field", "Map", lambda: _field(sight, rounds, below), "more", text)


def _field(sight: Visibility, rounds: Iterable[int] | None, below: tuple[Line, ...]) -> Field:
    camps = tuple(
        Camp(
            sight.name(p),
            sight.kind(p),
            mine=p in sight.seats,
            order=shown(sight.decided[p] or sight.provisional[p]),
            decided=bool(sight.decided[p]),
        )
        for p in sight.processes
    )
    roads = tuple(
        FieldRoad(w.sender, w.receiver, w.order, w.state, w.lie)
        for w in (
            on_the_road(sight) if sight.stepwise else wires(sight, (sight.round,) if rounds is None else rounds)
        )
    )
    return Field(camps, roads, below)
