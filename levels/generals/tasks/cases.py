"""The task "cases": answer several cases of an argument in a row. It also plays a `[claim]` with `play`.

After a mistake the player corrects that case, and then gets a new series, so guessing does not win.
Outside homework they may also move on early; see `levels.game.practice`.
"""

from collections.abc import Callable, Collection, Hashable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property, lru_cache
from typing import Any, ClassVar, Final, Literal, Self

from pydantic import Field

from engine.model.configuration import Choice, Option, Owner, Subject
from engine.model.journal import Entry
from engine.model.run import Run
from engine.oracle.question import Explanation, SearchLimits
from engine.util.grammar import join_names, quantity
from levels.format.field_types import Label
from levels.format.io.problems import Problem
from levels.format.level import Stage
from levels.format.parameter_values import not_one_of
from levels.format.stage_fields import StageTables
from levels.format.stage_tables import CaseCount, Reference
from levels.format.task_tables import TaskTables
from levels.generals.arguments import Argument, Case, Marks, argument_class, arguments
from levels.stage.snapshot import MoveKind
from levels.stage.solution import Solution
from levels.stage.task import AudienceResult, ClaimTask, Judgement, OracleHint, Task, Tier
from levels.stage.turns import Turns

PLAYER: Final = Owner("student")
TICKS: Final = ("no", "yes")
NEXT: Final = "next case"
_CACHED_CASES: Final = 32
_SERIES_AHEAD: Final = 5
_DEALS_AHEAD: Final = 24


class CasesTask(TaskTables):
    """`[task]` with kind = "cases"."""

    kind: Literal["cases"]
    play: Label = Field(description="The argument that generates the cases.")
    cases: CaseCount = None


@dataclass(frozen=True, slots=True)
class CasesState:
    """The current case, and the player's answer to it.

    Attributes:
        series, number: see `Argument.case`.
        picked: the options chosen so far in this batch.
        given: the answer that was submitted last; None if there is none yet.
        solved, missed: whether that answer was right, and whether any answer to this case was wrong.
    """

    series: int = 0
    number: int = 0
    picked: tuple[int, ...] = ()
    given: Marks | None = None
    solved: bool = False
    missed: bool = False


class Cases(Task[CasesState]):
    """Point at the reason in `length` cases in a row."""

    kind = "cases"
    tables = CasesTask
    roles = (PLAYER,)
    results = ("cases",)
    seat_keys = ()
    must: ClassVar[Mapping[str, str]] = {"cell": "Choose an answer first."}
    act = "submit"
    step = "a case"
    hands_in = True
    votable = False
    is_series = True
    refuses: ClassVar[Mapping[MoveKind, str]] = {
        "restart": "There is no need to restart: new cases follow a mistake.",
        "consult": "Every case has a right answer.",
    }

    def __init__(self, argument: Argument, length: int | None = None) -> None:
        self.argument, self.length = argument, length or argument.length
        self.default_rule = argument.rule
        self._deal = lru_cache(_CACHED_CASES)(argument.case)

    @classmethod
    def table_problems(cls, stage: StageTables) -> Iterator[Problem]:
        """The problems of a stage with this task, or else of its played claim."""
        table, claimed = _table(stage), not isinstance(stage.task, CasesTask)
        path = ("play",) if claimed else ("task", "play")
        known = table.play in arguments() and _allowed(table.play, claimed)
        if not known:
            allowed = [name for name in arguments() if _allowed(name, claimed)]
            yield not_one_of(path, allowed, table.play, "“play”")
        elif lack := argument_class(table.play).mismatch(stage):
            yield Problem(path, f"“{table.play}” needs {lack}")

    @classmethod
    def from_stage(cls, stage: Stage, deal: Callable[[], Run[Any]]) -> Self:
        argued = stage.task.stage if isinstance(stage.task, ClaimTask) else stage
        table = _table(argued)
        return cls(argument_class(table.play)(argued), table.cases)

    def case(self, now: CasesState) -> Case:
        return self._deal(now.series, now.number)

    def labels(self, now: CasesState, marks: Marks) -> dict[int, str]:
        """The drafts that give these marks."""
        targets = self.case(now).targets
        if self.argument.several:
            return {place: TICKS[place in marks] for place in range(len(targets))}
        return dict(enumerate(targets[index] for index in marks))

    def marks(self, now: CasesState, drafts: Mapping[int, str]) -> Marks:
        """The marks that these drafts give."""
        if self.argument.several:
            return frozenset(place for place, label in drafts.items() if label == TICKS[1])
        return frozenset(map(self.case(now).targets.index, drafts.values()))

    def _right(self, now: CasesState) -> dict[int, str]:
        return {0: NEXT} if now.solved else self.labels(now, self.case(now).answer)

    def passed(self, now: CasesState) -> str:
        return self.case(now).lesson.removesuffix(".") if now.solved and not now.missed else ""

    def _won(self, now: CasesState) -> bool:
        return now.solved and not now.missed and now.number + 1 == self.length

    # The transition relation.

    def initial(self) -> CasesState:
        return CasesState(self._first_series)

    @cached_property
    def _first_series(self) -> int:
        """0, or the first series from the student's deal on whose cases have as many targets as series 0."""
        deal = self.argument.stage.deal
        if not deal:
            return 0

        def sizes(series: int) -> list[int]:
            return [len(self._deal(series, number).targets) for number in range(self.length)]

        return next((series for series in range(deal, deal + _DEALS_AHEAD) if sizes(series) == sizes(0)), deal)

    def batch(self, configuration: CasesState, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        if self._won(configuration) or (owners is not None and PLAYER not in owners):
            return ()
        if configuration.solved:
            return _GO_ON
        return _choices(self.case(configuration).targets, self.argument.several)[len(configuration.picked) :]

    def advance(self, configuration: CasesState, option: int) -> tuple[CasesState, tuple[Entry, ...]]:
        now = configuration
        self.check_option(now, option)
        if now.solved:
            return self._new_series(now) if now.missed else CasesState(now.series, now.number + 1), ()
        case, picked, several = self.case(now), (*now.picked, option), self.argument.several
        if several and len(picked) < len(case.targets):
            return replace(now, picked=picked), ()
        given = frozenset(at for at, tick in enumerate(picked) if tick) if several else frozenset(picked)
        wrong = bool(case.objection(given))
        return replace(now, picked=(), given=given, solved=not wrong, missed=now.missed or wrong), ()

    def _new_series(self, now: CasesState) -> CasesState:
        """The start of the next series, skipping a few if they begin with the case that was just corrected."""
        starts = [CasesState(now.series + ahead) for ahead in range(1, _SERIES_AHEAD)]
        return next((start for start in starts if self.case(start) != self.case(now)), starts[0])

    def search_key(self, configuration: CasesState) -> Hashable:
        return replace(configuration, given=None)

    def reveals(self, configuration: CasesState) -> bool:
        return True

    def prefill(self, configuration: CasesState) -> dict[int, str]:
        """Wrong ticks stay, to be corrected. A single pick does not, so that enter cannot repeat it."""
        now = configuration
        return self.labels(now, now.given) if self.argument.several and now.given and not now.solved else {}

    def displaced(self, now: CasesState, drafts: Mapping[int, str], place: int) -> tuple[int, str] | None:
        marks = self.marks(now, drafts) if self.argument.several else frozenset()
        return next(((at, TICKS[0]) for at in marks & self.case(now).rivals(place) if place in marks), None)

    # The goal and the oracle.

    def sentence(self) -> str:
        return self.argument.goal

    def judge(self, now: CasesState, over: bool) -> Judgement:
        if self._won(now):
            return Judgement(True, self.passed(now))
        return Judgement(None, f"you need {quantity(self.length, 'right answer')} in a row")

    def answer(self, now: CasesState) -> str:
        return "" if now.given is None or now.solved else self.case(now).objection(now.given)

    def rejected(self, now: CasesState) -> bool:
        return bool(self.answer(now))

    def audience_result(self, now: CasesState) -> AudienceResult | None:
        """A `[hall]` question can put the first case to a vote."""
        if now.given is None:
            return None
        why = self.answer(now) or self.case(now).lesson
        return AudienceResult("were right" if now.solved else "were wrong", (why,), now.solved)

    def solve(self, turns: Turns, start: Run[CasesState], limits: SearchLimits) -> Solution:
        end = start
        while not end.over:
            end = turns.answered(end, self._right(end.now))
        because = Explanation("every case", "Every case has a right answer.")
        return Solution("winnable", "none", None, because, self.length, end)

    def hint(self, run: Run[CasesState], drafts: Mapping[int, str], tier: Tier) -> OracleHint:
        if run.now.solved:
            return OracleHint(tier, "That was right. Go on to the next case.", free=True)
        if tier < 3:
            return OracleHint(tier, self.argument.hints[tier - 1])
        case = self.case(run.now)
        text = f"The answer here: {join_names([case.targets[at] for at in sorted(case.answer)]) or 'none'}."
        changes = (move for move in self._right(run.now).items() if drafts.get(move[0], TICKS[0]) != move[1])
        place, label = next(changes, (-1, ""))
        return OracleHint(3, text, place=place, label=label)

    def reference_answers(self, reference: Reference, done: int, run: Run[CasesState]) -> Mapping[int, str]:
        """The cases know their answers, so the reference is empty."""
        if run.now.missed:
            raise ValueError("a case rejects its own answer")
        return self._right(run.now)

    def reference_lines(self, chosen: Sequence[tuple[str, str]]) -> list[str]:
        return ["picks = []"]


def _table(stage: StageTables) -> Any:
    """The table with `play` and `cases`: the stage's task, or else its claim."""
    return stage.task if isinstance(stage.task, CasesTask) else stage.claim


def _allowed(name: str, claimed: bool) -> bool:
    return argument_class(name).proves or not claimed


def _choice(subject: Subject, labels: Sequence[str]) -> Choice:
    return Choice(PLAYER, subject, tuple(map(Option, labels)), 0)


@lru_cache(_CACHED_CASES)
def _choices(targets: tuple[str, ...], several: bool) -> tuple[Choice, ...]:
    """The batch that answers a case. Cached, because `check` asks for it at every step of its random games."""
    if not several:
        return (_choice(Subject("cell", text="your answer"), targets),)
    return tuple(_choice(Subject("spinner", path=(at,), text=name), TICKS) for at, name in enumerate(targets))


_GO_ON: Final = (_choice(Subject("spinner", text=Cases.step), (NEXT,)),)
