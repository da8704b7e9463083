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
    if story.mistake or story.trace.failure.goal == JAM:
        return crashes[:1]
    if not story.is_violation:
        facts = [*islice(waiting.stalls(story), 2), *islice(faults.stale_letters(story), 1)]
        return [*facts, *crashes][:MAX_CAUSES]
    conflicts = list(islice(decisions.conflicts(story), 2))
    own_doing = chain(decisions.key_tests(story), decisions.changes_of_mind(story), faults.reversals(story))
    reversals = list(islice(own_doing, 1))
    miscounts = list(islice(counts.stale_counts(story), 1))
    stale = list(islice(chain(faults.stale_letters(story), miscounts), 1))
    is_miscount = miscounts and stale == miscounts and story.deeds(miscounts[0].step)
    if is_miscount or (stale and counts.mixes_attempts(story, stale[0].step.process)):
        conflicts = []  # A value that only seemed to be chosen may rightly be replaced.
    facts = [*reversals, *crashes[:1], *stale]
    if not (reversals or stale or conflicts):
        facts += decisions.deeds(story)
    return [*facts, *conflicts, *crashes[1:]][:MAX_CAUSES]
