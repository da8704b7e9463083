"""Stable identifiers for picks, so that they can be replayed after another pick has been removed.

A pick is an index, which is meaningful only at its own choice. Removing a lie changes the later messages and
their order. So a `Deviation` identifies a pick by its subject and content instead, such as R2's relay of C's
order to R3 in round 2, or that the message "accept ATTACK at 1" from P1 is the next to reach A2. A deviation
that is not enabled when its turn comes is skipped.
"""

from collections import Counter
from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Final

from engine.model.actions import Capture, Crash, Delivery, Expiry, Recovery
from engine.model.agents import Cast, agent_for
from engine.model.configuration import Choice, Configuration
from engine.model.events import Message
from engine.model.machine import Timing
from engine.model.run import Run
from engine.model.transitions import MessageGroup, Model

FAULTS: Final = frozenset(
    ("seated", "altered", "captured", "late", "rewritten", "replayed", "crashed", "timeout", "restarted")
)
"""Kinds of journal entries that come from a dishonest pick, or from a pick of the scheduler."""


@dataclass(frozen=True, slots=True)
class Deviation:
    """A deviation from honest behaviour, identified independently of its position in the run.

    Attributes:
        about: the key of its choice, with the occurrence number of that choice.
        what: the name of the option or event. Each capture among several identical messages is a separate
            deviation.
        kind: event (a pick of the scheduler in an asynchronous run), utterance, amount (one of several
            identical messages) or answer.
        after: how many picks the scheduler had made before it.
        fixed: whether it belongs to an owner whose deviations are never removed.
    """

    about: Hashable
    what: Hashable
    kind: str = "answer"
    after: int = 0
    fixed: bool = False


@dataclass(slots=True)
class RecordedRun:
    """A run, its deviations from honest behaviour (`Deviation`), and the journal entries that they caused.

    Attributes:
        deviations: the deviations in order, without the honest picks at the end of a schedule.
        causes: journal index -> the choice that caused the entry.
        others: the dishonest choices of other agents, and the coin tosses.
    """

    run: Run[Configuration]
    deviations: tuple[Deviation, ...] = ()
    causes: dict[int, Hashable] = field(default_factory=dict)
    others: dict[Hashable, Choice] = field(default_factory=dict)


Decide = Callable[[Run[Configuration], Choice, Hashable], int]


class TooManyPicks(Exception):
    """Raised when a run takes more picks than allowed."""


def message_key(model: Model, message: Message, when: int) -> Hashable:
    """A key that identifies a message across runs: its endpoints, text, path and round."""
    machine, payload = model.machine, message.payload
    return ("fate", message.sender, message.receiver, machine.words(payload), machine.path(payload), when)


def about(model: Model, now: Configuration, choice: Choice) -> Hashable:
    """A key that identifies a choice across runs."""
    subject = choice.subject
    rounds = model.machine.timing is Timing.ROUNDS
    when = now.round if rounds else 0
    item = now.agenda[len(now.picked)]
    if isinstance(item, MessageGroup):
        return message_key(model, item.messages[0], when)
    if subject.kind == "word":
        honest = "" if rounds else choice.options[choice.honest].label
        return ("word", subject.process, subject.receiver, subject.path, when, honest)
    if subject.kind in ("coin", "decision"):
        return (subject.kind, subject.process, item[1].key if subject.kind == "coin" else None)
    return (subject.kind, subject.process, subject.receiver, when)


def event_key(model: Model, happening: Any) -> Hashable:
    """A key that identifies a scheduler event across runs."""
    match happening:
        case Delivery(messages):
            return message_key(model, messages[0], 0)
        case Expiry(process, key):
            return ("timeout", process, key)
        case Crash(process):
            return ("crash", process)
        case Recovery(process):
            return ("restart", process)
    raise AssertionError(happening)


@dataclass(eq=False)
class DeviationRecorder:
    """Records a run's deviations (`Deviation`) and replays them on a model.

    Args:
        mine: selects the choices whose deviations can be removed.
        fixed: selects the choices whose deviations are replayed unchanged. The cast makes all other choices.
        tick: called at every pick; it may raise an exception to stop.
        most: the maximum number of picks in a run.
    """

    model: Model
    mine: Callable[[Choice], bool]
    fixed: Callable[[Choice], bool]
    cast: Cast
    tick: Callable[[], None]
    most: int

    def record(self, picks: Sequence[int]) -> RecordedRun:
        """Play these picks and record the deviations."""
        left = iter(picks)
        return self._walk(lambda run, choice, about: next(left))

    def replay(
        self,
        deviations: Iterable[Deviation],
        lost: Hashable = None,
        instead: Mapping[Hashable, int] | None = None,
    ) -> RecordedRun:
        """Replay these deviations where possible, with every other pick honest. May raise `TooManyPicks`.

        Args:
            lost: an additional message to drop, given as its `message_key` and its occurrence number. The
                network must be able to capture it.
            instead: overrides for other owners' choices: key -> option.
        """
        return self._walk(_Replayer(self, tuple(deviations), lost, instead or {}).decide)

    def _walk(self, decide: Decide) -> RecordedRun:
        run: Run[Configuration] = Run(self.model)
        played = RecordedRun(run)
        occurrences: Counter[Hashable] = Counter()
        deviations: list[tuple[Deviation, bool]] = []
        unmatched: list[Hashable] = []
        coins: list[Hashable] = []
        while (choice := run.pending) is not None:
            self.tick()
            if len(run.choices) > self.most:
                raise TooManyPicks
            key = about(self.model, run.now, choice)
            occurrences[key] += 1
            choice_id = (key, occurrences[key])
            pick = decide(run, choice, choice_id)
            honest = pick == choice.honest
            found = self._deviations(run.now, choice, choice_id, pick)
            deviations += [(deviation, honest) for deviation in found]
            if not self.mine(choice) and (not honest or choice.owner == "nature"):
                played.others[choice_id] = choice
            if choice.subject.kind == "coin":
                coins.append(choice_id)
            elif choice.subject.kind == "delivery":
                # The entry of a message that arrives is found by its serial number.
                unmatched += [] if isinstance(choice.options[pick].action, Delivery) else [choice_id]
            elif not honest or choice.subject.kind == "seat":
                unmatched += [choice_id] * (pick if found and found[0].kind == "amount" else 1)
            before = len(run.journal)
            run.extend(pick)
            for index in range(before, len(run.journal)):
                kind = run.journal[index].kind
                if kind in FAULTS and unmatched:
                    played.causes[index] = unmatched.pop(0)
                elif kind == "answered" and coins:
                    played.causes[index] = coins.pop(0)
            if not run.now.picked:
                unmatched.clear()
        played.deviations = _without_tail(deviations)
        return played

    def _deviations(
        self, now: Configuration, choice: Choice, choice_id: Hashable, pick: int
    ) -> list[Deviation]:
        mine, fixed = self.mine(choice), self.fixed(choice)
        if not mine and not fixed:
            return []
        done = not mine
        kind = choice.subject.kind
        if kind == "delivery":
            return [
                Deviation(
                    choice_id, event_key(self.model, choice.options[pick].action), "event", now.steps, done
                )
            ]
        if kind == "seat":
            return [Deviation(choice_id, choice.options[pick].label, "answer", now.steps, fixed=True)]
        if pick == choice.honest and mine:
            return []
        if kind == "utterance":
            if pick == choice.honest:
                return []
            return [Deviation(choice_id, choice.options[pick].label, "utterance", now.steps, done)]
        if kind == "fate" and not self.model.faults.roads.can_tamper:
            return [Deviation(choice_id, number, "amount", now.steps, done) for number in range(pick)]
        return [Deviation(choice_id, choice.options[pick].label, "answer", now.steps, done)]


class _Replayer:
    """Chooses the options that reproduce the recorded deviations."""

    def __init__(
        self,
        stage: DeviationRecorder,
        deviations: tuple[Deviation, ...],
        lost: Hashable,
        instead: Mapping[Hashable, int],
    ) -> None:
        self._stage, self._lost, self._instead = stage, lost, instead
        self._answers = {
            deviation.about: deviation.what for deviation in deviations if deviation.kind == "answer"
        }
        self._amounts = Counter(deviation.about for deviation in deviations if deviation.kind == "amount")
        self._line = [deviation for deviation in deviations if deviation.kind in ("event", "utterance")]
        self._scheduled = any(deviation.kind == "event" for deviation in deviations)
        self._due: list[Deviation] = []
        self._next = 0

    def decide(self, run: Run[Configuration], choice: Choice, this: Hashable) -> int:
        stage = self._stage
        if this in self._instead:
            return self._instead[this]
        kind = choice.subject.kind
        if kind == "fate":
            return self._fate(run, choice, this)
        if not stage.mine(choice) and not stage.fixed(choice):
            return agent_for(stage.cast, choice.owner).pick(run, choice)
        if kind == "delivery":
            return self._event(run.now, choice)
        if kind == "utterance":
            return self._due_injection(run.now, choice)
        return self._answer(choice, this)

    def _answer(self, choice: Choice, this: Hashable) -> int:
        label = self._answers.get(this)
        index = None if label is None else choice.index(str(label))
        return choice.honest if index is None else index

    def _fate(self, run: Run[Configuration], choice: Choice, this: Hashable) -> int:
        stage = self._stage
        if not stage.mine(choice) and not stage.fixed(choice):
            pick = agent_for(stage.cast, choice.owner).pick(run, choice)
        elif stage.model.faults.roads.can_tamper:
            pick = self._answer(choice, this)
        else:
            pick = min(self._amounts[this], len(choice.options) - 1)
        if this != self._lost:
            return pick
        if stage.model.faults.roads.can_tamper:
            return choice.find(Capture()) or pick
        return min(pick + 1, len(choice.options) - 1)

    def _event(self, now: Configuration, choice: Choice) -> int:
        names = [event_key(self._stage.model, happening) for happening in now.agenda[0]]
        while self._next < len(self._line):
            deviation = self._line[self._next]
            self._next += 1
            if deviation.kind == "utterance":
                self._due.append(deviation)
            elif deviation.what in names:
                return names.index(deviation.what)
        return choice.honest

    def _due_injection(self, now: Configuration, choice: Choice) -> int:
        """The injection due before the next event, or, if another agent schedules, by the current step."""
        while self._next < len(self._line):
            deviation = self._line[self._next]
            if deviation.kind == "event" or (not self._scheduled and deviation.after > now.steps):
                break
            self._due.append(deviation)
            self._next += 1
        for deviation in self._due:
            key: Any = deviation.about
            if key[0][1] == choice.subject.process:
                index = choice.index(str(deviation.what))
                if index is not None:
                    self._due.remove(deviation)
                    return index
        return choice.honest


def _without_tail(deviations: Sequence[tuple[Deviation, bool]]) -> tuple[Deviation, ...]:
    """Drop the honest picks at the end of the schedule, which happen anyway."""
    kept: list[Deviation] = []
    tail = True
    for deviation, honest in reversed(deviations):
        if tail and deviation.kind == "event" and honest:
            continue
        if deviation.kind in ("event", "utterance"):
            tail = False
        kept.append(deviation)
    return tuple(reversed(kept))
