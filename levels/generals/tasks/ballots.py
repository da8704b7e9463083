"""The task "ballots": choose which notes are late, and see after each phase which decisions are still possible.

Needs `ben-or` with three generals, and the coin `zero` or `parity`. For `cycle`, both decisions must stay
possible until a ballot begins like an earlier one. For `attack` or `retreat`, only that one may be left.
"""

from collections.abc import Callable, Collection, Hashable, Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from itertools import product
from typing import Any, Final, Literal, Self

from engine.model.actions import Delivery
from engine.model.configuration import Choice, Configuration, Option, Owner, Subject
from engine.model.events import Message
from engine.model.journal import Entry
from engine.model.orders import ATTACK, ORDERS, RETREAT
from engine.model.run import Run
from engine.oracle.possible_decisions import valences
from engine.protocols.asynchronous.ben_or import UNSURE, BenOr
from levels.format.build_model import build
from levels.format.io.problems import Problem
from levels.format.level import Stage
from levels.format.stage_fields import StageTables
from levels.format.task_tables import TaskTables
from levels.stage.task import Change, Judgement, OracleHint, Task, Tier, move_hint

_PLAYER: Final = Owner("scheduler")
_NAMES: Final = ("Anna", "Bruno", "Carla")
_GENERALS: Final = range(len(_NAMES))
_SCHEDULES: Final = tuple(product((0, 1), repeat=len(_GENERALS)))
_HORIZON: Final = 4
"""How many phases a hint looks ahead. Two ballots are always enough to repeat one."""

Picks = tuple[int, ...]
"""For each phase so far and each general, which of the two notes to him is late: 0 or 1, by sender."""


class _BallotsTables(TaskTables):
    """`[task]` with kind = "ballots"."""

    kind: Literal["ballots"]


@dataclass(frozen=True)
class Phase:
    """The moment at which all have sent a note, and every earlier note has been delivered.

    Attributes:
        second: whether these are the second notes of the ballot.
        notes: what each general has sent.
        default: what a general plans after counting no sure note in this ballot.
    """

    configuration: Configuration
    ballot: int
    second: bool
    notes: tuple[str, ...]
    default: str

    def senders(self, general: int) -> list[int]:
        return [other for other in _GENERALS if other != general]


class Ballots(Task[Picks]):
    """Schedule a real run of Ben-Or's protocol, one phase at a time."""

    kind = "ballots"
    tables = _BallotsTables
    roles = (_PLAYER,)
    results = ("cycle", *ORDERS)
    act = "deliver"
    step = "the notes"
    votable = False

    def __init__(self, stage: Stage) -> None:
        self.wanted = stage.goal.name
        self._model = build(stage.scenario)
        self._alternates = stage.scenario.value("coin") == "parity"
        self.names = _NAMES
        self.phase = cache(self._phase)
        self.possible = cache(self._possible)

    @classmethod
    def table_problems(cls, stage: StageTables) -> Iterator[Problem]:
        machine = stage.scenario.machine
        if not isinstance(machine, BenOr) or (machine.processes, machine.faults) != (len(_GENERALS), 1):
            yield Problem(("task",), "this task needs ben-or, with three generals and one fault")
        elif machine.coin not in ("zero", "parity"):
            yield Problem(("task",), "this task needs the coin “zero” or “parity”")
        elif set(stage.scenario.given) - {"generals", "faults", "coin", "inputs"}:
            yield Problem(("task",), "this task takes only “generals”, “faults”, “coin” and “inputs”")

    @classmethod
    def from_stage(cls, stage: Stage, deal: Callable[[], Run[Any]]) -> Self:
        return cls(stage)

    def _phase(self, picks: Picks) -> Phase:
        """The phase that follows some whole phases."""
        if picks:
            before, late = self.phase(picks[: -len(_GENERALS)]), picks[-len(_GENERALS) :]
            now = before.configuration

            def is_late(note: Message) -> bool:
                return note.sender == before.senders(note.receiver)[late[note.receiver]]

            for note in sorted(now.wire, key=is_late):
                pending = self._model.choice(now)
                assert pending is not None
                actions = [option.action for option in pending.options]
                now = self._model.apply(now, actions.index(Delivery((note,))))
        else:
            now = self._model.initial()
        votes = {note.sender: note.payload for note in now.wire}
        ballot = votes[0].round
        default = ATTACK if self._alternates and ballot % 2 else RETREAT
        return Phase(now, ballot, votes[0].phase == 2, tuple(votes[p].value for p in _GENERALS), default)

    def _possible(self, picks: Picks) -> frozenset[str]:
        """The decisions that some schedule can still reach, whether or not it keeps the generals in step."""
        found = valences(self._model, self.phase(picks).configuration).now
        assert found is not None
        return found

    def ballots(self, picks: Picks) -> list[Phase]:
        """The beginning of each ballot so far."""
        return [self.phase(picks[:end]) for end in range(0, len(picks) + 1, 2 * len(_GENERALS))]

    def repeats(self, picks: Picks) -> Phase | None:
        """The earlier ballot that began exactly as the newest one does, if any."""
        *earlier, last = self.ballots(picks)
        return next(
            (each for each in earlier if (each.notes, each.default) == (last.notes, last.default)), None
        )

    def drafted(self, now: Picks, drafts: Mapping[int, str]) -> Picks:
        """The picks of this phase, as the drafts set them."""
        return tuple(
            choice.options.index(choice.option(drafts.get(p))) for p, choice in enumerate(self.batch(now))
        )

    # The transition relation.

    def initial(self) -> Picks:
        return ()

    def batch(self, configuration: Picks, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        if self.judge(configuration, False).reached is not None or (
            owners is not None and _PLAYER not in owners
        ):
            return ()
        chosen = len(configuration) % len(_GENERALS)
        phase = self.phase(configuration[: len(configuration) - chosen])
        return tuple(self._choice(phase, general) for general in _GENERALS[chosen:])

    def _choice(self, phase: Phase, general: int) -> Choice:
        """Unless the player steps in, the note that brings a decision closer arrives first."""
        senders = phase.senders(general)
        if phase.second:
            helps = [phase.notes[sender] != UNSURE for sender in senders]
        else:
            helps = [phase.notes[sender] == phase.notes[general] for sender in senders]
        subject = Subject("spinner", path=(general,), text=f"the late note to {self.names[general]}")
        options = tuple(Option(f"from {self.names[sender]}") for sender in senders)
        return Choice(_PLAYER, subject, options, 0 if helps == [False, True] else 1)

    def advance(self, configuration: Picks, option: int) -> tuple[Picks, tuple[Entry, ...]]:
        self.check_option(configuration, option)
        return (*configuration, option), ()

    def search_key(self, configuration: Picks) -> Hashable:
        """Schedules that have led through the same notes are equivalent."""
        ends = range(0, len(configuration) + 1, len(_GENERALS))
        return tuple(self.phase(configuration[:end]).notes for end in ends), configuration[ends[-1] :]

    # The goal and the oracle.

    def sentence(self) -> str:
        if self.wanted == "cycle":
            return "a ballot begins like an earlier one, and both decisions are still possible"
        return f"only {self.wanted.upper()} is still possible"

    def judge(self, now: Picks, over: bool) -> Judgement:
        if len(now) % len(_GENERALS):
            return Judgement(None, "the notes are on their way")
        possible = self.possible(now)
        if len(possible) == 1:
            (order,) = possible
            why = f"nobody has decided yet, but only {order.upper()} is still possible"
            return Judgement(order == self.wanted, why)
        if earlier := self.repeats(now):
            why = f"ballot {self.phase(now).ballot} begins exactly like ballot {earlier.ballot}"
            return Judgement(self.wanted == "cycle", f"{why}, so you can repeat this for ever")
        return Judgement(None, "both decisions are still possible")

    def _can_win(self, now: Picks, phases: int) -> bool:
        """Whether the goal can be reached within some phases."""
        reached = self.judge(now, False).reached
        if reached is not None or not phases:
            return bool(reached)
        return any(self._can_win(now + picks, phases - 1) for picks in _SCHEDULES)

    def hint(self, run: Run[Picks], drafts: Mapping[int, str], tier: Tier) -> OracleHint:
        if tier == 1:
            return OracleHint(1, "Count how many generals will be sure.")
        if tier == 2:
            return OracleHint(2, "Count how many generals will have each plan in the next ballot.")
        now, drafted = run.now, self.drafted(run.now, drafts)
        for phases in range(_HORIZON):
            ways = [
                [p for p in _GENERALS if picks[p] != drafted[p]]
                for picks in _SCHEDULES
                if self._can_win(now + picks, phases)
            ]
            if ways:
                changes = []
                for p in min(ways, key=len):
                    label = self.batch(now)[p].labels[1 - drafted[p]]
                    changes.append(Change(p, label, f"The late note to {self.names[p]}: {label}."))
                return move_hint(changes, "These notes are right, so send them.")
        return OracleHint(3, "The goal cannot be reached from here.")
