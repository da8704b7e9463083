"""Merges each round's messages by sender and receiver, for drawing."""

from collections.abc import Iterable
from dataclasses import dataclass

from levels.phrases import SEVERAL, message_label
from tui.view.draw.messages import OPEN
from tui.view.stages.panels.visibility import State, Visibility, VisibleMessage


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
