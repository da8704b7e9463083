"""The facts that described a stall by its symptoms."""

from collections import defaultdict
from collections.abc import Iterator

from engine.checker.run.interpreter import Record
from engine.checker.setup import RESTART, TIMER
from engine.checker.world.goals import JAM as JAM
from engine.events import CancelTimer
from engine.grammar import join_names
from levels.page.explain._counterfactuals import route
from levels.page.explain.facts.deeds import breaking_steps
from levels.page.explain.facts.stalls import final_losses
from levels.page.explain.facts.steps import Fact, request_of, words
from levels.page.explain.facts.values import contains
from levels.page.explain.story import CALM, DEATH, Scene, Story
from strategikon.released.page_facts import deed, described, sending
from strategikon.released.page_facts import facts as facts


def _is_waiting(story: Story, process: int) -> bool:
    """Whether the goal fails for this process. If it names none, anybody who has deeds may be waiting."""
    if story.service:
        return process not in story.trace.states[-1].down
    item = story.trace.failure and story.trace.failure.item
    return item.name == story.names[process] if isinstance(item, Record) else bool(story.role(process).deeds)


def unanswered(story: Story) -> Iterator[Fact]:
    """What the servers do with the oldest request that gets no reply, the last time that each gets it.

    Those that run the most lines come first.
    """
    history = story.trace.states[-1].history
    if history and history.waiting:
        steps = [each for each in story.steps if each.call == history.waiting[0] and not each.crashed]
        last = {each.process: each for each in steps if _is_waiting(story, each.process)}
        for step in sorted(last.values(), key=lambda each: -len(each.lines)):
            yield described(story, step, _outcome(story, step))
        if steps and story.trace.world.service.asks == "once":
            yield from _last_readers(story, steps[0])


def _last_readers(story: Story, request: Scene) -> Iterator[Fact]:
    """Where the work on a request that comes only once ends: the last letter that each server reads."""
    last = {each.process: each for each in story.steps if each.letter and request in each.past}
    for step in sorted(last.values(), key=lambda each: (each.process != request.process, bool(each.sent))):
        yield described(story, step, _outcome(story, step))


def skipped_letters(story: Story) -> Iterator[Fact]:
    """A process acts on one letter, but never on a later one of that kind from the same sender."""
    reads = [(step, step.letter) for step in story.steps if step.letter and not step.crashed]
    heeded = [(step, letter) for step, letter in reads if story.deeds(step) or story.changes(step)]
    for step, letter in reads:
        if story.deeds(step) or story.changes(step):
            continue
        alike = [(other, each) for other, each in heeded if route(each) == route(letter) and other.at < step.at]
        # Of equal letters, only those that one step sends side by side are more than a retry.
        equal = [each for _, each in heeded if each.envelope == letter.envelope]
        is_new = all(each is not letter and each.scene is letter.scene for each in equal)
        if is_new and any(story.deeds(other) or each.scene is letter.scene for other, each in alike):
            yield described(story, step, "changes no variable" if step.sent else "changes nothing")
            return


def ignored_letters(story: Story) -> Iterator[Fact]:
    """In a run without end: the kinds of letter that keep coming, and that lead to no letter and no deed.

    If all of them are replies, the first fact is what the repeated request did when it was new.
    """
    reads = defaultdict[tuple[int, int, str], list[Scene]](list)
    for step in _endless_part(story):
        if step.letter:
            reads[route(step.letter)].append(step)
    ignored = defaultdict[tuple[int, str], list[Scene]](list)
    for (sender, receiver, kind), steps in reads.items():
        is_concerned = _is_waiting(story, sender) or _is_waiting(story, receiver)
        is_repeated = bool(story.loop) or len(steps) > 1 or _reads_a_retry(steps[0])
        if is_concerned and is_repeated and not any(each.sent or story.deeds(each) for each in steps):
            ignored[sender, kind].append(max(steps, key=lambda each: _likeness_to_goal(story, each)))
    # A letter that is sent on a timeout may be a late answer.
    timed = {route(letter)[:2] for step in _endless_part(story) if step.event == TIMER for letter in step.sent}
    requests = [
        (sender, kind)
        for (sender, kind), steps in ignored.items()
        if not _is_reply(steps[0]) and all((each.process, sender) not in timed for each in steps)
    ]
    replies = [key for key in ignored if key not in requests]
    for sender, kind in sorted(requests, key=lambda each: not _is_waiting(story, each[0]))[:1]:
        steps = ignored[sender, kind]
        readers = join_names([story.names[each.process] for each in steps]).replace(" and ", " or ")
        start = f"{story.names[sender]} keeps sending {kind}, and gets no answer from {readers}."
        if not story.loop:  # What follows the last step is not known.
            first = _endless_part(story)[0].number
            start = f"From step {first} on, {story.names[sender]}'s {kind} gets no answer from {readers}."
        fact = described(story, steps[0], _outcome(story, steps[0]))
        yield fact._replace(text=f"{start} {fact.text}")
    if not requests:
        yield from _retries(story)
    for key in replies[:1]:
        yield described(story, ignored[key][0], _outcome(story, ignored[key][0]))
    if not requests:
        yield from _last_replies(story)


def _last_replies(story: Story) -> Iterator[Fact]:
    """In a run without end, where the process that the goal names gets its last reply of each kind from."""
    if story.trace.failure and isinstance(story.trace.failure.item, Record):
        steps = (each for each in _endless_part(story) if _is_waiting(story, each.process) and _is_reply(each))
        for letter in {each.event: each.letter for each in steps}.values():
            if letter and letter.scene:
                yield sending(story, letter.scene, letter)


def _likeness_to_goal(story: Story, step: Scene) -> int:
    """How many values a step's letter shares with the item that the goal fails for."""
    item = story.trace.failure and story.trace.failure.item
    given = step.letter.envelope.letter.values if step.letter else ()
    return sum(contains(given, each) for each in (item if isinstance(item, tuple) else (item,)))


def _reads_a_retry(step: Scene) -> bool:
    cause = step.letter.scene if step.letter else None
    return cause is not None and cause.event == TIMER


def _is_reply(step: Scene) -> bool:
    """Whether a step reads the second letter of an exchange, or the fourth, and so on."""
    is_reply, request = False, request_of(step)
    while request:
        is_reply, request = not is_reply, request_of(request.scene) if request.scene else None
    return is_reply


def _retries(story: Story) -> Iterator[Fact]:
    """The first reading of a letter that is sent again on every timeout, if its kind can lead to a deed.

    One that changes nothing comes first, unless the letter is empty.
    """
    sent = (letter.envelope for step in story.loop if step.event == TIMER for letter in step.sent)
    firsts = dict[Scene, str]()
    for envelope in sent:
        reads = [each for each in story.steps if each.letter and each.letter.envelope == envelope]
        if reads and any(envelope.letter.values):
            firsts[reads[0]] = story.names[envelope.sender]
    fruitful = [each for each in firsts if story.deeds(each)]
    kinds = {each.event for each in fruitful}
    idle = [each for each in firsts if each.event in kinds and not (story.deeds(each) or story.changes(each))]
    for step in (*idle, *fruitful)[:1]:
        fact = deed(story, step)
        yield fact._replace(text=f"{fact.text} {firsts[step]} keeps sending that letter.")


def stopped_timers(story: Story) -> Iterator[Fact]:
    """Where the timer stops for good: that of the sender of the final loss, and that of a waiting process."""
    end, owner_of = story.trace.states[-1], story.trace.world.owner_of
    senders = [each.step.process for each in final_losses(story)]
    for process in (*senders, waiting_steps(story)[-1].process):
        own = [each for each in story.steps if each.process == process]
        running = [each for each in own if process in map(owner_of, story.trace.states[each.at].timers)]
        if not running or process in (*map(owner_of, end.timers), *end.down):
            continue
        step = running[-1]
        if step.crashed:
            step = next((each for each in own if each.at > step.at), step)
        if any(isinstance(each, CancelTimer) for line in step.lines for each in line.commands):
            yield described(story, step, "calls cancel_timer()")
        elif step.event in (TIMER, RESTART) and not step.crashed:
            yield described(story, step, "does not call start_timer()")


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


def breaking_step(story: Story) -> Scene:
    """The step at which the promise breaks. If work is never done, the last step of the process that waits."""
    acts = breaking_steps(story)
    return acts[-1] if acts else waiting_steps(story)[-1]


def _endless_part(story: Story) -> list[Scene]:
    """The steps that repeat forever. If the run was cut off, the second half of those after the last fault."""
    if story.trace.ending != "cut":
        return story.loop
    calm = max((each.at for each in story.scenes if each.event == CALM), default=-1)
    later = [each for each in story.steps if each.at > calm]
    return later[len(later) // 2 :]


def letters_to_the_dead(story: Story) -> Iterator[Fact]:
    """The first letter in a loop that goes to a process that has stopped, if no letter gets a reply."""
    steps, down = story.loop, story.trace.states[-1].down
    if any(each.letter and each.sent for each in steps):
        return
    for step in steps:
        for sender, receiver, kind in map(route, step.sent):
            if receiver in down:
                who, dead = story.names[sender], story.names[receiver]
                yield Fact(step, f"{who} keeps sending {kind} to {dead}, who has stopped.")
                return
