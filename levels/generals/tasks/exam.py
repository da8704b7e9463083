"""The task "exam": ten questions, with one attempt at each.

`levels.generals.exam_paper` generates the questions from the exam number. There are no hints and no undo.
"""

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any, ClassVar, Literal, Self

from pydantic import Field

from engine.model.configuration import Choice, Option, Owner, Subject
from engine.model.journal import Entry
from engine.model.run import Run
from engine.oracle.question import Explanation, SearchLimits
from engine.util.grammar import quantity
from levels.format.exam_file import PATH_EXAMS
from levels.format.io.problems import Problem
from levels.format.level import Stage
from levels.format.stage_fields import StageTables
from levels.format.stage_tables import Reference
from levels.format.task_tables import TaskTables
from levels.generals.exam_paper.paper import questions
from levels.generals.exam_paper.question import ExamQuestion
from levels.key_text import KeyText
from levels.stage.snapshot import MoveKind
from levels.stage.solution import Solution
from levels.stage.task import Answered, Judgement, OracleHint, Task, Tier
from levels.stage.turns import Turns

STUDENT = Owner("student")


class ExamTask(TaskTables):
    """`[task]` with kind = "exam"."""

    kind: Literal["exam"]
    seed: int = Field(ge=0, le=PATH_EXAMS[-1], description="The exam number, which determines the questions.")
    edition: Literal[1] = Field(1, description="The version of the questions. Always 1.")


@dataclass(frozen=True, slots=True)
class ExamState:
    """`picked` holds the option indices for the current question, and `handed` those of earlier ones."""

    picked: tuple[int, ...] = ()
    handed: tuple[tuple[int, ...], ...] = ()


class Exam(Task[ExamState]):
    """Answer the questions of an exam in order."""

    kind = "exam"
    tables: ClassVar[type[TaskTables]] = ExamTask
    roles = (STUDENT,)
    results = ("answers",)
    must: ClassVar[Mapping[str, str]] = {
        "spinner": KeyText("Answer first, with {cycle}: you can submit each question only once.")
    }
    act = "submit"
    votable = False
    step = "a question"
    refuses: ClassVar[Mapping[MoveKind, str]] = {
        **dict.fromkeys(
            ("undo", "redo", "restart"), "Submitted answers are final: each question can be answered once."
        ),
        "hint": "There are no hints in an exam.",
        "consult": "You cannot ask the oracle in an exam.",
    }

    def __init__(self, seed: int) -> None:
        self.seed = seed
        self.questions: tuple[ExamQuestion, ...] = questions(seed)

    @classmethod
    def table_problems(cls, stage: StageTables) -> Iterator[Problem]:
        if stage.undo:
            yield Problem(("undo",), "an exam needs undo = false")

    @classmethod
    def from_stage(cls, stage: Stage, deal: Callable[[], Run[Any]]) -> Self:
        assert isinstance(stage.task, ExamTask)
        return cls(stage.task.seed)

    # The transition relation.

    def initial(self) -> ExamState:
        return ExamState()

    def batch(self, configuration: ExamState, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        number = len(configuration.handed)
        if number == len(self.questions) or (owners is not None and STUDENT not in owners):
            return ()
        choices = tuple(
            Choice(
                STUDENT,
                Subject("spinner", path=(number, place), text=f"question {number + 1}"),
                tuple(map(Option, ask.options)),
                ask.options.index(ask.right),
            )
            for place, ask in enumerate(self.questions[number].asks)
        )
        return choices[len(configuration.picked) :]

    def advance(self, configuration: ExamState, option: int) -> tuple[ExamState, tuple[Entry, ...]]:
        self.check_option(configuration, option)
        picked = (*configuration.picked, option)
        if len(picked) < len(self.questions[len(configuration.handed)].asks):
            return replace(configuration, picked=picked), ()
        return ExamState((), (*configuration.handed, picked)), ()

    # Marking.

    def answered(self, now: ExamState) -> tuple[Answered, ...]:
        return tuple(map(self._answered, self.questions, now.handed, strict=False))

    def _answered(self, question: ExamQuestion, picked: tuple[int, ...]) -> Answered:
        given, right = [], []
        for ask, pick in zip(question.asks, picked, strict=True):
            about = f"{ask.about}: " if ask.about else ""
            given.append(f"{about}{ask.options[pick]}")
            right.append(f"{about}{ask.right}")
        told = (question.text, *question.exhibit.lines())
        return Answered(
            given == right,
            told,
            question.asked,
            "; ".join(given),
            "; ".join(right),
            question.why,
            question.level,
        )

    def score(self, now: ExamState) -> int:
        return sum(each.right for each in self.answered(now))

    # The goal and the oracle.

    def sentence(self) -> str:
        return f"answer {quantity(len(self.questions), 'question')}"

    def judge(self, now: ExamState, over: bool) -> Judgement:
        done = len(now.handed)
        if done < len(self.questions):
            return Judgement(None, f"{done} of {len(self.questions)} questions answered")
        return Judgement(True, f"{self.score(now)} of {done} answers are right")

    def answer(self, now: ExamState) -> str:
        """Whether the last answer was right. The correct answer is not revealed until the end."""
        if not now.handed:
            return ""
        right = self.answered(now)[-1].right
        return f"Question {len(now.handed)}: {'right' if right else 'not right'}."

    def solve(self, turns: Turns, start: Run[ExamState], limits: SearchLimits) -> Solution:
        because = Explanation("computed", "The engine has computed each answer.")
        return Solution("winnable", "none", None, because, len(self.questions), start.finish_honestly())

    def hint(self, run: Run[ExamState], drafts: Mapping[int, str], tier: Tier) -> OracleHint:
        return OracleHint(tier, self.refuses["hint"])

    def reference_answers(self, reference: Reference, done: int, run: Run[ExamState]) -> Mapping[int, str]:
        """The correct answers. An exam needs no reference solution."""
        return {place: ask.right for place, ask in enumerate(self.questions[done].asks)}
