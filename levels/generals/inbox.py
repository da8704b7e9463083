"""The task "inbox": decide and name a liar, knowing only the letters that one general received.

The letters come from a friend's game (`levels.format.friend_code`) and do not say what really happened, so an
answer is judged against every world that is consistent with them.
"""

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any, ClassVar, Literal, Self

from pydantic import Field

from engine.model.configuration import Choice, Configuration, Option, Owner, Subject
from engine.model.journal import Entry
from engine.model.orders import ORDERS, Order
from engine.model.run import Run
from engine.oracle.epistemic.fewest_explaining_lies import reconstruct_run
from engine.oracle.epistemic.nearest_worlds import possible_worlds
from engine.oracle.epistemic.possible_traitors import Mark, classify_processes, consistent_sets
from engine.oracle.epistemic.worlds import PossibleWorld
from engine.oracle.question import Explanation, SearchLimitExceeded, SearchLimits
from engine.protocols.oral.oral_messages import OralMessages
from engine.util.grammar import join_names
from levels.format.friend_code import FriendCodeError, Letters, Reply, parse_friend_code
from levels.format.io.problems import Problem
from levels.format.level import Stage
from levels.format.stage_fields import StageTables
from levels.format.stage_tables import Reference
from levels.format.task_tables import TaskTables
from levels.phrases import shown
from levels.stage.snapshot import MoveKind
from levels.stage.solution import Solution
from levels.stage.task import Answered, Judgement, OracleHint, Task, Tier
from levels.stage.turns import Turns

NOBODY = "nobody can tell"


class InboxTask(TaskTables):
    """`[task]` with kind = "inbox"."""

    kind: Literal["inbox"]
    line: str = Field(max_length=400, description="The letters, as a line that begins with INBOX-.")


@dataclass(frozen=True, slots=True)
class InboxState:
    """A position: the answers so far, as indices of their options."""

    picked: tuple[int, ...] = ()


class Inbox(Task[InboxState]):
    """One decision and one accusation, submitted together in a single attempt."""

    kind = "inbox"
    tables = InboxTask
    roles = ("general",)
    results = ("answers",)
    must: ClassVar[Mapping[str, str]] = {"spinner": f"Name a liar first, or say that {NOBODY}."}
    act = "submit"
    step = "an answer"
    refuses: ClassVar[Mapping[MoveKind, str]] = {
        **dict.fromkeys(("undo", "redo", "restart"), "Submitted answers are final."),
        "hint": "There are no hints: the general had none.",
        "consult": "You can ask the oracle after you answer.",
    }

    def __init__(self, letters: Letters) -> None:
        self.given = letters
        self.general = letters.general
        self.machine = OralMessages(letters.generals, letters.depth, letters.default)
        self.others = tuple(p for p in range(letters.generals) if p != letters.general)

    @classmethod
    def table_problems(cls, stage: StageTables) -> Iterator[Problem]:
        assert isinstance(stage.task, InboxTask)
        if stage.undo:
            yield Problem(("undo",), "this task needs undo = false")
        try:
            letters = _letters(stage.task)
            explained = cls(letters).explained
        except (FriendCodeError, SearchLimitExceeded) as wrong:
            yield Problem(("task", "line"), str(wrong) or "the oracle cannot explain these letters in time")
            return
        if explained is None:
            who = "one traitor" if letters.most == 1 else f"{letters.most} traitors"
            yield Problem(("task", "line"), f"{who} cannot have caused these letters")
        if stage.player.seats != (letters.general,):
            yield Problem(("player", "seats"), f"these letters need seats = [{letters.general}]")

    @classmethod
    def from_stage(cls, stage: Stage, deal: Callable[[], Run[Any]]) -> Self:
        assert isinstance(stage.task, InboxTask)
        return cls(_letters(stage.task))

    # What the letters prove.

    @cached_property
    def explained(self) -> Run[Configuration] | None:
        """A run reconstructed from the letters alone; None if no run explains them."""
        return reconstruct_run(self.machine, self.general, self.given.heard, self.given.most)

    @property
    def dealt(self) -> Run[Configuration]:
        """`explained`, for letters that have been validated."""
        assert self.explained is not None
        return self.explained

    def name(self, process: int) -> str:
        return str(self.machine.names[process])

    @cached_property
    def _worlds(self) -> tuple[PossibleWorld, ...]:
        return possible_worlds(self.dealt, self.general, most=self.given.most).found

    def against(self, order: Order) -> PossibleWorld | None:
        """The most similar world that fits the letters and in which a decision is wrong, if there is one."""
        return next((world for world in self._worlds if order in world.against), None)

    @cached_property
    def safe(self) -> tuple[Order, ...]:
        """The decisions that are right in every world that fits the letters."""
        return tuple(order for order in ORDERS if self.against(order) is None)

    @cached_property
    def known(self) -> dict[int, Mark]:
        """What the letters prove about each of the other generals."""
        sets = consistent_sets(self.dealt, self.general, self.given.most) or ()
        return classify_processes(sets, self.given.generals, self.general)

    @property
    def proved(self) -> tuple[int, ...]:
        return tuple(p for p, mark in self.known.items() if mark == "traitor")

    # The transition relation.

    def initial(self) -> InboxState:
        return InboxState()

    def batch(self, configuration: InboxState, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        owner = Owner.of("general", self.general)
        if owners is not None and owner not in owners:
            return ()
        decision = Subject("decision", self.general, text=f"{self.name(self.general)} decides")
        liar = Subject("spinner", path=(0,), text="the liar")
        named = (*map(self.name, self.others), NOBODY)
        honest = self.others.index(self.proved[0]) if self.proved else len(self.others)
        choices = (
            Choice(owner, decision, tuple(map(Option, ORDERS)), ORDERS.index((self.safe or ORDERS)[0])),
            Choice(owner, liar, tuple(map(Option, named)), honest),
        )
        return choices[len(configuration.picked) :]

    def advance(self, configuration: InboxState, option: int) -> tuple[InboxState, tuple[Entry, ...]]:
        self.check_option(configuration, option)
        return InboxState((*configuration.picked, option)), ()

    # Marking.

    def reply(self, now: InboxState) -> Reply | None:
        """The answer that goes back to the friend; None before it is submitted."""
        if len(now.picked) < 2:
            return None
        decided, named = now.picked
        return Reply(self.given, ORDERS[decided], self.others[named] if named < len(self.others) else None)

    def answered(self, now: InboxState) -> tuple[Answered, ...]:
        reply = self.reply(now)
        return () if reply is None else self.answers(reply)

    def answers(self, reply: Reply) -> tuple[Answered, Answered]:
        """The decision and the accusation, each with what the letters prove."""
        return self._decision(reply.decided), self._accusation(reply.named)

    def _decision(self, order: Order) -> Answered:
        if len(self.safe) == 1:
            right, other = self.safe[0], self.against(next(o for o in ORDERS if o not in self.safe))
            assert other is not None
            why = f"It is right no matter who lied. The other order is wrong if {_describe(other, self)}."
        elif self.safe:
            right, why = "both", "Both orders are safe, no matter who lied."
        else:
            right = "nobody can know"
            worlds = {order: world for order in ORDERS if (world := self.against(order))}
            why = " ".join(f"{shown(each)} is wrong if {_describe(worlds[each], self)}." for each in worlds)
        fine = order in self.safe or not self.safe
        return Answered(fine, (), "What should he do?", shown(order), shown(right), why)

    def _accusation(self, named: int | None) -> Answered:
        given = NOBODY if named is None else self.name(named)
        if self.proved:
            right = join_names([self.name(p) for p in self.proved])
            why = "The letters make sense only if he lied."
            if len(self.proved) > 1:
                why = "The letters make sense only if they all lied."
        else:
            right = NOBODY
            why = "More than one set of liars explains the letters, and nobody is in all of them."
        fine = named in self.proved if self.proved else named is None
        return Answered(fine, (), "Who lied?", given, right, why)

    # The goal and the oracle.

    def sentence(self) -> str:
        return "decide, and name a liar"

    def judge(self, now: InboxState, over: bool) -> Judgement:
        if len(now.picked) < 2:
            return Judgement(None, "you have not answered yet")
        decision, accusation = self.answered(now)
        if not self.safe:
            return Judgement(True, "nobody could have known what to do")
        if decision.right and accusation.right:
            return Judgement(True, "you found everything that the letters prove")
        if decision.right:
            return Judgement(True, "right decision, but wrong about who lied")
        return Judgement(True, "the other decision was the safe one")

    def solve(self, turns: Turns, start: Run[InboxState], limits: SearchLimits) -> Solution:
        because = Explanation(
            "every set of traitors", "Every set of liars that explains the letters was tried."
        )
        return Solution("winnable", "none", None, because, len(self._worlds), start.finish_honestly())

    def hint(self, run: Run[InboxState], drafts: Mapping[int, str], tier: Tier) -> OracleHint:
        return OracleHint(tier, self.refuses["hint"])

    def reference_answers(self, reference: Reference, done: int, run: Run[InboxState]) -> Mapping[int, str]:
        """The answers that the letters prove. This task needs no reference solution."""
        return {place: each.options[each.honest].label for place, each in enumerate(self.batch(run.now))}


def _letters(task: InboxTask) -> Letters:
    found = parse_friend_code(task.line)
    if not isinstance(found, Letters):
        what = "an answer" if isinstance(found, Reply) else "a puzzle"
        raise FriendCodeError(f"this is {what}; the letters begin with INBOX-")
    return found


def _describe(world: PossibleWorld, task: Inbox) -> str:
    """Describe a world, and what the other loyal generals do in it."""
    lied = f"{join_names([task.name(p) for p in world.traitors]) or 'nobody'} lied"
    if 0 in world.traitors:
        return f"{lied} and {world.duty(task.general).why}"
    return f"{lied} and a loyal C ordered {shown(world.order)}"
