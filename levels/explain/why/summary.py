"""Summarises a failing run for its first screen: the outputs at fault, their inputs, and the enemy's moves."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import islice, product
from typing import Any, Final

from engine.checker.world.goals import JAM, TIMER_FLOOD
from engine.language.parse.syntax import Template
from engine.language.run.recording.executions import ABSENT, Execution, guards
from engine.language.setup import REPLY, RESTART, START
from levels.explain.clients import ClientView
from levels.explain.counterfactuals import counterfactuals
from levels.explain.scenes import StoryStep
from levels.explain.why import interference
from levels.explain.why.contrasts import contrast, differing_inputs, origins, parting_step
from levels.explain.why.dataflow import all_inputs, backward_slice, copied_from, inputs, reads, trail
from levels.explain.why.goals import Missing, breaking_outputs, given_by_others, living, missing_in
from levels.explain.why.histories import origin
from levels.explain.why.omissions import handled_events, more_events, not_run
from levels.explain.why.parts import in_part
from levels.explain.why.phrases import (
    Phrase,
    Phrases,
    code,
    finding,
    indented,
    joined,
    place_name,
    shown,
    step_links,
    steps_named,
)
from levels.explain.why.precursors import discarded_message, last_changes
from levels.explain.why.questions import END, Differ, Finding, Never, Ran, SentencePart, Value
from levels.explain.why.reversals import bad_recovery, lost_entry, setbacks
from levels.explain.why.statements import copied_seals, statement, test_of, with_values
from levels.explain.why.waits import dead_senders, dropped_messages, missing_messages, shelved_request, stoppage

_MAX_VALUES: Final = 3
_MAX_OUTPUTS: Final = 3
_FEW_FAULTS: Final = 2


@dataclass
class Summary:
    """The findings of the first screen, and what the board shows with them.

    Attributes:
        step, label: where the board opens, and what happens there, as in "a crash".
        stoppage, further: the findings that are put before and after all others.
        entry: the item of a log that is lost, or the value of a missing output; None if there is none.
        waiting: the processes whose output is missing.
        causes: the numbers of the steps that the failure depends on.
    """

    step: StoryStep
    label: str = ""
    findings: list[Finding] = field(default_factory=list)
    stoppage: list[Finding] = field(default_factory=list)
    further: list[Finding] = field(default_factory=list)
    entry: Any = None
    waiting: Sequence[int] = ()
    causes: set[int] = field(default_factory=set)


def summarise(
    say: Phrases, says: Template, clients: ClientView | None, crash: Callable[[StoryStep], str]
) -> Summary:
    """Explain a run's failure. `says` is the level's sentence for it, and `crash` describes a step's crash."""
    story, failure = say.story, say.story.trace.failure
    if failure is None:
        return Summary(story.steps[0])
    if failure.goal in (JAM, TIMER_FLOOD):
        found = _flood(say, "send" if failure.goal == JAM else "start_timer")
    elif story.mistake:
        found = _error(say)
    elif (outputs := breaking_outputs(say.record, clients)) or story.is_violation:
        found = _violation(say, outputs or say.record.outputs(story.steps[-1]))
    else:
        found = _stall(say, says)
    told = {part.question for each in found.findings for part in each.parts}
    recovery = bad_recovery(say)
    recovered = [each.step for each in recovery[:1]]
    # A recovery names its crash, but not the line that the crash prevents.
    crashes = [e for e in interference.crashes(say, crash, told) if e.line or e.step not in recovered]
    faults = [*interference.lies(say, told), *interference.other_faults(say, told)]
    if not found.waiting:
        if recovered and found.entry is None:
            found.step, found.label = say.record.step(recovered[0]), "a crash"
        needed = [each for each in crashes if each.step in found.causes or not found.causes]
        findings = _in_order(found.findings, [*([each] for each in needed), recovery])
        findings += *(each for each in crashes if each not in needed), *faults
    elif len(crashes + faults) <= _FEW_FAULTS:  # A few faults set the scene for a stall.
        lead = found.entry is not None  # Who has the missing value comes first.
        findings = [*found.findings[:lead], *crashes, *recovery, *faults, *found.findings[lead:]]
    else:
        findings = [*recovery, *found.findings, *crashes, *faults]
    return replace(found, findings=[*found.stoppage, *findings, *found.further])


def _in_order(findings: Sequence[Finding], crashes: Sequence[list[Finding]]) -> list[Finding]:
    """Put the findings about each crash before the first finding about a later step."""
    merged = list(findings)
    for crash in filter(None, crashes):
        later = (at for at, each in enumerate(merged) if each.step > crash[0].step > 0 and not each.depth)
        at = next(later, len(merged))
        merged[at:at] = crash
    return merged


def _flood(say: Phrases, command: str) -> Summary:
    """Summarise a run with too many messages or timers, by how often each line adds to them."""
    record, lines = say.record, dict[int, list[Execution]]()
    for each in (e for step in say.story.steps for e in record.commands(step) if e.site.command == command):
        lines.setdefault(each.line, []).append(each)
    found = Summary(say.story.steps[-1], "the limit is reached")
    for line, same in sorted(lines.items(), key=lambda each: -len(each[1])):
        step = record.step_of(same[-1])
        often = f" That line runs {len(same)} times." if len(same) > 1 else ""
        phrases = say.opening(step), f", and line {line} ", say.does(same[-1]), ".", often
        found.findings.append(finding(*phrases, step=step.number, line=line))
    return found


def _error(say: Phrases) -> Summary:
    story, step = say.story, say.story.steps[-1]
    found = Summary(step, "the error")
    if story.restart_mistake:
        disk = [
            say.value(Value(step.process, name, step.number))
            for name in story.on_disk(step.process, step.after)
        ]
        held = f", {say.names[step.process]} restarts with ", joined(disk) or "nothing", " on disk."
        found.findings.append(finding("After ", steps_named([step]), held, step=step.number))
    elif failed := say.record.recordings[step].interrupted:
        found.findings += finding(say.opening(step), ".", step=step.number), *_bad_line(say, failed)
        found.causes = backward_slice(say.record, [failed]).steps
    return found


def _bad_line(say: Phrases, failed: Execution) -> Iterator[Finding]:
    """A statement that stops the code, the condition that led to it, and where its values come from."""
    yield statement(say, failed)
    conditions = (each for each in guards(failed) if each is failed.parent and each.outcome is not None)
    yield from indented(statement(say, each) for each in conditions)
    places = say.places(reads(say.record, test_of(say, failed)[1]))
    for place in [each for each in places if say.record.read(each) is not ABSENT][:_MAX_VALUES]:
        found = trail(say.record, place)
        if any(each.recording is not failed.recording for each in found.statements):
            first = found.statements[-1]
            quote = f", line {first.line}: ", code(say.quotes.of_statement(first.site))
            source = origin(say, found), quote if found.origin is None else ""
            yield finding(
                "The value of ", SentencePart(place_name(place), place), " comes ", source, ".", depth=1
            )


def _stall(say: Phrases, says: Template) -> Summary:
    """Summarise a run that lacks an output: every line that could give it, and what blocked each.

    It begins with the process that has stopped sending, or with the message that those lines never get.
    """
    record, missing, alive = say.record, missing_in(say.story, says), living(say.story)
    found = Summary(say.story.steps[-1], "the last step", waiting=missing.processes)
    if not missing.processes:
        return found
    first, *others = (_never(say, missing, each) for each in missing.processes)
    who, steps = say.names[first.process], record.steps_of(first.process, first.steps)
    if steps:
        found.step, found.label = steps[-1], f"{who}'s last step"
    lines = indented(not_run(say, first))
    heading = finding(f"The lines with which {who} could ", SentencePart(first.action, first), ":")
    own = [heading, *lines] if first.sites else list(not_run(say, first))
    found.stoppage = stoppage(say, first)
    senders = missing_messages(say, first, has_reason=bool(found.stoppage))
    told = [*found.stoppage, *own, *senders]
    idle = [*interference.ignored(say, [first.process], told)] or [*interference.ignored(say, alive, told)]
    is_unreached = say.story.program.messages.keys().isdisjoint(handled_events(say, first))
    if senders and (is_unreached or counterfactuals(say.story).missed):
        found.findings = [*senders, *idle, *own]
    else:
        dead = () if senders or found.stoppage else dead_senders(say, first)
        found.findings = [*dead, *own, *senders, *idle]
    if missing.ticket is not None and not (found.stoppage or any(each.step for each in senders)):
        shelved = shelved_request(say, first.process, missing.ticket)
        found.findings[:0] = (each for each in shelved if each.line not in {e.line for e in own})
    if calls := given_by_others(record, says, first.process):
        callers = [SentencePart(say.names[record.step_of(each).process], Ran(each)) for each in calls]
        fact = f"{say.action(calls[0])[1]} is called by ", joined(callers), f", but not by {who}."
        found.findings.insert(0, finding(*fact))
        arguments = calls[0].arguments or ()
        found.entry = arguments if arguments[1:] else arguments[0]
    if not (senders or found.stoppage) and (dropped := dropped_messages(say, first)):
        found.findings += dropped
    elif not (senders or found.stoppage) and (discarded := discarded_message(say, first)):
        at = found.findings.index(own[0])
        same = discarded[0].step, discarded[0].line
        rest = [each for each in own if (each.step, each.line) != same]
        found.findings[at : at + len(own)] = [*discarded, *(rest if rest[1:] else ())]
    elif not (found.stoppage or any(isinstance(e.question, Never) for each in senders for e in each.parts)):
        found.further += more_events(say, first.process, handled_events(say, first), END - 1)
    if links := [SentencePart(say.names[each.process], each) for each in others]:
        found.further.append(finding("The same can be asked of ", joined(links), "."))
    tests = (
        e
        for each in lines
        if each.step
        for e in record.executions(record.step(each.step))
        if e.line == each.line
    )
    found.causes = backward_slice(record, tests).steps
    found.findings = _with_last_changes(say, found.findings)
    return found


def _with_last_changes(say: Phrases, findings: list[Finding]) -> list[Finding]:
    """After the first finding about a condition, say when its variables last changed."""
    for at, each in enumerate(findings):
        executions = say.record.executions(say.record.step(each.step)) if each.step else []
        if tests := [e for e in executions if e.line == each.line and e.outcome is not None]:
            read = inputs(say.record, test_of(say, tests[-1])[1]).values
            changes = last_changes(say, read, {e.step for e in findings})
            return [
                *findings[: at + 1],
                *(e._replace(depth=each.depth + 1) for e in changes),
                *findings[at + 1 :],
            ]
    return findings


def _never(say: Phrases, missing: Missing, process: int) -> Never:
    record, steps = say.record, range(missing.since, END)
    sites = tuple(each for each in record.sites(process) if each.command in missing.outputs)
    has_called = any(e.site in sites for step in record.steps_of(process, steps) for e in record.commands(step))
    calls = " or ".join(
        f"{each}()" for each in sorted(missing.outputs.intersection(say.story.role(process).outputs))
    )
    action = f"call {calls}{' again' if has_called else ''}"
    action = action if missing.ticket is None else f"reply to ticket {missing.ticket}"
    question, own = in_part(record, Never(process, sites, action, steps)), record.steps_of(process)
    # Nobody waits for the start, which is over.
    start = None if any(each.event == RESTART for each in own) else record.handlers(process).get(START)
    ran = {each.site for step in own for each in record.commands(step)}
    later = (each for each in question.sites if each in ran or each.ancestry[0] is not start)
    return replace(question, sites=tuple(later) or question.sites)


def _violation(say: Phrases, outputs: Sequence[Execution]) -> Summary:
    """Summarise a safety violation: the outputs that break the goal together, and what they depend on."""
    record, last = say.record, say.story.steps[-1]
    if not outputs:
        return Summary(last, "the promise breaks", [finding(say.opening(last), ".", step=last.number)])
    acts, causes, pair = (
        list(map(record.step_of, outputs)),
        backward_slice(record, outputs),
        _pair(say, outputs),
    )
    if pair and say.story.trace.world.setup.rounds and (found := _disagreement(say, pair)):
        return replace(found, causes=causes.steps)
    step, label = interference.sole_move(say, causes.steps) or (acts[-1], "the promise breaks")
    found = Summary(step, label, causes=causes.steps)
    if loss := lost_entry(say, acts):
        found.entry, found.findings = loss.entry, loss.findings
        if loss.step:
            found.step, found.label = record.step(loss.step), "an entry is lost"
    found.stoppage = list(_granted_twice(say, acts))
    found.findings += setbacks(say, causes)
    if earlier := outputs[:-_MAX_OUTPUTS]:
        links = step_links({record.step_of(each).number: Ran(each) for each in earlier})
        found.further.append(finding("The goal also counts the output of ", links, "."))
    for each in outputs[-_MAX_OUTPUTS:]:
        found.findings += _output(say, each, is_alone=len(outputs) == 1)
        found.findings += _value_of(say, each) if pair and len(outputs) == 2 else ()
        if not say.story.trace.world.setup.rounds:
            found.findings += last_changes(say, all_inputs(record, each), _told_steps(say, found.findings))
    if pair:
        steps = f"steps {record.step_of(pair.one).number} and {record.step_of(pair.other).number}"
        prompt = finding("You can also ask ", SentencePart(f"why {steps} differ", pair), ".")
        found.further.append(prompt._replace(is_prompt=True))
    return found


def _granted_twice(say: Phrases, acts: Sequence[StoryStep]) -> Iterator[Finding]:
    """Two steps in which a process gives the same answer to two others, whose outputs then conflict.

    Two votes in one term are such a pair. An answer without values would be the same to everybody.
    """
    actors, answers = {each.process for each in acts}, dict[object, dict[int, Execution]]()
    for step in (each for each in say.story.steps if each.letter and each.process not in actors):
        for each in say.record.commands(step):
            to = [sent.envelope for sent in say.record.letters.get(each, ())]
            if (
                len(to) == 1
                and step.letter
                and to[0].receiver == step.letter.envelope.sender
                and to[0].payload.values
            ):
                answers.setdefault((step.process, each.site, to[0].payload), {}).setdefault(
                    to[0].receiver, each
                )
    pairs = ([e for to, e in own.items() if to in actors] for own in answers.values())
    for one, other, *_ in islice((each for each in pairs if each[1:]), 1):
        first, second = map(say.record.step_of, (one, other))
        both = (
            say.does(one),
            f" in step {first.number}, and also ",
            say.does(other),
            f" in step {second.number}.",
        )
        yield finding(f"{say.names[first.process]} ", *both, step=second.number, line=other.line)


def _pair(say: Phrases, outputs: Sequence[Execution]) -> Differ | None:
    """Find two different outputs of the same handler, in different steps.

    Replies are ignored, since they are meant to differ.
    """
    for other, one in product(reversed(outputs[-_MAX_OUTPUTS:]), outputs):
        is_comparable = one.site.ancestry[0] is other.site.ancestry[0] and one.recording is not other.recording
        if is_comparable and one.site.command != REPLY and say.action(one) != say.action(other):
            return Differ(one, other)
    return None


def _disagreement(say: Phrases, pair: Differ) -> Summary | None:
    """Summarise two conflicting outputs by where their inputs differ; None if they do not.

    This suits synchronous rounds, in which both processes have heard all that they ever will.
    """
    if not (inputs := differing_inputs(say.record, pair)):
        return None
    first, readers = inputs[0], [each.process for each in inputs[0]]
    count = f" in {len(inputs)} of the values that they read. One is " if inputs[1:] else " in "
    calls: list[Phrase] = [
        [f"{say.names[side.process]} ", say.does(each), f" in step {side.step}"]
        for side, each in zip(first, (pair.one, pair.other), strict=True)
    ]
    findings = [
        finding(calls[0], ", and ", calls[1], "."),
        finding(SentencePart("They differ", pair), count, contrast(say, first), "."),
        *origins(say, first),
    ]
    step = say.record.step(parting_step(say.record, first) or first.other.step)
    return Summary(step, "where they differ", findings, further=list(interference.ignored(say, readers)))


def _output(say: Phrases, output: Execution, is_alone: bool) -> Iterator[Finding]:
    """Describe an output and the variables that it depends on.

    If that says little, also describe the statement that sent its step's message.
    """
    step = say.record.step_of(output)
    yield _described(say, output, say.does(output))
    yield from indented([*copied_seals(say, step), *_other_tallies(say, output)])
    if step.letter and (sender := say.record.cause_of(step)) and (is_alone or not _variables(say, output)):
        yield _described(say, sender, SentencePart(f"sends that {step.event}", Ran(sender)))._replace(depth=1)


def _other_tallies(say: Phrases, output: Execution) -> Iterator[Finding]:
    """A collection to which a handler adds its sender, but on which its output does not depend.

    That is how a missing check for a quorum looks.
    """
    record, step = say.record, say.record.step_of(output)
    if not step.letter or step.letter.envelope.sender < 0:
        return
    sender, read = say.names[step.letter.envelope.sender], {each.name for each in all_inputs(record, output)}
    for name in (each for each in say.story.role(step.process).variables if each not in read):
        now = Value(step.process, name, step.number, output.time)
        before, after = record.read(replace(now, time=0)), record.read(now)
        if isinstance(before, frozenset) and isinstance(after, frozenset) and sender in after - before:
            yield finding("It has just counted that sender: ", say.value(now), ".", step=step.number)


def _value_of(say: Phrases, output: Execution) -> Iterator[Finding]:
    """Where an output's last argument comes from, if that is an earlier step."""
    for argument in output.evaluations[-1:]:
        if place := copied_from(say.record, [argument], argument.value):
            found = trail(say.record, place)
            if any(each.recording is not output.recording for each in found.statements):
                yield finding(
                    "That ",
                    SentencePart(shown(argument.value), place),
                    " comes ",
                    origin(say, found),
                    ".",
                    depth=1,
                )


def _told_steps(say: Phrases, findings: Sequence[Finding]) -> set[int]:
    """The steps that these findings describe, or in which a statement that they link to runs."""
    linked = (part.question for each in findings for part in each.parts)
    steps = (say.record.step_of(each.execution).number for each in linked if isinstance(each, Ran))
    return {*(each.step for each in findings), *steps}


def _described(say: Phrases, execution: Execution, action: Phrase) -> Finding:
    step, values = say.record.step_of(execution), with_values(_variables(say, execution))
    return finding(say.opening(step), ", and ", action, values, ".", step=step.number, line=execution.line)


def _variables(say: Phrases, execution: Execution) -> list[Phrase]:
    """The process's variables that a statement depends on, the nearest first."""
    own = (
        each for each in all_inputs(say.record, execution) if say.record.is_variable(each.process, each.name)
    )
    places = say.places(own)
    values = [say.value_behind(each, execution) for each in say.without_keys(places, places)]
    if len(values) <= _MAX_VALUES + 1:
        return values
    return [*values[:_MAX_VALUES], SentencePart(f"{len(values) - _MAX_VALUES} more", Ran(execution))]
