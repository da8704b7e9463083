"""What the enemy did in a run: crashes, messages from traitors, losses, copies and partitions."""

from collections.abc import Callable, Collection, Iterator
from dataclasses import replace
from typing import Any, Final

from engine.checker.seals import words_in
from levels.page.explain._why.answers import Finding, Part, Question
from levels.page.explain._why.arrivals import loss, sent_in
from levels.page.explain._why.omissions import deaths
from levels.page.explain._why.phrases import Phrase, Phrases, finding, joined, step_links, steps_named
from levels.page.explain._why.questions import END, Never, Ran, Trigger
from levels.page.explain._why.record import is_idle, is_lie
from levels.page.explain._why.statements import shared_seals
from levels.page.explain.facts.faults import overtakings
from levels.page.explain.story import DEATH, HEAL, PARTITION, Scene, Sent, Story

_MAX_SPELLED_OUT: Final = 3
"""The most faults of one kind that are described in full.

If there are more, only their steps are listed, because choosing among them would be a guess.
"""


def crashes(
    say: Phrases, words: Callable[[Scene], str], told: Collection[Question | None] = ()
) -> Iterator[Finding]:
    """Describe each crash, using `words`.

    If there are many, only their steps are listed. The same applies if no crashed process has a disk, since
    then nothing could have been saved.
    """
    crashed = [each for each in say.story.steps if each.crashed]
    if len(crashed) > _MAX_SPELLED_OUT or not any(say.story.role(each.process).has_disk for each in crashed):
        for process in dict.fromkeys(each.process for each in crashed):
            own = steps_named(each for each in crashed if each.process == process)
            yield finding(f"{say.names[process]} {say.crashes} in ", own, ".")
        return
    for step in crashed:
        commands = (each for each in say.record.commands(step) if Ran(each) not in told)
        done = [say.does(each) for each in commands if not each.site.command.endswith("_timer")]
        first = [joined(done), ", and then "] if done and step.skipped else ""
        # The enemy needs a step to crash in. If that has done nothing yet, its next line is beside the point.
        cut = step.skipped if any(each.assigned or each.commands for each in step.lines) else None
        who, line = say.names[step.process], cut.line if cut else 0
        yield finding(
            "In ",
            steps_named([step]),
            f", {who} ",
            first,
            words(replace(step, skipped=cut)),
            ".",
            step=step.number,
            line=line,
        )


def lies(say: Phrases, told: Collection[Question | None] = ()) -> Iterator[Finding]:
    """Say what each traitor sends, which signatures they share, and which timers their lies keep restarting.

    A traitor whose messages are all cited in `told` already is said to send "nothing else".
    """
    story = say.story
    for traitor in story.trace.world.traitors:
        own = {e: e.letter for e in story.steps if e.letter and e.letter.envelope.sender == traitor}
        if own and all(Trigger(each.number) in told for each in own):
            what: Phrase = "nothing else"
        elif len(own) > _MAX_SPELLED_OUT:
            what = ["the letters of ", step_links({each.number: Trigger(each.number) for each in own})]
        else:
            what = joined([_lie(say, *each) for each in own.items()]) or "nothing"
        yield finding(f"The traitor {say.names[traitor]} sends ", what, ".")
    yield from shared_seals(say, story.steps)
    if story.trace.ending == "harassed":
        commands = ((step, each) for step in filter(is_lie, story.steps) for each in say.record.commands(step))
        if starts := {step.number: Ran(each) for step, each in commands if each.site.command == "start_timer"}:
            yield finding("A traitor's letter restarts a timer in ", step_links(dict(starts)), ".")


def _lie(say: Phrases, step: Scene, letter: Sent) -> Phrase:
    when = f"round {step.round}" if step.round else f"step {step.number}"
    return [Part(say.letter(letter), Trigger(step.number)), f" to {say.names[step.process]} in {when}"]


def losses(say: Phrases, receivers: Collection[int], wanted: Any = None) -> Iterator[Finding]:
    """Describe the messages to `receivers` of which no copy arrives.

    If there are many, only those that contain `wanted` can be described in full.
    """
    arrived = {each.envelope for each in say.record.senders if not each.lost}
    lost = dict[object, list[Sent]]()
    for each in say.record.senders:
        if each.envelope not in arrived and each.envelope.receiver in receivers and not each.arrivals:
            lost.setdefault(each.envelope, []).append(each)
    groups, words = list(lost.values()), set(words_in(wanted))
    if len(groups) > _MAX_SPELLED_OUT:
        groups = [
            e for e in groups if wanted is not None and words <= set(words_in(e[0].envelope.letter.values))
        ]
        if len(groups) > _MAX_SPELLED_OUT:
            groups = []
    for same in groups:
        sender, receiver = (say.names[each] for each in same[0].envelope[:2])
        letter = f"{sender}'s {say.letter(same[0])} to {receiver}, sent in "
        yield finding(letter, sent_in(say, same), f", {loss(say, same[-1])}", _no_retry(say, same[-1]), ".")
    if rest := [each for same in lost.values() if same not in groups for each in same]:
        kinds = joined(list(dict.fromkeys(each.envelope.letter.kind for each in rest)))
        final = ", and are not sent again" if all(_no_retry(say, each) for each in rest) else ""
        more = "Other " if groups else ""
        yield finding(more, kinds, " letters from ", sent_in(say, rest), f" never arrive{final}.")


def _no_retry(say: Phrases, letter: Sent) -> Phrase:
    """The words ", and not sent again" for a lost message.

    They are left out if its sender has stopped, or later sends that receiver another message of the same kind.
    """
    (sender, receiver, (kind, _)), trace = letter.envelope, say.story.trace
    later = range(say.record.step_of(say.record.senders[letter]).number + 1, END)
    sent = (each.envelope for step in say.record.steps_of(sender, later) for each in step.sent)
    if sender in trace.states[-1].down or any((e.receiver, e.letter.kind) == (receiver, kind) for e in sent):
        return ""
    sites = tuple(each for each in say.record.sites(sender) if each.may_send(kind))
    return [
        ", and ",
        Part("not sent again", Never(sender, sites, f"send {kind} to {say.names[receiver]} again", later)),
    ]


def ignored(say: Phrases, readers: Collection[int]) -> Iterator[Finding]:
    """The messages that these processes read without any effect, by their kind."""
    kinds = dict[str, list[Scene]]()
    for step in (each for each in say.story.steps if each.letter and each.process in readers and is_idle(each)):
        kinds.setdefault(step.event, []).append(step)
    if kinds:
        groups = [
            ["; " if at else "", f"{kind} in ", steps_named(kinds[kind])] for at, kind in enumerate(kinds)
        ]
        yield finding("These letters are read and change nothing: ", groups, ".")


def other_faults(say: Phrases) -> Iterator[Finding]:
    story = say.story
    yield from deaths(say, (each for each in story.steps if each.event == DEATH and _is_missed(story, each)))
    if repeats := [each for each in story.steps if each.is_repeat and not is_idle(each)]:
        yield finding("The enemy repeats a letter in ", steps_named(repeats), ".")
    if story.is_violation and (retries := list(filter(story.is_retry, story.steps))):
        yield finding("A client asks again in ", steps_named(retries), ".")
    yield from (finding(each, ".") for each in (*_partitions(story), *overtakings(story)))


def _is_missed(story: Story, death: Scene) -> bool:
    """Whether a death can matter. A stall does not need one of a process that had nothing left to do."""
    if story.is_violation or story.service or story.trace.world.setup.rounds:
        return True
    before = story.trace.states[death.at]
    is_due = death.process in (*before.timers, *(process for process, _ in before.agenda))
    letters = (each for step in story.steps for each in step.sent if death.process in each.envelope[:2])
    return is_due or not all(map(story.is_read, letters))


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


def sole_move(say: Phrases, numbers: Collection[int]) -> tuple[Scene, str] | None:
    """The step and label of the most serious fault in these steps; None unless it is the only one of its kind.

    A crash of a process with a disk ranks first, then a traitor's message, and then a duplicate.
    """
    steps = list(map(say.record.step, numbers))
    kinds = {
        "a crash": [each for each in steps if each.crashed and say.story.role(each.process).has_disk],
        "a traitor's letter": list(filter(is_lie, steps)),
        "a repeated letter": [each for each in steps if each.is_repeat and not each.crashed],
    }
    label = next((each for each in kinds if kinds[each]), "")
    return (kinds[label][0], label) if label and len(kinds[label]) == 1 else None
