"""The task "accuse": say what the letters prove about each of the other generals.

The player is loyal and knows the maximum number of traitors. A general must be a traitor if he is in every
set of traitors that explains the letters, and must be loyal if he is in none. A wrong answer is refuted with
a counterexample.
"""

from collections.abc import Callable, Collection, Hashable, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any, ClassVar, Literal, Self

from pydantic import Field

from engine.model.configuration import Choice, Configuration, Option, Owner, Subject
from engine.model.journal import Entry
from engine.model.run import Run
from engine.oracle.epistemic.possible_traitors import (
    Contradiction,
    Mark,
    classify_processes,
    consistent_sets,
    contradictions,
    received_orders,
)
from engine.oracle.question import Explanation, SearchLimits
from engine.util.grammar import join_names, quantity, with_verb
from levels.format.field_types import Process
from levels.format.io.problems import Problem
from levels.format.level import Stage
from levels.format.stage_checks import lieutenant_problems
from levels.format.stage_fields import StageTables
from levels.format.task_tables import TaskTables
from levels.stage.solution import Pick, Solution
from levels.stage.task import Change, Judgement, OracleHint, Task, Tier, move_hint
from levels.stage.turns import Turns

MARKS: tuple[Mark, ...] = ("traitor", "loyal", "cannot tell")


class AccuseTask(TaskTables):
    """`[task]` with kind = "accuse"."""

    kind: Literal["accuse"]
    general: Process = Field(description="The general whose letters the player has.")
    most: Process = Field(description="The maximum number of traitors.")


@dataclass(frozen=True, slots=True)
class AccuseState:
    """`picked` holds the current marks as indices of `MARKS`, and `handed` the submitted lists.

    `right` is whether the last list was correct.
    """

    picked: tuple[int, ...] = ()
    handed: tuple[tuple[int, ...], ...] = ()
    right: bool = False


class Accuse(Task[AccuseState]):
    """Mark each of the other generals, given the letters of a finished run."""

    kind = "accuse"
    tables = AccuseTask
    roles = ("general",)
    results = ("safe",)
    seat_keys = ("general",)
    act = "submit"
    step = "a list"
    must: ClassVar[Mapping[str, str]] = {"spinner": "Mark every general first: traitor, loyal or cannot tell."}
    hands_in = True

    def __init__(self, dealt: Run[Configuration], general: int, most: int) -> None:
        self.dealt, self.protocol, self.general, self.most = dealt, dealt.protocol, general, most
        self.others = tuple(p for p in range(dealt.protocol.machine.processes) if p != general)

    @classmethod
    def table_problems(cls, stage: StageTables) -> Iterator[Problem]:
        assert isinstance(stage.task, AccuseTask)
        yield from lieutenant_problems(("task", "general"), stage.task.general, stage)
        if not stage.scenario.has_commander:
            yield Problem(("scenario", "protocol"), "this task needs the protocol oral-messages")

    @classmethod
    def from_stage(cls, stage: Stage, deal: Callable[[], Run[Any]]) -> Self:
        assert isinstance(stage.task, AccuseTask)
        return cls(deal(), stage.task.general, stage.task.most)

    @cached_property
    def contradictions(self) -> tuple[Contradiction, ...]:
        """The contradictions between letters, one for each pair of generals of whom one must be a traitor."""
        found = {c.suspects: c for c in reversed(contradictions(received_orders(self.dealt, self.general)))}
        return tuple(reversed(found.values()))

    @cached_property
    def sets(self) -> tuple[frozenset[int], ...]:
        """Every set of traitors that explains the letters."""
        return consistent_sets(self.dealt, self.general, self.most) or ()

    @cached_property
    def right(self) -> tuple[int, ...]:
        """The correct marks, in the order of `others`."""
        known = classify_processes(self.sets, self.protocol.machine.processes, self.general)
        return tuple(MARKS.index(known[p]) for p in self.others)

    @property
    def proved(self) -> list[str]:
        """The names of the generals who must be traitors."""
        marked = zip(self.others, self.right, strict=True)
        return [self.protocol.name(p) for p, pick in marked if MARKS[pick] == "traitor"]

    def objection_to(self, picks: tuple[int, ...]) -> tuple[int, frozenset[int] | None] | None:
        """A general who is marked wrongly, and a set of traitors that shows it; None if the list is right.

        Unsupported claims come first. There is no such set if the mark is "cannot tell".
        """
        wrong = [
            (p, MARKS[pick])
            for p, pick, right in zip(self.others, picks, self.right, strict=True)
            if pick != right
        ]
        for p, said in wrong:
            world = next((traitors for traitors in self.sets if (p in traitors) == (said == "loyal")), None)
            if said != "cannot tell" and world is not None:
                return p, world
        return (wrong[0][0], None) if wrong else None

    def refutation(self, picks: tuple[int, ...]) -> str:
        """Why a list is wrong; "" if it is right."""
        if (objection := self.objection_to(picks)) is None:
            return ""
        (p, world), name = objection, self.protocol.name
        if world is None:
            return (
                f"True so far, but your letters do settle whether {name(p)} is loyal. "
                "Try both stories: how many traitors does each need?"
            )
        who = join_names([name(q) for q in sorted(world)]) or "nobody"
        return f"{name(p)} may be {'a traitor' if p in world else 'loyal'}: if {who} lied, every letter fits."

    # The transition relation.

    def initial(self) -> AccuseState:
        return AccuseState()

    def batch(self, configuration: AccuseState, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        owner = Owner.of("general", self.general)
        if configuration.right or (owners is not None and owner not in owners):
            return ()
        options = tuple(Option(mark) for mark in MARKS)
        choices = tuple(
            Choice(owner, Subject("spinner", path=(p,), text=self.protocol.name(p)), options, right)
            for p, right in zip(self.others, self.right, strict=True)
        )
        return choices[len(configuration.picked) :]

    def advance(self, configuration: AccuseState, option: int) -> tuple[AccuseState, tuple[Entry, ...]]:
        self.check_option(configuration, option)
        picked = (*configuration.picked, option)
        if len(picked) < len(self.others):
            return replace(configuration, picked=picked), ()
        return AccuseState((), (*configuration.handed, picked), picked == self.right), ()

    def search_key(self, configuration: AccuseState) -> Hashable:
        """The position with only the last list, since earlier ones have no effect."""
        return replace(configuration, handed=configuration.handed[-1:])

    def prefill(self, configuration: AccuseState) -> dict[int, str]:
        return {place: MARKS[pick] for last in configuration.handed[-1:] for place, pick in enumerate(last)}

    # The goal and the oracle.

    def sentence(self) -> str:
        return "say what your letters prove about each general"

    def judge(self, now: AccuseState, over: bool) -> Judgement:
        if now.right:
            return Judgement(True, "you found everything that your letters prove")
        return Judgement(None, self.answer(now).removesuffix(".") or "you have not submitted your verdicts")

    def answer(self, now: AccuseState) -> str:
        return self.refutation(now.handed[-1]) if now.handed and not now.right else ""

    def solve(self, turns: Turns, start: Run[AccuseState], limits: SearchLimits) -> Solution:
        labels: dict[int, str] = {place: MARKS[pick] for place, pick in enumerate(self.right)}
        end = turns.answered(start, labels)
        proved = self.proved
        line = tuple(
            Pick(f"general:{self.general}", self.protocol.name(p), MARKS[pick], 0)
            for p, pick in zip(self.others, self.right, strict=True)
        )
        who = with_verb(proved or ["nobody"], "is", "are")
        text = (
            f"The letters fit {quantity(len(self.sets), 'set', in_words=True)} of traitors; {who} in every set."
        )
        because = Explanation("every set of traitors", text)
        return Solution("winnable", "none", None, because, len(self.sets), end, told=lambda: line)

    def hint(self, run: Run[AccuseState], drafts: Mapping[int, str], tier: Tier) -> OracleHint:
        name = self.protocol.name
        if tier == 1:
            first = self.contradictions[0].suspects if self.contradictions else frozenset[int]()
            who = join_names([name(p) for p in sorted(first)])
            return OracleHint(
                1, f"Look at {who}. If one is loyal, who must be lying?" if who else "All the letters agree."
            )
        if tier == 2:
            sets = quantity(len(self.sets), "set", in_words=True)
            return OracleHint(2, f"Your letters fit {sets} of traitors. Who is in every set?")
        changes = [
            Change(place, MARKS[pick], f"{name(self.others[place])}: {MARKS[pick]}.")
            for place, pick in enumerate(self.right)
            if drafts.get(place) != MARKS[pick]
        ]
        return move_hint(changes, "Your verdicts are right. Submit them.")

    def hint_error(self, turns: Turns, run: Run[AccuseState], hint: OracleHint) -> str:
        right = hint.place < 0 or MARKS[self.right[hint.place]] == hint.label
        return "" if hint.text and right else "contradicts the letters"
