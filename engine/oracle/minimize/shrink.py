"""Minimise a game by delta debugging, and mark the events that its outcome depends on.

A *deviation* is a player's departure from honest behaviour: a lie, a capture or a crash. In an asynchronous run
every scheduler pick is also a deviation, up to the point from which the schedule is the default one. Removing a
deviation means picking the honest option there. A removed delivery happens at its default time.

Deviations are removed in halves, quarters and so on down to single ones, starting from the end, until no single
one can be removed (ddmin: Zeller, Hildebrandt 2002, "Simplifying and Isolating Failure-Inducing Input"). The
result is 1-minimal: it needs each of its deviations, but a cheaper game may exist.
"""

from collections import Counter
from collections.abc import Callable, Collection, Hashable, Iterator, Sequence
from copy import copy
from dataclasses import dataclass
from typing import Any, Final

from engine.model.agents import Cast, Seeded, owner_matches
from engine.model.configuration import Choice, Configuration
from engine.model.events import Message
from engine.model.journal import Entry
from engine.model.machine import Timing
from engine.model.run import Run
from engine.model.scripted_agents import Script
from engine.model.transitions import Model
from engine.oracle.minimize.named_picks import (
    Deviation,
    DeviationRecorder,
    RecordedRun,
    TooManyPicks,
    message_key,
)
from engine.oracle.question import DEFAULT_LIMITS, SearchLimitExceeded, SearchLimits, Unanswerable
from engine.util.fast_dataclasses import replace

Outcome = Callable[[Configuration], bool]

EXTRA_PICKS: Final = 1_000
"""A candidate run may take four times the original's picks plus this many, since it might never end."""


@dataclass(frozen=True, slots=True)
class MinimizedRun:
    """A minimised game.

    Attributes:
        run: the minimised run, finished.
        deviations: the player's remaining deviations; removing any one changes the outcome.
        minimal: whether that is certain. If not, a limit was reached, and `run` is the shortest found so far.
        complete: whether every message was tested too. If not, `matters` and `marks` may miss some entries.
        marks: for each entry of the journal of `run`, whether it matters.
        matters: for each entry of the original journal, whether it is also in `run` and matters there.

    An entry matters if
    - one of `deviations` caused it, or it is the sending or the arrival of the message in question;
    - it is the sending or the arrival of a message that the outcome depends on;
    - another traitor or a coin caused it, and the honest pick or another result changes the outcome;
    - it belongs to a minimal set of decisions that shows the outcome.
    """

    run: Run[Configuration]
    deviations: tuple[Deviation, ...]
    minimal: bool
    complete: bool
    marks: tuple[bool, ...]
    matters: tuple[bool, ...]


def shortest(
    run: Run[Configuration],
    outcome: Outcome,
    owners: Collection[str],
    cast: Cast | None = None,
    limits: SearchLimits = DEFAULT_LIMITS,
) -> MinimizedRun:
    """Minimise a finished run.

    Args:
        outcome: the outcome to preserve, evaluated on final configurations.
        owners: whose deviations can be removed; a role ("traitor") covers everyone with that role.
        cast: the agents of the other owners. Coins and stateful agents repeat their original picks.
        limits: the limit on the total number of picks.

    Raises:
        Unanswerable: the run is not over, does not have the outcome, or is not the run of a protocol.
    """
    model = run.model
    if not isinstance(model, Model) or not run.over:
        raise Unanswerable("only a finished protocol run can be shortened")
    if not outcome(run.now):
        raise Unanswerable("this run does not end with the outcome")
    return _Minimizer(model, run, outcome, frozenset(owners), dict(cast or {}), limits).answer()


@dataclass
class _Minimizer:
    model: Model
    run: Run[Configuration]
    outcome: Outcome
    owners: frozenset[str]
    cast: Cast
    limits: SearchLimits
    picks: int = 0
    all_recorded: bool = False
    coins: tuple[Deviation, ...] = ()

    def __post_init__(self) -> None:
        self.memory = frozenset(
            owner
            for owner, agent in self.cast.items()
            if isinstance(agent, Seeded) or (isinstance(agent, Script) and agent.draws)
        )

    def answer(self) -> MinimizedRun:
        stage = self._stage(self.model)
        try:
            whole = self._all_deviations(stage)
        except SearchLimitExceeded, TooManyPicks:
            unmarked = (False,) * len(self.run.journal)
            return MinimizedRun(self.run, (), False, False, unmarked, unmarked)
        deviations_left, minimal = self._reduce(stage, whole)
        self.limits, spent = SearchLimits(), self.limits
        final = self._stage(self.model).replay(deviations_left)
        self.limits = spent
        marks = _marks(final)
        complete = minimal
        try:
            self._mark_others(final, marks)
            self._mark_messages(final, marks)
        except SearchLimitExceeded, TooManyPicks:
            complete = False
        self._mark_decisions(final.run, marks)
        deviations = tuple(deviation for deviation in deviations_left if not deviation.fixed)
        matters = _original_marks(self.model, self.run.journal, final.run.journal, marks)
        return MinimizedRun(final.run, deviations, minimal, complete, tuple(marks), matters)

    # Whose deviations can be removed.

    def _stage(self, model: Model) -> DeviationRecorder:
        most = 4 * len(self.run.picks) + EXTRA_PICKS
        return DeviationRecorder(model, self._is_own, self._fixed, self.cast, self._tick, most)

    def _is_own(self, choice: Choice) -> bool:
        return owner_matches(choice.owner, self.owners)

    def _fixed(self, choice: Choice) -> bool:
        if self._is_own(choice):
            return False
        role = choice.owner.role
        return self.all_recorded or role == "nature" or bool({choice.owner, role} & self.memory)

    def _tick(self) -> None:
        self.picks += 1
        if self.limits.should_stop(self.picks):
            raise SearchLimitExceeded

    # Removing deviations.

    def _all_deviations(self, stage: DeviationRecorder) -> tuple[Deviation, ...]:
        """All deviations in the original run, including the cast's if it would now choose differently."""
        deviations = stage.record(self.run.picks).deviations
        if stage.replay(deviations).run.picks != self.run.picks:
            self.all_recorded = True
            deviations = stage.record(self.run.picks).deviations
        self.coins = tuple(
            deviation for deviation in deviations if deviation.fixed and deviation.kind == "answer"
        )
        return deviations

    def _reduce(
        self, stage: DeviationRecorder, deviations_left: tuple[Deviation, ...]
    ) -> tuple[tuple[Deviation, ...], bool]:
        """A 1-minimal list of deviations, and whether minimality was confirmed within the limits."""
        try:
            while True:
                before = deviations_left
                for shorter in self._reductions(stage, before):
                    deviations_left = shorter
                if deviations_left == before:
                    return deviations_left, True
        except SearchLimitExceeded:
            return deviations_left, False

    def _reductions(
        self, stage: DeviationRecorder, deviations_left: tuple[Deviation, ...]
    ) -> Iterator[tuple[Deviation, ...]]:
        """Yield each reduction found in one pass: halves first, single deviations last, always from the end."""
        size = max(1, _removable(deviations_left) // 2)
        while size:
            end = _removable(deviations_left)
            while end > 0:
                begin = max(0, end - size)
                shorter = self._if_outcome_holds(stage, _without(deviations_left, begin, end))
                if shorter is not None and _removable(shorter) < _removable(deviations_left):
                    deviations_left = shorter
                    yield deviations_left
                    begin = min(begin, _removable(deviations_left))
                end = begin
            size //= 2

    def _if_outcome_holds(
        self, stage: DeviationRecorder, deviations: Sequence[Deviation]
    ) -> tuple[Deviation, ...] | None:
        """Replay these deviations. Return those that took effect, or None if the outcome changes."""
        try:
            played = stage.replay(deviations)
        except TooManyPicks:
            return None
        if not self.outcome(played.run.now):
            return None
        # A coin that was not tossed here may be tossed again once something else is removed.
        tossed = {deviation.about for deviation in played.deviations}
        return (*played.deviations, *(coin for coin in self.coins if coin.about not in tossed))

    # What else matters.

    def _mark_others(self, final: RecordedRun, marks: list[bool]) -> None:
        """Mark the other agents' actions that the outcome depends on."""
        stage = self._stage(self.model)
        for choice_id, choice in final.others.items():
            indices = [index for index, cause in final.causes.items() if cause == choice_id]
            if not indices:
                continue
            answers = range(len(choice.options)) if choice.owner == "nature" else (choice.honest,)
            for pick in answers:
                if not self._outcome_holds(stage, final.deviations, None, {choice_id: pick}):
                    _mark_with_messages(final.run.journal, marks, indices)
                    break

    def _mark_messages(self, final: RecordedRun, marks: list[bool]) -> None:
        """Mark the messages that must arrive, using a copy of the model with unlimited captures."""
        faults = replace(self.model.faults, captures=None)
        lossy = copy(self.model)
        lossy.faults = faults
        stage = self._stage(lossy.with_machine(lossy.machine))
        rounds = self.model.machine.timing is Timing.ROUNDS
        journal = final.run.journal
        asked: Counter[Hashable] = Counter()
        for index, entry in enumerate(journal):
            if entry.kind not in ("delivered", "captured"):
                continue
            which = message_key(self.model, _message(entry), entry.round if rounds else 0)
            asked[which] += 1
            # Identical messages in a round share one choice, so it does not matter which of them is captured.
            number = 1 if rounds else asked[which]
            if entry.kind == "captured" or marks[index]:
                continue
            if not self._outcome_holds(stage, final.deviations, (which, number), {}):
                _mark_with_messages(journal, marks, [index])

    def _outcome_holds(
        self,
        stage: DeviationRecorder,
        deviations: Sequence[Deviation],
        lost: Hashable,
        instead: dict[Hashable, int],
    ) -> bool:
        try:
            return self.outcome(stage.replay(deviations, lost, instead).run.now)
        except TooManyPicks:
            return False

    def _mark_decisions(self, run: Run[Configuration], marks: list[bool]) -> None:
        """Mark a minimal set of decisions that shows the outcome, dropping later processes first."""
        now = run.now
        for process in reversed(range(len(now.decisions))):
            decisions = tuple(None if p == process else made for p, made in enumerate(now.decisions))
            less = replace(now, decisions=decisions)
            if self.outcome(less):
                now = less
        for index, entry in enumerate(run.journal):
            if entry.kind == "decided" and now.decisions[entry.process] is not None:
                marks[index] = True


def _removable(deviations_left: Sequence[Deviation]) -> int:
    return sum(not deviation.fixed for deviation in deviations_left)


def _without(deviations_left: Sequence[Deviation], begin: int, end: int) -> tuple[Deviation, ...]:
    """Drop the removable deviations numbered `begin` to `end` - 1."""
    removable = [index for index, deviation in enumerate(deviations_left) if not deviation.fixed]
    removed = set(removable[begin:end])
    return tuple(deviation for index, deviation in enumerate(deviations_left) if index not in removed)


def _marks(final: RecordedRun) -> list[bool]:
    """Mark the entries that the remaining deviations caused."""
    journal = final.run.journal
    marks = [False] * len(journal)
    mine = {deviation.about for deviation in final.deviations if not deviation.fixed or _seat(deviation)}
    _mark_with_messages(journal, marks, [index for index, cause in final.causes.items() if cause in mine])
    arrivals = Counter(
        deviation.what for deviation in final.deviations if deviation.kind == "event" and not deviation.fixed
    )
    model = final.run.protocol
    for index, entry in enumerate(journal):
        if entry.kind == "delivered" and arrivals:
            which = message_key(model, _message(entry), 0)
            if arrivals[which]:
                arrivals[which] -= 1
                _mark_with_messages(journal, marks, [index])
    return marks


def _seat(deviation: Deviation) -> bool:
    key: Any = deviation.about
    return bool(key[0][0] == "seat")


def _mark_with_messages(journal: Sequence[Entry], marks: list[bool], indices: Sequence[int]) -> None:
    """Mark these entries and all others about the same messages."""
    serials = {journal[index].serial for index in indices} - {0}
    for index, entry in enumerate(journal):
        if index in indices or entry.serial in serials:
            marks[index] = True


def _message(entry: Entry) -> Message:
    return Message(entry.serial, entry.process, entry.peer, entry.payload, entry.round)


def _original_marks(
    model: Model, original: Sequence[Entry], journal: Sequence[Entry], marks: Sequence[bool]
) -> tuple[bool, ...]:
    """Map marks back to the original journal: an entry matters if it matters in the minimised run.

    In an asynchronous run, an entry's round may differ.
    """
    rounds = model.machine.timing is Timing.ROUNDS

    def same(entry: Entry) -> Entry:
        return replace(entry, serial=0, round=entry.round if rounds else 0)

    left = Counter(same(entry) for entry, mark in zip(journal, marks, strict=True) if mark)
    found = []
    for entry in original:
        key = same(entry)
        found.append(left[key] > 0)
        left[key] -= 1
    return tuple(found)
