"""Explains a value: the lines that wrote it or its items, and the lines that could have but did not."""

import ast
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import islice
from typing import Any, Final

from engine.language.run.recording.executions import ABSENT
from engine.language.run.recording.sites import is_local
from engine.language.setup import RESTART, START, level_variables
from levels.explain.why.dataflow import Trail, is_field, source, trail
from levels.explain.why.omissions import more_events, skipped
from levels.explain.why.parts import events_of
from levels.explain.why.paths import Member, is_collection, keys_of, lookup
from levels.explain.why.phrases import (
    Phrase,
    Phrases,
    code,
    finding,
    handlers_named,
    indented,
    is_member,
    place_name,
    shortened,
    shown,
    step_links,
    steps_named,
)
from levels.explain.why.questions import Answer, Finding, Never, Ran, SentencePart, Trigger, Value
from levels.explain.why.record import VariableChange, is_lie
from levels.explain.why.statements import reasons, why_trigger

_MAX_CHANGES: Final = 8
"""The most changes of a collection, or lines of a trail, that are listed. A link leads to the rest."""


def why_value(say: Phrases, value: Value) -> Answer:
    record, held = say.record, say.record.read(value)
    title = f"Why does {say.names[value.process]} have {say.value(value).text} in step {value.step}?"
    if is_member(value):
        title = f"Why is {say.value(value).text} at {say.names[value.process]} in step {value.step}?"
    change = source(record, value)
    if change is None and is_field(record, value):
        sent = why_trigger(say, Trigger(value.step))
        return sent._replace(title=title, findings=(*sent.findings, *_copies(say, value)))
    changes = list(islice(record.changes(value), _MAX_CHANGES + 1))
    if change is None:
        found = [_first_value(say, value)]
    elif _is_built_up(change) and not is_member(value):
        found = list(_items(say, value, changes))
    else:
        found = [*_written(say, value, change), *_copies(say, value), *_earlier(say, value, changes)]
    since = 1 if change is None or (is_collection(held) and not is_member(value)) else change.step
    found += _unchanged(say, value, value.step if is_local(value.name) else since, change)
    line = change.write.execution.line if change and change.write else 0
    return Answer(title, tuple(found), change.step if change else value.step, line)


def _is_built_up(change: VariableChange) -> bool:
    """Whether a collection has gained or lost items, as opposed to being replaced or emptied."""
    old, new = change.old, change.new
    if not (is_collection(new) and type(old) is type(new) and new and old != new):
        return False
    return bool(set(keys_of(old)) & set(keys_of(new))) and (len(old) != len(new) or not isinstance(new, tuple))


def _first_value(say: Phrases, value: Value) -> Finding:
    role, whole = say.story.role(value.process), replace(value, path=())
    if value.name in level_variables(role):
        return finding(f"{value.name} is an input: the level gives it to {say.names[value.process]}.")
    if say.record.read(value) is ABSENT:
        around = say.value(replace(value, path=value.path[:-1]))
        return finding("No line has put it there", [". By then, ", around] if value != whole else "", ".")
    line = int(role.variables[value.name].origin[1])
    quote = code(say.quotes.of_line(line))
    return finding(
        f"That is its first value, from line {line}: ", quote, ". Nothing has changed it.", line=line
    )


def effect(value: Value, change: VariableChange) -> str:
    """The words for what a change does to a value, as in "changes term from 1 to 2"."""
    name = place_name(value)
    if is_member(value) and isinstance(member := value.path[-1], Member):
        item, owner = shown(member.value), place_name(replace(value, path=value.path[:-1]))
        return f"removes {item} from {owner}" if change.new is ABSENT else f"adds {item} to {owner}"
    if change.new is ABSENT:
        return f"removes {name}, which was {shown(change.old)}"
    if change.old is ABSENT or is_local(value.name):
        return f"sets {name} to {shown(change.new)}"
    return f"changes {name} from {shown(change.old, change.new)} to {shown(change.new, change.old)}"


def _written(say: Phrases, value: Value, change: VariableChange) -> Iterator[Finding]:
    step = say.record.step(change.step)
    if change.write is None:
        crash = f", {say.names[step.process]} {say.crashes}. That {effect(value, change)}"
        yield finding("In ", steps_named([step]), crash, ".", step=step.number)
        if value.name in level_variables(say.story.role(step.process)):
            yield _first_value(say, value)
            return
        line = int(say.story.role(step.process).variables[value.name].origin[1])
        quote = code(say.quotes.of_line(line))
        yield finding(
            f"{value.name} is in memory, so it starts again from line {line}: ", quote, ".", line=line
        )
        yield from _idle_restart(say, value, step.number)
        return
    yield finding(say.opening(step), f", and {effect(value, change)}.", step=step.number)
    execution = change.write.execution
    targets = getattr(execution.site.node, "targets", ())
    only_stores = bool(targets) and all(isinstance(each, ast.Subscript) for each in targets)
    yield from reasons(say, execution, without=value.name if only_stores else "")


def _idle_restart(say: Phrases, value: Value, crash: int) -> Iterator[Finding]:
    """Name the lines that can set a value at a restart. A restart that changes nothing is not shown."""
    steps = say.record.steps_of(value.process, range(crash + 1, value.step + 1))
    if not steps or any(each.event == RESTART for each in steps):
        return
    for site in say.record.writers(value.process, value.name):
        if {START, RESTART} & set(events_of(say.record, value.process, [site])):
            quote = code(say.quotes.of_line(site.line))
            yield finding(f"The restart leaves it so, despite line {site.line}: ", quote, ".", line=site.line)


def _items(say: Phrases, value: Value, changes: Sequence[VariableChange]) -> Iterator[Finding]:
    """Describe the latest changes of a collection, oldest first."""
    if len(changes) > _MAX_CHANGES:
        *changes, _ = changes
        before = replace(value, step=changes[-1].step, time=changes[-1].time)
        yield finding("Earlier changes lead to ", say.value(before), ".")
    for change in reversed(changes):
        step, after = say.record.step(change.step), replace(value, step=change.step, time=change.time + 1)
        effects = changed_items(after, change)
        if change.write:
            line = change.write.execution.line
            yield finding(say.opening(step), f", and line {line} ", effects, ".", step=step.number, line=line)
        else:
            yield finding("In ", steps_named([step]), ", a crash ", effects, ".", step=step.number)


def changed_items(after: Value, change: VariableChange) -> Phrase:
    """The words for what a change does to a value, item by item if it is a collection and few differ."""
    effects = list(_item_effects(after, change)) if type(change.old) is type(change.new) else []
    return shortened(effects or [SentencePart(effect(after, change), after)])


def _item_effects(value: Value, change: VariableChange) -> Iterator[Phrase]:
    old, new = dict.fromkeys(keys_of(change.old)), dict.fromkeys(keys_of(change.new))
    keys = [e for e in old | new if not (e in old and e in new) or not isinstance(e, Member)]
    pairs: list[tuple[Any, VariableChange]] = [
        (key, change._replace(old=lookup(change.old, (key,)), new=lookup(change.new, (key,)))) for key in keys
    ]
    changed = [(value.inside(key), each) for key, each in pairs if each.old != each.new]
    if len(changed) <= _MAX_CHANGES // 2:
        yield from (SentencePart(effect(item, each), item) for item, each in changed)


def _earlier(say: Phrases, value: Value, changes: Sequence[VariableChange]) -> Iterator[Finding]:
    if changes[1:] and not is_local(value.name):
        before = replace(value, step=changes[0].step, time=changes[0].time)
        yield finding(
            f"Before that, {say.names[value.process]} had ",
            say.value(before),
            f" since step {changes[1].step}.",
        )


def _copies(say: Phrases, value: Value) -> Iterator[Finding]:
    """List the lines that copied a value on its way here, except the last, which the caller describes."""
    held = say.record.read(value)
    found = Trail([], None) if held is ABSENT else trail(say.record, value)
    if earlier := found.statements[1:]:
        yield finding(
            f"That {shown(held)} comes ",
            origin(say, found),
            f". It is {'last ' if earlier[_MAX_CHANGES:] else ''}passed on in:",
        )
        for each in reversed(earlier[:_MAX_CHANGES]):
            step = say.record.step_of(each)
            where = (
                SentencePart(f"Step {step.number}", Ran(each)),
                f", {say.names[step.process]}, line {each.line}: ",
            )
            yield finding(
                where, code(say.quotes.of_statement(each.site)), step=step.number, line=each.line, depth=1
            )


def origin(say: Phrases, found: Trail) -> Phrase:
    """The words for where a copied value first came from, as in "from Anna's input favourite"."""
    place = found.origin
    if place is None or not (is_local(place.name) or say.record.is_variable(place.process, place.name)):
        step = say.record.step_of(last := found.statements[-1])
        return [f"from {say.names[step.process]}'s ", SentencePart(f"step {step.number}", Ran(last))]
    who, step, whole = say.names[place.process], say.record.step(place.step), replace(place, path=())
    is_input = place.name in level_variables(say.story.role(place.process))
    if not is_input and (reset := source(say.record, place)):
        return [
            f"from {who}'s ",
            SentencePart(place_name(whole), place),
            f", as the crash in step {reset.step} left it",
        ]
    if step.letter and is_lie(step) and is_local(place.name):
        letter = SentencePart(say.letter(step.letter), Trigger(step.number))
        return [f"from the traitor {say.names[step.letter.envelope.sender]}, in ", letter]
    if is_local(place.name):
        return [f"from the {step.event} in ", steps_named([step])]
    kind = "input" if is_input else "first value of"
    # An input can be a different one after each restart.
    has_changed = is_input and say.record.read(whole) != say.record.read(
        replace(whole, step=len(say.story.steps))
    )
    return [
        f"from {who}'s {kind} ",
        SentencePart(place.name, place),
        f", as it was in step {place.step}" if has_changed else "",
    ]


def _unchanged(say: Phrases, value: Value, since: int, change: VariableChange | None) -> Iterator[Finding]:
    """The lines that could have changed a variable, but were skipped or left it as it was."""
    record, name = say.record, place_name(replace(value, path=()))
    sites = record.writers(value.process, value.name)
    never = Never(value.process, sites, f"change {name}", range(since, value.step + 1))
    found = list(skipped(say, never, value.time))
    changing = [*record.changes(value), *filter(None, [change])]
    told = {(each.step, each.write.execution.line) for each in changing if each.write}
    same = [
        each.write.execution
        for each in record.writes(value)
        if each.write and each.step >= since and (each.step, each.write.execution.line) not in told
    ]
    for line in sorted({each.line for each in same}):
        links = step_links({record.step_of(each).number: Ran(each) for each in same if each.line == line})
        quote = code(say.quotes.of_line(line))
        found.append(
            finding(
                f"Line {line}, ",
                quote,
                ", runs in ",
                links,
                f", and does not change {'that item' if value.path else 'its value'}.",
                line=line,
            )
        )
    if found:
        yield finding(f"Other chances to change {name}:")
        yield from indented(found)
    if is_local(value.name):
        return
    events = events_of(say.record, value.process, sites)
    steps = record.steps_of(value.process, never.steps)
    others = [each for each in steps if each.event not in events and each in record.recordings]
    if others and value.name not in level_variables(say.story.role(value.process)):
        yield finding(f"No line sets {name} ", handlers_named(others), ".")
    yield from more_events(say, value.process, events, value.step)
