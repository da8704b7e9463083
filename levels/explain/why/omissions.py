"""Explains why something did not happen: each line that could have done it, and what prevented that."""

import ast
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from operator import attrgetter
from typing import NamedTuple

from engine.language.run.recording.executions import ABSENT, Execution, deciding, has_run, obstacles
from engine.language.run.recording.sites import Site, is_local
from engine.language.setup import DAWN, RESTART, START, TIMER
from engine.util.grammar import plural
from levels.explain.scenes import DEATH, StoryStep
from levels.explain.why.dataflow import inputs, reads, resolved
from levels.explain.why.parts import events_of
from levels.explain.why.paths import is_collection
from levels.explain.why.phrases import (
    Phrase,
    Phrases,
    code,
    finding,
    handlers_named,
    indented,
    joined,
    step_links,
    steps_named,
)
from levels.explain.why.questions import Answer, Awaited, Finding, Never, Ran, SentencePart, Value
from levels.explain.why.statements import behind, pass_of, result_of, test_of, with_values

_MAX_INDIRECT = 3
_MAX_COMPARED = 6
"""The most evaluations of a blocking condition that are compared. With more, its values are assumed to vary."""


class Blocked(NamedTuple):
    """A line, and the occasions on which one condition has kept it from running."""

    site: Site
    tests: list[Execution]
    ran: list[Execution]


def why_never(say: Phrases, question: Never) -> Answer:
    who, steps = say.names[question.process], say.record.steps_of(question.process, question.steps)
    findings = [*not_run(say, question, in_full=True), *afterwards(say, question)]
    last = max(findings, key=lambda each: each.step)
    step = last.step or max((each.number for each in steps), default=0)
    return Answer(f"Why does {who} not {question.action}?", tuple(findings), step, last.line)


def not_run(say: Phrases, question: Never, in_full: bool = False) -> Iterator[Finding]:
    """Say for each of a question's lines what blocked it, when it did run, or which event it never got."""
    if not question.sites:
        yield finding(f"No line of {say.names[question.process]}'s code can {question.action}.")
    told, needed = list[list[Execution]](), list[str]()
    handled = handled_events(say, question)
    for sites in _by_line(question):
        line, subject = sites[0].line, _subject(say, sites[0])
        blocked, ran = _attempts(say, question, sites)
        blocked = blocked if in_full else _current(say, blocked)
        if blocked and blocked == told and not ran:
            yield finding(subject, f" is skipped for the same {plural(len(told), 'reason')}.", line=line)
            continue
        told = blocked
        if ran:
            links = step_links({say.record.step_of(each).number: Ran(each) for each in ran})
            verb, what = say.action(ran[-1])
            last = ""
            if ran[-1].arguments and verb != "run":
                last = f", and last {verb}s {what}" if ran[1:] else f", and {verb}s {what}"
            yield finding(subject, " runs in ", links, last, ".", line=line)
            subject = f"Line {line}"
        for same in blocked:
            yield _obstacle(say, subject, same, ran, brief=len(blocked) > 1 and not in_full)
            yield from behind(say, same[-1]) if in_full else ()
            subject = f"Line {line}"
        absent = [each for each in events_of(say.record, question.process, sites) if each not in handled]
        if not (ran or blocked):
            awaited = _awaited(say, question, absent) if in_full or absent != needed else "the same."
            yield finding(subject, " needs ", awaited, line=line)
            needed = absent
        elif absent := [each for each in absent if can_be_awaited(say, each)]:
            yield finding(subject, " could also run on ", _awaited(say, question, absent), line=line)
        if in_full and not ran:
            yield from indented(_not_reached(say, question, sites))


def skipped(say: Phrases, question: Never, time: int) -> Iterator[Finding]:
    """Say what blocked each of a question's lines, up to `time` in the last of its steps."""
    for sites in _by_line(question):
        blocked, ran = _attempts(say, question, sites)
        for same in blocked:
            if early := [
                e for e in same if (say.record.step_of(e).number, e.time) < (question.steps[-1], time)
            ]:
                yield _obstacle(say, _subject(say, sites[0]), early, ran)


def blocked_lines(say: Phrases, question: Never) -> Iterator[Blocked]:
    for sites in _by_line(question):
        blocked, ran = _attempts(say, question, sites)
        yield from (Blocked(sites[0], same, ran) for same in _current(say, blocked))


def obstacle(say: Phrases, line: Blocked) -> Finding:
    return _obstacle(say, _subject(say, line.site), line.tests, line.ran)


def _current(say: Phrases, blocked: list[list[Execution]]) -> list[list[Execution]]:
    """Drop a condition if each event that it stopped comes again, and is then stopped by another."""
    last, step_of = defaultdict[object, int](int), say.record.step_of
    for step in (step_of(e) for same in blocked for e in same if e is not e.recording.interrupted):
        last[trigger_of(step)] = max(step.number, last[trigger_of(step)])
    return [same for same in blocked if any(e.number >= last[trigger_of(e)] for e in map(step_of, same))]


def trigger_of(step: StoryStep) -> object:
    """A key that is equal for two steps in which a process gets the same message, request or timeout."""
    return step.process, step.event, step.letter.envelope if step.letter else step.call


def stopping_point(say: Phrases, step: StoryStep) -> Execution | None:
    """Why a step changes nothing: the last condition that blocks a command or a change.

    If a later line writes a value that was already there, it is that line.
    """
    if (recording := say.record.recordings.get(step)) is None:
        return None
    _, *sites = recording.executions[0].site.walk()
    acting = {e for e in sites if e.command not in ("", "stop") or not all(map(is_local, e.changes))}
    tests = (test for site in acting for test in obstacles(recording, site))
    writes = (each for each in recording.executions if each.site in acting)
    return max((*tests, *writes), key=attrgetter("time"), default=None)


def why_idle(say: Phrases, point: Execution) -> Phrase:
    """The words for a `stopping_point`, as in "in line 4, `t > term` is false, with t = 1 and term = 2"."""
    result = result_of(say, point) or (" comes first" if point.site.exits else " has no effect")
    quote = code(test_of(say, point)[0])
    return [f"in line {point.line}, ", quote, result, with_values(_values_in(say, point))]


def _by_line(question: Never) -> list[list[Site]]:
    """The sites of each line. Different commands in one line are kept apart."""
    found = defaultdict[object, list[Site]](list)
    for site in sorted(question.sites, key=attrgetter("line")):
        found[site.line, site.command].append(site)
    return list(found.values())


def _subject(say: Phrases, site: Site) -> Phrase:
    return [f"Line {site.line}, ", code(say.quotes.of_statement(site)), ","]


def _attempts(
    say: Phrases, question: Never, sites: Sequence[Site]
) -> tuple[list[list[Execution]], list[Execution]]:
    """What stopped these statements, grouped by condition, and their executions."""
    blocked, ran = defaultdict[object, list[Execution]](list), list[Execution]()
    for step in say.record.steps_of(question.process, question.steps):
        recording = say.record.recordings.get(step)
        for site in (each for each in sites if recording and each.ancestry[0] is recording.executions[0].site):
            assert recording is not None
            found = obstacles(recording, site)
            own = [each for each in recording.executions if each.site is site and has_run(each)]
            if own and recording.interrupted and step in say.record.discarded:
                found, own = [recording.interrupted], []
            ran += own
            for each in found:
                blocked[each.line, test_of(say, each)[0], result_of(say, each)].append(each)
    return sorted(blocked.values(), key=lambda same: same[0].line), ran


def _obstacle(
    say: Phrases, subject: Phrase, same: Sequence[Execution], ran: Sequence[Execution], brief: bool = False
) -> Finding:
    """Describe a condition that blocked a line, with its values on the last such occasion that had news."""
    record, steps = say.record, list(map(say.record.step_of, same))
    last = next((each for each in reversed(same) if brings_news(say, record.step_of(each))), same[-1])
    step = record.step_of(last)
    verb = (
        " is skipped in "
        if set(steps).isdisjoint(map(record.step_of, ran))
        else " is skipped at least once in "
    )
    if (step in record.discarded or last.overruns) and last is last.recording.interrupted:
        verb = " has no effect in "
    if last is last.recording.interrupted and step.skipped:
        reason: Phrase = f"the crash comes before line {last.line}."
    else:
        values = _values_in(say, last)
        is_exit = last.site.exits and not (last.site.conditional_calls or last.site.is_loop)
        result = result_of(say, last) or (" comes first" if is_exit else " does not get to that helper")
        earlier = (finding(_values_in(say, each)).text for each in same if each is not last)
        varies = bool(values) and (len(same) > _MAX_COMPARED or any(e != finding(values).text for e in earlier))
        when = ""
        if varies:
            when = " the last time" if steps.count(step) > 1 else f" in step {step.number}"
        quote = code(test_of(say, last)[0])
        reason = [
            f"in line {last.line}, ",
            quote,
            result,
            with_values(values),
            when,
            pass_of(last),
            ".",
            _not_tested(say, last),
        ]
    return finding(subject, verb, steps_named(steps, brief), ": ", reason, step=step.number, line=last.line)


def brings_news(say: Phrases, step: StoryStep) -> bool:
    """False if a step reads a message with collections, and its receiver holds each of them already."""
    values = (
        [each for each in step.letter.envelope.payload.values if is_collection(each)] if step.letter else []
    )
    held = say.story.variables(step.process, step.before).values()
    return not values or any(each not in held for each in values)


def _values_in(say: Phrases, test: Execution) -> list[Phrase]:
    """A condition's operands, and the variables behind its local names and helpers."""
    record, expressions = say.record, test_of(say, test)[1]
    direct = {resolved(record, each).name for each in reads(record, expressions)}
    others = (each for each in inputs(record, expressions).values if each.name not in direct)
    variables = say.places(each for each in others if record.is_variable(each.process, each.name))
    seen = [held for each in reads(record, expressions) if is_collection(held := record.read(each)) and held]
    variables = [each for each in variables if record.read(each) not in seen]
    variables = say.without_keys(variables, reads(record, expressions))[:_MAX_INDIRECT]
    return [*say.operands(expressions), *(say.value_behind(each, test) for each in variables)]


def _not_tested(say: Phrases, test: Execution) -> Phrase:
    """A sentence on the operands of a condition that short-circuiting skipped.

    They were not evaluated, so only their variables are known.
    """
    skipped = deciding(test.evaluations[0])[1] if test.outcome is not None else []
    texts = [code(text) for each in skipped if (text := say.quotes.of_node(each))]
    step = say.record.step_of(test)
    names = (name for each in skipped for name in _names_in(each))
    values = (Value(step.process, name, step.number, test.time) for name in names)
    known = [say.value(e) for e in say.places(values) if say.record.read(e) is not ABSENT]
    return [" The line does not get to ", joined(texts), with_values(known), "."] if texts else ""


def _names_in(node: ast.AST) -> Iterator[str]:
    """The names in a syntax tree, except those in the bodies of helper functions."""
    if isinstance(node, ast.Name):
        yield node.id
    for each in ast.iter_child_nodes(node):
        yield from () if isinstance(each, ast.stmt) else _names_in(each)


def _not_reached(say: Phrases, question: Never, sites: Sequence[Site]) -> Iterator[Finding]:
    """The conditions on the way to a line that were never computed."""
    steps = say.record.steps_of(question.process, question.steps)
    reached = {each.line for step in steps for each in say.record.executions(step)}
    ahead = {each.line: each for site in sites for each in _conditions_before(site) if each.line not in reached}
    for line, site in sorted(ahead.items()):
        quote = code(say.quotes.of_statement(site))
        yield finding(f"It also depends on line {line}, ", quote, ", which is not reached.", line=line)


def _conditions_before(site: Site) -> Iterator[Site]:
    for outer, inner in zip(site.ancestry, site.ancestry[1:], strict=False):
        if outer.test is not None and inner.call is None:
            yield outer
        earlier = outer.children[: outer.children.index(inner)]
        yield from (
            e for e in earlier if e.test and e.exits and (e.branch, e.call) == (inner.branch, inner.call)
        )


def can_be_awaited(say: Phrases, event: str) -> bool:
    return event == TIMER or event in say.story.program.messages


def _awaited(say: Phrases, question: Never, absent: Sequence[str]) -> Phrase:
    names = {START: "the start", RESTART: "a restart", TIMER: "a timeout", DAWN: "the dawn"}
    events = [
        SentencePart(
            names.get(each, each),
            Awaited(question.process, each, question.steps.stop - 1) if can_be_awaited(say, each) else None,
        )
        for each in absent
    ]
    since = f" after step {question.steps.start - 1}" if question.steps.start > 1 else ""
    until = (
        f" up to step {question.steps[-1]}"
        if question.steps and question.steps[-1] < len(say.story.steps)
        else ""
    )
    so_far = " in these steps" if say.story.trace.ending in ("cut", "harassed") else ""
    return [joined(events, "or"), f", and {say.names[question.process]} gets none{since}{until or so_far}."]


def afterwards(say: Phrases, question: Never) -> Iterator[Finding]:
    """The end of a "why not" answer: the steps that ran other handlers, and links to further questions.

    The links ask why the question's own handlers did not run more often.
    """
    if len(question.steps) == 1:
        return
    process, who = question.process, say.names[question.process]
    events, steps = events_of(say.record, process, question.sites), say.record.steps_of(process, question.steps)
    if others := [each for each in steps if each.event not in (*events, DEATH)]:
        yield finding(f"{who} has no such line ", handlers_named(others), ".")
    yield from deaths(say, steps)
    yield from more_events(say, process, handled_events(say, question), question.steps.stop - 1)


def handled_events(say: Phrases, question: Never) -> list[str]:
    """The events that could have led to the statements, and that did happen."""
    happened = {each.event for each in say.record.steps_of(question.process, question.steps)}
    return [each for each in events_of(say.record, question.process, question.sites) if each in happened]


def deaths(say: Phrases, steps: Iterable[StoryStep]) -> Iterator[Finding]:
    for step in (each for each in steps if each.event == DEATH):
        yield finding(f"{say.names[step.process]} stops for good in ", steps_named([step]), ".")


def more_events(say: Phrases, process: int, events: Sequence[str], until: int) -> Iterator[Finding]:
    """Offer links that ask why a process got no more of these events."""
    links = [
        SentencePart("timeout" if each == TIMER else each, Awaited(process, each, until))
        for each in events
        if can_be_awaited(say, each)
    ]
    if links:
        prompt = finding(f"You can also ask why {say.names[process]} gets no other ", joined(links, "or"), ".")
        yield prompt._replace(is_prompt=True)
