"""Slots: the messages that a traitor or the player writes, and the options for each."""

from typing import TYPE_CHECKING, Any

from engine.model.actions import Say
from engine.model.configuration import Choice, Configuration, Option, Owner, Slot, Subject

if TYPE_CHECKING:
    from engine.model.transitions import Model


def open_slots(
    model: "Model", configuration: Configuration, free: list[tuple[int, int, Any]]
) -> tuple[Slot, ...]:
    """Turn the messages that agents choose into slots, sorted by sender."""
    machine = model.machine
    custom = _byzantine_choices(model, configuration, free)
    slots = [
        Slot(sender, receiver, payload, machine.forgeries(sender, payload, receiver))
        for sender, receiver, payload in free
        if sender not in custom
    ]
    slots += [Slot(sender, *row) for sender, rows in custom.items() for row in rows]
    slots += [
        Slot(name, receiver, None, payloads, writer)
        for writer, name, receiver, payloads in machine.impersonations(
            configuration.round, configuration.states, configuration.traitors
        )
    ]
    # The sort is stable: each sender's slots stay in its machine's order.
    return tuple(sorted(slots, key=lambda slot: slot.author))


def _byzantine_choices(
    model: "Model", configuration: Configuration, free: list[tuple[int, int, Any]]
) -> dict[int, tuple[tuple[int, Any, tuple[Any, ...]], ...]]:
    """The `Machine.byzantine_choices` of each traitor, if the protocol defines any."""
    found = {}
    for traitor in configuration.traitors:
        if traitor in configuration.crashed:
            continue
        honest = tuple((receiver, payload) for sender, receiver, payload in free if sender == traitor)
        rows = model.machine.byzantine_choices(
            traitor, configuration.round, configuration.states, configuration.traitors, honest
        )
        if rows is not None:
            found[traitor] = rows
    return found


def slot_choice(model: "Model", slot: Slot, round_: int, traitor: bool) -> Choice:
    machine = model.machine
    honest = slot.payloads.index(slot.honest)
    options = tuple(
        Option(machine.label(payload), 1 if traitor and i != honest else 0, Say(payload, slot.receiver))
        for i, payload in enumerate(slot.payloads)
    )
    brief = f"{model.name(slot.author)} to {model.name(slot.receiver)}"
    path = () if slot.honest is None else machine.path(slot.honest)
    text = brief + _relay_text(model, path)
    if slot.writer is not None:
        text += f", in the name of {model.name(slot.sender)}"
    subject = Subject("word", slot.sender, slot.receiver, path, round_, text, brief=brief)
    owner = Owner.of("traitor" if traitor else "general", slot.author)
    return Choice(owner, subject, options, honest, "lies" if traitor else "none")


def _relay_text(model: "Model", path: tuple[int, ...]) -> str:
    if not path:
        return ""
    return ", what " + " said that ".join(model.name(p) for p in reversed(path)) + " said"
