"""A scheduler with a clock. It gives each message a latency and each timer a duration, and picks what is due.

Every step is an ordinary choice of the asynchronous model, so a timed run is one of its legal runs. Latencies
and durations depend only on the seed and the step, so the seed and the pokes reproduce a run exactly.
"""

from collections.abc import Callable, Collection, Sequence
from copy import copy
from dataclasses import dataclass, field
from functools import cached_property
from random import Random
from sys import maxsize
from typing import Any, Final

from engine.model.actions import Capture, Crash, Delivery, Expiry, Recovery, Say, SchedulerEvent
from engine.model.agents import Cast, Seeded, agent_for, owner_matches
from engine.model.cluster.moment import (
    HOLD,
    LEADER,
    RECENT_POKES,
    Change,
    ChosenMessage,
    ImpossiblePoke,
    Moment,
    Poke,
    Span,
    TimedPoke,
    Violation,
)
from engine.model.configuration import Choice, Configuration, Phase
from engine.model.events import Message
from engine.model.journal import Entry
from engine.model.machine import Machine
from engine.model.run import Run
from engine.model.transitions import Model
from engine.model.verdict import Property
from engine.util.fast_dataclasses import replace

LATENCY: Final = (10, 30)

_CHANGES, _EVENTS, _CHOSEN = 24, 4, 60
"""How many of each a moment keeps."""


def without_limits(model: Model) -> Model:
    """A model that runs for as long as it is asked to, and allows any number of crashes and lost messages."""
    endless = model.with_machine(copy(model.machine).without_limits())
    endless.faults = replace(model.faults, captures=None, crashes=maxsize, restarts=maxsize, fair=None)
    return endless


@dataclass(frozen=True)
class ClusterClock:
    """Advances the moments of one asynchronous model. `engine.model.cluster.clock` interferes with them.

    A lost message is captured when it is due. If the model allows no more captures, it is held back instead.

    Attributes:
        latency: the shortest and longest time that a message takes.
        duration: replaces `Machine.timer_duration`.
        player: the owners whose choices stop the clock until `answer` is called.
        cast: the agents for all other choices, except the scheduler's and the network's.
        on_pick: called with each option that is picked, for building the `Run`.
        watched: the properties whose violation stops the clock; by default, all promised safety properties.
    """

    model: Model
    seed: int = 0
    latency: tuple[int, int] = LATENCY
    duration: Callable[[int, Any], tuple[int, int] | None] | None = None
    player: Collection[str] = ()
    cast: Cast = field(default_factory=dict)
    on_pick: Callable[[int], object] | None = None
    watched: tuple[Property, ...] = ()

    @cached_property
    def safety(self) -> tuple[Property, ...]:
        return self.watched or tuple(
            each for each in self.model.machine.properties() if each.promised and each.kind == "always"
        )

    def start(self, later: Configuration | None = None) -> Moment:
        """The first moment, at the model's initial configuration or at a later one."""
        now = later or self.model.initial()
        first = Moment(now, (0,) * len(now.states), {}, {})
        if not later:  # The start handlers have run already.
            first = replace(first, violations=self._violations(first, now))
        return self._settle(self._record(first, now, () if later else self.model.opening()))

    def waiting(self, moment: Moment) -> bool:
        """Whether the player must choose before time can pass. A chance to inject a message can be let go."""
        return moment.now.phase not in (Phase.SCHEDULE, Phase.UTTERANCES, Phase.OVER)

    def next_time(self, moment: Moment) -> int | None:
        """When the next message or timer is due; None if there is none."""
        return due[0] if (due := self._next(moment)) else None

    def run_until(self, moment: Moment, time: int) -> Moment:
        """Let time pass. It stops early at a new violation, or when the player must choose."""
        known = len(moment.violations)
        while not self.waiting(moment) and len(moment.violations) == known:
            due = self._next(moment)
            if due is None or due[0] > time:
                return replace(moment, time=max(time, moment.time))
            moment = self.fire(replace(moment, time=max(due[0], moment.time)), due[1])
        return moment

    def fire(self, moment: Moment, event: SchedulerEvent) -> Moment:
        """Let an event happen now, whether it is due or not. Raises `LookupError` if the model forbids it."""
        while moment.now.phase is Phase.UTTERANCES:
            moment = self._settle(self._pick(moment, self._pending(moment).honest))
        options = self._pending(moment).options if moment.now.phase is Phase.SCHEDULE else ()
        index = next((at for at, option in enumerate(options) if _includes(option.action, event)), None)
        if index is None:
            raise LookupError(event)
        return self._settle(self._pick(moment, index))

    def postpone(self, moment: Moment, serial: int, by: int) -> Moment:
        """Make a message arrive later, and with it those that the model does not let overtake it."""
        wire, flights = moment.now.wire, dict(moment.flights)
        at, end = [each.serial for each in wire].index(serial), flights[serial].end + by
        for each in wire[at:]:
            if _precedes(wire[at], each, self.model.faults.fifo) and flights[each.serial].end < end:
                flights[each.serial] = flights[each.serial]._replace(end=end)
        return replace(moment, flights=flights)

    def answer(self, moment: Moment, option: int) -> Moment:
        """Make the player's pending choice."""
        choice = self._pending(moment)
        if isinstance(say := choice.options[option].action, Say):
            chosen = ChosenMessage(
                moment.time, choice.subject.process, say.receiver, say.payload, option != choice.honest
            )
            moment = replace(moment, chosen=(*moment.chosen, chosen)[-_CHOSEN:])
        return self._settle(self._pick(moment, option))

    def be_honest(self, moment: Moment) -> Moment:
        """Follow the protocol in the player's pending choices, and in all later ones."""
        return self._settle(replace(moment, honest=True))

    def taken_over(self, moment: Moment) -> Moment:
        """The live moment that a recorded one becomes when the player interferes."""
        return moment

    def moved(self, moment: Moment, after: Configuration, entries: Sequence[Entry]) -> Moment:
        """The moment after a step that the caller has made in the model."""
        return self._settle(self._record(moment, after, entries))

    def _next(self, moment: Moment) -> tuple[int, SchedulerEvent] | None:
        now, most = moment.now, self.model.faults.captures
        wire = now.wire
        if most is not None and now.taken >= most:
            wire = _not_held(wire, moment.lost, self.model.faults.fifo)
        message = min(wire, key=lambda each: moment.flights[each.serial].end, default=None)
        timer = min(moment.timers, key=lambda each: moment.timers[each].end, default=None)
        if message and (timer is None or moment.flights[message.serial].end <= moment.timers[timer].end):
            return moment.flights[message.serial].end, Delivery((message,))
        return (moment.timers[timer].end, Expiry(*timer)) if timer else None

    def _pending(self, moment: Moment) -> Choice:
        choice = self.model.choice(moment.now)
        assert choice is not None
        return choice

    def _settle(self, moment: Moment) -> Moment:
        """Answer the choices that follow a step, up to the scheduler's or the player's next one."""
        while moment.now.phase not in (Phase.SCHEDULE, Phase.OVER):
            choice = self._pending(moment)
            if choice.subject.kind == "fate":
                lost = choice.subject.path[0] in moment.lost
                moment = self._pick(moment, (lost and choice.find(Capture())) or choice.honest)
            elif owner_matches(choice.owner, self.player) and not moment.honest:
                break
            else:
                moment = self._pick(moment, self._agents_pick(moment.now, choice))
        return moment

    def _agents_pick(self, now: Configuration, choice: Choice) -> int:
        agent = agent_for(self.cast, choice.owner)
        if agent.by_chance or (choice.owner == "nature" and "nature" not in self.cast):
            agent = Seeded(self._draw((0, 2**32), "pick", now.steps, now.sent, len(now.picked), now.phase))
        return agent.pick(Run.resumed(self.model, now), choice)

    def _pick(self, moment: Moment, option: int) -> Moment:
        if self.on_pick:
            self.on_pick(option)
        after, entries = self.model.advance(moment.now, option)
        if after.phase is Phase.NETWORK:
            return replace(moment, now=after)  # Nothing has happened yet.
        return self._record(moment, after, entries)

    def _record(self, moment: Moment, after: Configuration, entries: Sequence[Entry]) -> Moment:
        """The moment with a new configuration, whose new messages and timers get their times."""
        before, time, sides = moment.now, moment.time, moment.sides
        states = enumerate(zip(before.states, after.states, strict=True))
        changes = [Change(time, p, old, new) for p, (old, new) in states if old is not new and old != new]
        events = [(time, entry) for entry in entries if entry.kind not in ("started", "sent")]
        changed = changes or (before.decisions, before.crashed) != (after.decisions, after.crashed)
        return replace(
            moment,
            now=after,
            flights=self._flights(moment, after.wire),
            timers=self._timers(moment, after),
            lost=frozenset(
                m.serial for m in after.wire if m.serial in moment.lost or sides[m.sender] != sides[m.receiver]
            ),
            changes=(*moment.changes, *changes)[-_CHANGES:],
            events=(*moment.events, *events)[-_EVENTS:],
            violations=self._violations(moment, after) if changed else moment.violations,
        )

    def _flights(self, moment: Moment, wire: Sequence[Message]) -> dict[int, Span]:
        """The model delivers identical messages in order, and all messages on a FIFO link."""
        flights: dict[int, Span] = {}
        for at, message in enumerate(wire):
            if (span := moment.flights.get(message.serial)) is None:
                ahead = (m for m in wire[:at] if _precedes(m, message, self.model.faults.fifo))
                arrival = moment.time + self._draw(self.latency, "message", message.serial)
                span = Span(moment.time, max([arrival, *(flights[m.serial].end for m in ahead)]))
            flights[message.serial] = span
        return flights

    def _timers(self, moment: Moment, after: Configuration) -> dict[tuple[int, Any], Span]:
        duration, timers = self.duration or self.model.machine.timer_duration, {}
        restarted = () if after.started is moment.now.started else after.started
        for at, timer in enumerate(after.timers):
            if timer in moment.timers and timer not in restarted:
                timers[timer] = moment.timers[timer]
            elif bounds := duration(*timer):
                timers[timer] = Span(moment.time, moment.time + self._draw(bounds, "timer", after.steps, at))
        return timers

    def _violations(self, moment: Moment, after: Configuration) -> tuple[Violation, ...]:
        found = moment.violations
        for each in self.safety:
            if all(known.name != each.name for known in found):
                verdict = each.judge(self.model, after)
                if not verdict.holds:
                    found += (Violation(moment.time, each.name, verdict.why),)
        return found

    def _draw(self, bounds: tuple[int, int], *name: object) -> int:
        """A number within bounds. `random` is the only method that every Python version keeps the same."""
        least, most = bounds
        return least + int(Random(f"{self.seed} {name}").random() * (most - least + 1))


def _includes(action: object, event: SchedulerEvent) -> bool:
    if isinstance(event, Delivery):
        return isinstance(action, Delivery) and event.messages[0] in action.messages
    return action == event


def _precedes(earlier: Message, message: Message, fifo: bool) -> bool:
    same_link = earlier.sender == message.sender and earlier.receiver == message.receiver
    return same_link and (fifo or earlier.payload == message.payload)


def _not_held(wire: Sequence[Message], lost: Collection[int], fifo: bool) -> tuple[Message, ...]:
    """The messages that are neither lost nor queued behind a lost one."""
    held = {(m.sender, m.receiver) for m in wire if m.serial in lost} if fifo else ()
    return tuple(m for m in wire if m.serial not in lost and (m.sender, m.receiver) not in held)


# Interferes with a running cluster, at once or by a script.


def run_script(
    clock: ClusterClock,
    moment: Moment,
    time: int,
    script: Sequence[TimedPoke],
    on_skip: Callable[[int, ImpossiblePoke], object] | None = None,
) -> Moment:
    """`run_until`, with the script's pokes. An impossible one is skipped, and `on_skip` gets its index."""
    known = len(moment.violations)
    for cue in script[moment.cues :]:
        if cue.time > time:
            break
        moment = clock.run_until(moment, cue.time)
        if clock.waiting(moment) or len(moment.violations) > known:
            return moment
        try:
            moment = poke(clock, moment, cue.poke)
        except ImpossiblePoke as wrong:
            if on_skip:
                on_skip(moment.cues, wrong)
        moment = replace(moment, cues=moment.cues + 1)
    return moment if len(moment.violations) > known else clock.run_until(moment, time)


def poke(clock: ClusterClock, moment: Moment, wanted: Poke) -> Moment:
    """The moment after a poke. Raises `ImpossiblePoke`."""
    machine = clock.model.machine
    if clock.waiting(moment):
        raise ImpossiblePoke("Send the traitor's messages first.")
    made = _resolved(machine, moment, wanted)
    moment = replace(moment, pokes=(*moment.pokes, TimedPoke(moment.time, made))[-RECENT_POKES:])
    match made.kind:
        case "split" | "heal":
            return _split(moment, made.groups)
        case "drop" | "hold" if made.target not in moment.flights or made.target in moment.lost:
            raise ImpossiblePoke(f"Message {made.target} is not on its way.")
        case "drop":
            return replace(moment, lost=moment.lost | {made.target})
        case "hold":
            return clock.postpone(moment, made.target, HOLD)
    try:
        return clock.fire(moment, _event(machine, moment, made))
    except LookupError:
        raise ImpossiblePoke("That cannot happen any more in this run.") from None


def _resolved(machine: Machine, moment: Moment, wanted: Poke) -> Poke:
    """The poke with `LEADER` replaced. A request goes to a process on the same side that takes requests."""

    def resolve(process: int) -> int:
        everyone = tuple(range(machine.processes))
        found = machine.current_leader(moment.running(everyone)) if process == LEADER else process
        if found is None:
            raise ImpossiblePoke("There is no leader at the moment.")
        return found

    target = resolve(wanted.target)
    if wanted.kind == "request":
        side = moment.side_of(target)
        takers = [p for p, key in moment.now.timers if p in side and machine.is_request(key)]
        leader = machine.current_leader(moment.running(side))
        target = next((p for p in (target, leader, *takers) if p is not None and p in takers), target)
    return Poke(wanted.kind, target, tuple(tuple(map(resolve, group)) for group in wanted.groups))


def _event(machine: Machine, moment: Moment, made: Poke) -> SchedulerEvent:
    now, process = moment.now, made.target
    name = machine.names[process]
    if made.kind == "restart":
        if process not in now.crashed:
            raise ImpossiblePoke(f"{name} has not crashed.")
        return Recovery(process)
    if process in now.crashed:
        raise ImpossiblePoke(f"{name} has crashed. Restart it first.")
    if made.kind == "crash":
        if process in now.traitors:
            raise ImpossiblePoke(f"{name} is a traitor, and does not crash. You can cut it off instead.")
        return Crash(process)
    # A timeout fires the timer that is due next, which is the one that the picture shows.
    due = sorted(moment.timers, key=lambda timer: moment.timers[timer].end) if made.kind == "timeout" else []
    for p, key in (*due, *(t for t in now.timers if machine.is_request(t[1]) == (made.kind == "request"))):
        if p == process:
            return Expiry(p, key)
    if made.kind == "timeout":
        raise ImpossiblePoke(f"{name} has no timer running.")
    raise ImpossiblePoke(machine.request_refusal(process))


def _split(moment: Moment, groups: Sequence[Sequence[int]]) -> Moment:
    """Messages in flight that cross the new partition are lost. Healing it does not bring them back."""
    numbers = [
        next((at for at, group in enumerate(groups, 1) if p in group), 0) for p in range(len(moment.sides))
    ]
    sides = tuple(map(sorted(set(numbers)).index, numbers))
    crossing = {m.serial for m in moment.now.wire if sides[m.sender] != sides[m.receiver]}
    return replace(moment, sides=sides, lost=moment.lost | crossing)
