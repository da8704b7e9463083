"""What both timing models share: seats, answers to `Ask`, decisions, and captured messages."""

from collections.abc import Iterable
from functools import lru_cache

from engine.model.actions import Capture, Choose, Pass
from engine.model.configuration import NETWORK, Choice, Configuration, Option, Owner, Subject
from engine.model.events import Ask, Message
from engine.model.journal import Entry
from engine.model.nicknames import label_of
from engine.model.transitions import MessageGroup, Model, OutgoingMessage, PlayerDecision
from engine.util.fast_dataclasses import replace


def seat_choice(model: Model, configuration: Configuration) -> Choice:
    (free,) = configuration.agenda
    takes = model.faults.takes
    number = takes - model.seats_to_take(configuration) + 1
    text = "your seat" if takes == 1 else f"seat {number} of {takes}"
    options = tuple(Option(label_of(model.name(p)), 0, Choose(p)) for p in free)
    return Choice(Owner.of("traitor"), Subject("seat", text=text), options, 0)


def question_choice(model: Model, item: PlayerDecision | tuple[int, Ask]) -> Choice:
    """The choice for a decision that the player makes, or for the answer to an `Ask`."""
    if isinstance(item, PlayerDecision):
        return _decision_choice(model, item)
    process, ask = item
    text, secret = f"{model.name(process)}: {ask.key}", model.machine.secret(ask.key)
    subject = Subject("coin", process, text=text, secret=secret, brief=model.name(process))
    options = tuple(Option(label) for label in ask.options)
    return Choice(Owner.of(ask.owner), subject, options, 0, weights=ask.weights)


def _decision_choice(model: Model, decision: PlayerDecision) -> Choice:
    values = model.machine.verdicts
    subject = Subject("decision", decision.process, text=f"{model.name(decision.process)} decides")
    options = tuple(Option(str(value), 0, Choose(value)) for value in values)
    return Choice(Owner.of("general", decision.process), subject, options, values.index(decision.value))


# Captured messages, in both timing models: the budget, the choice and its effect.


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
