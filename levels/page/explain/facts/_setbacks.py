"""Finds a number that had risen, and that a step replaces with a lower one from a message."""

from collections.abc import Iterator
from typing import Any

from engine.standing_orders._readable import readable
from engine.standing_orders.seals import parts_of
from levels.page.explain._long_values import changed_part
from levels.page.explain.facts._evidence import Evidence, evidence
from levels.page.explain.facts.steps import Fact, opening, short
from levels.page.explain.story import Scene, Story


def setbacks_in(story: Story, step: Scene) -> Iterator[Evidence]:
    """If the sender's own variable has fallen in the same way, the fact is about the sender's step.

    Any other fall is a countdown or a new count. So is a return to the first value along with other numbers.
    An entry of a dictionary may be meant to fall, as a leader's place in a follower's log is, so its message
    must be stale.
    """
    if step.letter is None:
        return
    changes, source = story.changes(step), step.letter.scene
    for name in changes:
        fall = _fall(story, step, name)
        if fall is None or fall not in parts_of(step.letter.envelope.letter.values):
            continue
        if isinstance(changes[name][0], dict) and not _is_stale(story, step):
            continue
        numbers = [each for each, _ in changes.values() if type(each) is int]
        if changes[name][1] != story.first_values(step.process)[name] or len(numbers) == 1:
            first = source if source and _fall(story, source, name) == fall else step
            place, old, new = changed_part(name, *story.changes(first)[name])
            change = f"{place} goes back from {short(readable(old))} to {short(readable(new))}"
            yield evidence(Fact(first, f"{opening(story, first)}, and {change}.", "value"), variables=[name])


def _is_stale(story: Story, step: Scene) -> bool:
    """Whether a newer message of the same kind has come from the same sender."""
    assert step.letter is not None
    sender, source = step.letter.envelope.sender, step.letter.scene
    letters = (each.letter for each in story.earlier(step) if each.letter and each.event == step.event)
    return any(e.envelope.sender == sender and e.scene and source and e.scene.at > source.at for e in letters)


def _fall(story: Story, step: Scene, name: str) -> int | None:
    """The number to which a step lowers a variable, or one entry of it."""
    if name not in (changes := story.changes(step)):
        return None
    _, old, new = changed_part(name, *changes[name])
    was, now, history = _number(old), _number(new), story.trace.states[-1].history
    if was is None or now is None or was <= max(now, _number(story.first_values(step.process)[name]) or 0):
        return None
    is_ticket = history and was in history.requests and (isinstance(old, tuple) or now in history.requests)
    return None if is_ticket else now  # Tickets come in no order.


def _number(value: Any) -> int | None:
    """A number, or the one that a tuple begins with, which is what orders tuples."""
    if isinstance(value, tuple) and value:
        return _number(value[0])
    return value if type(value) is int else None
