"""The facts that can explain a failing run.

A fact says what happened in a step, and never that the step was wrong: no rule can know that of an arbitrary
protocol. Nothing here depends on what a protocol calls its letters or variables.
"""

from levels.page.explain.facts import deeds, stalls
from levels.page.explain.story import Scene, Story


def breaking_step(story: Story) -> Scene:
    """The step at which the promise breaks. If work is never done, the last step of the process that waits."""
    acts = deeds.breaking_steps(story)
    return acts[-1] if acts else stalls.waiting_steps(story)[-1]
