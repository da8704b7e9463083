"""Selects the lines that a process could run in its part, such as leader or follower.

All processes of a role have the same handlers. A process's part shows in who would write to it, and in the
conditions that compare `me` with a name, or a variable with a word.
"""

import ast
from collections.abc import Iterable, Iterator
from dataclasses import replace
from enum import IntEnum
from itertools import pairwise
from typing import Any

from engine.language.run.recording.executions import ABSENT
from engine.language.run.recording.sites import Site
from engine.language.setup import CLIENT_EVENTS
from levels.explain.why.questions import END, Never, Value
from levels.explain.why.record import Record


class _Prospect(IntEnum):
    """How much reason a process has to wait for a kind of message, from the most to the least."""

    REPLY = 0
    """It answers a message that the process has sent."""
    POSSIBLE = 1
    UNFIT = 2
    """The process or the sender would have to be in another state, or the sender has stopped."""
    FOR_OTHERS = 3


def in_part(record: Record, question: Never) -> Never:
    """Drop the lines that are for another process, and the handlers that it has the least reason to wait for.

    A handler that runs up to the end is kept, and so is at least one line.
    """
    process, story = question.process, record.story
    sites = [each for each in question.sites if not _is_barred(record, process, each, by_state=False)]
    steps = record.steps_of(process, question.steps)
    events = {each: events_of(record, process, [each]) for each in sites}
    handled = {each.event for each in steps}
    current = {each.event for each in story.loop if each.process == process} if story.loop else handled
    prospects = {
        site: _prospect(record, process, site, kind)
        for site in sites
        for kind in events[site]
        if kind in story.program.messages and kind not in CLIENT_EVENTS
    }
    best = min(prospects.values(), default=_Prospect.REPLY)

    def is_kept(site: Site) -> bool:
        prospect, has_run = prospects.get(site, best), not handled.isdisjoint(events[site])
        return prospect == best or (has_run and prospect < _Prospect.UNFIT) or events[site][0] in current

    return replace(question, sites=tuple(filter(is_kept, sites)) or question.sites)


def is_for_others(record: Record, process: int, site: Site) -> bool:
    """Whether a line needs a message that is only ever addressed to other processes."""
    events = events_of(record, process, [site])
    if any(each.event in events for each in record.steps_of(process)):
        return False
    kinds = [each for each in events if each in record.story.program.messages and each not in CLIENT_EVENTS]
    return any(_prospect(record, process, site, each) == _Prospect.FOR_OTHERS for each in kinds)


def events_of(record: Record, process: int, sites: Iterable[Site]) -> list[str]:
    """The events whose handlers have these statements."""
    roots = {each.ancestry[0] for each in sites}
    return [event for event, root in record.handlers(process).items() if root in roots]


def own_sends(record: Record, sender: int, kind: str) -> list[Site]:
    """The lines that may send a kind of message, except those that require another `me`."""
    sites = (each for each in record.sites(sender) if each.may_send(kind))
    return [each for each in sites if not _is_barred(record, sender, each, by_state=False)]


def sends_to(record: Record, sender: int, kind: str, receiver: int) -> tuple[Site, ...]:
    return tuple(e for e in own_sends(record, sender, kind) if _may_address(record, sender, e, receiver))


def _prospect(record: Record, process: int, site: Site, kind: str) -> _Prospect:
    found = [_Prospect.FOR_OTHERS]
    sent = {(e.envelope.receiver, e.envelope.payload.kind) for s in record.steps_of(process) for e in s.sent}
    for sender in range(len(record.story.names)):
        for send in sends_to(record, sender, kind, process):
            is_reply = any((sender, each) in sent for each in events_of(record, sender, [send]))
            is_unfit = _is_barred(record, process, site) or _is_barred(record, sender, send)
            is_unfit |= sender in record.story.trace.states[-1].down or (is_answer(send) and not is_reply)
            found.append(_Prospect.UNFIT if is_unfit else _Prospect.REPLY if is_reply else _Prospect.POSSIBLE)
    return min(found)


def is_answer(site: Site) -> bool:
    """Whether a line sends to the `sender` of the message that is being read, also through a helper."""
    name = getattr(_addressee(site), "id", "")
    for call in (each.call for each in reversed(site.ancestry) if each.call):
        if name in call.keys:
            name = getattr(call.arguments[call.keys.index(name)], "id", "")
    return name == "sender"


def _addressee(site: Site) -> ast.AST | None:
    return next(iter(getattr(site.node, "arguments", ())), None)


def _may_address(record: Record, sender: int, site: Site, receiver: int) -> bool:
    to, name = _fixed(record, sender, _addressee(site)), record.story.names[receiver]
    if to is ABSENT:
        return sender != receiver or any(e.envelope[:2] == (sender, sender) for e in record.senders)
    return name in to if isinstance(to, tuple | frozenset | dict) else bool(to == name)


def _fixed(record: Record, process: int, node: ast.AST | None) -> Any:
    """The value of a literal, or of a name that no line changes; `ABSENT` for any other expression."""
    match node:
        case ast.Constant(value):
            return value
        case ast.Name("me"):
            return record.story.names[process]
        case ast.Name(name) if record.is_variable(process, name):
            return ABSENT if record.writers(process, name) else record.read(Value(process, name, END))
        case ast.Name(name):
            return record.story.trace.world.setup.constants.get(name, ABSENT)
    return ABSENT


def _is_barred(record: Record, process: int, site: Site, by_state: bool = True) -> bool:
    """Whether a line requires another `me`, or a word that a variable does not have at the end of the run."""
    for test, wanted in _requirements(site):
        match test:
            case ast.Compare(ast.Name(name), [ast.Eq() | ast.NotEq() as operator], [other]):
                word = _fixed(record, process, other)
                if name == "me":
                    held = record.story.names[process]
                elif by_state and record.is_variable(process, name) and not _sets_first(site, name, word):
                    held = record.read(Value(process, name, END))
                else:
                    continue
                if isinstance(word, str) and ((held == word) == isinstance(operator, ast.Eq)) != wanted:
                    return True
    return False


def _sets_first(site: Site, name: str, word: Any) -> bool:
    """Whether an earlier statement of a line's handler may give a variable this word."""
    for each in site.ancestry[0].walk():
        if each is site:
            break
        if name in each.changes and any(getattr(e, "value", None) == word for e in ast.walk(each.node)):
            return True
    return False


def _requirements(site: Site) -> Iterator[tuple[ast.expr, bool]]:
    """The conditions on the way to a line, each with the result that it must have."""
    for outer, inner in pairwise(site.ancestry):
        if outer.test is not None and inner.branch in ("body", "else"):
            yield from _operands(outer.test, inner.branch == "body")
        for each in outer.children[: outer.children.index(inner)]:
            returns = any(e.branch == "body" and isinstance(e.node, ast.Return) for e in each.children)
            if each.test and returns and (each.branch, each.call) == (inner.branch, inner.call):
                yield from _operands(each.test, False)


def _operands(test: ast.expr, wanted: bool) -> Iterator[tuple[ast.expr, bool]]:
    if isinstance(test, ast.BoolOp) and isinstance(test.op, ast.And) == wanted:
        yield from (each for operand in test.values for each in _operands(operand, wanted))
    else:
        yield test, wanted
