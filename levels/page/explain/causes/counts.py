"""Finds a count of replies that mixes those of several attempts."""

from collections.abc import Iterator
from itertools import product
from typing import Any

from engine.standing_orders.setup import TIMER
from engine.standing_orders.values import brief
from levels.page.explain.causes.decisions import contains
from levels.page.explain.causes.faults import Cause
from levels.page.explain.story import Scene, Sent, Story


def stale_counts(story: Story) -> Iterator[Cause]:
    """A process acts as a variable grows, which still counts a letter from an earlier attempt."""
    for step in reversed(story.steps):
        if not (step.letter and story.role(step.process).deeds and (step.sent or story.deeds(step))):
            continue
        for name, value in story.variables(step.process, step.after).items():
            if _added(story, step, name) and (found := _carried_over(story, step, name)):
                old, retry = found
                assert old.letter is not None
                who, sender, act = story.names[step.process], _sender(story, old), _act(story, step)
                yield Cause(
                    step,
                    f"In step {step.number}, {who} {act} with {name} = {brief(value)}, which still counts"
                    f" {sender}'s {story.words(old.letter)} of step {old.number}, from before {retry}.",
                )


def lone_answers(story: Story) -> Iterator[Cause]:
    """A process acts on the only answer to a request, while it counts another's answer to a different one."""
    for step in story.steps:
        request = _request(step)
        if not (
            request and step.letter and story.role(step.process).deeds and (step.sent or story.deeds(step))
        ):
            continue
        others = [
            (each, each.letter)
            for each in reversed(story.earlier(step))
            if each.event == step.event and each.letter and _sender(story, each) != _sender(story, step)
        ]
        if any(story.words(request) == story.words(_request(each) or letter) for each, letter in others):
            continue
        now = story.variables(step.process, step.after)
        for (other, letter), name in product(others, now):
            senders = (_sender(story, each) for each in (step, other))
            if _added(story, other, name) and all(contains(now[name], each) for each in senders):
                yield Cause(
                    step,
                    f"In step {step.number}, {story.names[step.process]} {_act(story, step)} after only one"
                    f" answer to {story.words(request)}: {name} also counts {_sender(story, other)}'s"
                    f" {story.words(letter)} of step {other.number}.",
                )


def _request(step: Scene) -> Sent | None:
    """The process's own letter that it now reads an answer to."""
    request = step.letter and step.letter.scene and step.letter.scene.letter
    return request if request and request.envelope.sender == step.process else None


def _sender(story: Story, step: Scene) -> str:
    assert step.letter is not None
    return story.names[step.letter.envelope.sender]


def _act(story: Story, step: Scene) -> str:
    return f"calls {story.deeds(step)[0]}" if story.deeds(step) else f"sends {story.words(step.sent[0])}"


def _carried_over(story: Story, step: Scene, name: str) -> tuple[Scene, str] | None:
    """The last step that counted a letter of this kind but of another attempt, and what ended that attempt."""
    assert step.letter is not None
    (kind, values), since = step.letter.envelope.letter, list[Scene]()
    for earlier in reversed(story.earlier(step)):
        before, after = (story.variables(step.process, each)[name] for each in (earlier.before, earlier.after))
        if before == after:
            since.append(earlier)
            continue
        added = _added(story, earlier, name)
        if not (added and earlier.letter and earlier.letter.envelope.letter.kind == kind):
            return None
        pairs = zip(earlier.letter.envelope.letter.values, values, strict=True)
        numbers = {old: new for old, new in pairs if old != new and type(old) is int}
        # An entry that includes the number can be told from those of a later attempt.
        is_numbered = any(type(part) is int and part in numbers for part in added)
        if numbers and not is_numbered and (retry := _retry(story, earlier, since, numbers)):
            return earlier, retry
    return None


def _retry(story: Story, old: Scene, since: list[Scene], numbers: dict[int, Any]) -> str:
    """What began a new attempt: a timeout, or a variable that went from the old number to the new one."""
    who = story.names[old.process]
    if any(each.event == TIMER and each.before != each.after for each in since):
        return f"{who}'s last timeout"
    now = story.variables(old.process, since[0].after) if since else {}
    for name, was in story.variables(old.process, old.after).items():
        if type(was) is int and was in numbers and name in now and now[name] == numbers[was]:
            return f"{who} changed {name} from {was} to {brief(now[name])}"
    return ""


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
