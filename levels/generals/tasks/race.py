"""The task "race": mine a secret chain, choosing after each block whether to continue or give up.

The protocol is `longest-chain`, and the scenario fixes who finds each block.
"""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Any, Final, Literal, Self

from pydantic import Field

from engine.model.configuration import Choice, Configuration, Option, Owner, Subject
from engine.model.journal import Entry
from engine.model.properties import find_property
from engine.model.run import Run
from engine.protocols.asynchronous.longest_chain import (
    ATTACKER,
    KEEP_MINING,
    PUBLISH,
    LongestChain,
    Race,
    Theft,
    theft,
)
from levels.format.build_model import build
from levels.format.io.problems import Problem
from levels.format.level import Stage, StageTables
from levels.format.stage_tables import Reference
from levels.format.task_tables import TaskTables
from levels.stage.task import Hint, Judgement, Task, Tier

Picks = tuple[int, ...]

LEAVE: Final = "go home"
"""The only option of the last choice, which lets the player see the result before the stage ends."""
REWARD: Final = 10
"""The reward for a block on the winning chain, in gold."""


@dataclass(frozen=True, slots=True)
class RaceState:
    """A position: the attacker's choices so far, and whether the player has ended the stage."""

    picks: Picks = ()
    home: bool = False


class RaceTask(TaskTables):
    """`[task]` with kind = "race"."""

    kind: Literal["race"]
    worth: int = Field(
        ge=1, le=10_000, description="What the stolen goods are worth, in gold. A block earns 10."
    )


class MiningRace(Task[RaceState]):
    """Play the attacker in a race whose blocks are predetermined."""

    kind = "race"
    tables = RaceTask
    takes_turns = True
    roles = ("traitor",)
    results = ()
    promises = True
    act = "choose"
    step = "a block"

    def __init__(self, stage: Stage, worth: int) -> None:
        self.stage, self.worth = stage, worth
        self.protocol = build(stage.scenario, stage.player, stage.cast)
        machine = self.protocol.machine
        assert isinstance(machine, LongestChain)
        self.machine = machine
        self.owner = Owner.of("traitor", ATTACKER)
        self.at: Callable[[Picks], Run[Configuration]] = lru_cache(maxsize=1024)(self._at)
        """The run with these choices by the attacker. Once the race is over, it is played to the end."""

    @classmethod
    def table_problems(cls, stage: StageTables) -> Iterator[Problem]:
        machine = stage.scenario.machine
        if not isinstance(machine, LongestChain):
            yield Problem(("scenario", "protocol"), "this task needs the protocol longest-chain")
        elif len(machine.finders) != machine.blocks:
            yield Problem(("scenario", "finders"), "“finders” needs one entry for each block")

    @classmethod
    def from_stage(cls, stage: Stage, deal: Callable[[], Run[Any]]) -> Self:
        assert isinstance(stage.task, RaceTask)
        return cls(stage, stage.task.worth)

    def _at(self, picks: Picks) -> Run[Configuration]:
        run = Run(self.protocol, picks)
        return run.finish_honestly() if self._state(run).over else run

    def race(self, picks: Picks) -> Race:
        return self._state(self.at(picks))

    @staticmethod
    def _state(run: Run[Configuration]) -> Race:
        state = run.now.states[ATTACKER]
        assert isinstance(state, Race)
        return state

    def give_up_results(self, rows: int) -> tuple[Theft, ...]:
        """The result of always giving up when 1, 2, ... blocks behind. Gains are in block rewards."""
        share, waits = self.machine.share / 100, self.machine.confirmations
        return tuple(theft(share, waits, self.worth / REWARD, behind) for behind in range(1, rows + 1))

    def held_out(self, picks: Picks) -> int:
        """The deficit in blocks at which the attacker gave up, or would have; 0 if he was never behind."""
        races = (self.race(picks[:count]) for count in range(len(picks) + 1))
        deficits = [race.public - race.secret for race in races]
        won = self.race(picks).secret > self.race(picks).public
        return max(0, max(deficits) + 1 if won else deficits[-1])

    # The transition relation is that of the protocol, for the attacker alone.

    def initial(self) -> RaceState:
        return RaceState()

    def choice(self, configuration: RaceState) -> Choice | None:
        if configuration.home:
            return None
        pending = self.at(configuration.picks).pending
        if pending is not None:
            return pending
        return Choice(self.owner, Subject("spinner", text="the theft is over"), (Option(LEAVE),), 0)

    def batch(self, configuration: RaceState, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        pending = self.choice(configuration)
        return () if pending is None or (owners is not None and self.owner not in owners) else (pending,)

    def advance(self, configuration: RaceState, option: int) -> tuple[RaceState, tuple[Entry, ...]]:
        self.check_option(configuration, option)
        if self.at(configuration.picks).over:
            return replace(configuration, home=True), ()
        return replace(configuration, picks=(*configuration.picks, option)), ()

    # The goal and the oracle.

    def sentence(self) -> str:
        promise = find_property(self.protocol, self.stage.goal.name)
        return "you have the goods, and your money too" if self.stage.goal.verb == "break" else promise.kept

    def judge(self, now: RaceState, over: bool) -> Judgement:
        run = self.at(now.picks)
        if not run.over:
            return Judgement(None, "the race goes on")
        verdict = find_property(self.protocol, self.stage.goal.name).judge(self.protocol, run.now)
        reached = verdict.holds is not (self.stage.goal.verb == "break")
        why = "the payment stands" if verdict.holds else verdict.why
        return Judgement(reached if now.home else None, why)

    def hint(self, run: Run[RaceState], drafts: Mapping[int, str], tier: Tier) -> Hint:
        if tier == 1:
            waits = self.machine.confirmations
            return Hint(
                1, f"The goods are handed over after block {waits}. Then your chain must be the longer one."
            )
        if tier == 2:
            return Hint(2, "If you give up, you can never catch up.")
        pending = self.choice(run.now)
        for label, text in ((LEAVE, "Go home."), (PUBLISH, "Publish your chain.")):
            if pending is not None and pending.index(label) is not None:
                return Hint(3, text, place=0, label=label)
        return Hint(3, "Go on.", place=0, label=KEEP_MINING)

    def reference_answers(self, reference: Reference, done: int, run: Run[RaceState]) -> Mapping[int, str]:
        return {0: LEAVE} if self.at(run.now.picks).over else super().reference_answers(reference, done, run)

    def reference_lines(self, chosen: Sequence[tuple[str, str]]) -> list[str]:
        return super().reference_lines([(kind, label) for kind, label in chosen if label != LEAVE])
