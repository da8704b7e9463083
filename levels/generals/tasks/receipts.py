"""The task "receipts": prove the Two Generals theorem, by lengthening a chain of letters and taking it apart.

Needs `acknowledgements` with up to 5 letters. For `receipts`, the player adds receipts until there are 5
letters. For `contradiction`, they remove letter after letter from a plan that is said to be safe.
"""

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cache
from typing import Any, Final, Literal, Self

from engine.model.configuration import Choice, Option, Owner, Subject
from engine.model.journal import Entry
from engine.model.orders import ATTACK
from engine.model.run import Run
from engine.oracle.two_generals.world_chain import Link, chain, who_cannot_tell
from levels.format.build_model import build
from levels.format.io.problems import Problem
from levels.format.level import Stage
from levels.format.stage_fields import StageTables
from levels.format.task_tables import TaskTables
from levels.stage.task import AudienceResult, Judgement, OracleHint, Task, Tier

_PLAYER: Final = Owner("lawgiver")
_MAX_LETTERS: Final = 5


class _ReceiptsTables(TaskTables):
    """`[task]` with kind = "receipts"."""

    kind: Literal["receipts"]


@dataclass(frozen=True, slots=True)
class ChainState:
    """A position.

    Attributes:
        letters: how many letters the plan still has. It is -1 once the order to attack is removed too.
        removing: whether the last of them is being removed, so that the player must say who cannot tell.
        mistake: the option that was just refused, if any.
    """

    letters: int
    removing: bool = False
    mistake: int | None = None


class Receipts(Task[ChainState]):
    """Each question has one right answer, which comes from runs of the protocol. Letter 0 is the order."""

    kind = "receipts"
    tables = _ReceiptsTables
    roles = (_PLAYER,)
    results = ("receipts", "contradiction")
    act = "choose"
    votable = False

    def __init__(self, stage: Stage) -> None:
        self.stage = stage
        self.adding = stage.goal.name == "receipts"
        self.depth = stage.scenario.machine.rounds
        self.names = stage.scenario.machine.names
        self._chain = cache(self._worlds)
        self.unaware = cache(self._unaware)

    @classmethod
    def table_problems(cls, stage: StageTables) -> Iterator[Problem]:
        if stage.scenario.protocol != "acknowledgements" or stage.scenario.machine.rounds > _MAX_LETTERS:
            yield Problem(("task",), f"this task needs acknowledgements, with a depth of up to {_MAX_LETTERS}")

    @classmethod
    def from_stage(cls, stage: Stage, deal: Callable[[], Run[Any]]) -> Self:
        return cls(stage)

    def _worlds(self, depth: int) -> tuple[Link, ...]:
        return chain(build(self.stage.scenario.with_keys({"depth": depth}))).links

    def _without(self, letter: int, depth: int) -> Link:
        """The run in which a letter is captured. Past the end of the chain, all arrive."""
        return self._chain(depth)[depth + 1 - letter]

    def marching(self, now: ChainState, lost: int) -> tuple[bool, ...]:
        """Who marches if a letter is captured, and each general waits for every letter."""
        return tuple(does == ATTACK for does in self._without(lost, now.letters).does)

    def _unaware(self, now: ChainState, letter: int) -> tuple[int, ...]:
        """The generals who cannot tell that one of the remaining letters is removed."""
        before, after = (self._without(each, self.depth).run for each in (now.letters + 1, letter))
        return who_cannot_tell(before, after)

    def asks_who(self, now: ChainState) -> bool:
        """Whether the options are the generals, and not the letters."""
        return self.adding or now.removing

    def _right(self, now: ChainState) -> int:
        if self.adding:
            return self.marching(now, now.letters).index(False)
        if now.removing:
            return self.unaware(now, now.letters)[0]
        return next(letter for letter in range(now.letters + 1) if self.unaware(now, letter))

    def _done(self, now: ChainState) -> bool:
        return now.letters == _MAX_LETTERS if self.adding else now.letters < 0

    # The transition relation.

    def initial(self) -> ChainState:
        return ChainState(self.depth)

    def batch(self, configuration: ChainState, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        now = configuration
        if self._done(now) or (owners is not None and _PLAYER not in owners):
            return ()
        removals = ("call off the attack", *(f"capture letter {n}" for n in range(1, now.letters + 1)))
        labels = self.names if self.asks_who(now) else removals
        return (Choice(_PLAYER, Subject("spinner", text="your answer"), tuple(map(Option, labels)), 0),)

    def advance(self, configuration: ChainState, option: int) -> tuple[ChainState, tuple[Entry, ...]]:
        now = configuration
        self.check_option(now, option)
        if option != self._right(now):
            return replace(now, mistake=option), ()
        if self.adding:
            return ChainState(now.letters + 1), ()
        if now.removing:
            return ChainState(now.letters - 1), ()
        return ChainState(now.letters, removing=True), ()

    def reveals(self, configuration: ChainState) -> bool:
        """A wrong answer changes nothing, so there is nothing to undo."""
        return True

    # The goal and the oracle.

    def sentence(self) -> str:
        return f"the plan has {_MAX_LETTERS} letters" if self.adding else "one army marches alone"

    def judge(self, now: ChainState, over: bool) -> Judgement:
        if not self._done(now):
            return Judgement(None, "the plan has too few letters" if self.adding else "the plan still holds")
        if self.adding:
            return Judgement(True, self.attack(now))
        return Judgement(True, f"{self.names[1]} cannot tell that the attack is off, so he marches alone")

    def attack(self, now: ChainState) -> str:
        """What the city does to a chain in which each general waits for every letter."""
        alone = self.names[self.marching(now, now.letters).index(True)]
        return f"the city captures letter {now.letters}, and {alone} marches alone"

    def answer(self, now: ChainState) -> str:
        if now.mistake is None:
            return ""
        if self.adding:
            return f"{self.names[now.mistake]} wrote letter {now.letters}, so he cannot say that it arrived."
        if now.removing and now.letters:
            return f"{self.names[now.mistake]} can tell: letter {now.letters} was for him, and it never came."
        if now.removing:
            return f"{self.names[now.mistake]} can tell: he called it off himself."
        if now.mistake:
            return f"Both would notice: one misses letter {now.mistake}, and the other misses its receipt."
        return f"Both would notice: {self.names[0]} knows, and {self.names[1]} misses letter 1."

    def audience_result(self, now: ChainState) -> AudienceResult:
        if now.mistake is not None:
            return AudienceResult("were wrong", (self.answer(now),), False)
        why = self.attack(now) if self.adding else "nobody answers the last letter, so its writer cannot tell"
        return AudienceResult("were right", (why,), True)

    def ends_try(self, now: ChainState) -> bool:
        return now.mistake is not None

    def hint(self, run: Run[ChainState], drafts: Mapping[int, str], tier: Tier) -> OracleHint:
        if tier < 3:
            return OracleHint(tier, "A general knows only what he wants, and which letters have reached him.")
        label = self.batch(run.now)[0].labels[self._right(run.now)]
        return OracleHint(3, f"Your answer: {label}.", place=0, label=label)
