"""Builds the Timeline panel: a lane for each process and a column for each round or step."""

from collections.abc import Iterable
from typing import Final

from levels.key_text import KeyText
from levels.phrases import message_label
from levels.rounds import round_label
from tui.view.board.model import Panel
from tui.view.draw.timeline import Arrow, Mark, Timeline
from tui.view.lazy_panel import lazy_panel
from tui.view.stages.panels.history.messengers import wires
from tui.view.stages.panels.visibility import Visibility

WINDOW: Final = 16
"""The number of most recent steps shown."""

HELP = KeyText(
    "Time runs to the right, with a line for each general and a vertical stroke for each message, marked A or"
    " R where it arrives. Decisions are on the right; ? marks a forecast. {earlier} and {later} step through "
    "your moves, and {left-right} also visit moves that you undid."
)
STEPS_HELP = KeyText(
    "Time runs to the right, with a line for each process and a column for each step: a letter that arrived, "
    "× a crash, ! a timer that ran out. Letters on the road are drawn where they were sent. {earlier} and "
    "{later} step through your moves."
)


def panel(sight: Visibility) -> Panel:
    """Show all rounds, or the latest steps of an asynchronous run."""
    text = STEPS_HELP if sight.stepwise else HELP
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
    return f"?{sight.leaning[process]}" if sight.leaning[process] else ""


def mark(sight: Visibility, process: int) -> str:
    """A lane's label: "traitor", "crashed", "you" or ""."""
    kind = sight.kind(process)
    if kind in ("traitor", "crashed"):
        return kind
    return "you" if process in sight.seats else ""
