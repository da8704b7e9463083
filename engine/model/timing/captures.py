"""Captured messages, in both timing models: the budget, the choice and its effect."""

from collections.abc import Iterable
from functools import lru_cache

from engine.model.actions import Capture, Pass
from engine.model.configuration import Choice, Configuration, Option, Subject
from engine.model.events import Message
from engine.model.journal import Entry
from engine.model.owner import NETWORK
from engine.model.transitions import MessageGroup, Model, OutgoingMessage
from engine.util.fast_replace import replace


def captures_left(model: Model, configuration: Configuration) -> int | None:
    """The remaining capture budget, or None if unlimited."""
    if model.faults.captures is None:
        return None
    return model.faults.captures - configuration.taken - sum(configuration.picked)


def group_fates(messages: Iterable[Message]) -> tuple[MessageGroup, ...]:
    """Messages grouped by sender, receiver and payload. See `MessageGroup`."""
    groups: dict[OutgoingMessage, list[Message]] = {}
    for message in messages:
        groups.setdefault((message.sender, message.receiver, message.payload), []).append(message)
    return tuple(MessageGroup(tuple(group)) for group in groups.values())


def capture(configuration: Configuration, clock: int, entries: list[Entry]) -> Configuration:
    captured: set[int] = set()
    for item, pick in zip(configuration.agenda, configuration.picked, strict=True):
        for message in item.messages[:pick]:
            captured.add(message.serial)
            entries.append(
                Entry("captured", clock, message.sender, message.receiver, message.payload, message.serial)
            )
    wire = tuple(message for message in configuration.wire if message.serial not in captured)
    return replace(configuration, wire=wire, taken=configuration.taken + len(captured), agenda=(), picked=())


def fate_choice(model: Model, configuration: Configuration, item: MessageGroup) -> Choice:
    left = captures_left(model, configuration)
    count = len(item.messages)
    most = count if left is None else min(count, left)
    return Choice(
        NETWORK, fate_subject(model, configuration, item), _capture_options(most, count), 0, "captures"
    )


def fate_subject(model: Model, configuration: Configuration, item: MessageGroup) -> Subject:
    first, count = item.messages[0], len(item.messages)
    serials = tuple(message.serial for message in item.messages)
    words = model.machine.message_text(first.payload)
    number = model.machine.number(first.payload, serials[0])
    which = f"letter {number}" if count == 1 else f"{count} letters"
    text = f"{which}, {model.name(first.sender)} to {model.name(first.receiver)}: {words}"
    return Subject("fate", first.sender, first.receiver, serials, configuration.round, text, brief=which)


@lru_cache(maxsize=256)
def _capture_options(most: int, count: int) -> tuple[Option, ...]:
    """The options to capture up to `most` of `count` identical messages. Cached to speed up searches."""
    options = [Option("let through", 0, Pass())]
    for j in range(1, most + 1):
        options.append(Option("capture" if count == 1 else f"capture {j} of {count}", j, Capture(j)))
    return tuple(options)
