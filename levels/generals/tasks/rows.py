"""The task "rows": exchange rows of notes in round 3, find the column that exposes a liar, and decide.

Needs `oral-messages` of depth 2, with up to 10 generals. A traitor's row repeats his note throughout.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any, Final, Literal, Self

from pydantic import Field

from engine.model.configuration import Choice, Option, Owner, Subject
from engine.model.journal import Entry
from engine.model.nicknames import label_of
from engine.model.orders import ORDERS, Ballot
from engine.model.run import Run
from engine.util.grammar import number_word, upper
from levels.format.io.problems import Problem
from levels.format.level import Stage
from levels.format.stage_fields import StageTables
from levels.format.stage_tables import Reference
from levels.format.task_tables import TaskTables
from levels.generals.support.stories import loyal_lieutenants, run_with_stories
from levels.phrases import shown
from levels.stage.task import AudienceResult, Change, Judgement, OracleHint, Task, Tier, move_hint

Phase = Literal["send", "column", "accuse", "decide", "count", "done"]
DECISION, ORDER, ROW = LETTERS = ("my decision", "my order, again", "my row of notes")
"""What the player can offer to send in round 3."""
UNCOUNTED: Final = "?"
MAX_GENERALS: Final = 10
_HINTS: Final = {
    "send": "The liar told different people different things. What must you share to find that out?",
    "column": "Count the column from top to bottom. A tie counts as RETREAT, whatever you were told.",
    "accuse": "A loyal lieutenant tells everybody the same. Read each column from top to bottom.",
    "count": "Read each column from top to bottom. A tie counts as RETREAT, whatever you were told.",
    "decide": "Count the bottom row. A tied column counts as the default, whatever you were told yourself.",
}


@dataclass(frozen=True, slots=True)
class RowsState:
    """`wrong` is the last answer in this phase, if it was wrong.

    While counting, `picked` has the columns of this dispatch so far, and `counted` those of the last one.
    """

    phase: Phase = "send"
    wrong: str = ""
    picked: tuple[str, ...] = ()
    counted: tuple[str, ...] = ()


class RowsTask(TaskTables):
    """`[task]` with kind = "rows"."""

    kind: Literal["rows"]
    counts: bool = Field(
        False, description="Whether the player counts every column, instead of naming a liar and deciding."
    )
    liar_first: bool = Field(
        False,
        description="Whether the player first sees and counts only the liar's column, instead of naming him.",
    )


class RowExchange(Task[RowsState]):
    """Three questions about `dealt`, a finished run in which the player is the lieutenant `general`."""

    kind = "rows"
    tables = RowsTask
    roles = ("general",)
    results = ("table",)
    seat_keys = ()
    must = {"spinner": "Choose an answer first."}

    def __init__(self, dealt: Run[Any], general: int, counts: bool = False, liar_first: bool = False) -> None:
        self.liar_first = liar_first
        self.dealt, self.general, self.name, self._counts = dealt, general, dealt.protocol.name, counts
        self.others = [p for p in range(1, dealt.protocol.machine.processes) if p != general]
        self.decision = str(dealt.now.decisions[general])

    @classmethod
    def table_problems(cls, stage: StageTables) -> Iterator[Problem]:
        scenario = stage.scenario
        has_rows = (scenario.protocol, scenario.depth) == ("oral-messages", 2)
        if not (has_rows and 4 <= scenario.processes <= MAX_GENERALS):
            yield Problem(
                ("task", "kind"), f"rows need oral-messages with depth = 2, and 4 to {MAX_GENERALS} generals"
            )
        elif len(loyal_lieutenants(scenario)) < 2:
            yield Problem(("scenario", "traitors"), "rows need at least two loyal lieutenants")
        elif len(stage.player.seats) != 1 or 0 in stage.player.seats:
            yield Problem(("player",), "the player needs exactly one lieutenant's seat, as in seats = [2]")
        if isinstance(stage.task, RowsTask) and stage.task.counts and stage.task.liar_first:
            yield Problem(("task", "liar_first"), "choose either “counts” or “liar_first”", key=True)

    @classmethod
    def from_stage(cls, stage: Stage, deal: Callable[[], Run[Any]]) -> Self:
        scripted = deal()
        stories = {
            (choice.subject.process, choice.subject.receiver): choice.labels[pick]
            for choice, pick in zip(scripted.choices, scripted.picks, strict=True)
            if choice.subject.round < 3
        }
        assert isinstance(stage.task, RowsTask)
        dealt = run_with_stories(Run(scripted.model), stories)
        return cls(dealt, stage.player.seats[0], stage.task.counts, stage.task.liar_first)

    def label(self, general: int) -> str:
        """The label of the move that accuses a general."""
        return label_of(self.name(general))

    # The table.

    def ballot(self, general: int, *about: int) -> Ballot:
        """A general's vote on a lieutenant's note, which is a column of his table, or else his final vote."""
        ballots = self.dealt.protocol.machine.ballots(general, self.dealt.now.states[general])
        return next(ballot for ballot in ballots if ballot.about == (0, *about))

    def note(self, sender: int, receiver: int) -> str:
        column = self.ballot(receiver, sender)
        return column.votes[column.voters.index(receiver)]

    @cached_property
    def hasty(self) -> Ballot:
        """The player's final vote if there were no round 3."""
        return self.dealt.protocol.machine.ballots(self.general, self.dealt.now.states[self.general][:2])[0]

    def contradictions(self, about: int) -> int:
        """How many rows contradict the note that the player got from a lieutenant."""
        return sum(vote != self.note(about, self.general) for vote in self.ballot(self.general, about).votes)

    @cached_property
    def exposed(self) -> list[int]:
        """The lieutenants whose note is contradicted by more rows than there are traitors."""
        return [p for p in self.others if self.contradictions(p) > len(self.dealt.now.traitors)]

    @cached_property
    def opposite(self) -> int:
        """The loyal lieutenant to compare tables with: if possible, one who got another note from the liar."""
        loyal = (p for p in self.others if p not in self.dealt.now.traitors)
        return max(
            loyal, key=lambda p: sum(self.note(e, p) != self.note(e, self.general) for e in self.exposed)
        )

    # The transition relation.

    def initial(self) -> RowsState:
        return RowsState()

    def _right_answers(self, phase: Phase) -> list[str]:
        if phase == "column":
            return [self.ballot(self.general, self.exposed[0]).result]
        return {"send": [ROW], "accuse": [*map(self.label, self.exposed)], "decide": [self.decision]}[phase]

    def batch(self, configuration: RowsState, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        labels: tuple[str, ...]
        match configuration.phase:
            case "send":
                subject, labels = Subject("spinner", text="What do you send in round 3?"), LETTERS
            case "column":
                question = f"Which vote do you count for {self.name(self.exposed[0])}?"
                subject, labels = Subject("spinner", text=question), ORDERS
            case "accuse":
                subject = Subject("spinner", text="Whose column proves that he lied?")
                labels = tuple(map(self.label, self.others))
            case "decide":
                subject, labels = Subject("decision", self.general, text="What do you do at dawn?"), ORDERS
            case "count":
                return tuple(map(self._column, self.others[len(configuration.picked) :]))
            case "done":
                return ()
        return (Choice(Owner.of(f"general:{self.general}"), subject, tuple(map(Option, labels)), 0),)

    def _column(self, about: int) -> Choice:
        subject = Subject("spinner", path=(about,), text=f"{self.name(about)}'s column")
        return Choice(Owner.of(f"general:{self.general}"), subject, tuple(map(Option, (UNCOUNTED, *ORDERS))), 0)

    def prefill(self, configuration: RowsState) -> dict[int, str]:
        counted = configuration.counted or (UNCOUNTED,) * len(self.others)
        return dict(enumerate(counted)) if configuration.phase == "count" else {}

    def _miscounted(self, counted: Iterable[str]) -> list[int]:
        pairs = zip(self.others, counted, strict=True)
        return [about for about, vote in pairs if vote != self.ballot(self.general, about).result]

    def _after_count(self, picked: tuple[str, ...], earlier: tuple[str, ...]) -> RowsState:
        if len(picked) < len(self.others):
            return RowsState("count", picked=picked, counted=earlier)
        wrong = self._miscounted(picked)
        return RowsState("count", self.label(wrong[0]), counted=picked) if wrong else RowsState("done")

    def advance(self, configuration: RowsState, option: int) -> tuple[RowsState, tuple[Entry, ...]]:
        self.check_option(configuration, option)
        phase, label = configuration.phase, self.batch(configuration)[0].labels[option]
        if phase == "count":
            return self._after_count((*configuration.picked, label), configuration.counted), ()
        if label not in self._right_answers(phase):
            return RowsState(phase, label), ()
        if self._counts:
            return RowsState("count"), ()
        if phase == "decide":
            return RowsState("done"), ()
        if phase == "send" and self.exposed:
            return RowsState("column" if self.liar_first else "accuse"), ()
        return RowsState("decide"), ()

    # The goal and the hints.

    def sentence(self) -> str:
        return "decide as the table says"

    def judge(self, now: RowsState, over: bool) -> Judgement:
        if now.phase != "done":
            return Judgement(None, "you have not decided yet")
        return Judgement(True, f"you {self.decision}, as the table says")

    def ends_try(self, now: RowsState) -> bool:
        return self.liar_first and bool(now.wrong)

    def answer(self, now: RowsState) -> str:
        if not now.wrong:
            return ""
        if now.wrong == DECISION:
            return "That is just a second vote. If it is close, the liar tips it again, and has twice the fun."
        if now.wrong == ORDER:
            return "They have that already: it was your note in round 2. What do you know that they don't?"
        if now.phase == "count":
            return self._recount(now.counted)
        if now.phase == "column":
            return (
                f"{self.evidence(self.exposed[0])} If each man just believes the note that he got, you count "
                "different votes again."
            )
        if now.phase == "accuse":
            return self._acquittal(next(p for p in self.others if self.label(p) == now.wrong))
        final = self.ballot(self.general)
        tie = "" if self.liar_first else " A tied column counts as the default, whatever you were told."
        return (
            f"You {now.wrong}, but the bottom row has only {number_word(final.votes.count(now.wrong))} of "
            f"{number_word(len(final.votes))} votes for that.{tie}"
        )

    def _recount(self, counted: tuple[str, ...]) -> str:
        about = self._miscounted(counted)[0]
        column, name, vote = (
            self.ballot(self.general, about),
            self.name(about),
            counted[self.others.index(about)],
        )
        if vote == UNCOUNTED:
            return f"You have not counted {name}'s column yet."
        rule = (
            "Every loyal tent counts a tie as RETREAT"
            if column.tie
            else "Every loyal tent follows the majority"
        )
        return f"{self.evidence(about)} {rule}, so your count would differ from theirs."

    def _acquittal(self, accused: int) -> str:
        name, odd = self.name(accused), self.contradictions(accused)
        if not odd:
            return f"Every row has {shown(self.note(accused, self.general))} from {name}. He is deeply hurt."
        rows = f"{number_word(odd)} {'row differs' if odd == 1 else 'rows differ'}"
        return (
            f"Only {rows} from yours about {name}, and a traitor's row can say anything. That proves nothing."
        )

    def evidence(self, liar: int) -> str:
        """What a lieutenant's column shows."""
        column = self.ballot(self.general, liar)
        attacks, retreats = (number_word(column.votes.count(order)) for order in ORDERS)
        rows = "row has" if column.attacks == 1 else "rows have"
        return upper(f"{attacks} {rows} ATTACK from {self.name(liar)}, and {retreats} RETREAT.")

    def audience_result(self, now: RowsState) -> AudienceResult | None:
        if now.wrong:
            return AudienceResult("learned nothing new", (self.answer(now),), False)
        why = "Now everybody learns what everybody else was told."
        return AudienceResult("found the cure", (why,), now.phase == "done", right=True)

    def hint(self, run: Run[RowsState], drafts: Mapping[int, str], tier: Tier) -> OracleHint:
        if tier < 3:
            return OracleHint(tier, _HINTS[run.now.phase])
        if run.now.phase == "count":
            wrong = self._miscounted((self.prefill(run.now) | dict(drafts)).values())
            votes = ((about, self.ballot(self.general, about).result) for about in wrong)
            changes = [
                Change(self.others.index(p), e, f"{self.name(p)}'s column: {shown(e)}.") for p, e in votes
            ]
            return move_hint(changes, "Your count is right. Run it.")
        label = self._right_answers(run.now.phase)[0]
        answer = self.name(self.exposed[0]) if run.now.phase == "accuse" else label
        return OracleHint(tier, f"The answer here: {answer}.", place=0, label=label)

    def reference_answers(self, reference: Reference, done: int, run: Run[RowsState]) -> Mapping[int, str]:
        if run.now.phase == "count" and not run.now.counted:
            return dict(enumerate(reference.picks[1:]))
        return super().reference_answers(reference, done, run)

    def hint_ladder(self, now: RowsState, authored: object) -> tuple[Tier, ...]:
        return 2, 3
