"""No timeout is always right: the player is the tower, and makes each one wrong.

Needs `heartbeats`, with the judge `watch`.
"""

from dataclasses import dataclass
from typing import Final

from engine.util.grammar import quantity
from levels.format.plan_tables import PlanTask
from levels.format.stage_fields import StageTables
from levels.generals.arguments import Argument, Case, Marks
from levels.generals.judges.watch import HOURS

CRASH: Final = HOURS
"""The index of the last target. Each earlier one is an answer, which arrives at the hour after its index."""
_WAITS: Final = ((3, 6), (2, 7), (4, 5), (1, 6))
"""The timeouts of each series, before the watcher decides never to give up."""


@dataclass(frozen=True)
class Timeout(Case):
    """A watcher who gives up after `wait` hours of silence; never if that is None."""

    wait: int | None

    def objection(self, marks: Marks) -> str:
        (target,) = marks
        if target == CRASH:
            return "" if self.wait is None else f"He gave up at hour {self.wait}, and rightly: you had crashed."
        if self.wait is not None and target + 1 > self.wait:
            return ""
        return f"He was still waiting at hour {target + 1}, so he got your answer and made no mistake."


class Timeouts(Argument):
    name = "timeouts"
    role = "the tower"
    goal = "Make the watcher wrong"
    rule = "The watcher is wrong if he gives up on a working tower, or waits all night for a crashed one."
    hints = (
        "What does the watcher conclude if he hears nothing?",
        "Keep him in silence, and be the opposite of what he concludes.",
    )

    @classmethod
    def mismatch(cls, stage: StageTables) -> str:
        task = stage.task
        if stage.scenario.protocol != "heartbeats":
            return "the protocol heartbeats"
        if isinstance(task, PlanTask) and task.judge != "watch":
            return "the judge watch"
        bounded = isinstance(task, PlanTask) and "ride" in task.enemy
        return "rides without a time limit" if bounded and stage.goal.expect == "impossible" else ""

    def case(self, series: int, number: int) -> Timeout:
        wait = (*_WAITS[(series + number // self.length) % len(_WAITS)], None)[number % self.length]
        if wait is None:
            story = "Fooled twice, he swears never to give up on you again."
            lesson = "You crashed, and he waits for ever: a slow tower would be just as silent."
        else:
            who = "Now he" if number % self.length else "The watcher"
            story = f"{who} gives up after {quantity(wait, 'hour')}."
            lesson = f"Until hour {wait} he heard only silence, exactly as if you had crashed."
        return Timeout(
            story=f"{story} Choose when your answer arrives, or crash.",
            targets=(*(f"answer at hour {hour}" for hour in range(1, HOURS + 1)), "crash"),
            answer=frozenset({CRASH if wait is None else wait}),
            lesson=lesson,
            wait=wait,
        )
