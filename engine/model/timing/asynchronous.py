"""Asynchronous runs: a scheduler picks each delivery, timeout, crash or restart.

After each step of the scheduler, and after the start:

1. Processes react, and the messages of the loyal ones are sent.
2. Each traitor chooses what to send in place of its machine's messages.
3. Each traitor injects messages (`Machine.injectable_messages`, each at most once) until it chooses `wait`.

Costs: a scheduler step costs one step. Crashes are limited by `Faults`, not by cost. A forged or injected
message costs one lie. A capture costs one capture; the network may capture a message when the scheduler picks
it for delivery, so that runs that lose the same messages in a different order are not counted twice.

A process crashes between its steps. Messages it has sent stay on the network; messages to it are lost, and so
are its timers. If restarts are allowed, it gets the event `Restart`.

`Faults.fair` limits how long a message may wait. Once the limit is reached, the oldest messages are the only
possible deliveries. With `Faults.fifo`, only the oldest message from one process to another can be delivered or
captured. Messages between other pairs of processes may still overtake it.

Configurations compare the order of messages on the network, because a fair scheduler delivers the oldest first.
Searches over all schedules use `search_key`, which ignores that order. The options of a choice do not depend on
the order either, so an option index means the same in all configurations with equal essence.
"""

from collections import Counter
from collections.abc import Collection, Hashable, Iterable, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Any, Protocol

from engine.model.actions import Crash, Delivery, Expiry, Pass, Recovery, Say, SchedulerEvent
from engine.model.configuration import SCHEDULER, Choice, Configuration, Option, Owner, Phase, Subject
from engine.model.events import Event, Message, Receive, Restart, Timeout
from engine.model.journal import Entry
from engine.model.machine import Machine
from engine.model.timing.choices import (
    capture,
    captures_left,
    fate_choice,
    group_fates,
    question_choice,
    seat_choice,
)
from engine.model.transitions import MessageGroup, Model, OutgoingMessage
from engine.util.fast_dataclasses import replace

Events = Iterable[tuple[int, Any]]
"""(process, event) pairs."""


class Surroundings(Protocol):
    """Parts of an asynchronous run that depend on more than one process, such as clients."""

    def before(self, configuration: Configuration, events: Events) -> tuple[Configuration, Events]:
        """Where the processes react, and to what."""

    def after(self, configuration: Configuration) -> Configuration:
        """The configuration once they have reacted."""

    def usable(self, configuration: Configuration, payloads: Sequence[Any]) -> Collection[Any]:
        """Those of a traitor's injectable payloads that it can send now."""


@dataclass(frozen=True, slots=True)
class PendingInjection:
    """A traitor who may inject a message, and the indices of the unused ones."""

    process: int
    unused: tuple[int, ...]


@dataclass(frozen=True, slots=True)
class InjectableMessages:
    """One traitor's injectable messages, as (receiver, payload) pairs and as options."""

    machine: Machine
    utterances: tuple[tuple[int, Any], ...]
    options: tuple[Option, ...]


@lru_cache(maxsize=65_536)
def _payload_key(payload: Hashable) -> str:
    """A sort key for a payload. Cached, since all messages are sorted at every scheduler step."""
    return repr(payload)


class Asynchronous(Model):
    """The asynchronous timing model. `steps` counts the scheduler's steps.

    `Configuration.round` is 0, unless the scheduler must be fair. In that case it also counts steps, so that a
    message's round shows how long it has waited.
    """

    surroundings: Surroundings | None = None

    def _injections(self, process: int) -> InjectableMessages:
        """A traitor's injectable messages. Cached, since every scheduler step needs them."""
        known: dict[int, InjectableMessages] = self.__dict__.setdefault("_injection_cache", {})
        found = known.get(process)
        if found is None or found.machine is not self.machine:
            utterances = self.machine.injectable_messages(process)
            options = tuple(
                Option(f"{self.machine.words(payload)} to {self.name(receiver)}", 1, Say(payload, receiver))
                for receiver, payload in utterances
            )
            found = known[process] = InjectableMessages(self.machine, utterances, options)
        return found

    @staticmethod
    def _clock(configuration: Configuration) -> int:
        return configuration.steps

    def search_key(self, configuration: Configuration) -> Hashable:
        unordered = replace(configuration, wire=(), timers=())
        return unordered, self._in_flight_key(configuration.wire), frozenset(configuration.timers)

    def _in_flight_key(self, wire: tuple[Message, ...]) -> Hashable:
        """The messages in flight as a multiset, or with FIFO links, as one queue per link."""
        if not self.faults.fifo:
            counts = Counter((m.sender, m.receiver, m.payload, m.round) for m in wire)
            return frozenset(counts.items())
        queues: dict[tuple[int, int], list[tuple[Any, int]]] = {}
        for m in wire:
            queues.setdefault((m.sender, m.receiver), []).append((m.payload, m.round))
        return frozenset((link, tuple(queue)) for link, queue in queues.items())

    # Choices.

    def _choice(self, configuration: Configuration, item: Any, place: int) -> Choice:
        match configuration.phase:
            case Phase.SEAT:
                return seat_choice(self, configuration)
            case Phase.WORDS:
                return self._message_choice(configuration, item)
            case Phase.NETWORK:
                return fate_choice(self, configuration, item)
            case Phase.SCHEDULE:
                return self._schedule_choice(configuration, item)
            case Phase.UTTERANCES:
                return self._injection_choice(item)
            case _:
                return question_choice(self, item)

    def _schedule_choice(self, configuration: Configuration, enabled: tuple[SchedulerEvent, ...]) -> Choice:
        options: list[Option] = []
        serials: list[int] = []
        for event in enabled:
            match event:
                case Delivery(messages):
                    serials.append(messages[0].serial)
                    label = f"deliver {messages[0].serial}"
                case Expiry(process, key):
                    several = sum(p == process for p, _ in configuration.timers) > 1
                    label = f"timeout {process} {key}" if several else f"timeout {process}"
                case Crash(process):
                    label = f"crash {process}"
                case Recovery(process):
                    label = f"restart {process}"
            options.append(Option(label, 1, event))
        if serials:
            honest = serials.index(min(serials))
        elif configuration.timers:
            # A fair scheduler fires the shortest timer, and breaks ties by age.
            first = min(configuration.timers, key=lambda timer: self.machine.timer_priority(timer[1]))
            honest = enabled.index(Expiry(*first))
        else:
            honest = next(i for i, h in enumerate(enabled) if isinstance(h, Recovery))
        subject = Subject("delivery", path=tuple(serials), text="what happens next")
        return Choice(SCHEDULER, subject, tuple(options), honest, "steps")

    def _injection_choice(self, item: PendingInjection) -> Choice:
        injectable = self._injections(item.process).options
        options = [Option("wait", 0, Pass()), *(injectable[number] for number in item.unused)]
        subject = Subject("utterance", item.process, text=f"{self.name(item.process)} may speak")
        return Choice(Owner.of("traitor", item.process), subject, tuple(options), 0, "lies")

    # Steps that a script makes.

    def forced(
        self, configuration: Configuration, process: int, event: Event
    ) -> tuple[Configuration, list[Entry]]:
        """Let a process react to an event, without asking whether the scheduler could pick it."""
        entries: list[Entry] = []
        now = replace(configuration, steps=configuration.steps + 1, agenda=(), picked=(), started=())
        match event:
            case Receive(message) if message.serial:
                return self._deliver(now, message, entries), entries
            case Timeout(key):
                now = replace(now, timers=tuple(timer for timer in now.timers if timer != (process, key)))
            case Restart():
                crashed = tuple(other for other in now.crashed if other != process)
                now = replace(now, crashed=crashed, restarts=now.restarts + 1)
        return self._react(now, [(process, event)], entries), entries

    def rescheduled(self, configuration: Configuration) -> Configuration:
        """A configuration whose messages, timers or crashes were changed by hand, with its next choice."""
        return self._offer_injections(configuration, configuration.traitors)

    # Effects.

    def _apply_agenda(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        match configuration.phase:
            case Phase.SEAT:
                return self._take_seat(configuration, entries)
            case Phase.WORDS:
                sent = self._send_chosen(configuration, entries)
                return self._offer_injections(sent, sent.traitors)
            case Phase.UTTERANCES:
                return self._inject(configuration, entries)
            case Phase.SCHEDULE:
                return self._run_scheduler_step(configuration, entries)
            case Phase.NETWORK:
                (message,) = configuration.agenda[0].messages
                if configuration.picked[0]:
                    after = capture(configuration, configuration.steps, entries)
                    return self._offer_injections(after, after.traitors)
                return self._deliver(configuration, message, entries)
            case _:
                return self._apply_answers(configuration, entries)

    def _react(self, configuration: Configuration, events: Events, entries: list[Entry]) -> Configuration:
        if self.surroundings:
            configuration, events = self.surroundings.before(configuration, events)
        return super()._react(configuration, events, entries)

    def _after_reactions(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        if self.surroundings:
            configuration = self.surroundings.after(configuration)
        after = self._send_loyal(configuration, entries)
        return after if after.agenda else self._offer_injections(after, after.traitors)

    def _send(
        self, configuration: Configuration, sends: Iterable[OutgoingMessage], entries: list[Entry]
    ) -> tuple[tuple[Message, ...], int]:
        """Drop messages to crashed processes and messages without a link: they can never be delivered."""
        wire, sent = super()._send(configuration, sends, entries)
        if self.faults.roads.edges is not None:
            joins = self.faults.roads.connects
            wire = tuple(message for message in wire if joins(0, message.sender, message.receiver))
        if configuration.crashed:
            wire = tuple(message for message in wire if message.receiver not in configuration.crashed)
        return wire, sent

    def _offer_injections(self, configuration: Configuration, traitors: Iterable[int]) -> Configuration:
        """Let these traitors inject messages if they have any left; otherwise go to the scheduler."""
        turns = []
        used = frozenset(configuration.spoken)
        for process in traitors:
            count = len(self._injections(process).options)
            unused = tuple(i for i in range(count) if (process, i) not in used)
            if self.surroundings:
                payloads = [payload for _, payload in self._injections(process).utterances]
                usable = self.surroundings.usable(configuration, payloads)
                unused = tuple(i for i in unused if payloads[i] in usable)
            if unused:
                turns.append(PendingInjection(process, unused))
        if not turns:
            return self._schedule(configuration)
        return replace(configuration, phase=Phase.UTTERANCES, agenda=tuple(turns), picked=())

    def _inject(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        sends: list[OutgoingMessage] = []
        used = set(configuration.spoken)
        again = []
        for turn, pick in zip(configuration.agenda, configuration.picked, strict=True):
            if not pick:
                continue
            number = turn.unused[pick - 1]
            receiver, payload = self._injections(turn.process).utterances[number]
            used.add((turn.process, number))
            again.append(turn.process)
            serial = configuration.sent + len(sends) + 1
            sends.append((turn.process, receiver, payload))
            entries.append(Entry("altered", configuration.steps, turn.process, receiver, payload, serial))
        wire, sent = self._send(configuration, sends, entries)
        after = replace(configuration, wire=wire, sent=sent, spoken=tuple(sorted(used)), agenda=(), picked=())
        return self._offer_injections(after, again)

    def _schedule(self, configuration: Configuration) -> Configuration:
        """The scheduler's next choice, or the end of the run if no message, timer or restart is left."""
        enabled = self._enabled_events(configuration)
        waiting = configuration.wire or configuration.timers
        if not waiting and not any(isinstance(h, Recovery) for h in enabled):
            return replace(configuration, phase=Phase.OVER, agenda=(), picked=())
        return replace(configuration, phase=Phase.SCHEDULE, agenda=(enabled,), picked=())

    def _enabled_events(self, configuration: Configuration) -> tuple[SchedulerEvent, ...]:
        """What the scheduler can pick, in an order that does not depend on the past."""
        deliveries = sorted(
            (Delivery(fate.messages) for fate in group_fates(self._deliverable(configuration.wire))),
            key=lambda d: (d.messages[0].receiver, d.messages[0].sender, _payload_key(d.messages[0].payload)),
        )
        expiries = (Expiry(*timer) for timer in sorted(configuration.timers, key=repr))
        overdue = self._overdue(configuration)
        if overdue is not None:
            return tuple(delivery for delivery in deliveries if delivery.messages[0].round <= overdue)
        crashes: Iterable[SchedulerEvent] = ()
        # `crashes` limits the total number of crashes, so a restart does not refund one.
        if len(configuration.crashed) + configuration.restarts < self.faults.crashes:
            crashes = (Crash(process) for process in self.loyal(configuration))
        recoveries: Iterable[SchedulerEvent] = ()
        if configuration.restarts < self.faults.restarts:
            recoveries = (Recovery(process) for process in configuration.crashed)
        return (*deliveries, *expiries, *crashes, *recoveries)

    def _deliverable(self, wire: tuple[Message, ...]) -> tuple[Message, ...]:
        """The messages that can be delivered next, oldest first. With FIFO links, only one per link."""
        if not self.faults.fifo:
            return wire
        first: dict[tuple[int, int], Message] = {}
        for message in wire:
            first.setdefault((message.sender, message.receiver), message)
        return tuple(first.values())

    def _overdue(self, configuration: Configuration) -> int | None:
        """The round of the oldest message if it has reached the fairness limit, else None."""
        fair = self.faults.fair
        if fair is None or not configuration.wire:
            return None
        oldest = min(message.round for message in configuration.wire)
        return oldest if configuration.round - oldest >= fair else None

    def _run_scheduler_step(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        event = configuration.agenda[0][configuration.picked[0]]
        # Configurations include the time only if the scheduler must be fair.
        clock = 0 if self.faults.fair is None else configuration.round + 1
        steps = configuration.steps + 1
        now = replace(configuration, steps=steps, round=clock, agenda=(), picked=(), started=())
        match event:
            case Delivery(messages):
                if captures_left(self, now) == 0:
                    return self._deliver(now, messages[0], entries)
                return replace(now, phase=Phase.NETWORK, agenda=(MessageGroup(messages[:1]),))
            case Expiry(process, key):
                # Before version 4 of the rules, timers that are no longer needed still fire, with no effect.
                if self.machine.needs_timer(process, now.states[process], key):
                    entries.append(Entry("timeout", now.steps, process, payload=key))
                timers = tuple(timer for timer in now.timers if timer != (process, key))
                return self._react(replace(now, timers=timers), [(process, Timeout(key))], entries)
            case Crash(process):
                entries.append(Entry("crashed", now.steps, process))
                now = replace(
                    now,
                    crashed=tuple(sorted((*now.crashed, process))),
                    wire=tuple(message for message in now.wire if message.receiver != process),
                    timers=tuple(timer for timer in now.timers if timer[0] != process),
                )
                return self._offer_injections(now, now.traitors)
            case Recovery(process):
                entries.append(Entry("restarted", now.steps, process))
                crashed = tuple(other for other in now.crashed if other != process)
                now = replace(now, crashed=crashed, restarts=now.restarts + 1)
                return self._react(now, [(process, Restart())], entries)
        raise AssertionError(event)

    def _deliver(self, configuration: Configuration, message: Message, entries: list[Entry]) -> Configuration:
        """Deliver a message without its serial number, which would show how many messages others have sent."""
        entries.append(
            Entry(
                "delivered",
                configuration.steps,
                message.sender,
                message.receiver,
                message.payload,
                message.serial,
            )
        )
        wire = tuple(other for other in configuration.wire if other.serial != message.serial)
        now = replace(configuration, wire=wire, agenda=(), picked=())
        return self._react(now, [(message.receiver, Receive(replace(message, serial=0)))], entries)
