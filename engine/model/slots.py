"""Slots: the messages that a traitor or the player writes, and the options for each."""

from typing import Any

from engine.model.actions import Say
from engine.model.configuration import Choice, Configuration, Option, Owner, Slot, Subject
from engine.model.machine import Machine


def open_slots(
    machine: Machine, configuration: Configuration, free: list[tuple[int, int, Any]]
) -> tuple[Slot, ...]:
    """Turn the messages that agents choose into slots, sorted by sender."""
    custom = _byzantine_choices(machine, configuration, free)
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
    machine: Machine, configuration: Configuration, free: list[tuple[int, int, Any]]
) -> dict[int, tuple[tuple[int, Any, tuple[Any, ...]], ...]]:
    """The `Machine.byzantine_choices` of each traitor, if the protocol defines any."""
    found = {}
    for traitor in configuration.traitors:
        if traitor in configuration.crashed:
            continue
        honest = tuple((receiver, payload) for sender, receiver, payload in free if sender == traitor)
        rows = machine.byzantine_choices(
            traitor, configuration.round, configuration.states, configuration.traitors, honest
        )
        if rows is not None:
            found[traitor] = rows
    return found


def slot_choice(machine: Machine, slot: Slot, round_: int, traitor: bool) -> Choice:
    honest = slot.payloads.index(slot.honest)
    options = tuple(
        Option(machine.label(payload), 1 if traitor and i != honest else 0, Say(payload, slot.receiver))
        for i, payload in enumerate(slot.payloads)
    )
    brief = f"{machine.names[slot.author]} to {machine.names[slot.receiver]}"
    path = () if slot.honest is None else machine.path(slot.honest)
    text = brief + _relay_text(machine, path)
    if slot.writer is not None:
        text += f", in the name of {machine.names[slot.sender]}"
    subject = Subject("word", slot.sender, slot.receiver, path, round_, text, brief=brief)
    owner = Owner.of("traitor" if traitor else "general", slot.author)
    return Choice(owner, subject, options, honest, "lies" if traitor else "none")


def _relay_text(machine: Machine, path: tuple[int, ...]) -> str:
    if not path:
        return ""
    return ", what " + " said that ".join(machine.names[p] for p in reversed(path)) + " said"
