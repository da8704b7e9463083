"""Synchronous rounds: crashes, loyal messages, traitors' messages, network faults, delivery, end of the round.

Traitors are rushing: they see the loyal messages of the round before they send their own. A process notices
a missing message only when the round ends.
"""

from collections.abc import Iterable, Iterator
from functools import lru_cache
from itertools import combinations
from typing import Any, cast

from engine.model.actions import CrashSending, Pass
from engine.model.configuration import SCHEDULER, Choice, Configuration, Option, Phase, Subject
from engine.model.events import Message, RoundEnd
from engine.model.journal import Entry
from engine.model.machine import Machine
from engine.model.nicknames import label_of
from engine.model.run import Run
from engine.model.timing import links
from engine.model.timing.choices import question_choice, seat_choice
from engine.model.transitions import CrashCandidate, Model, OutgoingMessage
from engine.util.fast_dataclasses import replace


class Rounds(Model):
    @staticmethod
    def _clock(configuration: Configuration) -> int:
        return configuration.round

    # Choices.

    def _choice(self, configuration: Configuration, item: Any, place: int) -> Choice:
        match configuration.phase:
            case Phase.SEAT:
                return seat_choice(self, configuration)
            case Phase.CRASHES:
                return self._crash_choice(configuration, item)
            case Phase.WORDS:
                return self._message_choice(configuration, item)
            case Phase.NETWORK:
                return links.choice(self, configuration, item)
            case _:
                return question_choice(self, item)

    def _crash_choice(self, configuration: Configuration, item: CrashCandidate) -> Choice:
        used = len(configuration.crashed) + sum(pick > 0 for pick in configuration.picked)
        name, labels = self.name(item.process), tuple(map(label_of, self.machine.names))
        return _cached_crash_choice(item, configuration.round, name, labels, used < self.faults.crashes)

    def conflict(self, configuration: Configuration, picks: tuple[int, ...]) -> str | None:
        if configuration.phase is Phase.CRASHES:
            left = self.faults.crashes - len(configuration.crashed)
            if sum(pick > 0 for pick in (*configuration.picked, *picks)) > left:
                return f"At most {left} of these can crash."
        return links.objection(self, configuration, picks)

    # Effects.

    def _begin(self, entries: list[Entry]) -> Configuration:
        return self._run_to_next_choice(super()._begin(entries), entries)

    def _apply_agenda(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        return self._run_to_next_choice(self._apply_picks(configuration, entries), entries)

    def _run_to_next_choice(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        """Run rounds until a choice is pending. A loop, because hundreds of rounds may pass without one."""
        while configuration.phase is Phase.BETWEEN:
            configuration = self._start_round(configuration, entries)
        return configuration

    def _apply_picks(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        match configuration.phase:
            case Phase.SEAT:
                return self._take_seat(configuration, entries)
            case Phase.CRASHES:
                return self._send_round(self._apply_crashes(configuration, entries), entries)
            case Phase.WORDS:
                return self._offer_network_faults(self._send_chosen(configuration, entries), entries)
            case Phase.NETWORK:
                return self._deliver(links.apply_faults(self, configuration, entries), entries)
            case _:
                return self._apply_answers(configuration, entries)

    def _after_reactions(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        if configuration.round >= self.machine.rounds:
            return replace(configuration, phase=Phase.OVER, outbox=())
        return replace(configuration, phase=Phase.BETWEEN)

    def _start_round(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        opened = replace(configuration, round=configuration.round + 1)
        if self.faults.crashes <= len(opened.crashed):
            return self._send_round(opened, entries)
        agenda = tuple(
            CrashCandidate(
                p, tuple(sorted({r for s, r, _ in opened.outbox if s == p and r not in opened.crashed}))
            )
            for p in self.loyal(opened)
        )
        return replace(opened, phase=Phase.CRASHES, agenda=agenda)

    def _apply_crashes(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        """Apply the crashes. The messages of a crashing process reach only the chosen receivers."""
        lost: dict[int, set[int]] = {}
        for item, pick in zip(configuration.agenda, configuration.picked, strict=True):
            if pick:
                reach = subsets(item.receivers)[pick - 1]
                lost[item.process] = set(item.receivers).difference(reach)
                entries.append(Entry("crashed", configuration.round, item.process))
        outbox = tuple(send for send in configuration.outbox if send[1] not in lost.get(send[0], ()))
        crashed = tuple(sorted({*configuration.crashed, *lost}))
        return replace(configuration, outbox=outbox, crashed=crashed, agenda=(), picked=())

    def _send_round(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        """Send the loyal messages; then the traitors choose theirs."""
        after = self._send_loyal(configuration, entries)
        return after if after.agenda else self._offer_network_faults(after, entries)

    def _affordable(
        self, configuration: Configuration, sends: list[OutgoingMessage], entries: list[Entry]
    ) -> list[OutgoingMessage]:
        return links.affordable(self, configuration, sends, entries)

    def _send(
        self, configuration: Configuration, sends: Iterable[OutgoingMessage], entries: list[Entry]
    ) -> tuple[tuple[Message, ...], int]:
        wire, sent = super()._send(configuration, sends, entries)
        return links.drop_unlinked(self, configuration, wire, entries), sent

    def _offer_network_faults(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        """Offer the network its choices for this round, or deliver the messages if it has none."""
        roads = self.faults.roads
        if roads.price:
            configuration = replace(
                configuration, gold=configuration.gold + links.cost(self, configuration.wire)
            )
        agenda = links.agenda(self, replace(configuration, picked=()))
        if not agenda:
            return self._deliver(configuration, entries)
        return replace(configuration, phase=Phase.NETWORK, agenda=agenda, picked=())

    def _deliver(self, configuration: Configuration, entries: list[Entry]) -> Configuration:
        """Deliver all messages that are left, and end the round for all live processes."""
        configuration = links.carry(self, configuration, entries)
        inboxes: list[list[Message]] = [[] for _ in range(self.machine.processes)]
        current = configuration.round
        for message in configuration.wire:
            if message.receiver in configuration.crashed:
                continue
            inboxes[message.receiver].append(message)
            entries.append(
                Entry("delivered", current, message.sender, message.receiver, message.payload, message.serial)
            )
        entries.append(Entry("round", current))
        events = [
            (p, RoundEnd(current, tuple(inboxes[p])))
            for p in range(self.machine.processes)
            if p not in configuration.crashed
        ]
        return self._react(replace(configuration, wire=(), agenda=(), picked=()), events, entries)


@lru_cache(maxsize=256)
def _cached_crash_choice(
    item: CrashCandidate, round_: int, name: str, labels: tuple[str, ...], may_crash: bool
) -> Choice:
    options = _crash_options(item.receivers, labels)
    text = f"{name} in round {round_}"
    subject = Subject("crash", item.process, path=item.receivers, round=round_, text=text)
    return Choice(SCHEDULER, subject, options if may_crash else options[:1], 0, "crashes")


@lru_cache(maxsize=64)
def _crash_options(receivers: tuple[int, ...], names: tuple[str, ...]) -> tuple[Option, ...]:
    """The options of a crash choice. Cached: there can be hundreds, and they are the same in every round."""
    options = [Option("stays up", 0, Pass())]
    for reached in subsets(receivers):
        whom = ", ".join(names[p] for p in reached) or "nobody"
        options.append(Option(f"crashes, reaching {whom}", 1, CrashSending(reached)))
    return tuple(options)


def subsets(items: tuple[int, ...]) -> list[tuple[int, ...]]:
    """All subsets, by increasing size."""
    return [chosen for size in range(len(items) + 1) for chosen in combinations(items, size)]


# Splits a finished run into rounds. A prefix of its picks would skip the rounds that have no choice.

_PAUSE = Choice(SCHEDULER, Subject("delivery"), (Option("next round", 0),), 0, "none")


class _StoppedEarly:
    """A machine that the model stops after `rounds`. Its processes still expect all rounds."""

    def __init__(self, machine: Machine, rounds: int) -> None:
        self._machine, self.rounds = machine, rounds

    def __getattr__(self, name: str) -> Any:
        return getattr(self._machine, name)


def by_round(run: Run[Configuration]) -> Iterator[Run[Configuration]]:
    """The run at its start and after each round. These are for display, and cannot be continued."""
    model = run.model
    assert isinstance(model, Rounds)
    for rounds in range(run.now.round):
        machine = cast("Machine", _StoppedEarly(model.machine, rounds))
        part, picks = Run(Rounds(machine, model.inputs, model.faults)), iter(run.picks)
        while not part.over:
            part.extend(next(picks))
        vars(part).update(model=model, now=replace(part.now, phase=Phase.BETWEEN), pending=_PAUSE)
        yield part
    yield run
