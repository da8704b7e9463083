"""Finds the letter that is lost for good in a run whose work is never done."""

from collections.abc import Iterator

from engine.checker.run.interpreter import Record
from levels.page.explain.facts.faults import is_captured
from levels.page.explain.facts.steps import Fact, words
from levels.page.explain.story import Sent, Story


def _is_waiting(story: Story, process: int) -> bool:
    """Whether the goal fails for this process. If it names none, anybody who has deeds may be waiting."""
    if story.service:
        return process not in story.trace.states[-1].down
    item = story.trace.failure and story.trace.failure.item
    return item.name == story.names[process] if isinstance(item, Record) else bool(story.role(process).deeds)


def _route(letter: Sent) -> tuple[int, int, str]:
    return letter.envelope.sender, letter.envelope.receiver, letter.envelope.letter.kind


def final_losses(story: Story) -> Iterator[Fact]:
    """The last letter to or from a waiting process that is lost, and after which none of its kind follows.

    It is left out if its receiver goes on writing to its sender, who could still make up for it.
    """
    sent = [(step, letter) for step in story.steps for letter in step.sent]
    arrived = {letter.envelope for _, letter in sent if letter.arrivals}
    last = {_route(letter): step for step, letter in sent}
    asking = {(step.process, letter.envelope.receiver) for step in story.loop for letter in step.sent}
    lost = [
        (step, letter)
        for step, letter in sent
        if is_captured(story, letter) and letter.envelope not in arrived and last[_route(letter)] is step
        if _is_waiting(story, step.process) or _is_waiting(story, letter.envelope.receiver)
        if (letter.envelope.receiver, step.process) not in asking
    ]
    for step, letter in lost[-1:]:
        sender, receiver = (story.names[each] for each in letter.envelope[:2])
        what = f"{sender}'s {words(story, letter)} to {receiver} (step {step.number})"
        yield Fact(step, f"{what} is lost, and is not sent again.", "loss")
