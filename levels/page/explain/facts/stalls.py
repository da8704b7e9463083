"""What happens, and what no longer does, in a run whose work is never done."""

from collections import defaultdict
from collections.abc import Iterator
from typing import Final

from engine.grammar import join_names
from engine.standing_orders.run.interpreter import Record
from levels.page.explain.facts.faults import is_captured
from levels.page.explain.facts.steps import Fact, described, words
from levels.page.explain.story import DEATH, Scene, Sent, Story

_MAX_LOSSES: Final = 3


def _is_waiting(story: Story, process: int) -> bool:
    """Whether the goal fails for this process. If it names none, anybody who has deeds may be waiting."""
    if story.service:
        return process not in story.trace.states[-1].down
    item = story.trace.failure and story.trace.failure.item
    return item.name == story.names[process] if isinstance(item, Record) else bool(story.role(process).deeds)


def waiting_steps(story: Story) -> list[Scene]:
    """The steps of the processes that wait, or all steps if they have none."""
    return [each for each in story.steps if _is_waiting(story, each.process)] or story.steps


def last_step(story: Story) -> Iterator[Fact]:
    """The last step of a waiting process, if it has one. If that sends a letter, a final loss says more."""
    step = waiting_steps(story)[-1]
    if step.event == DEATH or step.crashed or step in story.loop or story.trace.ending == "cut":
        return
    if step.sent and any(final_losses(story)):
        return
    fact = described(story, step, _outcome(story, step))
    yield fact._replace(text=f"{fact.text} That is {story.names[step.process]}'s last step.")


def _outcome(story: Story, step: Scene) -> str:
    if story.deeds(step):
        return f"calls {join_names(story.deeds(step))}"
    if step.sent:
        return f"sends {words(story, step.sent[0])}"
    return "sends nothing" if any(each.assigned or each.commands for each in step.lines) else "does nothing"


def _route(letter: Sent) -> tuple[int, int, str]:
    return letter.envelope.sender, letter.envelope.receiver, letter.envelope.letter.kind


def final_losses(story: Story) -> Iterator[Fact]:
    """The last letter to or from a waiting process that is lost, and after which none of its kind follows.

    If its receiver misses several different letters, any of them may be the cause, so the first few are named.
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
    if not lost:
        return
    step, letter = max(lost, key=lambda each: (_is_waiting(story, each[1].envelope.receiver), each[0].at))
    receiver = letter.envelope.receiver
    received = {each.letter for each in arrived if each.receiver == receiver}
    missed = {
        each.envelope.letter: (other, each)
        for other, each in lost
        if each.envelope.receiver == receiver and each.envelope.letter not in received
    }

    def sentence(step: Scene, letter: Sent) -> str:
        same = (e for other, e in lost if other is step and e.envelope.letter == letter.envelope.letter)
        to = join_names(list(dict.fromkeys(story.names[each.envelope.receiver] for each in same)))
        what = f"{story.names[step.process]}'s {words(story, letter)} to {to} (step {step.number})"
        is_dead = step.process in story.trace.states[-1].down
        return f"{what} never arrives." if is_dead else f"{what} is lost, and is not sent again."

    named = list(missed.values())[:_MAX_LOSSES] or [(step, letter)]
    yield Fact(named[-1][0], " ".join(sentence(*each) for each in named), "loss")


def floods(story: Story) -> Iterator[Fact]:
    """The most frequent of the reactions that answer one letter with several."""
    reactions = defaultdict[tuple[int, str, int], list[Scene]](list)
    for step in story.steps:
        if step.letter and len(step.sent) > 1:
            reactions[step.process, words(story, step.letter), len(step.sent)].append(step)
    if reactions:
        steps = max(reactions.values(), key=len)
        kinds = join_names(list(dict.fromkeys(each.envelope.letter.kind for each in steps[0].sent)))
        fact = described(story, steps[0], f"sends {len(steps[0].sent)} letters ({kinds})")
        yield fact._replace(text=f"{fact.text} That happens {len(steps)} times.") if steps[1:] else fact
