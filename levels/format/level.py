"""The tables of a level file, and their JSON Schema for editors.

A file has `[[stage]]` tables. If there is only one stage, its tables may be at the top level instead.
Either form is read into a `Level`.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Annotated, Any, Literal, Self

from pydantic import Field, PrivateAttr, field_validator, model_validator

from engine.model.machine import LEVEL_RULES, RULES
from engine.model.versions import RulesVersion
from levels.format.board import BoardTable
from levels.format.field_types import Id, Prose, Sentence, Table, Title
from levels.format.io.problems import Problem, report
from levels.format.nudges import is_nudge
from levels.format.parameter_values import not_one_of
from levels.format.stage_checks import YOU, stage_problems
from levels.format.stage_fields import StageTables
from levels.format.stage_tables import StageText
from levels.format.upgrade.timer_rules import as_picked, as_written, leaves_rules_open

# `[repair]`: a better rule, shown after a win.


def _normalized(option: str) -> str:
    """Normalize an option, ignoring case and surrounding spaces and full stops."""
    return option.strip(" .").casefold()


class _Question(Table):
    """A multiple-choice question."""

    question: Sentence = Field(description="The question.")
    options: tuple[Sentence, ...] = Field(min_length=2, max_length=6, description="The answers to choose from.")
    answer: Sentence = Field(description="The correct option, word for word.")

    @model_validator(mode="after")
    def _answer_is_an_option(self) -> _Question:
        problems = []
        same = [option for option in self.options if _normalized(option) == _normalized(self.answer)]
        if self.answer not in self.options and len(same) == 1:
            # Tables are frozen, but nobody has seen this one yet.
            self.__dict__["answer"] = same[0]
        if self.answer not in self.options:
            problems.append(not_one_of(("answer",), self.options, self.answer))
        if len(set(self.options)) < len(self.options):
            problems.append(Problem(("options",), "two options are the same"))
        report(problems)
        return self


class Bet(_Question):
    """`[bet]`: a question on a briefing page, before the first move. A lost bet costs the third star."""

    shows: Id | None = Field(
        None, description="The ID of a panel to show beside the question, if players need it to answer."
    )


class Prediction(_Question):
    """`[[predict]]`: an optional, ungraded question during play."""

    after: int | Literal["first-try", "first-change"] = Field(
        description="When to ask: after this stage (from 1), after the first submission unless it wins, or "
        "after the first change on the board."
    )

    @field_validator("after", mode="before")
    @classmethod
    def _check_after(cls, value: Any) -> Any:
        if type(value) is not int and value not in ("first-try", "first-change"):
            report([Problem((), '“after” must be a stage number, "first-try" or "first-change"')])
        return value


class Scoring(Table):
    """`[score]`: which mistakes cost a star."""

    free: bool | Literal["except-decisions"] = Field(
        False,
        description="With `true`, the level opens on its board and a failed try costs nothing. With "
        "`except-decisions`, a wrong decision, table, accusation or `strict` plan costs the "
        "second star. With `false`, it opens on a briefing, and any rejected submission does.",
    )

    @field_validator("free", mode="before")
    @classmethod
    def _check_free(cls, value: Any) -> Any:
        if type(value) is not bool and value != "except-decisions":
            report([Problem((), '“free” must be true, false or "except-decisions"')])
        return value


class Hint(Table):
    """`[[hint]]`: a hint by the author, shown before those that the oracle computes."""

    text: Prose = Field(
        description="The hint. It replaces one of the oracle's first two, and `check` cannot verify it."
    )
    stage: int | None = Field(None, ge=1, le=20, description="Limit the hint to this stage (from 1).")


Outline = Annotated[
    bool, Field(description="Whether it outlines a solution. Packs from format 3 on leave it out.")
]


class LevelText(Table):
    """`[text]`: the texts before and after the level."""

    before: Prose = Field(description="The story, shown under the picture until feedback replaces it.")
    won: Prose = Field(description="The idea with its real name. About 50 words fit on the page of a win.")
    lost: Prose | None = Field(
        None, description="A nudge, shown after the game's own sentence on why a try failed."
    )
    rules: Prose | None = Field(
        None, description="The rules, one per line. They stay on screen for the whole stage."
    )


class CrossChecked(Table):
    """A mixin for a subclass of `StageTables`. It checks the tables against each other."""

    @model_validator(mode="after")
    def _cross_check(self) -> Self:
        assert isinstance(self, StageTables)
        report(stage_problems(self))
        scenario = as_written(self.scenario, self.cast, self.goal, None if self.task else self.reference)
        scenario = as_picked(scenario, self)
        # Tables are frozen, but nobody has seen this one yet.
        self.__dict__["scenario"] = scenario.called(self.names) if self.names else scenario
        return self

    @classmethod
    def contradictions(cls, sound: Mapping[str, Any]) -> Iterator[Problem]:
        tables = {name: value for name, value in sound.items() if name in StageTables.model_fields}
        broken = StageTables.model_fields.keys() - tables.keys()
        return stage_problems(StageTables.model_construct(set(tables), **tables), broken)


class Stage(CrossChecked, StageTables):
    """A stage: a `[[stage]]` table, or the tables of a level with a single stage."""

    title: Title | None = Field(None, description="The stage's name.")
    text: StageText | None = None
    carry: bool = Field(
        False,
        description="Play with the plan submitted in the previous stage, whose knobs replace keys of this "
        "scenario. Write the scenario for the smallest army that wins; `check` tries every "
        "winning plan. With the task `rows`, face the lies of the previous stage, as their first victim.",
    )
    _deal: int = PrivateAttr(default=0)

    @property
    def deal(self) -> int:
        """See `Level.deal`."""
        return self._deal

    @property
    def rules_in_doubt(self) -> bool:
        """Whether its rules depend on its `[reference]`, which students' copies leave out."""
        latest = self.scenario.with_rules_at_most(RULES)
        return (
            not self.task
            and leaves_rules_open(latest)
            and RulesVersion(as_written(latest, self.cast, self.goal).rules).cancels_timers
        )

    @property
    def uses_oracle(self) -> bool:
        """Whether the cast includes an oracle, which may be slow."""
        return any(entry.agent == "oracle" for entry in self.cast.values())


class Head(Table):
    """The top-level keys of a level file, which apply to all its stages."""

    format: Literal[1] = Field(description="1. Standing orders can also have format 2.")
    id: Id = Field(description="Lower-case words joined by hyphens: the file's name without `.toml`.")
    title: Title = Field(description="The name that players see.")
    subtitle: Title | None = Field(None, description="A line shown with the title, such as the topic.")
    recap: Sentence | None = Field(None, description="What the player did, for the end of the lesson.")
    board: BoardTable | None = None
    source: Sentence = Field(description="The paper or lecture that the level is based on.")
    idea: Sentence = Field(description="The idea that the level teaches, in one sentence.")
    theorem: Sentence = Field(description="The theorem shown with the result.")
    twin: Id | None = Field(None, description="The ID of a related level.")
    slow: bool = Field(
        False, description="Whether the oracle is slow on the level, so that `check` plays fewer random games."
    )
    summary: Prose | None = Field(None, description="A note that the game does not show.")
    bet: Bet | None = None
    predict: tuple[Prediction, ...] = Field((), max_length=6)
    score: Scoring | None = None
    hint: tuple[Hint, ...] = Field((), max_length=60)

    def _head_problems(self, stages: int) -> Iterator[Problem]:
        for i, hint in enumerate(self.hint):
            if hint.stage is not None and hint.stage > stages:
                message = f"there is no stage {hint.stage}: this level has {stages}, counted from 1"
                yield Problem(("hint", i, "stage"), message)
        for i, prediction in enumerate(self.predict):
            if isinstance(prediction.after, int) and not 1 <= prediction.after < stages:
                message = (
                    f"“after” must be a stage before the last (this level has {stages}, counted from 1), "
                    '"first-try" or "first-change"'
                )
                yield Problem(("predict", i, "after"), message)
        for panel, first in (self.board.from_stage if self.board else {}).items():
            if first > stages:
                message = f"there is no stage {first}: this level has {stages}, counted from 1"
                yield Problem(("board", "from_stage", panel), message)
        if self.twin == self.id:
            yield Problem(("twin",), "a level cannot be its own twin")

    def _nickname_problems(self, stages: Sequence[StageTables]) -> Iterator[Problem]:
        """Other protocols and tasks have the labels built into their texts or their moves."""
        if self.board and self.board.nicknames and not all(map(_can_have_nicknames, stages)):
            message = (
                "“nicknames” needs oral-messages or signed-messages in every stage, no “names” for generals, "
                "and no task other than dawn, plan or rows"
            )
            yield Problem(("board", "nicknames"), message, key=True)


def _can_have_nicknames(stage: StageTables) -> bool:
    return (
        stage.scenario.protocol in ("oral-messages", "signed-messages")
        and stage.names.keys() <= {YOU}
        and (stage.task is None or stage.task.kind in ("dawn", "plan", "rows"))
    )


class SingleFile(Head, CrossChecked, StageTables):
    """A level file with a single stage, whose tables are at the top level."""

    text: LevelText

    @model_validator(mode="after")
    def _head(self) -> SingleFile:
        report((*self._head_problems(1), *self._nickname_problems([self])))
        return self

    def stages(self) -> tuple[Stage, ...]:
        tables = {name: getattr(self, name) for name in StageTables.model_fields}
        return (Stage.model_construct(set(tables), **tables),)


class StagedFile(Head):
    """A level file with `[[stage]]` tables."""

    text: LevelText
    stage: tuple[Stage, ...] = Field(min_length=1, max_length=20)

    @model_validator(mode="after")
    def _head(self) -> StagedFile:
        stages = self.stage
        report((*self._head_problems(len(stages)), *self._nickname_problems(stages), *self._carry_problems()))
        return self

    def _carry_problems(self) -> Iterator[Problem]:
        for i, stage in enumerate(self.stage):
            if not stage.carry:
                continue
            before, path = self.stage[i - 1], ("stage", i, "carry")
            if i and stage.task is not None and stage.task.kind == "rows":
                alike = before.scenario.given == {**stage.scenario.given, "depth": 1}
                is_run = before.task is None and before.scenario.protocol == stage.scenario.protocol
                if not (alike and is_run and before.player.role == "traitor" and before.player.seats):
                    needed = "a previous stage with a traitor's “seats”, and this scenario with depth = 1"
                    yield Problem(path, f"“carry” needs {needed}", key=True)
            elif i == 0 or before.task is None or before.task.kind != "plan":
                yield Problem(path, '“carry” needs a previous stage whose [task] has kind = "plan"', key=True)
            elif (protocol := before.scenario.protocol) != stage.scenario.protocol:
                yield Problem(path, f"“carry” needs the protocol of the previous stage, {protocol}", key=True)

    def stages(self) -> tuple[Stage, ...]:
        return self.stage


@dataclass(frozen=True, slots=True)
class Level:
    """A level from a file that passed all checks.

    Attributes:
        id, title, source, idea, theorem, twin, slow, summary, text, bet: as in the file; see `Head`.
        subtitle, recap, board: likewise; a missing text is "".
        hints: the author's hints, in order. Their `stage` counts from 1.
        stages: the stages, in order; at least one.
        digest: the SHA-256 of the parsed content, in hexadecimal.
        file: the name of the file, as the caller gave it.
        play_digest: the SHA-256 of the content that affects play; see `levels.format.play_digest`.
        data: the parsed content of the file.
        predictions: the `[[predict]]` tables.
        free: `free` of `[score]`.
        seat_groups: in a released version, the seats that its variants exchange; None if the texts decide.
        dealer: the id of the pack, if it deals each student their own cases.
        deal: selects the series of cases; 0 for those of the campaign. It is not part of the digests.
        move_hints: whether hints may give a move away.
        homework: whether it is played or graded as homework, in which every series of cases must be finished.
        reworded_play: the ID of the saved game that is being replayed, if it began under other wording.
        counts_lines: whether it is a level of cards with a star for short orders. Saved games and packs from
            before that star have none.
        first_stage: the index of the night at which play starts. A pack can skip those before it.
    """

    id: str
    title: str
    source: str
    idea: str
    theorem: str
    twin: str | None
    slow: bool
    summary: str | None
    text: LevelText
    bet: Bet | None
    hints: tuple[Hint, ...]
    stages: tuple[Stage, ...]
    digest: str
    file: str
    play_digest: str = ""
    data: Mapping[str, Any] = field(default_factory=dict, compare=False, repr=False)
    subtitle: str = ""
    recap: str = ""
    board: BoardTable | None = None
    predictions: tuple[Prediction, ...] = ()
    free: bool | Literal["except-decisions"] = False
    seat_groups: tuple[tuple[int, ...], ...] | None = None
    dealer: str = ""
    deal: int = 0
    move_hints: bool = True
    homework: bool = field(default=False, compare=False)
    reworded_play: str = field(default="", compare=False)
    counts_lines: bool = field(default=False, compare=False)
    first_stage: int = 0

    @property
    def exam(self) -> bool:
        """Whether it is an exam: its right answers are counted, and the first attempt counts."""
        task = self.stages[0].task
        return task is not None and task.kind == "exam"

    @property
    def has_nights(self) -> bool:
        """Whether it is a level of standing orders, whose stages are `[[night]]` tables."""
        return bool(self.data.get("night"))

    @property
    def counts_tricks(self) -> bool:
        """Whether its nights are puzzles, in which the player's attack has a par."""
        return self.has_nights and "par" in self.data["night"][0]

    @property
    def is_page(self) -> bool:
        """Whether it is a blank page, on which the player types a protocol."""
        return "page" in self.data and not self.has_nights

    @property
    def free_nudges(self) -> bool:
        """Whether only a hint that gives a move has a cost. In packs before format 3, all help counts."""
        return self.is_marked_by_night or (self.counts_lines and not self.homework)

    @property
    def is_marked_by_night(self) -> bool:
        """Whether it is a level of cards in a pack of format 3, where each night earns its own points."""
        return self.counts_lines and bool(self.dealer or self.deal)

    @property
    def set_nights(self) -> tuple[int, ...]:
        """The numbers of the first and last stage, if a pack or an encore has left any out; otherwise ()."""
        is_part = self.first_stage or len(self.stages) < len(
            self.data.get("night") or self.data.get("stage", ())
        )
        return (self.first_stage + 1, len(self.stages)) if is_part else ()

    @property
    def intro(self) -> str:
        """The text on the first board; "" if the level opens with a briefing instead."""
        if not self.free or self.bet:
            return ""
        first = self.stages[0].text
        return " ".join(f"{self.text.before} {(first and first.before) or ''}".split())

    @property
    def once(self) -> bool:
        """Whether it allows only one answer, which is checked by computation rather than a `[reference]`."""
        task = self.stages[0].task
        return task is not None and task.kind in ("exam", "today", "inbox")

    @property
    def uses_oracle(self) -> bool:
        """Whether any stage's cast includes an oracle, which may be slow."""
        return any(stage.uses_oracle for stage in self.stages)

    def with_rules(self, version: int) -> Level:
        """The level under an earlier version of the rules (`RULES`), to replay a saved game."""
        if RulesVersion(version).defers_to_scenario:
            return self
        earlier = (
            stage.model_copy(update={"scenario": stage.scenario.with_rules(version)}) for stage in self.stages
        )
        return replace(self, stages=tuple(earlier))

    @property
    def stage_rules(self) -> tuple[int, ...]:
        """The version of the rules that applies in each stage."""
        return tuple(min(stage.scenario.rules, LEVEL_RULES) for stage in self.stages)

    def with_stage_rules(self, versions: Sequence[int]) -> Level:
        """The level with these `stage_rules`, whatever its references suggest."""
        if tuple(versions) == self.stage_rules:
            return self
        stages = (
            stage.model_copy(update={"scenario": stage.scenario.with_rules_at_most(version)})
            for stage, version in zip(self.stages, versions, strict=True)
        )
        return replace(self, stages=tuple(stages))

    def as_homework(self) -> Level:
        return self if self.homework else replace(self, homework=True)

    def with_deal(self, deal: int) -> Level:
        if deal == self.deal:
            return self
        stages = tuple(stage.model_copy() for stage in self.stages)
        for stage in stages:
            stage._deal = deal
        return replace(self, stages=stages, deal=deal)

    def hints_for(self, stage: int) -> tuple[Hint, ...]:
        """The author's hints for a stage, in order. `stage` counts from 0 here."""
        hints = [hint for hint in self.hints if hint.stage in (None, stage + 1)]
        if not self.move_hints:
            hints = [hint for hint in hints if is_nudge(hint.text) and not getattr(hint, "outline", False)]
        return tuple(hints)


def level_of(tables: SingleFile | StagedFile, digest: str, file: str, play_digest: str = "") -> Level:
    return level_with(tables, tables.text, tables.stages(), digest, file, play_digest)


def level_with(
    tables: Head, text: LevelText, stages: tuple[Stage, ...], digest: str, file: str, play_digest: str
) -> Level:
    return Level(
        id=tables.id,
        title=tables.title,
        subtitle=tables.subtitle or "",
        recap=tables.recap or "",
        board=tables.board,
        source=tables.source,
        idea=tables.idea,
        theorem=tables.theorem,
        twin=tables.twin,
        slow=tables.slow,
        summary=tables.summary,
        text=text,
        bet=tables.bet,
        predictions=tables.predict,
        free=tables.score.free if tables.score else False,
        hints=tables.hint,
        stages=stages,
        digest=digest,
        file=file,
        play_digest=play_digest,
    )
