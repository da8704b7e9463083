"""The transition relation (`Transitions`), and `Model`, which combines a machine with its inputs and faults."""

from abc import ABC, abstractmethod
from collections.abc import Collection, Hashable, Iterable, Sequence
from copy import copy
from dataclasses import dataclass
from typing import Any, Final

from engine.model.configuration import Choice, Configuration, Phase, Slot
from engine.model.events import (
    Answer,
    Ask,
    CancelTimer,
    Command,
    Decide,
    Message,
    Receive,
    RestartTimer,
    Send,
    SetTimer,
    Start,
)
from engine.model.faults import Faults
from engine.model.journal import Entry
from engine.model.machine import Machine, Timing
from engine.model.slots import open_slots, slot_choice
from engine.model.versions import RulesVersion
from engine.util.fast_dataclasses import fast_init, replace

OutgoingMessage = tuple[int, int, Any]
"""A message before it gets a serial number: (sender, receiver, payload)."""

MAX_CACHED_CHOICES: Final = 50_000
"""The size of a model's cache of message choices. Four traitors in the largest army send 40,000 messages."""


class Transitions[C](ABC):
    """A transition relation: which choice is pending, and which configuration each answer leads to.

    Protocol runs and the player's other tasks (filling in a table, writing a rule) both implement it, so
    sessions, undo, saved games, search and hints are each written only once.
    """

    @abstractmethod
    def initial(self) -> C:
        """The configuration before the first choice."""

    @abstractmethod
    def choice(self, configuration: C) -> Choice | None:
        """The pending choice, or None at the end of the run."""

    @abstractmethod
    def advance(self, configuration: C, option: int) -> tuple[C, tuple[Entry, ...]]:
        """Answer the pending choice, and return the next configuration and the new journal entries.

        Raises:
            IndexError: nothing is pending, or there is no such option.
        """

    @abstractmethod
    def batch(self, configuration: C, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        """The pending choices that are answered together, before any takes effect, in a fixed order.

        Unless `owners` is None, only their choices are returned.
        """

    def apply(self, configuration: C, option: int) -> C:
        """The configuration after the pending choice is answered with this option."""
        return self.advance(configuration, option)[0]

    def search_key(self, configuration: C) -> Hashable:
        """A key for searches that answer every choice: configurations with equal keys have the same futures."""
        return configuration

    def opening(self) -> tuple[Entry, ...]:
        """The journal entries before the first choice."""
        return ()

    def prefill(self, configuration: C) -> dict[int, str]:
        """The cells that are filled in from the start: position in the batch -> label."""
        return {}

    def reveals(self, configuration: C) -> bool:
        """Whether answering reveals hidden information to the player. Undo cannot go back past this point."""
        return False

    def conflict(self, configuration: C, picks: tuple[int, ...]) -> str | None:
        """Why these answers are not allowed together, in one sentence; None if they are."""
        return None


@dataclass(frozen=True, slots=True)
class CrashCandidate:
    """A process that may crash in this round, and the processes it is about to send to."""

    process: int
    receivers: tuple[int, ...]


@fast_init
@dataclass(frozen=True, slots=True)
class MessageGroup:
    """Identical messages on one link. The network picks how many to capture, not which, to save states."""

    messages: tuple[Message, ...]


@dataclass(frozen=True, slots=True)
class PlayerDecision:
    """A decision that the player makes for a process; `value` is what the protocol would decide."""

    process: int
    value: Any


class Model(Transitions[Configuration]):
    """A machine with its inputs and faults. `Rounds` and `Asynchronous` implement the two timing models.

    Attributes:
        held: the processes whose decisions the player makes. They still count as loyal.
        sends: whether the player also chooses the messages of those processes.
    """

    def __init__(
        self,
        machine: Machine,
        inputs: tuple[Any, ...],
        faults: Faults | None = None,
        held: Collection[int] = (),
        sends: bool = False,
    ) -> None:
        if len(inputs) != machine.processes:
            raise ValueError(f"there are {machine.processes} processes but {len(inputs)} inputs")
        self.machine = machine
        self.inputs = inputs
        self.faults = faults or Faults()
        if self.faults.seats and not 1 <= self.faults.takes <= len(self.faults.seats):
            raise ValueError(f"cannot take {self.faults.takes} of {len(self.faults.seats)} seats")
        self.held = frozenset(held)
        self.sends = sends
        self._opening: tuple[Configuration, tuple[Entry, ...]] | None = None
        self._last_choice: tuple[Configuration, Choice] | None = None
        self._message_choices: dict[tuple[Slot, int, bool], Choice] = {}

    def with_machine(self, machine: Machine) -> Model:
        """A copy of this model that runs another machine of the same size."""
        clone = copy(self)
        clone.machine, clone._opening, clone._last_choice, clone._message_choices = machine, None, None, {}
        return clone

    # Implemented by each timing model.

    @abstractmethod
    def _choice(self, configuration: Configuration, item: Any, place: int) -> Choice:
        """The choice for one agenda item; `place` is its index in the agenda."""

    @abstractmethod
    def _apply_agenda(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        """The next configuration once the whole agenda is answered."""

    @abstractmethod
    def _after_reactions(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        """The next configuration, once all processes have reacted and all questions are answered."""

    @staticmethod
    @abstractmethod
    def _clock(configuration: Configuration) -> int:
        """The timestamp for a journal entry: the round, or the number of scheduler steps."""

    # Shared by both timing models.

    def initial(self) -> Configuration:
        return self._initial_transition()[0]

    def opening(self) -> tuple[Entry, ...]:
        return self._initial_transition()[1]

    def _initial_transition(self) -> tuple[Configuration, tuple[Entry, ...]]:
        if self._opening is None:
            entries: list[Entry] = []
            self._opening = self._begin(entries), tuple(entries)
        return self._opening

    def choice(self, configuration: Configuration) -> Choice | None:
        place = len(configuration.picked)
        if place >= len(configuration.agenda):
            return None
        # Callers usually look at a choice just before they answer it, so the last one is cached.
        asked = self._last_choice
        if asked is not None and asked[0] is configuration:
            return asked[1]
        choice = self._choice(configuration, configuration.agenda[place], place)
        self._last_choice = configuration, choice
        return choice

    def advance(self, configuration: Configuration, option: int) -> tuple[Configuration, tuple[Entry, ...]]:
        pending = self.choice(configuration)
        if pending is None or not 0 <= option < len(pending.options):
            raise IndexError("no such option here")
        after = replace(configuration, picked=(*configuration.picked, option))
        if len(after.picked) < len(after.agenda):
            return after, ()
        entries: list[Entry] = []
        return self._apply_agenda(after, entries), tuple(entries)

    def say_all(
        self, configuration: Configuration, options: Sequence[int]
    ) -> tuple[Configuration, tuple[Entry, ...]]:
        """Like `advance`, but answers all remaining message choices of this round in one step."""
        after = replace(configuration, picked=(*configuration.picked, *options))
        if configuration.phase is not Phase.WORDS or len(after.picked) != len(after.agenda):
            raise IndexError("these are not the pending messages")
        entries: list[Entry] = []
        return self._apply_agenda(after, entries), tuple(entries)

    def batch(self, configuration: Configuration, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        start = len(configuration.picked)
        pending = (
            self._choice(configuration, item, start + i) for i, item in enumerate(configuration.agenda[start:])
        )
        return tuple(choice for choice in pending if owners is None or choice.owner in owners)

    def loyal(self, configuration: Configuration) -> tuple[int, ...]:
        """The processes that are neither traitors nor crashed, in ascending order."""
        return tuple(
            p
            for p in range(self.machine.processes)
            if p not in configuration.traitors and p not in configuration.crashed
        )

    def name(self, process: int) -> str:
        return self.machine.names[process]

    def _chooses_messages(self, configuration: Configuration, process: int) -> bool:
        """Whether an agent, rather than the machine, picks this process's messages."""
        return process in configuration.traitors or (self.sends and process in self.held)

    def seats_to_take(self, configuration: Configuration) -> int:
        if configuration.phase is not Phase.SEAT:
            return 0
        (free,) = configuration.agenda
        return self.faults.takes - (len(self.faults.seats) - len(free))

    def _message_choice(self, configuration: Configuration, slot: Slot) -> Choice:
        """The choice of what to send in one slot. Each dishonest option costs a traitor one lie."""
        traitor = slot.author in configuration.traitors
        # Searches and previews reach the same choice repeatedly.
        asked = slot, configuration.round, traitor
        known = self._message_choices.get(asked)
        if known is None:
            if len(self._message_choices) >= MAX_CACHED_CHOICES:
                self._message_choices.clear()
            known = self._message_choices[asked] = slot_choice(self.machine, slot, configuration.round, traitor)
        return known

    # Start.

    def _begin(self, entries: list[Entry]) -> Configuration:
        """Build the initial configuration, and append the events that lead to it to `entries`."""
        machine = self.machine
        configuration = Configuration(
            round=0,
            phase=Phase.SEAT,
            states=tuple(machine.begin(p) for p in range(machine.processes)),
            traitors=tuple(sorted(self.faults.traitors)),
            decisions=(None,) * machine.processes,
        )
        if self.faults.seats:
            return replace(configuration, agenda=(self.faults.seats,))
        return self._start_processes(configuration, entries)

    def _take_seat(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        """Make the chosen process a traitor. Then offer the next seat, or start all processes."""
        (free,), (pick,) = configuration.agenda, configuration.picked
        entries.append(Entry("seated", 0, free[pick]))
        traitors = tuple(sorted({*configuration.traitors, free[pick]}))
        after = replace(configuration, traitors=traitors, agenda=(), picked=())
        if self.seats_to_take(configuration) > 1:
            return replace(after, agenda=((*free[:pick], *free[pick + 1 :]),))
        return self._start_processes(after, entries)

    def _start_processes(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        for process, value in enumerate(self.inputs):
            entries.append(Entry("started", 0, process, payload=value))
        events = [Start(value) for value in self.inputs]
        return self._react(configuration, enumerate(events), entries)

    # Reactions.

    def _react(
        self, configuration: Configuration, events: Iterable[tuple[int, Any]], entries: list[Entry]
    ) -> Configuration:
        """Run the machine on these (process, event) pairs, then offer any pending questions and decisions."""
        states = list(configuration.states)
        outbox = list(configuration.outbox)
        # Timer -> whether it was started in this scheduler step.
        timers = {timer: timer in configuration.started for timer in configuration.timers}
        asks: list[tuple[int, Ask]] = []
        decides: list[tuple[int, Any]] = []
        for process, event in events:
            states[process], commands = self.machine.step(process, states[process], event)
            self._sort_commands(process, commands, outbox, asks, decides, timers)
            if self.machine.timing is Timing.ASYNC and RulesVersion(self.machine.rules).cancels_timers:
                running = [key for owner, key in timers if owner == process]
                commands = self.machine.timer_commands(process, states[process], event, running)
                self._sort_commands(process, commands, outbox, asks, decides, timers)
        held = self.held.difference(configuration.traitors)
        free = [(process, value) for process, value in decides if process not in held]
        player_decisions = [
            PlayerDecision(process, value)
            for process, value in decides
            if process in held and configuration.decisions[process] is None
        ]
        after = self._decide(configuration, free, entries)
        after = replace(
            after,
            states=tuple(states),
            noted=self.machine.updated_history(configuration.noted, configuration.states, tuple(states)),
            outbox=tuple(outbox),
            timers=tuple(timers),
            started=tuple(timer for timer, new in timers.items() if new),
        )
        if asks or player_decisions:
            phase = Phase.QUESTIONS if asks else Phase.DECISIONS
            return replace(after, phase=phase, agenda=(*player_decisions, *asks))
        return self._after_reactions(after, entries)

    @staticmethod
    def _sort_commands(
        process: int,
        commands: tuple[Command, ...],
        outbox: list[OutgoingMessage],
        asks: list[tuple[int, Ask]],
        decides: list[tuple[int, Any]],
        timers: dict[tuple[int, Any], bool],
    ) -> None:
        for command in commands:
            if type(command) is Send:
                outbox.append((process, command.receiver, command.payload))
            elif type(command) is Decide:
                decides.append((process, command.value))
            elif type(command) is Ask:
                asks.append((process, command))
            elif type(command) is SetTimer:
                timers.setdefault((process, command.key), True)
            elif type(command) is CancelTimer:
                timers.pop((process, command.key), None)
            elif type(command) is RestartTimer:
                timers.pop((process, command.key), None)
                timers[process, command.key] = True

    def _apply_answers(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        """Apply the decisions made for held processes, and pass answers to the processes that asked."""
        decided: list[tuple[int, Any]] = []
        answers: list[tuple[int, Answer]] = []
        for item, pick in zip(configuration.agenda, configuration.picked, strict=True):
            if isinstance(item, PlayerDecision):
                decided.append((item.process, self.machine.verdicts[pick]))
            else:
                process, ask = item
                answers.append((process, Answer(ask.key, ask.options[pick])))
        after = self._decide(replace(configuration, agenda=(), picked=()), decided, entries)
        for process, answer in answers:
            entries.append(Entry("answered", self._clock(after), process, payload=answer.value))
        return self._react(after, answers, entries) if answers else self._after_reactions(after, entries)

    def _decide(
        self, configuration: Configuration, decided: list[tuple[int, Any]], entries: list[Entry]
    ) -> Configuration:
        """Record decisions. Only the first decision of a process counts."""
        if not decided:
            return configuration
        decisions = list(configuration.decisions)
        for process, value in decided:
            if decisions[process] is not None:
                continue
            decisions[process] = value
            if process not in configuration.traitors:
                entries.append(Entry("decided", self._clock(configuration), process, payload=value))
        return replace(configuration, decisions=tuple(decisions))

    # Messages.

    def _affordable(
        self, configuration: Configuration, sends: list[OutgoingMessage], entries: list[Entry]
    ) -> list[OutgoingMessage]:
        """Filter out the messages that cannot be paid for, keeping object identity. By default all are free."""
        return sends

    def _send(
        self, configuration: Configuration, sends: Iterable[OutgoingMessage], entries: list[Entry]
    ) -> tuple[tuple[Message, ...], int]:
        """Number these messages and put them on the network. Return the new wire and the last serial number."""
        wire = list(configuration.wire)
        serial = configuration.sent
        clock = self._clock(configuration)
        for sender, receiver, payload in sends:
            serial += 1
            wire.append(Message(serial, sender, receiver, payload, configuration.round))
            entries.append(Entry("sent", clock, sender, receiver, payload, serial))
        return tuple(wire), serial

    def _send_loyal(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        """Send the messages of loyal processes. The others become slots, for the WORDS phase."""
        sends = configuration.outbox
        loyal = [send for send in sends if not self._chooses_messages(configuration, send[0])]
        wire, sent = self._send(configuration, self._affordable(configuration, loyal, entries), entries)
        free = [send for send in sends if self._chooses_messages(configuration, send[0])]
        slots = open_slots(self.machine, configuration, free)
        return replace(
            configuration, outbox=(), wire=wire, sent=sent, phase=Phase.WORDS, agenda=slots, picked=()
        )

    def _send_chosen(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        """Send the payloads chosen for the slots, and record those that a loyal process would not send."""
        spoken: list[OutgoingMessage] = []
        altered: list[tuple[Slot, Any, int]] = []
        for slot, payload in chosen_payloads(configuration):
            if payload != slot.honest:
                altered.append((slot, payload, len(spoken)))
            if payload is not None:
                spoken += [(slot.sender, slot.receiver, part) for part in self.machine.parts(payload)]
        unpaid: list[Entry] = []
        affordable = self._affordable(configuration, spoken, unpaid)
        clock, sent = self._clock(configuration), configuration.sent
        numbers = {id(send): sent + n for n, send in enumerate(affordable, 1)} if unpaid else None
        for slot, payload, place in altered:
            number = 0
            if payload is not None:
                number = sent + place + 1 if numbers is None else numbers.get(id(spoken[place]), 0)
            writer = -1 if slot.writer is None else slot.writer
            entries.append(
                Entry("altered", clock, slot.sender, slot.receiver, payload, number, slot.honest, writer)
            )
        entries += unpaid
        wire, sent = self._send(configuration, affordable, entries)
        return replace(configuration, wire=wire, sent=sent, agenda=(), picked=())


def chosen_payloads(configuration: Configuration) -> list[tuple[Slot, Any]]:
    """The slots of a finished WORDS agenda, each with the payload that was chosen."""
    return [
        (slot, slot.payloads[pick])
        for slot, pick in zip(configuration.agenda, configuration.picked, strict=True)
    ]


def changes_nothing(model: Model, now: Configuration, message: Message) -> bool:
    """Whether a message would neither change its receiver's state nor make it act."""
    state = now.states[message.receiver]
    after, commands = model.machine.step(message.receiver, state, Receive(message))
    return after == state and not commands
