"""The task "dawn": decide on incomplete information.

A general reads the letters of one run and decides. The game then reveals a world that is consistent with those
letters and in which the decision violates agreement or validity, if there is one. The worlds are found by
running the protocol with every traitor and every lie (`engine.oracle.epistemic.worlds`).
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any, Literal, Self

from pydantic import Field

from engine.model.configuration import Choice, Configuration, Option, Owner, Subject
from engine.model.journal import Entry
from engine.model.orders import ORDERS, Order
from engine.model.run import Run
from engine.oracle.epistemic.nearest_worlds import possible_worlds
from engine.oracle.epistemic.worlds import PossibleWorld, indistinguishable_worlds, refuting_world
from engine.protocols.oral.oral_messages import OralMessages
from engine.util.grammar import join_names
from levels.format.field_types import Process
from levels.format.io.problems import Problem
from levels.format.level import Stage
from levels.format.stage_checks import lieutenant_problems
from levels.format.stage_fields import StageTables
from levels.format.stage_tables import Reference
from levels.format.task_tables import TaskTables
from levels.phrases import decision_text, shown
from levels.stage.task import AudienceResult, Judgement, OracleHint, Task, Tier
from levels.stage.turns import Turns

_MAJORITY = "one for the majority of the reports on each note"
_COUNT_HINTS = (
    "You count one vote for each lieutenant. Your own is the order that the commander gave you.",
    "Another lieutenant's vote is the majority of what you heard about the order he received.",
)


@dataclass(frozen=True, slots=True)
class DawnState:
    """A position of the task.

    Attributes:
        decided: the decision of each night.
        met: for each night, the index of the revealed world; -1 if the decision was right in every world.
        count: the last answer to the question about the votes.
    """

    decided: tuple[Order, ...] = ()
    met: tuple[int, ...] = ()
    count: int | None = None


class DawnTask(TaskTables):
    """`[task]` with kind = "dawn"."""

    kind: Literal["dawn"]
    general: Process = Field(description="The general who decides.")
    nights: int = Field(5, ge=1, le=20, description="The maximum number of nights.")
    most: Process | None = Field(
        None, description="The maximum number of traitors, if it is more than the protocol tolerates."
    )
    why: Literal["votes"] | None = Field(
        None,
        description="Also ask how many votes support a safe decision. A wrong count is free; add the right "
        "one to the reference's `picks`.",
    )


class Dawn(Task[DawnState]):
    """A general decides night after night, always with the same letters.

    There are two goals. With `enough` above 0, the player has to find that many worlds in which a decision is
    wrong. With 0, they have to find the decision that is right in every world.
    `dealt` is the finished run with the letters; `DawnTask` describes the other arguments.
    """

    kind = "dawn"
    tables = DawnTask
    roles = ("general",)
    results = ("worlds", "safe")
    seat_keys = ("general",)
    nudge = ""
    """What the level says after a failed try."""

    def __init__(
        self,
        dealt: Run[Configuration],
        general: int,
        nights: int = 5,
        enough: int = 2,
        most: int | None = None,
        why: str | None = None,
    ) -> None:
        self.dealt = dealt
        self.protocol = dealt.protocol
        self.general = general
        self.nights = nights
        self.enough = enough
        self.most = most
        self.why = why
        self.safe = enough == 0
        self.hands_in = self.safe

    @classmethod
    def table_problems(cls, stage: StageTables) -> Iterator[Problem]:
        assert isinstance(stage.task, DawnTask)
        general = stage.task.general
        yield from lieutenant_problems(("task", "general"), general, stage)
        if stage.task.why and stage.goal.name != "safe":
            yield Problem(("task", "why"), '“why” needs the goal make = "safe"', key=True)
        if stage.task.why and not (isinstance(stage.scenario.machine, OralMessages) and stage.scenario.depth):
            yield Problem(
                ("task", "why"), "there are no votes: use oral-messages with depth = 1 or more", key=True
            )
        if stage.player.seats != (general,):
            yield Problem(
                ("task", "general"), f'the player must hold this seat: role = "general", seats = [{general}]'
            )

    @classmethod
    def from_stage(cls, stage: Stage, deal: Callable[[], Run[Any]]) -> Self:
        assert isinstance(stage.task, DawnTask)
        enough = 0 if stage.goal.name == "safe" else 2
        task = cls(deal(), stage.task.general, stage.task.nights, enough, stage.task.most, stage.task.why)
        task.nudge = (stage.text and stage.text.lost) or ""
        return task

    @cached_property
    def worlds(self) -> Sequence[PossibleWorld]:
        """Worlds consistent with the letters, closest first. The list is exhaustive only for three generals."""
        machine = self.protocol.machine
        if isinstance(machine, OralMessages) and machine.processes == 3:
            return indistinguishable_worlds(machine, self.general, self.dealt.view(self.general))
        return possible_worlds(self.dealt, self.general, most=self.most).found

    @cached_property
    def rule(self) -> Order:
        """What the protocol would decide with these letters."""
        order: Order = self.worlds[0].run.now.decisions[self.general]
        return order

    def against(self, order: Order) -> PossibleWorld | None:
        """The most similar world in which a decision is wrong; None if it is right in every world."""
        worlds = self.worlds
        if self.safe:
            # One world is enough here. The real traitors come first, since the level's story is about them:
            # it may quote a lie that appears in no letter, and that liar must not be shown as loyal.
            worlds = sorted(worlds, key=lambda world: world.traitors != self.dealt.now.traitors)
        return refuting_world(worlds, self.general, order)

    def met(self, configuration: DawnState) -> tuple[PossibleWorld, ...]:
        """The worlds revealed so far, one for each set of traitors."""
        seen: dict[tuple[int, ...], PossibleWorld] = {}
        for index in configuration.met:
            if index >= 0:
                seen.setdefault(self.worlds[index].traitors, self.worlds[index])
        return tuple(seen.values())

    @cached_property
    def _votes(self) -> Sequence[Order]:
        return self.protocol.machine.ballots(self.general, self.dealt.now.states[self.general])[0].votes

    def _vote_count(self, now: DawnState) -> int:
        return self._votes.count(now.decided[-1])

    def question(self, now: DawnState) -> str:
        """The pending question about the votes, which follows a safe decision; "" if there is none."""
        if not self.why or now.met[-1:] != (-1,) or now.count == self._vote_count(now):
            return ""
        return f"How many of your {len(self._votes)} votes are for {shown(now.decided[-1])}?"

    def answer(self, now: DawnState) -> str:
        if self.question(now) and now.count is not None:
            than = "More" if now.count < self._vote_count(now) else "Fewer"
            votes = "one for each other lieutenant's note" if self.protocol.machine.rounds < 3 else _MAJORITY
            return (
                f"{than} than {now.count} of your votes are for {shown(now.decided[-1])}: count one for the "
                f"order that you got from {self.protocol.name(0)}, and {votes}."
            )
        if not self.safe or not now.met or now.met[-1] < 0:
            return ""
        world = self.worlds[now.met[-1]]
        return f"Suppose that {world.title()}: then {world.verdict(self.general, now.decided[-1]).why}."

    def rejected(self, now: DawnState) -> bool:
        return self.hands_in and not self.question(now)

    def initial(self) -> DawnState:
        return DawnState()

    def choice(self, configuration: DawnState) -> Choice | None:
        if self.question(configuration):
            about = Subject("decision", self.general, text=f"votes for {shown(configuration.decided[-1])}")
            # A safe decision has at least one vote, and plain mode numbers its options from 1.
            counts = tuple(Option(str(count)) for count in range(1, len(self._votes) + 1))
            return Choice(Owner.of("general", self.general), about, counts, self._vote_count(configuration) - 1)
        if len(configuration.decided) >= self.nights or self._reached(configuration):
            return None
        name = self.protocol.name(self.general)
        night = len(configuration.decided) + 1
        subject = Subject(
            "decision",
            self.general,
            round=night,
            text=f"{name} decides, night {night}",
            brief=f"{name} decides",
        )
        options = tuple(Option(order) for order in ORDERS)
        return Choice(Owner.of("general", self.general), subject, options, ORDERS.index(self.rule))

    def _reached(self, now: DawnState) -> bool:
        if self.question(now):
            return False
        return bool(now.met) and now.met[-1] < 0 if self.safe else len(self.met(now)) >= self.enough

    def batch(self, configuration: DawnState, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        pending = self.choice(configuration)
        if pending is None or (owners is not None and pending.owner not in owners):
            return ()
        return (pending,)

    def advance(self, configuration: DawnState, option: int) -> tuple[DawnState, tuple[Entry, ...]]:
        self.check_option(configuration, option)
        if self.question(configuration):
            return replace(configuration, count=option + 1), ()
        order = ORDERS[option]
        world = self.against(order)
        met = -1 if world is None else self.worlds.index(world)
        after = replace(configuration, decided=(*configuration.decided, order), met=(*configuration.met, met))
        night = len(after.decided)
        return after, (Entry("decided", night, self.general, payload=order),)

    def reveals(self, configuration: DawnState) -> bool:
        return True

    # The goal and the oracle.

    def sentence(self) -> str:
        if self.safe:
            return "make the decision that is right no matter who lied"
        return "see how each decision can go wrong"

    def judge(self, now: DawnState, over: bool) -> Judgement:
        if self.question(now):
            return Judgement(None, "your decision is right; now count the votes")
        if self.safe:
            if self._reached(now):
                return Judgement(True, "your decision is right no matter who lied")
            return Judgement(False if over else None, "your decision can go wrong" if now.met else "")
        met = len(self.met(now))
        if met >= self.enough:
            return Judgement(True, "either decision can be wrong with the same letters")
        return Judgement(False if over else None, f"{met} of {self.enough} worlds seen")

    def audience_result(self, now: DawnState) -> AudienceResult | None:
        if not now.met:
            return None
        if now.met[-1] < 0:
            return AudienceResult("were right", ("It is right no matter who lied",), True)
        world, decision = self.worlds[now.met[-1]], now.decided[-1]
        did = decision_text(self.protocol, world.end.now, self.general, decision)
        return AudienceResult(
            did, (world.title(), world.verdict(self.general, decision).why), not self.safe, False
        )

    def hint(self, run: Run[DawnState], drafts: Mapping[int, str], tier: Tier) -> OracleHint:
        if self.question(run.now):
            count = str(self._vote_count(run.now))
            if tier == 3:
                return OracleHint(3, f"The answer is {count}.", place=0, label=count)
            return OracleHint(tier, _COUNT_HINTS[tier - 1])
        if self.safe:
            return _safe_hint(self, tier)
        text, label = dawn_hint(self, run, tier)
        return OracleHint(tier, text, place=0 if label else -1, label=label)

    def hint_error(self, turns: Turns, run: Run[DawnState], hint: OracleHint) -> str:
        if self.question(run.now):
            return "" if hint.tier < 3 or turns.dispatch(run, {0: hint.label}).over else "names a wrong count"
        if self.safe:
            return "" if hint.tier < 3 or self.against(hint.label) is None else "names a wrong decision"
        after = turns.dispatch(run, {0: hint.label})
        return "" if len(self.met(after.now)) > len(self.met(run.now)) else "leads to no new world"

    # The reference solution.

    def reference_answers(self, reference: Reference, done: int, run: Run[DawnState]) -> Mapping[int, str]:
        decides = (*reference.decides, *reference.picks) if self.why else reference.decides or reference.picks
        if done >= len(decides):
            raise ValueError("the reference ends before the goal is reached")
        return {0: decides[done]}


def _safe_hint(dawn: Dawn, tier: Tier) -> OracleHint:
    """A hint towards the decision that is right in every world."""
    right = next((order for order in ORDERS if dawn.against(order) is None), None)
    wrong = next((world for order in ORDERS if (world := dawn.against(order)) is not None), None)
    if right is None or wrong is None:
        return OracleHint(tier, "Both decisions are safe." if wrong is None else "No decision is safe.")
    if tier == 1:
        return OracleHint(1, "Never mind whom you trust. What will the other loyal generals do?")
    if tier == 2:
        return OracleHint(2, f"Suppose that {wrong.title()}: then {wrong.duty(dawn.general).why}.")
    return OracleHint(3, f"{shown(right)} is right no matter who lied.", place=0, label=right)


def dawn_hint(dawn: Dawn, run: Run[DawnState], tier: int) -> tuple[str, str]:
    """A hint, and the decision that leads to a world that the player has not seen yet."""
    now = run.now
    met = {world.traitors for world in dawn.met(now)}
    pending = dawn.choice(now)
    for option, each in enumerate(pending.options if pending is not None else ()):
        index = dawn.apply(now, option).met[-1]
        if index < 0 or dawn.worlds[index].traitors in met:
            continue
        who = join_names([dawn.protocol.name(p) for p in dawn.worlds[index].traitors]) or "nobody"
        if tier == 1:
            return f"Read your letters again, and assume that {who} lied.", each.label
        if tier == 2:
            return f"If {who} lied, one of your two decisions is wrong: which one?", each.label
        return f"Choose {shown(each.label)}, and see how it can go wrong.", each.label
    return "You have seen every way it can go wrong.", ""
