"""Turns the oracle's solution of a stage into the lines of a `[reference]`."""

import json

from levels.stage.advice import claims
from levels.stage.playable import PlayableStage
from levels.stage.solution import Solution
from levels.stage.task import Task
from levels.tasks.plan import Plan

MAX_PICKS = 256
MAX_LABEL_LENGTH = 64
"""The maximum number of choices in a reference, and the maximum length of each label."""


def reference_of(playing: PlayableStage, solution: Solution) -> list[str]:
    """The lines of a reference that reproduces a solution; empty if it cannot be expressed."""
    stage = playing.stage
    if solution.verdict == "impossible" and stage.claim is not None:
        number = [f"number = {claims.answer(playing, stage.claim)}"] if stage.claim.asks else []
        task = playing.model
        plan = (
            task.closest(e for _, e in task.settings) if stage.claim.shown and isinstance(task, Plan) else None
        )
        picks = [f"picks = {json.dumps(task.setting(plan).labels)}"] if plan and isinstance(task, Plan) else []
        return ['claim = "impossible"', *number, *picks]
    if solution.run is None:
        return []
    taken = [
        (choice.subject.kind, choice.options[pick].label)
        for choice, pick in zip(solution.run.choices, solution.run.picks, strict=True)
        if playing.mine(choice)
    ]
    if isinstance(playing.model, Task):
        return playing.model.reference_lines(taken)
    labels = [label for _, label in taken]
    if not labels or len(labels) > MAX_PICKS or any(len(label) > MAX_LABEL_LENGTH for label in labels):
        return []
    seats = [entry.process for entry in solution.run.journal if entry.kind == "seated"]
    lines = [f"seat = {seats[0] if len(seats) == 1 else seats}"] if seats else []
    return [*lines, f"picks = {json.dumps(labels, ensure_ascii=False)}"]
