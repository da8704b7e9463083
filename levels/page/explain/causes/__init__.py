"""Picks the facts of a failing run that explain it best. Each says what happened, and never what to do."""

from collections.abc import Callable
from itertools import chain, islice
from typing import Final

from engine.standing_orders.world.goals import JAM
from levels.page.explain.causes import counts, decisions, faults, waiting
from levels.page.explain.causes.faults import Cause
from levels.page.explain.story import Scene, Story

MAX_CAUSES: Final = 3


def causes(story: Story, crash: Callable[[Scene], str]) -> list[Cause]:
    """The most relevant cause comes first. `crash` describes the crash in a step."""
    if story.trace.failure is None:
        return []
    if story.trace.world.setup.rounds:
        return list(faults.lies(story))
    crashes = list(faults.crashes(story, crash))
    if story.mistake:
        return crashes[:1]
    if story.trace.failure.goal == JAM:
        return [*waiting.floods(story), *crashes[:1]]
    if not story.is_violation:
        facts = list(islice(waiting.ignored_requests(story), 1))
        late = (each for each in faults.stale_letters(story) if not waiting.is_superseded(story, each.step))
        facts = facts or [*islice(waiting.stalls(story), 2), *islice(late, 1)]
        return [*facts, *crashes][:MAX_CAUSES]
    conflicts = list(islice(decisions.conflicts(story), 2))
    own_doing = chain(decisions.key_tests(story), decisions.changes_of_mind(story), faults.reversals(story))
    reversals = list(islice(own_doing, 1))
    miscounts = list(islice(counts.stale_counts(story), 1))
    stale = list(islice(chain(faults.stale_letters(story), miscounts), 1))
    lone = [] if decisions.has_shared_number(story) else list(islice(counts.lone_answers(story), 1))
    stale = stale or lone
    if lone or (miscounts and stale == miscounts and story.deeds(miscounts[0].step)):
        conflicts = []  # After a false quorum, the others are right to replace their value.
    facts = [*reversals, *crashes[:1], *stale]
    deeds = list(decisions.unlike_deeds(story))
    if not (reversals or stale or conflicts or deeds):
        deeds += list(islice(faults.overtakings(story), 1)) or decisions.deeds(story)
    return [*facts, *conflicts, *deeds, *crashes[1:]][:MAX_CAUSES]
