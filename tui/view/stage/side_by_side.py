"""Compares the messages of two runs line by line, from the view of one general."""

from collections.abc import Mapping
from typing import Any

from engine.model.run import Run
from engine.model.transitions import Model
from levels.phrases import order_of, shown
from tui.view.draw.pair import ComparisonLine

UNKNOWN = "not seen yet"
LIE = " (a lie)"
TAKEN = ", taken"

Key = tuple[int, int, int, tuple[int, ...], int]
"""(round, sender, receiver, relay path, index among identical messages)."""
MessageContent = tuple[Any, bool, bool]
"""(payload, whether it is a lie, whether it was captured)."""


def side_by_side(
    model: Model, viewer: int, left: Run[Any], right: Run[Any] | None, rounds: int | None = None
) -> tuple[ComparisonLine, ...]:
    """Compare two runs, or their first `rounds` rounds. `right` is None if the second is not known yet."""
    left_messages = messages_by_key(left, rounds)
    right_messages: Mapping[Key, MessageContent] = messages_by_key(right, rounds) if right is not None else {}
    lines = []
    for key in sorted({*left_messages, *right_messages}):
        # The viewer is loyal, so a lie in the viewer's name is a forgery that the viewer cannot see.
        forged = any(words[key][1] for words in (left_messages, right_messages) if key in words)
        sees = viewer == key[2] or (viewer == key[1] and not forged)
        one = line(model, key, left_messages.get(key), viewer)
        other = line(model, key, right_messages.get(key), viewer)
        if right is None:
            other = one if sees else UNKNOWN
        lines.append(ComparisonLine(one, other, sees and one == other, not sees))
    return tuple(lines)


def liars(model: Model, run: Run[Any]) -> dict[int, int]:
    """Serial number -> the traitor who wrote it, for each message that a loyal sender would not have sent."""
    parts = model.machine.parts
    written = {
        (e.round, e.process, e.peer, part): e.process if e.writer < 0 else e.writer
        for e in run.journal
        if e.kind == "altered" and e.payload is not None
        for part in parts(e.payload)
        if e.honest is None or part not in parts(e.honest)
    }
    # If a forgery equals a loyal general's own letter, it is the later of the two.
    sent = {
        (e.round, e.process, e.peer, e.payload): e.serial for e in run.journal if written and e.kind == "sent"
    }
    return {sent[key]: writer for key, writer in written.items() if key in sent}


def messages_by_key(run: Run[Any], rounds: int | None = None) -> dict[Key, MessageContent]:
    model = run.protocol
    lies = liars(model, run)
    lost = {entry.serial for entry in run.journal if entry.kind in ("captured", "lost")}
    found: dict[Key, MessageContent] = {}
    for entry in run.journal:
        silent = entry.kind == "altered" and entry.payload is None
        if (entry.kind != "sent" and not silent) or (rounds is not None and entry.round > rounds):
            continue
        about = entry.honest if silent else entry.payload
        path = () if about is None else tuple(model.machine.path(about))
        number = 0
        while (key := (entry.round, entry.process, entry.peer, path, number)) in found:
            number += 1
        payload = None if silent else entry.payload
        found[key] = (payload, silent or entry.serial in lies, entry.serial in lost)
    return found


def line(model: Model, key: Key, word: MessageContent | None, viewer: int) -> str:
    """Format a message, as in "L2 tells L1: C said RETREAT (a lie)".

    Lies and captures are not marked on the viewer's own messages, since the viewer cannot detect them.
    """
    _, sender, receiver, path, _ = key
    payload, lie, taken = word if word is not None else (None, False, False)
    names = f"{model.name(sender)} tells {model.name(receiver)}"
    if sender in model.machine.stolen and (lie or viewer == receiver):
        names = f"a letter in {model.name(sender)}'s name tells {model.name(receiver)}"
    if viewer == receiver and taken:
        payload = None
    mark = "" if viewer in (sender, receiver) else (LIE if lie else "") + (TAKEN if taken else "")
    if payload is None:
        return f"{names} nothing{mark}"
    if not model.machine.relays_orders:
        return f"{names}: {model.machine.message_text(payload)}{mark}"
    order = shown(order_of(payload))
    if not path:
        return f"{names} {order}{mark}"
    quoted = "".join(f"{model.name(p)}: " for p in reversed(path[1:]))
    return f"{names}: {quoted}{model.name(path[0])} said {order}{mark}"
