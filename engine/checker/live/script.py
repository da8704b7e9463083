"""Replays a counterexample in the live cluster, from a script of steps called cues.

A cue names its message by the cue that sent it, so a script also fits an edited protocol.
"""

from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from engine.checker.live.cards import BELL
from engine.checker.live.clock import ProtocolClock
from engine.checker.live.machine import Timer
from engine.checker.live.surroundings import request_event
from engine.checker.world.acts import DEATH, PARTITION
from engine.language.setup import CLIENT_EVENTS, DAWN, DONE, RESTART, START, TIMER, Letter
from engine.model.cluster.moment import Moment, Poke, Span
from engine.model.cluster.pokes import poke
from engine.model.configuration import Configuration
from engine.model.events import Event, Message, Receive, Restart, Start, Timeout
from engine.model.journal import Entry
from engine.model.timing.asynchronous import Asynchronous
from engine.util.fast_replace import replace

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
        letter: what arrives: a message, a request, or the name of a timer.
        source: the index of the cue that sent the message; None for a lie.
        nth: which of that cue's messages of this kind, from `sender` to `process`, it is.
        lines: how many lines of the handler run, if not all. It then `crashes`, or the run ends.
        cut_off: after a `PARTITION`, those beyond it.
    """

    number: int
    process: int
    event: str
    letter: Letter | None = None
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
        self._delayed_until = time_of(unchanged) if unchanged and self._setup.enemy.reliable else 0
        self._letters: dict[int, Message] = {}
        """The index of a cue -> the message that it delivers."""
        self.skipped: list[Cue] = []
        """The cues that could not be played."""

    def moments(self) -> Iterator[Moment]:
        """The moment before anybody starts, and one after each cue, up to the first broken goal."""
        machine, self._letters, self.skipped = self._model.machine, {}, []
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
            # Letters stay on their way, because the process may restart before they arrive.
            now = moment.now
            timers = tuple(each for each in now.timers if each[0] != cue.process)
            now = replace(now, crashed=tuple(sorted({*now.crashed, cue.process})), timers=timers)
            moment = self._moved(moment, now, Entry("crashed", now.steps, cue.process))
        return moment

    def _event(self, moment: Moment, index: int, cue: Cue) -> Event | None:
        if cue.event in _EVENTS:
            return _EVENTS[cue.event]
        if cue.event in CLIENT_EVENTS and cue.letter and self._setup.service:
            is_early = cue.event == DONE and cue.letter not in moment.now.noted[0].holding
            is_busy = cue.event != DONE and cue.process in moment.now.noted[0].busy
            is_new = cue.letter.values[0] not in moment.now.noted[0].requests
            return None if is_early or (is_busy and is_new) else request_event(cue.process, cue.letter)
        if cue.event == TIMER:
            running = [key for p, key in moment.now.timers if p == cue.process and isinstance(key, Timer)]
            named = [each for each in running if cue.letter and each.name == cue.letter.values[0]]
            return Timeout((named or running)[0]) if named or len(running) == 1 else None
        letter = self._letters.get(index)
        return Receive(letter) if letter and letter.serial not in moment.lost else None

    def _react(self, moment: Moment, process: int, event: Event, lines: int | None = None) -> Moment:
        states = list(moment.now.states)
        states[process] = states[process]._replace(stop_after=lines)
        after, entries = self._model.forced(replace(moment.now, states=tuple(states)), process, event)
        return self._clock.moved(moment, after, entries)

    def _moved(self, moment: Moment, now: Configuration, *entries: Entry) -> Moment:
        return self._clock.moved(moment, self._model.rescheduled(now), entries)

    def _unscripted(self, moment: Moment) -> list[Message]:
        wanted = {each.serial for at, each in self._letters.items() if time_of(at) >= moment.time}
        return [each for each in moment.now.wire if each.serial not in wanted]

    def _due_before(self, moment: Moment, index: int) -> list[Message]:
        """The messages that no cue names, and that must leave the network before the cue at `index`.

        In an edited protocol's fault-free run, none overtakes that cue's own message.
        """
        letters, enemy = self._unscripted(moment), self._setup.enemy
        if not self._is_edited or enemy.asynchronous or enemy.reliable or self._setup.rounds:
            return letters
        if own := self._letters.get(index):
            return [each for each in letters if each.serial < own.serial]
        return [] if self.cues[index].event == START else letters

    def _without_unscripted(self, moment: Moment, index: int) -> Moment:
        """Clears the network of the messages that no cue names, before the cue at `index`.

        In the original attack, they were lost or changed nothing. Those of an edited protocol are delivered,
        unless the fault model loses them.
        """
        if moment.time <= self._delayed_until:
            return moment
        for _ in range(MAX_UNSCRIPTED if self._is_edited else 0):
            reachable = (m for m in self._due_before(moment, index) if m.serial not in moment.lost)
            letter = next((each for each in reachable if each.receiver not in moment.now.crashed), None)
            if letter is None or moment.violations:
                break
            moment = self._react(moment, letter.receiver, Receive(letter))
        gone = {each.serial for each in self._due_before(moment, index)}
        wire = tuple(each for each in moment.now.wire if each.serial not in gone)
        return self._moved(moment, replace(moment.now, wire=wire))

    def _with_times(self, moment: Moment, index: int, known: int) -> Moment:
        """Gives the timers, and the messages after the serial number `known`, the times of their cues."""
        now, time = moment.now, moment.time
        new, wire, sent = [each for each in now.wire if each.serial > known], list(now.wire), now.sent
        ends = {each.serial: max(time, self._delayed_until) + STEP for each in new}
        for at, cue in enumerate(self.cues[index + 1 :], index + 1):
            letter = self._letter_for(cue, new) if cue.source == index else None
            if cue.source is None and cue.sender >= 0 and at == index + 1:
                letter = self._lie(cue)
            if letter is None:
                continue
            if not letter.serial or any(each is letter for each in self._letters.values()):  # A lie or a copy.
                sent += 1
                letter = replace(letter, serial=sent)
                wire.append(letter)
            self._letters[at], ends[letter.serial] = letter, time_of(at)
        moment = self._moved(moment, replace(now, wire=tuple(wire), sent=sent))
        flights = {**moment.flights, **{serial: Span(time, end) for serial, end in ends.items()}}
        timers = {key: span._replace(end=self._timeout(key[0], index)) for key, span in moment.timers.items()}
        lost = {each.serial for each in self._unscripted(moment)} if self._setup.enemy.asynchronous else set()
        return replace(moment, flights=flights, timers=timers, lost=moment.lost | lost)

    def _letter_for(self, cue: Cue, letters: Sequence[Message]) -> Message | None:
        """Finds the message that a cue delivers. If an edit has renamed its kind, any kind will do."""
        fitting = [each for each in letters if (each.sender, each.receiver) == (cue.sender, cue.process)]
        if cue.event in self._setup.letters:
            fitting = [each for each in fitting if each.payload.kind == cue.event]
        return fitting[cue.nth] if cue.nth < len(fitting) else None

    def _lie(self, cue: Cue) -> Message | None:
        assert cue.letter is not None
        fields = self._setup.letters.get(cue.event)
        if fields is None or len(fields) != len(cue.letter.values):
            return None
        return Message(0, cue.sender, cue.process, cue.letter, 0)

    def _timeout(self, process: int, index: int) -> int:
        """When a process's next timer runs out, or else a time after the end."""
        for at, cue in enumerate(self.cues[index + 1 :], index + 1):
            if cue.event == BELL or (cue.process == process and cue.event in (TIMER, DAWN)):
                return time_of(at)
        return 2 * time_of(len(self.cues))
