"""What the enemy did in a run, and what that did to a process."""

from collections import Counter
from collections.abc import Callable, Iterator
from typing import NamedTuple

from engine.grammar import join_names
from engine.standing_orders.setup import RESTART, TIMER
from engine.standing_orders.values import brief
from levels.page.explain.story import DEATH, Scene, Sent, Story


class Cause(NamedTuple):
    """A sentence, and the step that it is about."""

    step: Scene
    text: str


def lies(story: Story) -> Iterator[Cause]:
    for traitor in story.trace.world.traitors:
        own = [(s, s.letter) for s in story.steps if s.letter and s.letter.envelope.sender == traitor]
        each_lie = (f"{story.words(lie)} to {story.names[s.process]} in round {s.round}" for s, lie in own)
        told = [f"{text} ({times} times)" if times > 1 else text for text, times in Counter(each_lie).items()]
        what = f"only {join_names(told)}" if told else "nothing at all"
        yield Cause(own[0][0] if own else story.steps[-1], f"The traitor {story.names[traitor]} sends {what}.")


def crashes(story: Story, crash: Callable[[Scene], str]) -> Iterator[Cause]:
    """Describe the crashes and deaths. Crashes that neither erase nor prevent anything come last."""
    for step in sorted(story.steps, key=lambda each: each.crashed and not (each.skipped or story.erased(each))):
        who, sent = story.names[step.process], [story.words(each) for each in step.sent if story.is_read(each)]
        if step.crashed:
            first = f"sends {sent[0]}, then " if sent else ""
            yield Cause(step, f"In step {step.number}, {who} {first}{crash(step)}.")
        elif step.event == DEATH:
            yield Cause(step, f"{who} stops for good in step {step.number}.")


def stale_letters(story: Story) -> Iterator[Cause]:
    """Letters that take effect although they are copies, or answer an earlier attempt.

    Those whose news is out of date come first. Another late letter is often as good as a fresh one.
    """
    for step in sorted(story.steps, key=lambda each: (not _is_outdated(story, each), -each.number)):
        if not (step.letter and step.letter.scene and any(each.assigned for each in step.lines)):
            continue
        who, words, own = story.names[step.process], story.words(step.letter), story.earlier(step)
        equal = [each for each in own if each.letter and each.letter.envelope == step.letter.envelope]
        if story.is_violation and _counts_up(story, step) and _empties(story, step):
            continue  # It starts a new attempt, which is safe at any time.
        if attempt := _earlier_attempt(story, step):
            yield Cause(step, f"In step {step.number}, {who} acts on {words}, which answers {attempt}.")
        elif equal and not any(each.crashed for each in own[own.index(equal[-1]) :]):
            sender = story.names[step.letter.envelope.sender]
            times = sum(each.letter.envelope == step.letter.envelope for each in story.steps if each.letter)
            twice = f"twice, in steps {equal[-1].number} and {step.number}, and acts on the duplicate"
            often = f"{times} times, and acts on the duplicate in step {step.number}"
            yield Cause(step, f"{who} reads {sender}'s {words} {twice if times == 2 else often}.")


def _is_outdated(story: Story, step: Scene) -> bool:
    """Whether a step reads a letter whose sender has changed a variable since sending it."""
    sending = step.letter and step.letter.scene
    since = story.steps[sending.number : step.number - 1] if sending else []
    return any(each.before != each.after for each in since if sending and each.process == sending.process)


def _earlier_attempt(story: Story, step: Scene) -> str:
    """The request that a step's letter answers, if its sender has started afresh since; otherwise ""."""
    who, own = story.names[step.process], story.earlier(step)
    request = step.letter and step.letter.scene and step.letter.scene.letter
    if not (request and request.scene and request.scene in own and story.role(step.process).deeds):
        return ""
    since = own[own.index(request.scene) :]
    asked = f"the {story.words(request)} of step {since[0].number}"
    if any(each.crashed for each in since):
        return f"{asked}, from before {who}'s last restart"
    if any(each.event == TIMER and each.before != each.after for each in since[1:]):
        return f"{asked}, from before {who}'s last timeout"
    now = story.variables(step.process, step.before)
    numbers = [each for each in request.envelope.letter.values if type(each) is int]
    for name, was in story.variables(step.process, since[0].after).items():
        has_changed = type(was) is int and was in numbers and now.get(name, was) != was
        if has_changed and any(_resends(each, request, now[name]) for each in since[1:]):
            return f"{asked}, although {name} is now {brief(now[name])}"
    for each in reversed(since[1:]):
        if any(letter.envelope == request.envelope for letter in each.sent) and _empties(story, each):
            return f"{asked}, from before {who} started again in step {each.number}"
    return ""


def _counts_up(story: Story, step: Scene) -> bool:
    before, after = (story.variables(step.process, each) for each in (step.before, step.after))
    return any(type(old) is type(after[name]) is int and after[name] > old for name, old in before.items())


def _empties(story: Story, step: Scene) -> bool:
    """Whether a step throws away what a process has collected."""
    before, after = (story.variables(step.process, each) for each in (step.before, step.after))
    return any(
        old and not after[name] for name, old in before.items() if isinstance(old, dict | frozenset | tuple)
    )


def _resends(step: Scene, request: Sent, number: object) -> bool:
    """Whether a step sends the same kind of request with another number."""
    letters = (each.envelope.letter for each in step.sent)
    return any(each.kind == request.envelope.letter.kind and number in each.values for each in letters)


def overtakings(story: Story) -> Iterator[Cause]:
    """The last step reads a letter before one of the same kind that was sent to it earlier."""
    last = story.steps[-1]
    if not (last.letter and last.letter.scene):
        return
    earlier = [each for step in story.steps if step in last.letter.scene.past for each in step.sent]
    read = [step.letter.envelope for step in (*story.earlier(last), last) if step.letter]
    for letter in reversed(earlier[: earlier.index(last.letter)]):
        envelope = letter.envelope
        is_alike = (envelope.receiver, envelope.letter.kind) == (last.process, last.event)
        if is_alike and envelope.letter not in (each.letter for each in read):
            arrival = f"{story.names[last.process]} reads {story.words(last.letter)}"
            overtaken = f"{story.words(letter)}, which {story.names[envelope.sender]} sent earlier"
            yield Cause(last, f"In step {last.number}, {arrival}, but {overtaken}, has not arrived.")


def reversals(story: Story) -> Iterator[Cause]:
    """A restart that overwrites the disk, or after which a process contradicts its own letter."""
    for step in story.steps:
        who, own = story.names[step.process], story.earlier(step)
        before, after = (story.on_disk(step.process, each) for each in (step.before, step.after))
        first = story.on_disk(step.process, story.trace.world.variables(story.trace.states[0])[step.process])
        for name in before:
            if step.event == RESTART and first[name] != before[name] != after[name]:
                change = f"{name} = {brief(before[name])} on disk with {brief(after[name])}"
                yield Cause(step, f"In step {step.number}, {who} restarts and overwrites {change}.")
        last_crash = max((at for at, each in enumerate(own, 1) if each.crashed), default=0)
        pairs = ((each, old, new) for each in own[:last_crash] for old in each.sent for new in step.sent)
        for earlier, old, new in pairs:
            if (
                story.has_peers(step.process)
                and story.is_read(old)
                and story.is_read(new)
                and _contradict(old, new)
            ):
                then = f"but after a restart {story.words(new)} in step {step.number}"
                yield Cause(step, f"{who} sends {story.words(old)} in step {earlier.number}, {then}.")


def _contradict(one: Sent, other: Sent) -> bool:
    """Whether two letters of one kind differ, but not in a number, which would mark another attempt."""
    (kind, values), (other_kind, others) = one.envelope.letter, other.envelope.letter
    differing = [each for each, rival in zip(values, others, strict=False) if each != rival]
    return kind == other_kind and bool(differing) and int not in map(type, differing)
