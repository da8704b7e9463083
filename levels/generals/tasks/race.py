"""The task "race": mine a secret chain, choosing after each block whether to continue or give up.

The protocol is `longest-chain`, and the scenario fixes who finds each block. With `later`, there is one race
a night, and the nights together must make a profit, so the player has to know when to give up.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Any, Final, Literal, Self

from pydantic import Field

from engine.model.configuration import Choice, Configuration, Option, Owner, Subject
from engine.model.journal import Entry
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.timing.synchronous import Rounds
from engine.model.transitions import Model
from engine.protocols.asynchronous.longest_chain import (
    ATTACKER,
    GIVE_UP,
    KEEP_MINING,
    MERCHANT,
    PUBLISH,
    REPLACED,
    LongestChain,
    Race,
    Theft,
    theft,
)
from levels.format.build_model import build
from levels.format.io.problems import Problem
from levels.format.level import Stage
from levels.format.stage_fields import StageTables
from levels.format.stage_tables import Reference
from levels.format.task_tables import TaskTables
from levels.stage.task import Judgement, OracleHint, Task, Tier

Picks = tuple[int, ...]

LEAVE: Final = "go home"
"""The only option of the last choice, which lets the player see the result before the night ends."""
REWARD: Final = 10
"""The reward for a block on the winning chain, in gold."""


@dataclass(frozen=True, slots=True)
class RaceState:
    """A position.

    Attributes:
        picks: the attacker's choices so far tonight.
        home: whether the player has ended the stage.
        gains: the gold won or lost on each earlier night.
    """

    picks: Picks = ()
    home: bool = False
    gains: tuple[int, ...] = ()


class RaceTask(TaskTables):
    """`[task]` with kind = "race"."""

    kind: Literal["race"]
    worth: int = Field(
        ge=1, le=10_000, description="What the stolen goods are worth, in gold. A block earns 10."
    )
    later: tuple[tuple[int, ...], ...] = Field(
        (),
        max_length=4,
        description="The `finders` of each later night. All nights together must then make a profit.",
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

    def __init__(self, stage: Stage, worth: int, later: Sequence[Sequence[int]] = ()) -> None:
        self.stage, self.worth = stage, worth
        self.protocol = build(stage.scenario, stage.player, stage.cast)
        machine = self.protocol.machine
        assert isinstance(machine, LongestChain)
        self.machine = machine
        self.nights = [self.protocol, *map(self._with_finders, later)]
        self.owner = Owner.of("traitor", ATTACKER)
        self._run: Callable[[int, Picks], Run[Configuration]] = lru_cache(maxsize=1024)(self._play)

    def _with_finders(self, finders: Sequence[int]) -> Model:
        machine = LongestChain(self.machine.share, self.machine.confirmations, self.machine.blocks, finders)
        return Rounds(machine, self.protocol.inputs, self.protocol.faults)

    @classmethod
    def table_problems(cls, stage: StageTables) -> Iterator[Problem]:
        machine = stage.scenario.machine
        assert isinstance(stage.task, RaceTask)
        if not isinstance(machine, LongestChain):
            yield Problem(("scenario", "protocol"), "this task needs the protocol longest-chain")
        elif len(machine.finders) != machine.blocks:
            yield Problem(("scenario", "finders"), "“finders” needs one entry for each block")
        elif any(len(night) != machine.blocks or not {*night} <= {0, 1} for night in stage.task.later):
            yield Problem(("task", "later"), "each night in “later” needs a 0 or a 1 for each block")
        if stage.task.later and stage.goal.verb != "break":
            yield Problem(("task", "later"), "“later” needs the goal of breaking finality")

    @classmethod
    def from_stage(cls, stage: Stage, deal: Callable[[], Run[Any]]) -> Self:
        assert isinstance(stage.task, RaceTask)
        return cls(stage, stage.task.worth, stage.task.later)

    def _play(self, night: int, picks: Picks) -> Run[Configuration]:
        run = Run(self.nights[night], picks)
        return run.finish_honestly() if self._state(run).over else run

    def at(self, now: RaceState) -> Run[Configuration]:
        """Tonight's run. Once the race is over, it is played to the end."""
        return self._run(len(now.gains), now.picks)

    def race(self, now: RaceState) -> Race:
        return self._state(self.at(now))

    def is_last_night(self, now: RaceState) -> bool:
        return len(now.gains) + 1 == len(self.nights)

    def is_stolen(self, now: RaceState) -> bool:
        return bool(self.at(now).now.decisions[MERCHANT] == REPLACED)

    def gains(self, now: RaceState) -> tuple[int, ...]:
        """What each finished race has earned beyond honest mining, which is paid for every block."""
        if not self.at(now).over:
            return now.gains
        return *now.gains, self.worth if self.is_stolen(now) else -REWARD * self.race(now).secret

    def chance(self, now: RaceState) -> float:
        """The probability of winning tonight by never giving up, for one who does not know the next blocks."""
        share, total = self.machine.share / 100, 0.0
        races = {self.race(now): 1.0}
        while races:
            later: defaultdict[Race, float] = defaultdict(float)
            for race, chance in races.items():
                if self.machine.longer(race):
                    total += chance
                elif race.found < self.machine.blocks:
                    later[Race(race.public, race.secret + 1, race.found + 1)] += chance * share
                    later[Race(race.public + 1, race.secret, race.found + 1)] += chance * (1 - share)
            races = later
        return total

    @staticmethod
    def _state(run: Run[Configuration]) -> Race:
        state = run.now.states[ATTACKER]
        assert isinstance(state, Race)
        return state

    def give_up_results(self, rows: int) -> tuple[Theft, ...]:
        """The result of always giving up when 1, 2, ... blocks behind. Gains are in block rewards."""
        share, waits = self.machine.share / 100, self.machine.confirmations
        return tuple(theft(share, waits, self.worth / REWARD, behind) for behind in range(1, rows + 1))

    def held_out(self, now: RaceState) -> int:
        """The deficit in blocks at which the attacker gave up, or would have; 0 if he was never behind."""
        races = (self.race(replace(now, picks=now.picks[:count])) for count in range(len(now.picks) + 1))
        deficits = [race.public - race.secret for race in races]
        won = self.race(now).secret > self.race(now).public
        return max(0, max(deficits) + 1 if won else deficits[-1])

    # The transition relation is that of the protocol, for the attacker alone.

    def initial(self) -> RaceState:
        return RaceState()

    def choice(self, configuration: RaceState) -> Choice | None:
        if configuration.home:
            return None
        pending = self.at(configuration).pending
        if pending is not None:
            return pending
        return Choice(self.owner, Subject("spinner", text="the theft is over"), (Option(LEAVE),), 0)

    def batch(self, configuration: RaceState, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        pending = self.choice(configuration)
        return () if pending is None or (owners is not None and self.owner not in owners) else (pending,)

    def advance(self, configuration: RaceState, option: int) -> tuple[RaceState, tuple[Entry, ...]]:
        self.check_option(configuration, option)
        if not self.at(configuration).over:
            return replace(configuration, picks=(*configuration.picks, option)), ()
        if self.is_last_night(configuration):
            return replace(configuration, home=True), ()
        return RaceState(gains=self.gains(configuration)), ()

    # The goal and the oracle.

    def sentence(self) -> str:
        if self.nights[1:]:
            return "your thefts earn more than they cost"
        promise = find_property(self.protocol, self.stage.goal.name)
        return "you have the goods, and your money too" if self.stage.goal.verb == "break" else promise.kept

    def judge(self, now: RaceState, over: bool) -> Judgement:
        run = self.at(now)
        if not (run.over and self.is_last_night(now)):
            return Judgement(None, "the race goes on")
        if self.nights[1:]:
            profit = sum(self.gains(now))
            why = f"you made {abs(profit)} gold {'more' if profit > 0 else 'less'} than an honest miner"
            return Judgement(profit > 0 if now.home else None, why if profit else "you only broke even")
        verdict = find_property(self.protocol, self.stage.goal.name).judge(self.protocol, run.now)
        reached = verdict.holds is not (self.stage.goal.verb == "break")
        why = "the payment stands" if verdict.holds else verdict.why
        return Judgement(reached if now.home else None, why)

    def hint(self, run: Run[RaceState], drafts: Mapping[int, str], tier: Tier) -> OracleHint:
        if tier == 1:
            waits = self.machine.confirmations
            return OracleHint(
                1, f"The goods are handed over after block {waits}. Then your chain must be the longer one."
            )
        if tier == 2:
            cost = " But every block of a losing chain costs you." if self.nights[1:] else ""
            return OracleHint(2, f"If you give up, you can never catch up.{cost}")
        pending = self.choice(run.now)
        for label, text in ((LEAVE, "Go home."), (PUBLISH, "Publish your chain.")):
            if pending is not None and pending.index(label) is not None:
                return OracleHint(3, text, place=0, label=label)
        if self.nights[1:] and not self._will_win(run.now):
            return OracleHint(3, "Give up.", place=0, label=GIVE_UP)
        return OracleHint(3, "Go on.", place=0, label=KEEP_MINING)

    def _will_win(self, now: RaceState) -> bool:
        """Whether tonight's remaining blocks win the race. The first option is to publish, or else to go on."""
        while not self.at(now).over:
            now = replace(now, picks=(*now.picks, 0))
        return self.is_stolen(now)

    def reference_answers(self, reference: Reference, done: int, run: Run[RaceState]) -> Mapping[int, str]:
        """A reference leaves out the last choice of each night."""
        if self.at(run.now).over:
            return {0: LEAVE}
        return super().reference_answers(reference, done - len(run.now.gains), run)

    def reference_lines(self, chosen: Sequence[tuple[str, str]]) -> list[str]:
        return super().reference_lines([(kind, label) for kind, label in chosen if label != LEAVE])
