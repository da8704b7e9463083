"""Finds the messages that the player is writing, and those in transit that no longer have an effect."""

from collections.abc import Sequence
from typing import Any

from engine.model.actions import Delivery
from engine.model.configuration import Choice, Configuration, Slot
from engine.model.machine import Machine
from engine.model.transitions import Model, Transitions, changes_nothing


def slots(model: Model, now: Configuration, batch: Sequence[Choice]) -> tuple[Slot | None, ...]:
    """For each choice in the player's batch the message slot that it fills; None for other choices."""
    if not any(choice.subject.kind == "word" for choice in batch):
        return (None,) * len(batch)
    agenda = now.agenda[len(now.picked) :]
    if len(agenda) == len(batch):
        # All pending choices are the player's.
        return tuple(item if isinstance(item, Slot) else None for item in agenda)
    mine = {choice.owner for choice in batch}
    if all(isinstance(item, Slot) for item in agenda):
        # In a large army it is slow to build the choices just to read their owners.
        writers = {owner.seat for owner in mine}
        return tuple(item for item in agenda if item.author in writers)
    items = [item for item, choice in zip(agenda, model.batch(now), strict=True) if choice.owner in mine]
    return tuple(item if isinstance(item, Slot) else None for item in items)


def is_scheduling(batch: Sequence[Choice]) -> bool:
    """Whether the player's only pending choice is the scheduler's next step."""
    return len(batch) == 1 and batch[0].subject.kind == "delivery"


def deliveries(now: Configuration) -> list[tuple[int, Delivery]]:
    """The possible next deliveries, each with the index of its option."""
    events: tuple[Any, ...] = now.agenda[0] if now.agenda else ()
    return [(i, event) for i, event in enumerate(events) if isinstance(event, Delivery)]


def stale_messages(model: Model, now: Configuration) -> frozenset[int]:
    """The serial numbers of messages that would have no effect on their receiver."""
    return frozenset(
        message.serial
        for _, delivery in deliveries(now)
        if changes_nothing(model, now, delivery.messages[0])
        for message in delivery.messages
    )


def oldest_stale_option(model: Model, now: Configuration) -> str | None:
    """The label of the option that delivers the oldest message without an effect; None if there is none."""
    choice = model.choice(now)
    assert choice is not None
    for index, delivery in sorted(deliveries(now), key=lambda found: found[1].messages[0].serial):
        if changes_nothing(model, now, delivery.messages[0]):
            return choice.options[index].label
    return None


def loyal_seals(model: Transitions[Any], now: Configuration, batch: Sequence[Choice]) -> tuple[int | None, ...]:
    """For each choice in the player's batch, a loyal general whose signature the message contains, or None."""
    if not isinstance(model, Model) or type(model.machine).seals is Machine.seals:
        return (None,) * len(batch)
    found: list[int | None] = []
    for slot in slots(model, now, batch):
        seals = () if slot is None or slot.honest is None else model.machine.seals(slot.honest)
        traitor = slot is not None and slot.sender in now.traitors and None in slot.payloads
        keys = {*now.traitors, *model.machine.stolen}
        found.append(next((s for s in seals if traitor and s not in keys), None))
    return tuple(found)


def possible_forgeries(model: Transitions[Any], now: Configuration, batch: Sequence[Choice]) -> dict[str, str]:
    """The forgeries that a traitor can try on a single pending message, and why the receiver rejects each."""
    if len(batch) != 1 or batch[0].subject.kind != "word" or not isinstance(model, Model):
        return {}
    slot = slots(model, now, batch)[0]
    if slot is None or slot.sender not in now.traitors:
        return {}
    tried = model.machine.rejected_forgeries(slot.sender, slot.honest, slot.receiver, now.traitors)
    return {attempt: why for attempt, _, why in tried}
