"""The sentences that explained a typed protocol's failure before `levels.page.explain._why`."""

from collections.abc import Callable, Iterator, Sequence
from typing import Any, Final

from engine.checker._readable import readable
from engine.checker.setup import RESTART, START
from engine.events import Send
from engine.grammar import join_names
from levels.page.explain._why import interference, reversals
from levels.page.explain._why.answers import Finding
from levels.page.explain._why.inquiry import Inquiry, Telling
from levels.page.explain._why.phrases import Phrases
from levels.page.explain._why.record import Record
from levels.page.explain.clients import ClientView
from levels.page.explain.facts.deeds import _lines_until_deed, first_sending, source_of
from levels.page.explain.facts.faults import prevents_write
from levels.page.explain.facts.steps import Fact, opening, short, tallies, uses, words
from levels.page.explain.facts.values import _deed_values, _given, contains
from levels.page.explain.story import DEATH, Scene, Sent, Story

_MAX_VARIABLES: Final = 3


def is_captured(story: Story, letter: Sent) -> bool:
    """Whether a letter is lost, although its receiver lives and no partition is in the way."""
    return letter.lost and not letter.blocked and letter.envelope.receiver not in story.trace.states[-1].down


def _step_of(story: Story, finding: Finding) -> Scene:
    return story.steps[finding.step - 1] if finding.step else story.steps[-1]


def facts(
    story: Story, crash: Callable[[Scene], str], verb: str, room: int, first: Sequence[Fact] = ()
) -> list[Fact]:
    """The facts `first`, then those of the first screen, and then the other faults of the run.

    Args:
        crash, verb: the words for the crash in a step, and the level's verb for any crash.
        room: how many characters they should take. The first fact and the faults are never left out.
    """
    if story.trace.failure is None:
        return []
    telling = Telling((), ClientView(story) if story.service else None, verb, crash, "")
    findings = Inquiry(story, telling).summary.findings
    found = [*first, *(Fact(_step_of(story, each), each.text) for each in findings)]
    while found[1:] and sum(len(each.text) + 1 for each in found) > room:
        found.pop()
    return [*found, *others(story, found, verb)]


def others(story: Story, told: Sequence[Fact], crash: str) -> Iterator[Fact]:
    """The faults that are not among the facts `told`, except delays and losses. `crash` is the level's verb."""
    say, crashes = Phrases(Record(story), crash), [each.step for each in told if each.topic == "crash"]
    for step in (each for each in story.steps if each.crashed and each not in crashes):
        yield Fact(step, f"{story.names[step.process]} {crash} in step {step.number}.", "faults")
    for finding in (*interference.lies(say), *interference.other_faults(say)):
        if all(each.text != finding.text for each in told):
            yield Fact(_step_of(story, finding), finding.text, "faults")


def lies(story: Story) -> Iterator[Fact]:
    for traitor in story.trace.world.traitors:
        own = {e: e.letter for e in story.steps if e.letter and e.letter.envelope.sender == traitor}
        told = [f"{words(story, own[e])} to {story.names[e.process]} in step {e.number}" for e in own]
        what = f"only {join_names(told)}" if told else "nothing at all"
        yield Fact(
            next(iter(own), story.steps[-1]), f"The traitor {story.names[traitor]} sends {what}.", "faults"
        )


def costly_crashes(story: Story, crash: Callable[[Scene], str]) -> Iterator[Fact]:
    """The last crash that prevents a write to disk, or else that cuts a handler short or erases a value."""
    crashed = [each for each in story.steps if each.crashed and story.role(each.process).has_disk]
    if costly := [each for each in crashed if each.skipped or story.erased(each)]:
        step = max(costly, key=lambda each: (prevents_write(story, each), each.number))
        yield Fact(step, f"In step {step.number}, {story.names[step.process]} {crash(step)}.", "crash")


def restarts(story: Story) -> Iterator[Fact]:
    """The last restart whose handler changes a variable."""
    for step in [each for each in story.steps if each.event == RESTART and story.changes(each)][-1:]:
        values = [f"{name} = {short(readable(new))}" for name, (_, new) in story.changes(step).items()]
        yield Fact(step, f"{opening(story, step)} and sets {join_names(values)}.", "value")


def deaths(story: Story) -> Iterator[Fact]:
    for step in story.steps:
        if step.event == DEATH:
            yield Fact(step, f"{story.names[step.process]} stops for good in step {step.number}.", "crash")


def described(story: Story, step: Scene, action: str, lines: int | None = None) -> Fact:
    """The fact that a step does `action`, after this many of its lines (by default, all)."""
    seen = [f"{name} = {short(readable(value))}" for name, value in looked_at(story, step, lines).items()]
    values = f", with {join_names(seen)}," if seen else ""
    return Fact(step, f"{opening(story, step)} and{values} {action}.")


def looked_at(story: Story, step: Scene, lines: int | None = None) -> dict[str, Any]:
    """The most telling variables that these lines of a step use, with the values that they find.

    Those are its `tallies`, if it has any. Otherwise, conditions and collections are preferred.
    """
    tested, used = dict[str, Any](), dict[str, Any]()
    for is_test, name, value in uses(story, step, lines):
        (tested if is_test else used).setdefault(name, value)
    collections = {name: value for name, value in used.items() if isinstance(value, dict | frozenset | tuple)}
    found = (collections | tested) if tested else used
    return tallies(story, step, lines) or dict(list(found.items())[-_MAX_VARIABLES:])


def deed(story: Story, step: Scene) -> Fact:
    """A step's deeds, or its error."""
    if story.restart_mistake:
        disk = story.on_disk(step.process, step.after)
        held = join_names([f"{name} = {short(readable(each))}" for name, each in disk.items()]) or "nothing"
        start = f"After step {step.number}, {story.names[step.process]} restarts with {held} on disk"
        return Fact(step, f"{start}, and line {story.restart_mistake[0]} fails to give a first value.")
    if story.mistake:
        return described(story, step, f"stops at line {story.mistake[0]}")
    done = f"calls {join_names(story.deeds(step))}" if story.deeds(step) else "does no deed"
    return described(story, step, done, _lines_until_deed(story, step))


def origin(story: Story, step: Scene) -> Iterator[Fact]:
    """The step that first sent the letter that led to a deed, if it depended on any variables."""
    if letter := source_of(story, step):
        first = first_sending(story, letter)
        if first.event != START and not first.crashed and looked_at(story, first, lines_until(first, letter)):
            yield sending(story, first, letter)


def lines_until(step: Scene, letter: Sent) -> int:
    """How many of a step's lines have run once it has sent a letter."""
    command = Send(letter.envelope.receiver, letter.envelope.letter)
    return next(at for at, line in enumerate(step.lines, 1) if command in line.commands)


def sending(story: Story, step: Scene, letter: Sent) -> Fact:
    return described(story, step, f"sends {words(story, letter)}", lines_until(step, letter))


def numbers_not_taken(story: Story, acts: list[Scene]) -> Iterator[Fact]:
    """A process replies to a letter but keeps a lower number, where other such steps store the letter's."""
    stored = {
        (_exchange(step), name, at)
        for step in story.steps
        for name, (_, new) in story.changes(step).items()
        for at, value in enumerate(_given(step))
        if type(new) is int and new == value
    }
    for step in story.steps:
        if step.crashed or not step.sent or not any(step in each.past for each in acts):
            continue
        after = story.variables(step.process, step.after)
        for exchange, name, at in sorted(stored):
            if exchange != _exchange(step) or name in story.changes(step):
                continue
            kept, offered = after.get(name), _given(step)[at]
            if type(kept) is int and type(offered) is int and kept < offered:
                reply = f"sends {words(story, step.sent[0])}, but keeps {name} = {kept}"
                yield Fact(step, f"{opening(story, step)} and {reply}.")
                return


def _exchange(step: Scene) -> tuple[str, ...]:
    """The kind of letter that a step reads, and the kinds that it sends."""
    return step.event, *(each.envelope.letter.kind for each in step.sent)


def choices(story: Story, acts: list[Scene]) -> Iterator[Fact]:
    """The last step that has the value of one of these deeds in a tally, and sends on that of another."""
    rivals = _deed_values(story, acts)
    for step in reversed(story.steps):
        if step.sent and any(step in each.past for each in acts):
            sent = [each for each in rivals if contains(step.sent[0].envelope.letter.values, each)]
            if sent and any(contains(tallies(story, step), each) for each in rivals if each not in sent):
                yield sending(story, step, step.sent[0])
                return


class Servers:
    def lost_entry(self: Any, culprits: list[Scene], crashes: str = "crashes") -> Iterator[Fact]:
        """An entry that a server had when it gave an earlier of these replies, and that goes missing."""
        if loss := reversals.lost_entry(Phrases(Record(self._story), crashes), culprits):
            yield Fact(culprits[-1], " ".join(each.text for each in loss.findings), "entry")
