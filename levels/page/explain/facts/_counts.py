"""Finds what is counted twice, stored twice or removed, and the votes and permissions behind a wrong reply."""

from collections.abc import Iterator, Sequence
from itertools import islice
from operator import gt
from typing import Any

from engine.grammar import join_names
from engine.standing_orders._readable import readable
from engine.standing_orders.run.booleans import unboxed
from engine.standing_orders.seals import words_in
from engine.standing_orders.values import size_of
from levels.page.explain.facts._evidence import Evidence, evidence
from levels.page.explain.facts.deeds import sending
from levels.page.explain.facts.steps import Fact, described, looked_at, opening, short, tallies
from levels.page.explain.facts.values import contains
from levels.page.explain.story import Scene, Story


def _sets(story: Story, step: Scene, names: Sequence[str]) -> Fact:
    new = [f"{name} = {short(readable(story.changes(step)[name][1]))}" for name in names]
    return evidence(Fact(step, f"{opening(story, step)} and sets {join_names(new)}."), variables=names)


def counted_twice(story: Story) -> Iterator[Fact]:
    """The network's copy of a message adds to a count that the original has added to."""
    for step in (each for each in story.steps if each.is_repeat and not story.deeds(each)):
        assert step.letter is not None
        counts = tallies(story, step.letter.arrivals[0])
        if names := [each for each in tallies(story, step) if each in counts and each in story.changes(step)]:
            yield _sets(story, step, names)


def stored_twice(story: Story) -> Iterator[Fact]:
    """A client asks again, and a list gets a second entry with its values."""
    for step in filter(story.is_retry, story.steps):
        assert step.call is not None
        request = {step.call.values[0], *(each for each in step.call.values if isinstance(each, str))}
        for name, pair in story.changes(step).items():
            if all(isinstance(each, tuple) for each in pair):
                old, new = (sum(not request.isdisjoint(words_in(entry)) for entry in each) for each in pair)
                yield from [_sets(story, step, [name])] if 0 < old < new else ()


def is_rare(story: Story, reply: Scene, lost: Evidence) -> bool:
    """Whether at most half of the servers hold a lost entry when this reply is given."""
    world = story.trace.world
    states = world.variables(story.trace.states[reply.at + 1])
    logs = (story.variables(each, states[each])[lost.variables[0]] for each in world.servers)
    return 0 < 2 * sum(contains(each, lost.entry) for each in logs) <= len(world.servers)


def takeover(story: Story, replies: Sequence[Scene], entry: Any) -> Iterator[Fact]:
    """How one of the replying servers got its role: by a late message, or without the lost entry.

    If the message came from a server that had the entry, the fact is about that server's step.
    """
    found = [each for reply in reversed(replies) for each in islice(_new_roles(story, reply), 1)]
    for step, name in sorted(found, key=lambda each: not story.is_late(each[0]))[:1]:
        assert step.letter is not None
        voter = step.letter.scene
        if voter and contains(voter.before, entry) and not contains(step.before, entry):
            yield sending(story, voter, step.letter)
        else:
            until = max(at for at, each in enumerate(step.lines) if name in each.assigned)
            yield described(story, step, f"sets {name} = {readable(story.changes(step)[name][1])}", until)


def _new_roles(story: Story, reply: Scene) -> Iterator[tuple[Scene, str]]:
    """The earlier steps in which a message sets a flag or a word, and its name, latest first."""
    first = story.first_values(reply.process)
    for step in (each for each in reversed(story.earlier(reply)) if each.letter):
        for name, (_, new) in story.changes(step).items():
            if new != first[name] and (unboxed(new) is True or (type(new) is str and new not in story.names)):
                yield step, name


def permission(story: Story, replies: Sequence[Scene]) -> Iterator[Fact]:
    """The last message that passes between two servers before they give replies that exclude each other."""
    pair = {each.process for each in replies}
    reads = (each.letter for reply in replies for each in (*story.earlier(reply), reply) if each.letter)
    between = [(each.scene, each) for each in reads if each.scene and set(each.envelope[:2]) == pair]
    if between and len(pair) == 2:
        yield sending(story, *max(between, key=lambda each: each[0].at))


def before_error(story: Story) -> Iterator[Fact]:
    """The last earlier step that takes something out of a variable which the failing step uses."""
    last = story.steps[-1]
    for name in looked_at(story, last):
        step = story.last_change(last.process, name, last)
        if step and name in story.changes(step) and gt(*map(size_of, story.changes(step)[name])):
            yield _sets(story, step, [name])
            return
