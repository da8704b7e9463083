"""The rules that guessed the cause of a typed protocol's failure. Each now gives the nearest of the facts."""

import re
from collections.abc import Callable, Iterable, Iterator
from itertools import chain, combinations
from typing import Final, NamedTuple

from engine.checker.world.goals import JAM as JAM
from levels.page.explain.facts import deeds as deed_facts
from levels.page.explain.facts import faults, steps, values
from levels.page.explain.facts import stalls as stall_facts
from levels.page.explain.facts.values import contains as contains
from levels.page.explain.story import DEATH, Scene, Story
from strategikon.released import page_facts, page_stalls

MAX_CAUSES: Final = 3
_ROOM: Final = 400


class Cause(NamedTuple):
    """A sentence, and the step that it is about."""

    step: Scene
    text: str


def _as_causes(*found: Iterable[steps.Fact]) -> Iterator[Cause]:
    return (Cause(each.step, each.text) for each in chain(*found))


def _acts(story: Story) -> list[Scene]:
    return deed_facts.breaking_steps(story) if story.trace.failure else []


def causes(story: Story, crash: Callable[[Scene], str]) -> list[Cause]:
    return list(_as_causes(page_facts.facts(story, crash, "crashes", _ROOM)))[:MAX_CAUSES]


def stale_counts(story: Story) -> Iterator[Cause]:
    return _as_causes(values.mixed_replies(story, _acts(story)))


def lone_answers(story: Story) -> Iterator[Cause]:
    return stale_counts(story)


def deeds(story: Story) -> Iterator[Cause]:
    return _as_causes(page_facts.deed(story, each) for each in _acts(story))


def unlike_deeds(story: Story) -> Iterator[Cause]:
    if len({each.event for each in _acts(story)}) > 1:
        yield from deeds(story)


def key_tests(story: Story) -> Iterator[Cause]:
    step, source = story.steps[-1], story.program.text.split("\n")
    own = story.variables(step.process, step.after)
    for number in (each.line for each in step.lines):
        for name in re.findall(r"\ball\((\w+)\)", source[number - 1].partition("#")[0]):
            if isinstance(own.get(name), dict):
                yield Cause(step, f"In line {number}, all({name}) tests the dictionary's keys, not its values.")


def changes_of_mind(story: Story) -> Iterator[Cause]:
    return _as_causes(values.overwrites(story, _acts(story)))


def conflicts(story: Story) -> Iterator[Cause]:
    return chain(_as_causes(page_facts.choices(story, _acts(story))), changes_of_mind(story))


def has_shared_number(story: Story) -> bool:
    """Whether the letters that led to two of the deeds differ, but have the same numbers."""
    sources = filter(None, (deed_facts.source_of(story, each) for each in _acts(story)))
    for one, other in combinations((each.envelope.letter for each in sources), 2):
        first, second = ([value for value in each.values if type(value) is int] for each in (one, other))
        if one != other and first and first == second:
            return True
    return False


def lies(story: Story) -> Iterator[Cause]:
    return _as_causes(page_facts.lies(story))


def crashes(story: Story, crash: Callable[[Scene], str]) -> Iterator[Cause]:
    for step in story.steps:
        if step.crashed or step.event == DEATH:
            what = crash(step) if step.crashed else "stops for good"
            yield Cause(step, f"In step {step.number}, {story.names[step.process]} {what}.")


def stale_letters(story: Story) -> Iterator[Cause]:
    for step in story.steps:
        if steps.has_read_before(story, step) and (story.changes(step) or story.deeds(step)):
            yield Cause(step, f"{steps.opening(story, step)}.")


def overtakings(story: Story) -> Iterator[Cause]:
    return (Cause(story.steps[-1], f"{each}.") for each in faults.overtakings(story))


def reversals(story: Story) -> Iterator[Cause]:
    return _as_causes(values.setbacks(story))


def stalls(story: Story) -> Iterator[Cause]:
    return _as_causes(stall_facts.final_losses(story), page_stalls.ignored_letters(story))


def floods(story: Story) -> Iterator[Cause]:
    return _as_causes(page_stalls.floods(story))


def ignored_requests(story: Story) -> Iterator[Cause]:
    return _as_causes(page_stalls.skipped_letters(story))


def has_final_loss(story: Story) -> bool:
    return any(stall_facts.final_losses(story))


def is_superseded(story: Story, step: Scene) -> bool:
    """Whether a process that makes numbered attempts sends more letters later, and never gives up."""
    role, trace = story.machine.role_ids[step.process], story.trace
    later = (each for each in story.loop or story.steps[step.number :] if each.process == step.process)
    is_retrying = role in trace.world.setup.bounds and trace.ending != "quiet"
    return is_retrying and step not in story.loop and any(each.sent for each in later)
