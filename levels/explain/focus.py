"""Chooses the steps to show of a long failing run. The others are hidden until asked for."""

from collections import Counter
from collections.abc import Collection
from itertools import groupby
from typing import Final

from engine.language.setup import REQUEST
from levels.explain.scenes import DEATH, StoryStep
from levels.explain.story import Story
from levels.explain.why.inquiry import Inquiry
from levels.explain.why.questions import AboutStep, Ran, Trigger, Value
from levels.explain.why.record import is_lie

MAX_SHOWN: Final = 30
"""How many steps are chosen from a run, unless more are cited. A run of up to this many is shown whole."""
_MIN_SERIES: Final = 3


def cited_steps(inquiry: Inquiry) -> set[int]:
    """The numbers of the steps that the first screen describes or links to."""
    found = {inquiry.summary.step, *(each.step for each in inquiry.summary.findings)}
    for link in inquiry.summary.links:
        match link.question:
            case AboutStep(step) | Trigger(step) | Value(step=step):
                found.add(step)
            case Ran(execution):
                found.add(inquiry.record.step_of(execution).number)
    return found - {0}


def hidden_steps(inquiry: Inquiry, cited: set[int]) -> list[range]:
    """The numbers of the steps to leave out. Faults are kept first, and then the failure's latest causes."""
    steps = inquiry.record.story.steps

    def rank(step: StoryStep) -> tuple[int, ...]:
        is_fault = step.crashed or step.event == DEATH or is_lie(step)
        return step.number in cited, is_fault, step.number in inquiry.overview.causes, step.number

    shown = set(sorted(steps, key=rank, reverse=True)[: max(MAX_SHOWN, len(cited))])
    stretches = (list(group) for is_shown, group in groupby(steps, shown.__contains__) if not is_shown)
    # A single step takes no more room than the note that it is left out.
    return [range(each[0].number, each[-1].number + 1) for each in stretches if each[1:]]


def request_series(story: Story, kept: set[int]) -> list[range]:
    """The numbers of consecutive requests that run the same lines as the one before them, except any `kept`."""

    def shape(scene: StoryStep) -> object:
        is_plain = scene.event == REQUEST and not scene.crashed and scene.number not in kept
        return [each.line for each in scene.lines] if is_plain else scene

    groups = (list(scenes)[1:] for _, scenes in groupby(story.scenes, shape))
    return [range(each[0].number, each[-1].number + 1) for each in groups if len(each) >= _MIN_SERIES]


# Finds the stretches of a long run that only repeat what has been seen, so that they can be left out.

LONG_RUN: Final = 40
"""A run of up to this many steps is shown in full."""
_MIN_FOLD: Final = 5
_TIMES_SHOWN: Final = 2


def folds(story: Story, named: Collection[int]) -> list[range]:
    """The ranges of steps to hide, because in each step a process runs the same lines as twice before.

    The steps that are `named`, those that sent their letters, and the last step are never among them.
    """
    kept = [each for each in story.steps if each.number in named] + story.steps[-1:]
    kept += [each.letter.scene for each in kept if each.letter and each.letter.scene]
    seen = Counter[object]()

    def is_repeat(scene: StoryStep) -> bool:
        lines = tuple(each.line for each in scene.lines)
        seen[shape := (scene.process, scene.event, lines, scene.crashed, *story.deeds(scene))] += 1
        return scene.process >= 0 and seen[shape] > _TIMES_SHOWN and scene not in kept

    stretches = (list(scenes) for repeats, scenes in groupby(story.scenes, is_repeat) if repeats)
    return [range(each[0].number, each[-1].number + 1) for each in stretches if len(each) >= _MIN_FOLD]
