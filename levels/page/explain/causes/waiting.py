"""Explains why a run makes no progress."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterator
from itertools import chain, combinations, islice

from engine.events import RestartTimer, Send
from engine.grammar import join_names
from engine.standing_orders.run.interpreter import Record
from engine.standing_orders.values import brief
from engine.standing_orders.world.state import Envelope
from levels.page.explain.causes.faults import Cause
from levels.page.explain.story import CALM, Scene, Sent, Story


def stalls(story: Story) -> Iterator[Cause]:
    """A lost letter is blamed only if the waiting process gets no answers after the last fault."""
    calm = next((each.at for each in story.scenes if each.event == CALM), -1)
    if story.loop and story.trace.world.setup.bounds:  # What went before the loop only held up other attempts.
        calm = story.loop[0].at - 1
    reads = [(step, step.letter) for step in story.steps if step.at > calm and step.letter]
    is_quiet = story.trace.ending == "quiet"
    if not is_quiet and (answers := list(_answers(story, reads))):
        yield from answers
    else:
        versions = (each for each in _losses(story, _envelope) if not is_superseded(story, each.step))
        yield from islice(chain(_losses(story, _route), versions), 1)
    if not is_quiet:
        yield from _unanswered(story, reads, calm)


def is_superseded(story: Story, step: Scene) -> bool:
    """Whether a process that makes numbered attempts sends more letters later, and never gives up."""
    role, trace = story.machine.role_ids[step.process], story.trace
    later = (each for each in story.loop or story.steps[step.number :] if each.process == step.process)
    is_retrying = role in trace.world.setup.bounds and trace.ending != "quiet"
    return is_retrying and step not in story.loop and any(each.sent for each in later)


def floods(story: Story) -> Iterator[Cause]:
    """The most frequent of the reactions that answer one letter with several."""
    reactions = defaultdict[tuple[int, str, tuple[str, ...]], list[Scene]](list)
    for step in story.steps:
        if step.letter and len(step.sent) > 1:
            reactions[step.process, story.words(step.letter), tuple(map(story.words, step.sent))].append(step)
    if reactions:
        (process, read, sent), steps = max(reactions.items(), key=lambda each: len(each[1]))
        what = f"answers one {read} with {len(sent)} letters ({join_names(list(dict.fromkeys(sent)))})"
        again = f" That happens {len(steps)} times." * (len(steps) > 1)
        yield Cause(steps[0], f"In step {steps[0].number}, {story.names[process]} {what}.{again}")


def ignored_requests(story: Story) -> Iterator[Cause]:
    """Two letters of one kind leave together, and only the first to arrive ever leads to a deed."""
    reads = [(step, step.letter) for step in story.steps if step.letter and step.letter.scene]
    for (first, one), (second, other) in combinations(reads, 2):
        if one is other or one.scene is not other.scene or _route(one) != _route(other) or second.crashed:
            continue
        equal = (step for step, each in reads if each.envelope == other.envelope and step is not first)
        if story.deeds(first) and not any(map(story.deeds, equal)):
            done = f"calls {join_names(story.deeds(first))} for {story.words(one)} (step {first.number})"
            second_one = (
                f"the second {story.words(other)}" if one.envelope == other.envelope else story.words(other)
            )
            yield Cause(
                second, f"{story.names[first.process]} {done}, but not for {second_one} (step {second.number})."
            )


def has_final_loss(story: Story) -> bool:
    """Whether a letter is lost, and no other of its kind makes the same journey."""
    return any(_losses(story, _route if story.trace.ending != "quiet" else _envelope))


def _is_waiting(story: Story, process: int) -> bool:
    """Whether the goal fails for this process, or for nobody in particular."""
    item = story.trace.failure and story.trace.failure.item
    return not isinstance(item, Record) or item.name == story.names[process]


def _route(letter: Sent) -> object:
    return letter.envelope.sender, letter.envelope.receiver, letter.envelope.letter.kind


def _envelope(letter: Sent) -> object:
    return letter.envelope


def _answers(story: Story, reads: list[tuple[Scene, Sent]]) -> Iterator[Cause]:
    """The last answer from each process to the waiting one."""
    answers = [
        (step, letter)
        for step, letter in reads
        if _is_waiting(story, step.process) and letter.scene and letter.scene.letter
        if letter.scene.letter.envelope.sender == step.process
    ]
    if answers:
        last, _ = answers[-1]
        latest = {each.envelope.sender: each for step, each in answers if step.process == last.process}
        senders: dict[str, list[str]] = {}
        for sender, letter in sorted(latest.items(), key=lambda each: each[0]):
            senders.setdefault(story.words(letter), []).append(story.names[sender])
        got = ", and ".join(f"{words} from {join_names(names)}" for words, names in senders.items())
        yield Cause(last, f"With no further faults, {story.names[last.process]} gets {got}.")


def _losses(story: Story, key: Callable[[Sent], object]) -> Iterator[Cause]:
    """Lost letters for which no letter with the same `key` arrives.

    Those whose contents arrive in a later letter come last. Otherwise, those to the waiting process come first.
    """
    sent = [(step, letter) for step in story.steps for letter in step.sent]
    arrived, down = {key(each) for _, each in sent if each.arrivals}, story.trace.states[-1].down
    last = {key(each): step for step, each in sent}
    lost = [
        (step, each.envelope)
        for step, each in sent
        if each.lost and each.envelope.receiver not in down and key(each) not in arrived
        if last[key(each)] is step
        if story.trace.ending == "quiet" or any(_is_waiting(story, end) for end in each.envelope[:2])
    ]
    lost.sort(key=lambda each: (_is_made_good(story, *each), not _is_waiting(story, each[1].receiver)))
    for step, (_, receiver, letter) in lost:
        own = [each for s, each in lost if s is step]
        letters = dict.fromkeys(story.machine.words(each.letter) for each in own if each.receiver == receiver)
        receivers = [receiver] if len(letters) > 1 else [each.receiver for each in own if each.letter == letter]
        to = join_names([story.names[p] for p in dict.fromkeys(receivers)])
        verb = "are" if len(letters) > 1 else "is"
        what = f"{story.names[step.process]}'s {join_names(list(letters))} to {to} (step {step.number})"
        yield Cause(step, f"{what} {verb} lost, and {verb} not sent again{_cancellation(story, step)}.")


def _is_made_good(story: Story, sending: Scene, lost: Envelope) -> bool:
    """Whether a later letter of the same kind makes the same journey, and carries all that this one did."""
    later = (each.envelope for step in story.steps[sending.number :] for each in step.sent if each.arrivals)
    return any(
        (each[:2], each.letter.kind) == (lost[:2], lost.letter.kind)
        and all(map(_includes, each.letter.values, lost.letter.values))
        for each in later
    )


def _includes(whole: object, part: object) -> bool:
    """Whether a value is the same as another, or a collection that has grown from it."""
    if isinstance(whole, dict) and isinstance(part, dict):
        return part.items() <= whole.items()
    if isinstance(whole, tuple | frozenset) and isinstance(part, tuple | frozenset):
        return all(each in whole for each in part)
    return whole == part


def _cancellation(story: Story, sending: Scene) -> str:
    """Says so if the sender's last use of its timer is to cancel it."""
    own = (each for each in story.steps[sending.number - 1 :] if each.process == sending.process)
    commands = ((step, each) for step in own for line in step.lines for each in line.commands)
    uses = [(step, each) for step, each in commands if not isinstance(each, Send)]
    if not uses or isinstance(uses[-1][1], RestartTimer):
        return ""
    return f": {story.names[sending.process]} calls cancel_timer() in step {uses[-1][0].number}"


def _unanswered(story: Story, reads: list[tuple[Scene, Sent]], calm: int) -> Iterator[Cause]:
    """Letters that the waiting process sends after the last fault, and that get no answer."""
    answered = {each.envelope[:2] for step in story.steps if step.at > calm for each in step.sent}
    ignored = [
        (step, letter.envelope)
        for step, letter in reads
        if _is_waiting(story, letter.envelope.sender) and (step.process, letter.envelope.sender) not in answered
    ]
    if ignored:
        step, (sender, _, letter) = ignored[0]
        silent = (s.process for s, each in ignored if (each.sender, each.letter.kind) == (sender, letter.kind))
        names = join_names([story.names[each] for each in dict.fromkeys(silent)]).replace(" and ", " or ")
        what = f"{story.names[sender]}'s {letter.kind}"
        yield Cause(step, f"From step {step.number} on, {what} gets no answer from {names}{_why(story, step)}.")


def _why(story: Story, step: Scene) -> str:
    """The letter that a step ignores, beside the numbers that the lines of that step read."""
    assert step.letter is not None
    source = story.program.text.split("\n")
    read = {name for each in step.lines for name in re.findall(r"\w+", source[each.line - 1].partition("#")[0])}
    own = story.variables(step.process, step.before)
    numbers = [f"{name} = {brief(value)}" for name, value in own.items() if name in read and type(value) is int]
    who = story.names[step.process]
    return f": {who} reads {story.words(step.letter)} with {join_names(numbers)}" if numbers else ""
