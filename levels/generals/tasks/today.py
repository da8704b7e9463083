"""The task "today": a single exam question, the same for everyone on a given date."""

from collections.abc import Callable, Iterator, Mapping
from datetime import date
from typing import Any, ClassVar, Literal, Self

from pydantic import Field

from engine.model.run import Run
from levels.format.io.problems import Problem
from levels.format.level import Stage
from levels.format.stage_fields import StageTables
from levels.format.task_tables import TaskTables
from levels.generals.exam_paper.paper import GROUPS, make_question
from levels.generals.tasks.exam import Exam, ExamState
from levels.stage.snapshot import MoveKind
from levels.stage.task import Judgement

KINDS = tuple(name for _, names in GROUPS for name in names)
STEP = 5
"""How far each day advances in `KINDS`, so that every kind comes up and consecutive days differ."""


class TodayTask(TaskTables):
    """`[task]` with kind = "today"."""

    kind: Literal["today"]
    day: str = Field(max_length=10, description="The date, as in 2026-12-22, which determines the question.")


class Today(Exam):
    """Answer one question, with one attempt."""

    kind = "today"
    tables = TodayTask
    step = "the answer"
    refuses: ClassVar[Mapping[MoveKind, str]] = {
        **dict.fromkeys(("undo", "redo", "restart"), "You can answer once a day."),
        "hint": "There are no hints for the question of the day.",
        "consult": "You cannot ask the oracle until you have answered.",
    }

    def __init__(self, day: date) -> None:
        weeks, weekday = divmod(day.toordinal() - 1, 7)
        kind = KINDS[STEP * (5 * weeks + weekday) % len(KINDS)]
        self.seed = int(day.strftime("%Y%m%d"))
        self.questions = (make_question(kind, self.seed),)

    @classmethod
    def table_problems(cls, stage: StageTables) -> Iterator[Problem]:
        assert isinstance(stage.task, TodayTask)
        if stage.undo:
            yield Problem(("undo",), "the question of the day needs undo = false")
        try:
            date.fromisoformat(stage.task.day)
        except ValueError:
            yield Problem(("task", "day"), "this is not a valid date; use the format 2026-12-22")

    @classmethod
    def from_stage(cls, stage: Stage, deal: Callable[[], Run[Any]]) -> Self:
        assert isinstance(stage.task, TodayTask)
        return cls(date.fromisoformat(stage.task.day))

    def marks(self, now: ExamState) -> tuple[bool, ...]:
        """Whether each part of the answer is right; () until it is submitted."""
        return tuple(
            ask.options[pick] == ask.right
            for picked in now.handed
            for ask, pick in zip(self.questions[0].asks, picked, strict=True)
        )

    def right_parts(self, now: ExamState) -> tuple[bool, ...]:
        return self.marks(now)

    def sentence(self) -> str:
        return "answer the question of the day"

    def judge(self, now: ExamState, over: bool) -> Judgement:
        marks = self.marks(now)
        if not marks:
            return Judgement(None, "you have not answered yet")
        if len(marks) == 1:
            return Judgement(True, "your answer is right" if marks[0] else "your answer is wrong")
        return Judgement(True, f"{sum(marks)} of {len(marks)} are right")
