"""The wording of the letters that the player can change."""

from collections.abc import Iterator
from typing import Any

from engine.actions import Resend, Say
from engine.configuration import Choice, Slot
from engine.orders import ORDERS
from levels.option_text import option_text
from levels.phrases import BOTH, join_names, order_of, shown, upper
from levels.stage.letters import slots
from tui.view.boards.visibility import Visibility
from tui.view.panels.body import Row
from tui.view.scenes.ring.hand import EditableMessage

_VERBS = {
    "send": "order",
    "echo": "echo",
    "ready": "ready",
    "holds": "vote",
    "proposes": "propose",
    "rules": "announce",
}
"""What sending a payload of each kind is called."""

_Wording = tuple[str, str, str, str]
"""The lead, value, tail and mark of an `EditableMessage`."""


def letters(sight: Visibility, rows: list[Row]) -> tuple[EditableMessage, ...]:
    """In a level, letters between the player's own traitors are left to the drawer."""
    found = tuple(_all_letters(sight, rows))
    public = tuple(letter for letter in found if letter.receiver not in sight.seats)
    return public if public and sight.scene.goal and sight.scene.part.role == "traitor" else found


def _all_letters(sight: Visibility, rows: list[Row]) -> Iterator[EditableMessage]:
    batch = sight.scene.batch
    written = slots(sight.model, sight.run.now, batch) if batch else ()
    several = len({slot.sender for slot in written if slot}) > 1
    for row in rows:
        assert row.place is not None
        choice, slot = batch[row.place], written[row.place]
        subject, action = choice.subject, choice.option(row.value).action
        sender = slot.author if slot else subject.process
        if isinstance(action, Say):
            signed = f"as {sight.name(subject.process)}" if several or sender != subject.process else ""
            wording = _written(sight, choice, slot, row, signed)
        elif subject.kind == "replay":
            old = order_of(action.payload) if isinstance(action, Resend) else "none"
            tail = f"{upper(row.cells[row.shows].strip())}." * isinstance(action, Resend)
            sender, wording = -1, ("old letter:", shown(old) or "one", tail, "old")
        else:
            wording = _fate(sight, choice, row)
        yield EditableMessage(row.place, row, sender, subject.receiver, *wording)


def _written(sight: Visibility, choice: Choice, slot: Slot | None, row: Row, signed: str) -> _Wording:
    """A traitor's letter. `signed` names its sender, unless that is obvious."""
    machine, path = sight.model.machine, choice.subject.path
    action: Any = choice.option(row.value).action
    value = "nothing" if action.payload is None else "both" if row.value == BOTH else shown(row.value)
    if sight.relays_orders and (relayed := path[sight.has_commander :]):
        about = " said ".join(map(sight.name, reversed(relayed))) + " said"
        lead = f"{signed or 'you'}: {about}"
        return lead, "no note" if action.payload is None else value, "", lead if signed else about
    verb = _VERBS.get(getattr(slot and slot.honest, "kind", ""), "say" if path else "send")
    if verb == "send" and sight.has_commander and not choice.subject.process and sight.name(0) == "C":
        verb = "order"
    tail = ""
    if action.payload is not None and row.value != BOTH:
        if len(seals := machine.seals(action.payload)) > 1:
            tail = f"This letter has the seals of {join_names([sight.name(seal) for seal in seals])}."
        elif row.value not in ORDERS or (path and not sight.relays_orders and not seals):
            tail = f"“{machine.message_text(action.payload)}”"
    if signed:
        return f"{signed}, {verb}", value, tail, signed
    return "ready to" if verb == "ready" else f"you {verb}", value, tail, verb


def _fate(sight: Visibility, choice: Choice, row: Row) -> _Wording:
    """A letter that the player can capture, delay or rewrite."""
    source, text = f"from {sight.name(choice.subject.process)}", row.cells[row.shows - 1]
    value = option_text(sight.model, choice, row.value)
    if choice.option(row.value) is choice.option(None):
        value = "on time" if sight.model.faults.roads.delays else "arrives"
    elif sight.model.faults.roads.delays and value.startswith("late") and len(choice.options) == 2:
        value = "late"
    orders = [shown(order) for order in ORDERS if shown(order) in text]
    if len(orders) == 1 and sight.relays_orders and sight.round < 3:
        return f"{orders[0]} {source}", value, "", source
    return f"letter {source}", value, f"It says {text}.", source
