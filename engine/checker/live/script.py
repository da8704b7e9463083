"""Plays a run in the live cluster without a player: a counterexample from a script of cues, or a seeded storm.

A cue names its message by the cue that sent it, so a script also fits an edited protocol.
"""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from random import Random
from typing import Final, Literal, NamedTuple

from engine.checker.live.cards import BELL, ROUND
from engine.checker.live.clock import ProtocolClock, request_event
from engine.checker.live.machine import NewRequest, Timer
from engine.checker.world.acts import DEATH, PARTITION
from engine.language.setup import CLIENT_EVENTS, DAWN, DONE, RESTART, START, TIMER, Payload, Setup
from engine.model.cluster.clock import poke
from engine.model.cluster.moment import ImpossiblePoke, Moment, Poke, PokeKind, Span
from engine.model.configuration import Configuration, Phase
from engine.model.events import Event, Message, Receive, Restart, Start, Timeout
from engine.model.journal import Entry
from engine.model.timing.asynchronous import Asynchronous
from engine.util.fast_dataclasses import replace

STEP: Final = 40
"""The milliseconds between two cues."""
MAX_UNSCRIPTED: Final = 200
"""The most messages that are delivered between two cues although no cue names them."""
_EVENTS: Final[dict[str, Event]] = {START: Start(None), RESTART: Restart(), DAWN: Timeout(BELL)}


class Cue(NamedTuple):
    """One step of an attack.

    Attributes:
        number: that of the step in the chart; 0 if it is not shown there.
        event: the kind of a message, any other event of a handler, `DEATH`, `PARTITION` or `BELL`.
        payload: what arrives: a message, a request, or the name of a timer.
        source: the index of the cue that sent the message; None for a lie.
        nth: which of that cue's messages of this kind, from `sender` to `process`, it is.
        lines: how many lines of the handler run, if not all. It then `crashes`, or the run ends.
        cut_off: after a `PARTITION`, those beyond it.
    """

    number: int
    process: int
    event: str
    payload: Payload | None = None
    sender: int = -1
    source: int | None = None
    nth: int = 0
    lines: int | None = None
    crashes: bool = False
    cut_off: tuple[int, ...] = ()


def time_of(index: int) -> int:
    """When the cue with this index is played."""
    return (index + 1) * STEP


class Performance:
    """Plays the cues of an attack against a protocol, and produces the moments to show.

    `is_edited` says that the cues come from other code, which may have sent fewer messages. Both versions send
    the same messages in the first `unchanged` cues, so what the attack delayed still waits.
    """

    def __init__(
        self, clock: ProtocolClock, cues: Sequence[Cue], is_edited: bool = False, unchanged: int = 0
    ) -> None:
        assert isinstance(clock.model, Asynchronous)
        self._clock, self._model, self.cues, self._is_edited = clock, clock.model, cues, is_edited
        self._setup = clock.protocol.setup
        self._delayed_until = time_of(unchanged) if unchanged and self._setup.faults.reliable else 0
        self._messages: dict[int, Message] = {}
        """The index of a cue -> the message that it delivers."""
        self.skipped: list[Cue] = []
        """The cues that could not be played."""

    def moments(self) -> Iterator[Moment]:
        """The moment before anybody starts, and one after each cue, up to the first broken goal."""
        machine, self._messages, self.skipped = self._model.machine, {}, []
        states = tuple(map(machine.begin, range(machine.processes)))
        noted = machine.updated_history((), states, states)
        asleep = replace(self._model.initial(), states=states, wire=(), timers=(), noted=noted)
        moment = self._clock.start(self._model.rescheduled(asleep))
        yield moment
        for index, cue in enumerate(self.cues):
            moment = self._without_unscripted(replace(moment, time=time_of(index)), index)
            known = moment.now.sent
            if not moment.violations:
                after = self._play(moment, index, cue)
                if after is None:
                    self.skipped.append(cue)
                moment = self._with_times(after or moment, index, known)
            yield moment
            if moment.violations:
                return

    def _play(self, moment: Moment, index: int, cue: Cue) -> Moment | None:
        """Plays a cue, and returns the next moment; None if its message, timer or request is unavailable."""
        if cue.event == PARTITION:
            return poke(
                self._clock, moment, Poke("split", groups=(cue.cut_off,)) if cue.cut_off else Poke("heal")
            )
        if cue.event == BELL:
            for process in self._model.loyal(moment.now):
                moment = self._react(moment, process, Timeout(BELL))
            return moment
        if cue.event != DEATH:
            event = self._event(moment, index, cue)
            if event is None:
                return None
            moment = self._react(moment, cue.process, event, cue.lines)
        if cue.event == DEATH or cue.crashes:
            # Messages stay on their way, because the process may restart before they arrive.
            now = moment.now
            timers = tuple(each for each in now.timers if each[0] != cue.process)
            now = replace(now, crashed=tuple(sorted({*now.crashed, cue.process})), timers=timers)
            moment = self._moved(moment, now, Entry("crashed", now.steps, cue.process))
        return moment

    def _event(self, moment: Moment, index: int, cue: Cue) -> Event | None:
        if cue.event in _EVENTS:
            return _EVENTS[cue.event]
        if cue.event in CLIENT_EVENTS and cue.payload and self._setup.service:
            is_early = cue.event == DONE and cue.payload not in moment.now.noted[0].holding
            is_busy = cue.event != DONE and cue.process in moment.now.noted[0].busy
            is_new = cue.payload.values[0] not in moment.now.noted[0].requests
            return None if is_early or (is_busy and is_new) else request_event(cue.process, cue.payload)
        if cue.event == TIMER:
            running = [key for p, key in moment.now.timers if p == cue.process and isinstance(key, Timer)]
            named = [each for each in running if cue.payload and each.name == cue.payload.values[0]]
            return Timeout((named or running)[0]) if named or len(running) == 1 else None
        message = self._messages.get(index)
        return Receive(message) if message and message.serial not in moment.lost else None

    def _react(self, moment: Moment, process: int, event: Event, lines: int | None = None) -> Moment:
        states = list(moment.now.states)
        states[process] = states[process]._replace(stop_after=lines)
        after, entries = self._model.forced(replace(moment.now, states=tuple(states)), process, event)
        return self._clock.moved(moment, after, entries)

    def _moved(self, moment: Moment, now: Configuration, *entries: Entry) -> Moment:
        return self._clock.moved(moment, self._model.rescheduled(now), entries)

    def _unscripted(self, moment: Moment) -> list[Message]:
        wanted = {each.serial for at, each in self._messages.items() if time_of(at) >= moment.time}
        return [each for each in moment.now.wire if each.serial not in wanted]

    def _due_before(self, moment: Moment, index: int) -> list[Message]:
        """The messages that no cue names, and that must leave the network before the cue at `index`.

        In an edited protocol's fault-free run, none overtakes that cue's own message.
        """
        messages, faults = self._unscripted(moment), self._setup.faults
        if not self._is_edited or faults.asynchronous or faults.reliable or self._setup.rounds:
            return messages
        if own := self._messages.get(index):
            return [each for each in messages if each.serial < own.serial]
        return [] if self.cues[index].event == START else messages

    def _without_unscripted(self, moment: Moment, index: int) -> Moment:
        """Clears the network of the messages that no cue names, before the cue at `index`.

        In the original attack, they were lost or changed nothing. Those of an edited protocol are delivered,
        unless the fault model loses them.
        """
        if moment.time <= self._delayed_until:
            return moment
        for _ in range(MAX_UNSCRIPTED if self._is_edited else 0):
            reachable = (m for m in self._due_before(moment, index) if m.serial not in moment.lost)
            message = next((each for each in reachable if each.receiver not in moment.now.crashed), None)
            if message is None or moment.violations:
                break
            moment = self._react(moment, message.receiver, Receive(message))
        gone = {each.serial for each in self._due_before(moment, index)}
        wire = tuple(each for each in moment.now.wire if each.serial not in gone)
        return self._moved(moment, replace(moment.now, wire=wire))

    def _with_times(self, moment: Moment, index: int, known: int) -> Moment:
        """Gives the timers, and the messages after the serial number `known`, the times of their cues."""
        now, time = moment.now, moment.time
        new, wire, sent = [each for each in now.wire if each.serial > known], list(now.wire), now.sent
        ends = {each.serial: max(time, self._delayed_until) + STEP for each in new}
        for at, cue in enumerate(self.cues[index + 1 :], index + 1):
            message = self._message_for(cue, new) if cue.source == index else None
            if cue.source is None and cue.sender >= 0 and at == index + 1:
                message = self._lie(cue)
            if message is None:
                continue
            if not message.serial or any(
                each is message for each in self._messages.values()
            ):  # A lie or a copy.
                sent += 1
                message = replace(message, serial=sent)
                wire.append(message)
            self._messages[at], ends[message.serial] = message, time_of(at)
        moment = self._moved(moment, replace(now, wire=tuple(wire), sent=sent))
        flights = {**moment.flights, **{serial: Span(time, end) for serial, end in ends.items()}}
        timers = {key: span._replace(end=self._timeout(key[0], index)) for key, span in moment.timers.items()}
        lost = {each.serial for each in self._unscripted(moment)} if self._setup.faults.asynchronous else set()
        return replace(moment, flights=flights, timers=timers, lost=moment.lost | lost)

    def _message_for(self, cue: Cue, messages: Sequence[Message]) -> Message | None:
        """Finds the message that a cue delivers. If an edit has renamed its kind, any kind will do."""
        fitting = [each for each in messages if (each.sender, each.receiver) == (cue.sender, cue.process)]
        if cue.event in self._setup.messages:
            fitting = [each for each in fitting if each.payload.kind == cue.event]
        return fitting[cue.nth] if cue.nth < len(fitting) else None

    def _lie(self, cue: Cue) -> Message | None:
        assert cue.payload is not None
        fields = self._setup.messages.get(cue.event)
        if fields is None or len(fields) != len(cue.payload.values):
            return None
        return Message(0, cue.sender, cue.process, cue.payload, 0)

    def _timeout(self, process: int, index: int) -> int:
        """When a process's next timer runs out, or else a time after the end."""
        for at, cue in enumerate(self.cues[index + 1 :], index + 1):
            if cue.event == BELL or (cue.process == process and cue.event in (TIMER, DAWN)):
                return time_of(at)
        return 2 * time_of(len(self.cues))


# Plays one seeded run with faults from a fault model, to show a protocol at work. It is no test of it.

Fault = PokeKind | Literal["lie"]
Plan = tuple[tuple[int, Fault], ...]

_SERVICE: Final[Plan] = (
    (300, "request"), (520, "split"), (540, "request"), (1_100, "heal"), (1_200, "request"), (1_400, "crash"),
    (1_420, "request"), (1_900, "restart"),
)  # fmt: skip
_TASK: Final[Plan] = ((0, "split"), (200, "heal"), (330, "crash"), (450, "restart"))
"""The faults and requests of a storm, with their times. Those that the fault model lacks are skipped."""
_LOSS: Final = 0.15
MAX_CALM: Final = 3_000
"""How many milliseconds a protocol gets to finish its work, once the faults have ended."""
MAX_MOMENTS: Final = 1_000


def storm(clock: ProtocolClock) -> list[Moment]:
    """Plays a run with scheduled faults, and returns its moments until the work is done or a goal is broken."""
    setup, dice = clock.protocol.setup, Random(clock.seed)
    moments = [clock.start()]
    for time, kind in _plan(setup):
        moments += _until(clock, moments[-1], time, dice if setup.faults.asynchronous else None)
        if moments[-1].violations or len(moments) > MAX_MOMENTS:
            return moments
        with suppress(ImpossiblePoke):
            moments.append(_fault(clock, replace(moments[-1], time=time), kind, dice))
    return [*moments, *calm(clock, moments[-1])]


def calm(clock: ProtocolClock, moment: Moment) -> Iterator[Moment]:
    """The moments that follow without faults, until the work is done or `MAX_CALM` has passed."""
    if any(moment.sides):
        moment = poke(clock, moment, Poke("heal"))
    for each in _until(clock, moment, moment.time + MAX_CALM):
        yield each
        if not unmet(clock, each) and not any(state.round for state in each.now.states):
            return


def unmet(clock: ProtocolClock, moment: Moment) -> str:
    """The sentence for the first goal that would fail if the run ended here; "" if none would."""
    verdicts = clock.protocol.final_verdicts(clock.model, moment.now)
    return next((each.why for each in verdicts if not each.holds), "")


def _until(clock: ProtocolClock, moment: Moment, time: int, dice: Random | None = None) -> Iterator[Moment]:
    """Runs the clock up to `time`, and yields a moment for each event. With `dice`, some messages are lost."""
    for _ in range(MAX_MOMENTS):
        due = clock.next_time(moment)
        if due is None or due > time or moment.violations:
            return
        known, moment = moment.now.sent, clock.run_until(moment, max(due, moment.time))
        if dice:
            lost = {each.serial for each in moment.now.wire if each.serial > known and dice.random() < _LOSS}
            moment = replace(moment, lost=moment.lost | lost)
        yield moment


def _plan(setup: Setup) -> Plan:
    if setup.rounds or setup.faults.traitors:
        return tuple(
            (round_ * ROUND + 10 * lie, "lie") for round_ in range(setup.rounds or 1) for lie in range(4)
        )
    return _SERVICE if setup.service else _TASK


def _fault(clock: ProtocolClock, moment: Moment, kind: Fault, dice: Random) -> Moment:
    """Injects one fault or request if that is possible, and returns the resulting moment.

    A lie is chosen at random. Anything else hits the eligible process that has sent the most messages, which is
    often a leader.
    """
    now, names, faults = moment.now, clock.model.machine.names, clock.protocol.setup.faults
    if kind == "lie":
        choice = clock.model.choice(now)
        if choice is None or now.phase is not Phase.UTTERANCES or len(choice.options) < 2:
            return moment
        return clock.answer(moment, 1 + int(dice.random() * (len(choice.options) - 1)))
    targets = list(range(len(names)))
    if kind == "crash" and not faults.crashes:  # A death, since no restart will follow.
        roles = clock.protocol.setup.cast
        targets = [each for each in targets if dict(faults.deaths).get(roles[names[each]])]
    elif kind == "crash":
        targets = [each for each in targets if names[each] in faults.victims]
    elif kind == "restart":
        targets = list(now.crashed) if faults.crashes else []
    elif kind == "request":
        targets = [each for each in targets if (each, NewRequest(is_read=False)) in now.timers]
    elif not (faults.asynchronous or faults.partitions):
        targets = []
    if not targets:
        return moment
    target = max(targets, key=lambda each: now.states[each].sent)
    return poke(clock, moment, Poke(kind, target, ((target,),) if kind == "split" else ()))
