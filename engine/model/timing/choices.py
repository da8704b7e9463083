"""Choices that both timing models share: seats, answers to `Ask`, and decisions."""

from engine.model.actions import Choose
from engine.model.configuration import Choice, Configuration, Option, Subject
from engine.model.events import Ask
from engine.model.nicknames import label_of
from engine.model.owner import Owner
from engine.model.transitions import Decision, Model


def seat_choice(model: Model, configuration: Configuration) -> Choice:
    (free,) = configuration.agenda
    takes = model.faults.takes
    number = takes - model.seats_to_take(configuration) + 1
    text = "your seat" if takes == 1 else f"seat {number} of {takes}"
    options = tuple(Option(label_of(model.name(p)), 0, Choose(p)) for p in free)
    return Choice(Owner.of("traitor"), Subject("seat", text=text), options, 0)


def question_choice(model: Model, item: Decision | tuple[int, Ask]) -> Choice:
    """The choice for a decision that the player makes, or for the answer to an `Ask`."""
    if isinstance(item, Decision):
        return _decision_choice(model, item)
    process, ask = item
    text, secret = f"{model.name(process)}: {ask.key}", model.machine.secret(ask.key)
    subject = Subject("coin", process, text=text, secret=secret, brief=model.name(process))
    options = tuple(Option(label) for label in ask.options)
    return Choice(Owner.of(ask.owner), subject, options, 0, weights=ask.weights)


def _decision_choice(model: Model, decision: Decision) -> Choice:
    values = model.machine.verdicts
    subject = Subject("decision", decision.process, text=f"{model.name(decision.process)} decides")
    options = tuple(Option(str(value), 0, Choose(value)) for value in values)
    return Choice(Owner.of("general", decision.process), subject, options, values.index(decision.value))
