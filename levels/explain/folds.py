"""Finds the stretches of a long run that only repeat what has been seen, so that they can be left out."""

from collections import Counter
from collections.abc import Collection
from itertools import groupby
from typing import Final

from levels.explain.story import Scene, Story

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

    def is_repeat(scene: Scene) -> bool:
        lines = tuple(each.line for each in scene.lines)
        seen[shape := (scene.process, scene.event, lines, scene.crashed, *story.deeds(scene))] += 1
        return scene.process >= 0 and seen[shape] > _TIMES_SHOWN and scene not in kept

    stretches = (list(scenes) for repeats, scenes in groupby(story.scenes, is_repeat) if repeats)
    return [range(each[0].number, each[-1].number + 1) for each in stretches if len(each) >= _MIN_FOLD]
