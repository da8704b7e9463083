"""The task "handover": delay PBFT's votes and reports, so that a new leader overrules a written entry.

Every replica has accepted the first leader's proposal when the view changes. The replicas follow the real
protocol, except that they may write the entry after fewer commits than a quorum. Traitors report nothing.

Needs `pbft` with 4 or 5 generals, and the goal `break = "agreement"`.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from itertools import product
from typing import Any, Final, Literal, Self

from pydantic import Field

from engine.model.configuration import Choice, Option, Owner, Subject
from engine.model.events import Event, Message, Receive, Send, Timeout
from engine.model.journal import Entry
from engine.model.run import Run
from engine.protocols.pbft.machine import Pbft
from engine.protocols.pbft.messages import Commit, Prepare, PrePrepare, ViewChange, proposals
from engine.util.grammar import join_names, number_word, with_verb
from levels.format.io.problems import Problem
from levels.format.level import Stage
from levels.format.stage_fields import StageTables
from levels.format.task_tables import TaskTables
from levels.stage.task import Change, Judgement, OracleHint, Task, Tier, move_hint

OLD, NEW = "SELL", "KEEP"
"""What the first leader proposes, and what the next one proposes if he is free to choose."""
PLAYER: Final = Owner("scheduler")
FATES: Final = ("on time", "late")
LEADER: Final = 1
"""The primary of the second view."""
MAX_REPLICAS: Final = 5

Picks = tuple[int, ...]
"""An index into `FATES` for each of `Handover.delayable` so far."""


class HandoverTables(TaskTables):
    """`[task]` with kind = "handover"."""

    kind: Literal["handover"]
    commits: int = Field(ge=1, le=MAX_REPLICAS, description="How many commits make a replica write the entry.")


@dataclass(frozen=True)
class HandoverOutcome:
    """What the delays lead to.

    Attributes:
        prepared: the replicas that got a quorum of votes, and so have proof and send a commit.
        writers: the loyal replicas that wrote the entry.
        heard: the replicas whose reports the new leader has, including his own.
        witnesses: those of them whose reports show proof.
        proposal: what the new leader proposes; "" if he is still waiting for reports.
    """

    prepared: tuple[int, ...]
    writers: tuple[int, ...]
    heard: tuple[int, ...]
    witnesses: tuple[int, ...]
    proposal: str

    @property
    def overruled(self) -> bool:
        return bool(self.writers) and self.proposal == NEW


class Handover(Task[Picks]):
    """Choose who gets the votes too late, and whose report is too late for the new leader."""

    kind = "handover"
    tables = HandoverTables
    roles = (PLAYER,)
    results = ()
    promises = True
    act = "change leader"
    step = "the handover"
    votable = False

    def __init__(self, machine: Pbft, traitors: Collection[int], commits: int) -> None:
        self.machine, self.traitors, self.commits = machine, frozenset(traitors), commits
        everyone = range(machine.processes)
        self.delayable = (*(("votes", p) for p in everyone), *(("report", p) for p in everyone if p != LEADER))
        self._choices = tuple(
            Choice(PLAYER, Subject("spinner", path=(at,), text=self.title(at)), (*map(Option, FATES),), 0)
            for at in range(len(self.delayable))
        )
        self.outcome = cache(self._outcome)

    @classmethod
    def table_problems(cls, stage: StageTables) -> Iterator[Problem]:
        machine = stage.scenario.machine
        if not isinstance(machine, Pbft) or machine.mutant != "none" or machine.processes > MAX_REPLICAS:
            yield Problem(
                ("task",), f"a handover needs pbft with at most {MAX_REPLICAS} generals and no mutant"
            )
        elif min(machine.views, len(machine.requests)) < 2:
            yield Problem(("task",), "a handover needs at least two views and two requests")
        elif LEADER in (stage.scenario.value("traitors") or ()):
            yield Problem(("task",), f"a handover needs a loyal new leader, who is general {LEADER}")
        if (stage.goal.verb, stage.goal.name) != ("break", "agreement"):
            yield Problem(("goal",), "the goal of a handover is to break agreement")

    @classmethod
    def from_stage(cls, stage: Stage, deal: Callable[[], Run[Any]]) -> Self:
        machine = stage.scenario.machine
        assert isinstance(stage.task, HandoverTables)
        assert isinstance(machine, Pbft)
        return cls(machine, stage.scenario.value("traitors") or (), stage.task.commits)

    def title(self, place: int) -> str:
        kind, p = self.delayable[place]
        return (
            f"the votes to {self.machine.names[p]}" if kind == "votes" else f"{self.machine.names[p]}'s report"
        )

    def named(self, replicas: Iterable[int]) -> list[str]:
        return [self.machine.names[p] for p in replicas]

    def drafted(self, drafts: Mapping[int, str]) -> Picks:
        return tuple(FATES.index(drafts.get(place, FATES[0])) for place in range(len(self.delayable)))

    def _outcome(self, picks: Picks) -> HandoverOutcome:
        machine, everyone = self.machine, range(self.machine.processes)
        late = {letter for letter, pick in zip(self.delayable, picks, strict=True) if pick}
        states, wire = [machine.begin(p) for p in everyone], list[Message]()

        def step(p: int, event: Event) -> None:
            states[p], commands = machine.step(p, states[p], event)
            wire.extend(Message(0, p, c.receiver, c.payload, 0) for c in commands if isinstance(c, Send))

        wire += [Message(0, 0, p, PrePrepare(0, 1, machine.requests[0]), 0) for p in everyone]
        for kind in (PrePrepare, Prepare, Commit):
            for message in [each for each in wire if isinstance(each.payload, kind)]:
                if kind is not Prepare or ("votes", message.receiver) not in late:
                    step(message.receiver, Receive(message))
        prepared = tuple(p for p in everyone if states[p].prepared)
        writers = tuple(
            p for p in prepared if p not in self.traitors and len(states[p].commits) >= self.commits
        )
        heard = tuple(p for p in everyone if ("report", p) not in late)
        for p in set(heard) - self.traitors:
            step(p, Timeout("view 0"))
        reports = {m.sender: m.payload.prepared for m in wire if isinstance(m.payload, ViewChange)}
        proposal = "" if len(heard) < machine.quorum else OLD if proposals(reports.items()) else NEW
        return HandoverOutcome(prepared, writers, heard, tuple(p for p in heard if reports.get(p)), proposal)

    # The transition relation.

    def initial(self) -> Picks:
        return ()

    def batch(self, configuration: Picks, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        return self._choices[len(configuration) :] if owners is None or PLAYER in owners else ()

    def advance(self, configuration: Picks, option: int) -> tuple[Picks, tuple[Entry, ...]]:
        self.check_option(configuration, option)
        return (*configuration, option), ()

    # The goal and the oracle.

    def sentence(self) -> str:
        return "the new leader overrules a written entry"

    def judge(self, now: Picks, over: bool) -> Judgement:
        if len(now) < len(self.delayable):
            return Judgement(None, "the leader has not changed yet")
        return Judgement(self.outcome(now).overruled, self._why(self.outcome(now)))

    def _why(self, end: HandoverOutcome) -> str:
        leader = self.machine.names[LEADER]
        if not end.proposal:
            quorum = number_word(self.machine.quorum)
            return f"{leader} needs {quorum} reports, counting his own, so he keeps waiting"
        if end.overruled:
            return f"{join_names(self.named(end.writers))} wrote {OLD}, but {leader} proposes {NEW}"
        if end.writers:
            shown = join_names(self.named(end.witnesses))
            return f"{leader} saw proof from {shown}, so he proposes {OLD} again"
        if not end.prepared:
            return f"nobody got the votes, so nobody wrote {OLD}"
        if len(end.prepared) >= self.commits:
            return f"only a traitor had proof, so no loyal clerk wrote {OLD}"
        senders = with_verb(self.named(end.prepared), "has", "have")
        return f"only {senders} sent a commit, and it takes {number_word(self.commits)} to write {OLD}"

    def hint(self, run: Run[Picks], drafts: Mapping[int, str], tier: Tier) -> OracleHint:
        if tier == 1:
            return OracleHint(1, f"How few clerks can have proof when somebody writes {OLD}?")
        if tier == 2:
            return OracleHint(2, "How many reports can the new leader do without?")
        now = self.drafted(drafts)
        wins = (picks for picks in product((0, 1), repeat=len(now)) if self.outcome(picks).overruled)
        changes = min(
            ([at for at, pick in enumerate(w) if pick != now[at]] for w in wins), key=len, default=None
        )
        if changes is None:
            return OracleHint(3, "Claim that it is impossible.")
        fates = {place: FATES[1 - now[place]] for place in changes}
        return move_hint(
            [Change(place, fate, f"Let {self.title(place)} arrive {fate}.") for place, fate in fates.items()],
            "That is enough: change the leader.",
        )
