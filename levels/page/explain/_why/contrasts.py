"""Explains why two statements have different results, by tracing both back to where their inputs differ."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Final, NamedTuple

from engine.checker.run._recording.executions import ABSENT
from engine.checker.run._recording.sites import is_local
from levels.page.explain._why.answers import Answer, Finding, Part
from levels.page.explain._why.copies import trail
from levels.page.explain._why.dataflow import all_inputs, producer, source
from levels.page.explain._why.histories import effect, origin
from levels.page.explain._why.paths import differences, overlap
from levels.page.explain._why.phrases import (
    Phrase,
    Phrases,
    finding,
    indented,
    is_member,
    place_name,
    shown,
    steps_named,
)
from levels.page.explain._why.questions import Differ, Value
from levels.page.explain._why.record import Record, is_lie

_MAX_DIFFERENCES: Final = 6


class Difference(NamedTuple):
    """A variable, field or item that has different values for the two statements being compared."""

    one: Value
    other: Value


def differing_inputs(record: Record, pair: Differ) -> list[Difference]:
    """Where the values that two statements depend on differ. What the enemy has set comes first."""
    reads = all_inputs(record, pair.one), all_inputs(record, pair.other)
    found = list[Difference]()
    for name in dict.fromkeys(each.name for each in reads[0]):
        these, those = ([each for each in side if each.name == name] for side in reads)
        if those and (is_local(name) or record.is_variable(these[0].process, name)):
            one, other = replace(these[0], path=()), replace(those[0], path=())
            for path in differences(record.read(one), record.read(other)):
                if any(overlap(path, each.path) for each in (*these, *those)):
                    found.append(Difference(one.inside(*path), other.inside(*path)))
    return sorted(found, key=lambda each: not any(set_by_enemy(record, side) for side in each))


def set_by_enemy(record: Record, value: Value) -> int:
    """The number of the step in which a crash or a traitor's message set a value, or 0."""
    change = source(record, value)
    step = change.step if change else value.step * is_local(value.name)
    return step if (change and not change.write) or (step and is_lie(record.step(step))) else 0


def further_back(record: Record, difference: Difference) -> Differ | None:
    """The question about the statements that produced the differing values; None unless there are two."""
    one, other = (producer(record, each) for each in difference)
    return Differ(one, other) if one and other and one is not other else None


def parting_step(record: Record, difference: Difference) -> int:
    """The number of the step that made a difference, or 0 if it was there from the start."""
    changes = (source(record, each) for each in difference)
    by_enemy = max(set_by_enemy(record, each) for each in difference)
    return by_enemy or max((each.step for each in changes if each), default=0)


def contrast(say: Phrases, difference: Difference) -> Phrase:
    """The words for both sides of a difference, as in "told[Anna]: Carla has 2, and Bruno has False"."""
    places = [replace(each, path=each.path[:-1]) if is_member(each) else each for each in difference]
    one, other = map(say.record.read, places)
    sides = list[Phrase]()
    for value, held, beside in zip(difference, (one, other), (other, one), strict=True):
        when = f" in step {value.step}" * (difference.one.process == difference.other.process)
        text = "none" if held is ABSENT else shown(held, beside)
        sides.append([f"{say.names[value.process]} has ", Part(text, value), when])
    return [f"{place_name(places[0])}: ", sides[0], ", and ", sides[1]]


def origins(say: Phrases, difference: Difference) -> Iterator[Finding]:
    """Say where each of two differing values came from. One that a crash or a lie has set comes first."""
    for value in sorted(difference, key=lambda each: not set_by_enemy(say.record, each)):
        held, change, who = say.record.read(value), source(say.record, value), say.names[value.process]
        if change and change.write:
            step = say.record.step(change.step)
            when = f" in round {step.round}" * bool(step.round and step.letter)
            yield finding(say.opening(step), f"{when}, and {effect(value, change)}.", step=step.number)
        elif change:
            yield finding(
                f"{who} {say.crashes} in ", steps_named([say.record.step(change.step)]), ", which resets it."
            )
        elif held is not ABSENT:
            yield finding(f"{who}'s {shown(held)} comes ", origin(say, trail(say.record, value)), ".")


def why_differ(say: Phrases, pair: Differ) -> Answer:
    record = say.record
    steps = [record.step_of(each) for each in (pair.one, pair.other)]
    found = [
        finding(say.opening(step), ", and ", say.does(each), ".", step=step.number, line=each.line)
        for step, each in zip(steps, (pair.one, pair.other), strict=True)
    ]
    inputs = differing_inputs(record, pair)
    for difference in inputs[:_MAX_DIFFERENCES]:
        back = further_back(record, difference)
        link: Phrase = [" ", Part("Follow both back", back), "."] if back else ""
        found += (
            finding("They differ in ", contrast(say, difference), ".", link),
            *indented(origins(say, difference)),
        )
    if more := inputs[_MAX_DIFFERENCES:]:
        found.append(finding(f"They differ in {len(more)} more of the values that they read."))
    if not inputs:
        found.append(finding("They do not read different values from the same variable or field."))
    step = parting_step(record, inputs[0]) if inputs else 0
    title = f"Why do steps {steps[0].number} and {steps[1].number} differ?"
    return Answer(title, tuple(found), step or steps[1].number)
