"""Names the earlier steps that set a failure up: a variable's last change, and a message that is discarded."""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from typing import Final

from engine.language.run.recording.executions import Execution, guards
from engine.language.setup import RESTART, START
from levels.explain.why.dataflow import source
from levels.explain.why.omissions import blocked_lines, brings_news, trigger_of, why_idle
from levels.explain.why.phrases import Phrase, Phrases, code, finding, steps_named
from levels.explain.why.questions import Finding, Never, SentencePart, Value
from levels.explain.why.record import is_idle, is_lie
from levels.explain.why.statements import test_of

_MAX_CHANGES: Final = 2


def last_changes(say: Phrases, reads: Iterable[Value], told: Collection[int]) -> Iterator[Finding]:
    """The last steps that changed the variables that a statement reads, unless those steps are `told`.

    The statement's own handler is left out, since that only counts the answers.
    """
    record, changes = say.record, dict[int, tuple[Value, Execution]]()
    for read in reads:
        whole, own = replace(read, path=()), record.step(read.step)
        change = source(record, whole) if record.is_variable(read.process, read.name) else None
        if change and change.write and record.step(change.step).event not in (own.event, START, RESTART):
            changes.setdefault(change.step, (whole, change.write.execution))
    if numbers := [each for each in sorted(changes, reverse=True) if each not in told][:_MAX_CHANGES]:
        (value, write), step = changes[numbers[0]], record.step(numbers[0])
        event = f"{say.names[step.letter.envelope.sender]}'s {step.event}" if step.letter else ""
        others = [["; ", _link(changes[e][0]), " in ", steps_named([record.step(e)])] for e in numbers[1:]]
        first = _link(value), " last changed in ", steps_named([step]), event and f", on {event}"
        yield finding(first, _condition(say, write), others, ".", step=step.number, line=write.line, depth=1)


def _link(value: Value) -> SentencePart:
    return SentencePart(value.name, value)


def _condition(say: Phrases, write: Execution) -> Phrase:
    """The nearest condition that let a statement run."""
    for test in (each for each in reversed(guards(write)) if each.outcome is not None):
        return [", where ", code(test_of(say, test)[0]), f" is {str(test.outcome).lower()}"]
    return ""


def discarded_message(say: Phrases, question: Never) -> list[Finding]:
    """The last message with news that could have led to a question's lines, but that a condition stopped.

    It counts only if it has no effect whenever it is read. Such a message is not missing.
    """
    record = say.record
    used = {trigger_of(each) for each in record.steps_of(question.process) if not is_idle(each)}
    tests = [
        (step.number, test)
        for line in blocked_lines(say, question)
        for test in line.tests
        if (step := record.step_of(test)).letter and not is_lie(step) and trigger_of(step) not in used
        if test.outcome is not None and brings_news(say, step)
    ]
    if not tests:
        return []
    number, test = max(tests, key=lambda each: each[0])
    lead = say.opening(record.step(number)), ", and discards it: "
    return [finding(lead, why_idle(say, test), ".", step=number, line=test.line)]
