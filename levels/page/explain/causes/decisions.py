"""Explains how a run came to the deeds that violate a goal."""

import re
from collections.abc import Iterator
from itertools import combinations, product
from typing import Any

from engine.grammar import join_names
from engine.standing_orders.setup import RESTART, TIMER
from engine.standing_orders.values import brief, items_of
from levels.page.explain.causes.faults import Cause
from levels.page.explain.story import Scene, Sent, Story


def deeds(story: Story) -> Iterator[Cause]:
    """The first deed after a crash, and the deed that ends the run."""
    acting = [each for each in story.steps if story.deeds(each)]
    after_crash = [each for each in acting if any(earlier.crashed for earlier in story.earlier(each))]
    for step in acting:
        if step in after_crash[:1] or step is story.steps[-1]:
            yield Cause(step, _deed(story, step))


def unlike_deeds(story: Story) -> Iterator[Cause]:
    """The two conflicting deeds, if different kinds of event led to them."""
    steps = [step for step, _ in _rivals(story)]
    if len({each.event for each in steps}) > 1:
        yield from (Cause(each, _deed(story, each)) for each in steps)


def _deed(story: Story, step: Scene) -> str:
    """Say when a deed was done, and whom the process had not yet heard from."""
    heard, away = {each.process for each in step.past}, story.trace.world.setup.away
    peers = (process for process in range(len(story.names)) if story.role(process) is story.role(step.process))
    unheard = [story.names[each] for each in peers if each not in heard and story.names[each] not in away]
    timeouts = 1 + sum(each.event == TIMER for each in story.earlier(step))
    lack = ""
    if len(heard) == 1:
        lack = ", without having heard from anybody else"
    elif unheard:
        lack = f", with no news from {join_names(unheard).replace(' and ', ' or ')}"
    if step.letter:
        when = f" on reading {story.words(step.letter)}{lack}"
    elif step.event == TIMER:
        when = (f" after {timeouts} timeouts" if timeouts > 1 else " on a timeout") + lack
    else:
        when = " on restarting" if step.event == RESTART else lack
    return f"In step {step.number}, {story.names[step.process]} calls {join_names(story.deeds(step))}{when}."


def key_tests(story: Story) -> Iterator[Cause]:
    """A line of the last step that gives a dictionary to `all`, which is nearly always a mistake."""
    step, source = story.steps[-1], story.program.text.split("\n")
    own = story.variables(step.process, step.after)
    for number in (each.line for each in step.lines):
        for name in re.findall(r"\ball\((\w+)\)", source[number - 1].partition("#")[0]):
            if isinstance(own.get(name), dict):
                yield Cause(step, f"In line {number}, all({name}) tests the dictionary's keys, not its values.")


def changes_of_mind(story: Story) -> Iterator[Cause]:
    """The value of the last deed has replaced, in a variable, the one that the process last sent."""
    last = story.steps[-1]
    own = [*story.earlier(last), last]
    for value, step in product(_choices(story, last), reversed(own)):
        sent = [(each, letter) for each in story.earlier(step) for letter in each.sent]
        if not (sent and step.letter) or any(each.sent for each in own[own.index(step) :]):
            continue
        before, after = (story.variables(step.process, each) for each in (step.before, step.after))
        for name, old in before.items():
            if after[name] == value != old and _carries(sent[-1][1], old) and not _carries(sent[-1][1], value):
                who, change = story.names[step.process], f"changes {name} from {brief(old)} to {brief(value)}"
                then = f"after sending {story.words(sent[-1][1])} in step {sent[-1][0].number}"
                yield Cause(
                    step, f"In step {step.number}, {who} reads {story.words(step.letter)} and {change}, {then}."
                )


def _rivals(story: Story) -> list[tuple[Scene, Any]]:
    """If the last step chooses another value than a peer did: the earlier choice, and this one."""
    choices = [
        (step, value)
        for step in story.steps
        if story.has_peers(step.process)
        for value in _choices(story, step)
    ]
    rivals = [each for each in choices if each[1] != choices[-1][1]]
    return [rivals[-1], choices[-1]] if rivals and choices[-1][0] is story.steps[-1] else []


def has_shared_number(story: Story) -> bool:
    """Whether two conflicting values were sent with the same number."""
    rivals = _rivals(story)
    return bool(rivals) and any(_shared_numbers(story, rivals[0][1], rivals[1][1]))


def conflicts(story: Story) -> Iterator[Cause]:
    """If peers chose different values, show where one replaced the other, or that they never met."""
    if not (rivals := _rivals(story)):
        return
    (first, one), (last, other) = rivals
    yield from _shared_numbers(story, one, other)
    yield from _replacements(story, first, one, last, other)
    yield from _replacements(story, last, other, first, one)
    sources = [
        {s.letter.envelope.sender for s in (*story.earlier(each), each) if s.letter} for each in (first, last)
    ]
    if all(sources) and sources[0].isdisjoint(sources[1]) and first.process != last.process:
        names = [join_names([story.names[each] for each in sorted(own)]) for own in sources]
        who, rival = story.names[first.process], story.names[last.process]
        yield Cause(last, f"{who} has read letters only from {names[0]}, and {rival} only from {names[1]}.")


def _choices(story: Story, step: Scene) -> Iterator[Any]:
    """The arguments of a step's deeds that take exactly one. A deed that is counted is no choice."""
    deeds = story.role(step.process).deeds
    choices = {name for name, deed in deeds.items() if len(deed.fields) == 1 and not deed.counted}
    for line in step.lines:
        yield from (calls[-1] for name, calls in line.assigned.items() if name in choices)


def contains(value: Any, wanted: Any) -> bool:
    if isinstance(value, dict):
        return any(contains(each, wanted) for each in value.items())
    is_nested = isinstance(value, tuple | frozenset)
    return bool(value == wanted) or (is_nested and any(contains(each, wanted) for each in items_of(value)))


def _carries(letter: Sent | None, value: Any) -> bool:
    return letter is not None and contains(letter.envelope.letter.values, value)


def _shared_numbers(story: Story, one: Any, other: Any) -> Iterator[Cause]:
    """Find two letters from deciding processes that have the same number but conflicting values."""

    def rest(letter: Sent) -> list[object]:
        kind, values = letter.envelope.letter
        return [kind, *(each for each in values if each not in (one, other))]

    deciding = (each for each in story.steps if story.role(each.process).deeds)
    letters = [(step, each) for step in deciding for each in step.sent]
    for (before, early), (step, late) in combinations(letters, 2):
        if (
            rest(early) == rest(late)
            and int in map(type, rest(late))
            and story.words(early) != story.words(late)
        ):
            who, rival = story.names[before.process], story.names[step.process]
            subject = (
                f"{who} uses one number twice" if who == rival else f"{who} and {rival} use the same number"
            )
            sent = (
                f"{story.words(early)} in step {before.number}, and {story.words(late)} in step {step.number}"
            )
            yield Cause(step, f"{subject}: {sent}.")
            return


def _replacements(story: Story, loser: Scene, old: Any, winner: Scene, new: Any) -> Iterator[Cause]:
    """Find a third process that led to the `loser`'s deed, and then overwrote `old` with `new`."""
    for step in story.steps:
        if (
            step not in winner.past
            or step.process in (loser.process, winner.process)
            or not _carries(step.letter, new)
        ):
            continue
        before, after = (story.variables(step.process, each) for each in (step.before, step.after))
        changes = [
            f"{name} from {brief(was)} to {brief(after[name])}"
            for name, was in before.items()
            if contains(was, old) and contains(after[name], new) and not contains(after[name], old)
        ]
        if changes and any(each in loser.past for each in story.earlier(step)):
            assert step.letter is not None
            yield from _proposal(story, step.letter, old)
            who, words = story.names[step.process], story.words(step.letter)
            yield Cause(step, f"In step {step.number}, {who} reads {words} and changes {join_names(changes)}.")
            return


def _proposal(story: Story, letter: Sent, old: Any) -> Iterator[Cause]:
    """Report that the sender of `letter` had already read the `old` value."""
    step = letter.scene
    assert step is not None
    read = [each.letter for each in (*story.earlier(step), step) if each.letter]
    if warnings := [each for each in read if _carries(each, old)]:
        warning = warnings[-1]
        since = (each for each in read[-2:] if each.envelope.letter.kind == warning.envelope.letter.kind)
        words = join_names(list(dict.fromkeys(map(story.words, (warning, *since)))))
        who = story.names[step.process]
        yield Cause(step, f"{who} reads {words}, and sends {story.words(letter)} in step {step.number}.")
