"""What the enemy did in a run."""

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from typing import Final

from engine.grammar import join_names
from engine.standing_orders._readable import readable
from engine.standing_orders.setup import RESTART
from levels.page.explain.facts._evidence import evidence
from levels.page.explain.facts.deeds import breaks_goal
from levels.page.explain.facts.steps import Fact, opening, short, words
from levels.page.explain.story import DEATH, HEAL, PARTITION, Scene, Sent, Story

_MAX_STEPS: Final = 4
_MAX_LIE: Final = 140


def costly_crashes(story: Story, crash: Callable[[Scene], str]) -> Iterator[Fact]:
    """The last crash that prevents a write to disk, or else that cuts a handler short or erases a value.

    A process without a disk has no way to save anything, so its crashes are only listed.
    """
    crashed = [each for each in story.steps if each.crashed and story.role(each.process).has_disk]
    if costly := [each for each in crashed if each.skipped or story.erased(each)]:
        step = max(costly, key=lambda each: (prevents_write(story, each), each.number))
        sent = [words(story, each) for each in step.sent if story.is_read(each)]
        first = f"sends {sent[0]}, then " if sent else ""
        # If the handler has done nothing yet, it does not matter where it is cut short.
        only_forgets = (
            story.service and story.erased(step) and not (story.changes(step) or step.sent or story.deeds(step))
        )
        how = crash(replace(step, skipped=None) if only_forgets else step)
        yield Fact(step, f"In step {step.number}, {story.names[step.process]} {first}{how}.", "crash")


def restarts(story: Story) -> Iterator[Fact]:
    """The last restart whose handler changes a variable."""
    for step in [each for each in story.steps if each.event == RESTART and story.changes(each)][-1:]:
        values = [f"{name} = {short(readable(new))}" for name, (_, new) in story.changes(step).items()]
        yield Fact(step, f"{opening(story, step)} and sets {join_names(values)}.", "value")


def deaths(story: Story) -> Iterator[Fact]:
    for step in story.steps:
        if step.event == DEATH:
            yield Fact(step, f"{story.names[step.process]} stops for good in step {step.number}.", "crash")


def prevents_write(story: Story, step: Scene) -> bool:
    disk = story.on_disk(step.process, step.before)
    return step.skipped is not None and not disk.keys().isdisjoint(step.skipped.assigned)


def others(story: Story, told: Sequence[Fact], crash: str) -> Iterator[Fact]:
    """The faults that are not among the facts `told`, except delays and losses. `crash` is the level's verb."""
    if story.trace.world.setup.rounds or all(each.topic != "lie" for each in told):
        yield from lies(story)
    crashes = [each.step for each in told if each.topic == "crash"]
    steps = dict[str, list[Scene]]()
    for process, name in enumerate(story.names):
        own = [each for each in story.steps if each.process == process and each not in crashes]
        steps[f"{name} {crash}"] = [each for each in own if each.crashed]
        steps[f"{name} stops for good"] = [each for each in own if each.event == DEATH]
    # The enemy may repeat a request or a letter only to have a step to crash in.
    active = [each for each in story.steps if each.sent or not each.crashed]
    if story.is_violation and all(each.topic != "entry" for each in told):
        steps["a client asks again"] = list(filter(story.is_retry, active))
    steps["a letter is repeated"] = [each for each in active if each.is_repeat]
    found = [f"{fault} in {_steps(own)}" for fault, own in steps.items() if own]
    if story.is_violation or all(each.topic != "loss" for each in told):
        found += _partitions(story)
    found += overtakings(story)
    if found:
        named = [each for own in steps.values() if len(own) <= _MAX_STEPS for each in own]
        text = f"{'Other faults' if crashes else 'Faults'}: {'; '.join(found)}."
        yield evidence(Fact(named[-1] if named else story.steps[-1], text, "faults"), *named)


def _partitions(story: Story) -> Iterator[str]:
    for scene in (each for each in story.scenes if each.event == PARTITION):
        healed = min((e.at for e in story.scenes if e.event == HEAL and e.at > scene.at), default=None)
        who = story.names[story.trace.moves[scene.at].subject]
        later = [each.number for each in story.steps if each.at > scene.at]
        during = [e.number for e in story.steps if healed is not None and scene.at < e.at < healed]
        if len(during) == 1:
            yield f"{who} is cut off in step {during[0]}"
        elif during:
            yield f"{who} is cut off from step {during[0]} to step {during[-1]}"
        elif later and healed is None:
            yield f"{who} is cut off from step {later[0]} on"
        elif later:
            yield f"{who} is cut off for a moment before step {later[0]}"


def _steps(steps: Sequence[Scene]) -> str:
    if len(steps) > _MAX_STEPS:
        return f"{len(steps)} of the steps"
    return f"{'step' if len(steps) == 1 else 'steps'} {join_names([str(each.number) for each in steps])}"


def is_captured(story: Story, letter: Sent) -> bool:
    """Whether a letter is lost, although its receiver lives and no partition is in the way."""
    return letter.lost and not letter.blocked and letter.envelope.receiver not in story.trace.states[-1].down


def lies(story: Story) -> Iterator[Fact]:
    for traitor in story.trace.world.traitors:
        own = [(s, s.letter) for s in story.steps if s.letter and s.letter.envelope.sender == traitor]
        is_only = len(own) == 1 and story.trace.world.setup.has_seals  # Then there is room for its seals.
        texts = ((s, short(story.words(lie), _MAX_LIE) if is_only else words(story, lie)) for s, lie in own)
        each_lie = (f"{text} to {story.names[s.process]} in {_time_of(s)}" for s, text in texts)
        told = [f"{text} ({times} times)" if times > 1 else text for text, times in Counter(each_lie).items()]
        what = f"only {join_names(told)}" if told else "nothing at all"
        step = own[0][0] if own else story.steps[-1]
        fact = Fact(step, f"The traitor {story.names[traitor]} sends {what}.", "faults")
        yield evidence(fact, *(each for each, _ in own if not each.round))


def _time_of(step: Scene) -> str:
    return f"round {step.round}" if step.round else f"step {step.number}"


def overtakings(story: Story) -> Iterator[str]:
    """The last step's letter overtakes another, and the goal would not fail if that one were read first."""
    last = story.steps[-1]
    if not (story.is_violation and last.letter and last.letter.scene) or story.trace.world.setup.rounds:
        return
    if story.service:  # Its goals read the history, which `_fails_in_order` does not change.
        return
    sent = [each for step in story.steps for each in step.sent]
    read = [each.letter.envelope for each in (*story.earlier(last), last) if each.letter]
    for letter in reversed(sent[: sent.index(last.letter)]):
        if letter.envelope[:2] == last.letter.envelope[:2] and letter.envelope not in read:
            if not (story.mistake or _fails_in_order(story, last, [letter, last.letter])):
                yield f"{words(story, last.letter)} overtakes {words(story, letter)} in step {last.number}"
            return


def _fails_in_order(story: Story, step: Scene, letters: list[Sent]) -> bool:
    """Whether the goal fails if the last step is replaced by reading these letters."""
    states = story.trace.world.variables(story.trace.states[step.at])
    for sender, receiver, letter in (each.envelope for each in letters):
        given = story.machine.fields_of(sender, letter)
        for line in story.machine.run_block(receiver, states[receiver], letter.kind, given):
            states[receiver] = line.variables
    return breaks_goal(story, states)
