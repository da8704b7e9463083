"""Explains why a message or timeout did not come: what became of those sent, and why no more were sent."""

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from engine.language.setup import TIMER
from levels.explain.scenes import DEATH, Sent
from levels.explain.why.omissions import (
    afterwards,
    handled_events,
    more_events,
    not_run,
    stopping_point,
    why_idle,
)
from levels.explain.why.parts import in_part
from levels.explain.why.phrases import Phrase, Phrases, finding, indented, joined, step_links, steps_named
from levels.explain.why.questions import Answer, Awaited, Finding, Never, Question, Ran, SentencePart
from levels.explain.why.record import is_idle

_MAX_LETTERS: Final = 4
"""The most distinct messages from one sender that are described in full."""


def why_awaited(say: Phrases, question: Awaited) -> Answer:
    steps = say.record.steps_of(question.process, range(question.until + 1))
    other = "other " if any(each.event == question.event for each in steps) else ""
    what = "timeout" if question.event == TIMER else question.event
    until = f" up to step {question.until}" if question.until < len(say.story.steps) else ""
    if question.event == TIMER:
        findings = tuple(_timers(say, question))
    else:
        findings = tuple(_letters(say, question))
        findings += tuple(_waiting_chain(say, findings, {question}))
    last = max(findings, key=lambda each: each.step)
    return Answer(
        f"Why does {say.names[question.process]} get no {other}{what}{until}?", findings, last.step, last.line
    )


def _waiting_chain(say: Phrases, findings: Sequence[Finding], asked: set[Question]) -> Iterator[Finding]:
    """Follow a chain of waiting senders, for as long as the live ones wait for just one other message."""
    links = (
        part.question for each in findings if each.line for part in each.parts if part.question not in asked
    )
    awaited = {e for e in links if isinstance(e, Awaited) and e.process not in say.story.trace.states[-1].down}
    for question in awaited if len(awaited) == 1 else ():
        if question.event != TIMER:
            found = list(_letters(say, question))
            yield from found
            yield from _waiting_chain(say, found, {*asked, question})


def _timers(say: Phrases, question: Awaited) -> Iterator[Finding]:
    record, process, who = say.record, question.process, say.names[question.process]
    steps = record.steps_of(process, range(question.until + 1))
    timeouts = [each for each in steps if each.event == TIMER]
    if timeouts:
        yield finding(f"{who} times out in ", steps_named(timeouts), ".", step=timeouts[-1].number)
    cancels = [e for step in steps for e in record.commands(step) if e.site.command == "cancel_timer"]
    for line in sorted({each.line for each in cancels}):
        own = {record.step_of(each).number: Ran(each) for each in cancels if each.line == line}
        yield finding(f"Line {line} cancels a timer in ", step_links(dict(own)), ".", step=max(own), line=line)
    if crashes := [each for each in steps if each.crashed]:
        yield finding(f"{who} {say.crashes} in ", steps_named(crashes), ", which stops any timer.")
    sites = tuple(each for each in record.sites(process) if each.command == "start_timer")
    never = in_part(record, Never(process, sites, "start a timer", range(1, question.until + 1)))
    yield from not_run(say, never, in_full=True)
    yield from afterwards(say, never)


def _letters(say: Phrases, question: Awaited) -> Iterator[Finding]:
    record, world, kind = say.record, say.story.trace.world, question.event
    until, has_senders = range(1, question.until + 1), False
    for sender, name in sorted(enumerate(say.names), key=lambda each: each[0] == question.process):
        sites = tuple(each for each in record.sites(sender) if each.may_send(kind))
        has_senders |= bool(sites)
        if sender in world.traitors:
            own = (e for e in record.steps_of(question.process, until) if e.event == kind and e.letter)
            lies = [each for each in own if each.letter and each.letter.envelope.sender == sender]
            yield finding(
                f"The traitor {name} sends {say.names[question.process]} ",
                [f"{kind} in ", steps_named(lies)] if lies else f"no {kind}",
                ".",
            )
        elif sites and sender in say.story.trace.states[0].down:
            yield finding(f"{name} takes no part in this run.")
        elif sites:
            yield from _from_sender(say, question, in_part(record, Never(sender, sites, f"send {kind}", until)))
    if not has_senders:
        yield finding(f"No line sends {kind}.")


def _from_sender(say: Phrases, question: Awaited, never: Never) -> Iterator[Finding]:
    name, kind, receiver = say.names[never.process], question.event, say.names[question.process]
    steps = say.record.steps_of(never.process, never.steps)
    letters = (letter for step in steps for letter in step.sent if letter.envelope.receiver == question.process)
    sent = [each for each in letters if each.envelope.payload.kind == kind]
    deaths = [[", and stops for good in ", steps_named([each])] for each in steps if each.event == DEATH]
    action = f"send {'another ' if sent else ''}{kind} to {receiver}"
    link = SentencePart(
        "no other" if sent else f"no {kind}", Never(never.process, never.sites, action, never.steps)
    )
    if sent:
        yield finding(f"{name} sends {receiver} {'these' if sent[1:] else 'this one'} and ", link, deaths, ":")
        yield from indented(fates(say, sent, question.until))
    else:
        yield finding(f"{name} sends ", link, f" to {receiver}", deaths, ":")
        yield from indented(not_run(say, never))
        yield from indented(more_events(say, never.process, handled_events(say, never), question.until))


def fates(say: Phrases, letters: Iterable[Sent], until: int) -> Iterator[Finding]:
    """Say when each distinct message was sent, and what became of its copies."""
    alike = dict[object, list[Sent]]()
    for each in letters:
        alike.setdefault(each.envelope, []).append(each)
    groups = list(alike.values())
    if earlier := [each for same in groups[:-_MAX_LETTERS] for each in same]:
        yield finding("Earlier ones are sent in ", sent_in(say, earlier), ".")
    for same in groups[-_MAX_LETTERS:]:
        sender = say.record.senders[same[-1]]
        step = say.record.step_of(sender).number
        phrases = f"{say.letter(same[0])}, sent in ", sent_in(say, same), ", ", _fate(say, same, until), "."
        yield finding(*phrases, step=step, line=sender.line)
        idle = [e for each in same for e in each.arrivals if 0 < e.number <= until and is_idle(e)]
        if idle and (point := stopping_point(say, idle[-1])):
            reason = "In ", steps_named(idle[-1:]), ", ", why_idle(say, point), "."
            yield finding(reason, step=idle[-1].number, line=point.line, depth=1)


def sent_in(say: Phrases, letters: Iterable[Sent]) -> Phrase:
    senders = (say.record.senders[each] for each in letters)
    return step_links({say.record.step_of(each).number: Ran(each) for each in senders})


def _fate(say: Phrases, same: list[Sent], until: int) -> Phrase:
    arrivals = [step for each in same for step in each.arrivals if 0 < step.number <= until]
    found = list[Phrase]()
    if used := [each for each in arrivals if not is_idle(each)]:
        found.append(["is read in ", steps_named(used)])
    if idle := [each for each in arrivals if is_idle(each)]:
        found.append(["changes nothing when read in ", steps_named(idle)])
    if found:
        return joined(found)
    if all(each.lost for each in same):
        return loss(say, same[-1])
    return "has not been read by then" if until < len(say.story.steps) else "is not read in this run"


def loss(say: Phrases, letter: Sent) -> str:
    """The words for how a message was lost, as in "is stopped by the partition"."""
    if letter.blocked:
        return "is stopped by the partition"
    return "is lost" if say.story.trace.states[-1].down.isdisjoint(letter.envelope[:2]) else "never arrives"
