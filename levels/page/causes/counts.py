"""Finds a count of replies that a process carried over from an earlier attempt."""

from collections.abc import Iterator
from typing import Any

from engine.standing_orders.setup import TIMER
from engine.standing_orders.values import brief
from levels.page.causes.faults import Cause
from levels.page.story import Scene, Story


def stale_counts(story: Story) -> Iterator[Cause]:
    """A process acts as a variable grows, which still counts a letter from before its last timeout."""
    for step in reversed(story.steps):
        if not (step.letter and story.role(step.process).deeds and (step.sent or story.deeds(step))):
            continue
        for name, value in story.variables(step.process, step.after).items():
            if _added(story, step, name) and (old := _carried_over(story, step, name)):
                assert old.letter is not None
                who, sender = story.names[step.process], story.names[old.letter.envelope.sender]
                act = (
                    f"calls {story.deeds(step)[0]}"
                    if story.deeds(step)
                    else f"sends {story.words(step.sent[0])}"
                )
                yield Cause(
                    step,
                    f"In step {step.number}, {who} {act} with {name} = {brief(value)}, which still counts"
                    f" {sender}'s {story.words(old.letter)} of step {old.number},"
                    f" from before {who}'s last timeout.",
                )


def _carried_over(story: Story, step: Scene, name: str) -> Scene | None:
    """The last step before a timeout in which a letter of this kind, but with another number, was counted."""
    assert step.letter is not None
    (kind, values), has_retried = step.letter.envelope.letter, False
    for earlier in reversed(story.earlier(step)):
        has_retried |= earlier.event == TIMER and earlier.before != earlier.after
        before, after = (story.variables(step.process, each)[name] for each in (earlier.before, earlier.after))
        if before == after:
            continue
        added = _added(story, earlier, name)
        if not (added and earlier.letter and earlier.letter.envelope.letter.kind == kind):
            return None
        pairs = zip(earlier.letter.envelope.letter.values, values, strict=True)
        numbers = [old for old, new in pairs if old != new and type(old) is int]
        # An entry that includes the number can be told from those of a later attempt.
        is_numbered = any(type(part) is int and part in numbers for part in added)
        if has_retried and numbers and not is_numbered:
            return earlier
    return None


def _added(story: Story, step: Scene, name: str) -> list[Any]:
    """The parts of what a step adds to a collection, or `[True]` if it adds one to a number."""
    before, after = (story.variables(step.process, each)[name] for each in (step.before, step.after))
    if type(before) is int and type(after) is int:
        return [True] * (after == before + 1)
    if not isinstance(before, dict | frozenset | tuple) or type(after) is not type(before):
        return []
    if any(each not in after for each in before):
        return []
    new = (each for each in after if each not in before)
    return [part for each in new for part in (each if isinstance(each, tuple) else (each,))]
