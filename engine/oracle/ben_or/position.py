"""Convert Ben-Or configurations to nodes of the phase graph, and its paths back to message deliveries."""

from collections.abc import Callable, Iterable, Iterator
from functools import lru_cache
from itertools import product
from typing import Any, NamedTuple

from engine.model.actions import Crash, Delivery
from engine.model.configuration import Configuration, Phase
from engine.model.events import Answer, Ask, Decide, Message, Receive, Send
from engine.model.network_faults import PERFECT
from engine.model.orders import ORDERS, Order
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.model.transitions import Model
from engine.oracle.ben_or.phase_graph import (
    NONE,
    ActiveProcess,
    Counts,
    GraphNode,
    PhaseGraph,
    Rules,
    add_counts,
    instant,
)
from engine.oracle.question import Unanswerable
from engine.protocols.asynchronous.ben_or import DONE, UNSURE, BenOr, BenOrState, Vote

VALUES = (*ORDERS, UNSURE)
"""The vote values, indexed as in the phase graph."""


class InTransit(NamedTuple):
    receiver: int
    sender: int
    vote: Vote


Event = InTransit | Order | int
"""A message delivery, a coin outcome (an order), or a crash (a process number)."""


def rules_of(model: Model) -> Rules:
    """The parameters of a Ben-Or model; `Unanswerable` unless n > 2f and the faults are crashes and delays."""
    machine, faults = model.machine, model.faults
    if not isinstance(machine, BenOr) or not isinstance(model, Asynchronous):
        raise Unanswerable("only Ben-Or's agreement is examined here")
    n, f = machine.processes, machine.faults
    if n <= 2 * f or (machine.half, machine.few, machine.enough) != (n // 2, f, 1):
        raise Unanswerable("only Ben-Or for crashes, with more than 2f generals, is examined here")
    if faults.traitors or faults.seats or faults.captures != 0 or faults.restarts or model.held:
        raise Unanswerable("only crashes and delays are covered, not traitors, captures or restarts")
    if faults.fair is not None or faults.fifo or faults.roads != PERFECT:
        raise Unanswerable("fairness, FIFO order and faulty links are not supported")
    return Rules(n, machine.wait, machine.half, machine.few, machine.coin)


class Board:
    """The states of the processes, the votes cast, and the messages in transit.

    Attributes:
        decided: a decision that some process has made, or None.
        asking: the process that waits for a coin, or None.
    """

    def __init__(self, model: Model, now: Configuration) -> None:
        machine = model.machine
        assert isinstance(machine, BenOr)
        self.machine = machine
        self.states: list[BenOrState] = list(now.states)
        self.down = frozenset(now.crashed)
        self.decided: Order | None = next((value for value in now.decisions if value is not None), None)
        self.asking: int | None = now.agenda[0][0] if now.phase is Phase.QUESTIONS else None
        self.road: dict[InTransit, None] = {
            InTransit(message.receiver, message.sender, message.payload): None for message in now.wire
        }
        # Votes sent before a coin toss stay in the outbox until its outcome is known.
        for sender, receiver, vote in now.outbox:
            if receiver not in self.down:
                self.road[InTransit(receiver, sender, vote)] = None
        self.cast: dict[tuple[int, int], Counts] = {}
        going = self.active()
        if going:
            slowest = min(going, key=self.place)
            for round_, phase, _, value in self.states[slowest].seen:
                self._count(Vote(round_, phase, value))
            for message in self.road:
                if message.receiver == slowest and (message.vote.round, message.vote.phase) >= self.place(
                    slowest
                ):
                    self._count(message.vote)

    def copy(self) -> Board:
        clone: Board = Board.__new__(Board)
        clone.__dict__.update(self.__dict__)
        clone.states, clone.road, clone.cast = list(self.states), dict(self.road), dict(self.cast)
        return clone

    def place(self, process: int) -> tuple[int, int]:
        """The round and the phase of a process."""
        state = self.states[process]
        return state.round, state.phase

    def active(self) -> list[int]:
        """The processes that are up and have not finished."""
        return [p for p, state in enumerate(self.states) if p not in self.down and state.phase != DONE]

    def _count(self, vote: Vote) -> None:
        key = vote.round, vote.phase
        self.cast[key] = add_counts(self.cast.get(key, NONE), VALUES.index(vote.value))

    def stale(self, message: InTransit) -> bool:
        """Whether a message arrives too late to have any effect."""
        state = self.states[message.receiver]
        return state.phase == DONE or (message.vote.round, message.vote.phase) < (state.round, state.phase)

    def deliver(self, message: InTransit) -> None:
        self.road.pop(message, None)
        receiver, sender, vote = message
        if not self.stale(message):
            self._step(receiver, Receive(Message(0, sender, receiver, vote, 0)))

    def toss(self, order: Order) -> None:
        asking, self.asking = self.asking, None
        assert asking is not None
        self._step(asking, Answer(None, order))

    def _step(self, process: int, event: Any) -> None:
        state, commands = self.machine.step(process, self.states[process], event)
        self.states[process] = state
        counted: set[Vote] = set()
        for command in commands:
            if isinstance(command, Send):
                vote: Vote = command.payload
                if vote not in counted:
                    counted.add(vote)
                    self._count(vote)
                if command.receiver not in self.down:
                    self.road[InTransit(command.receiver, process, vote)] = None
            elif isinstance(command, Decide):
                self.decided = command.value
            elif isinstance(command, Ask):
                self.asking = process

    def crash(self, process: int) -> None:
        self.down |= {process}
        self.road = {message: None for message in self.road if message.receiver != process}

    def coin_outcomes(self) -> Iterator[tuple[tuple[Order, ...], Board]]:
        """Yield each sequence of outcomes of the pending coin tosses, with the resulting board.

        If votes of later phases have already arrived, one toss can immediately follow another.
        """
        if self.asking is None:
            yield (), self
            return
        for order in ORDERS:
            after = self.copy()
            after.toss(order)
            for more, final in after.coin_outcomes():
                yield (order, *more), final

    def graph_node(self) -> GraphNode | None:
        """The graph node for this board; None if no process is running. No coin toss may be pending."""
        going = self.active()
        if not going:
            return None
        base = min(self.states[p].round for p in going)
        waiting = [_abstract_process(self.states[p], base, self.machine.coin == "keep") for p in going]
        top = max(2 * (round_ - base) + phase for round_, phase in self.cast)
        votes = tuple(self.cast.get((base + level // 2, level % 2 + 1), NONE) for level in range(top))
        last = self.machine.last
        odd = base % 2 if self.machine.coin == "parity" else -1
        return instant(odd, None if last is None else last - base + 1, votes, waiting)

    # Turning paths of the graph into deliveries.

    def events_to(self, graph: PhaseGraph, good: Callable[[Board], bool]) -> list[Event] | None:
        """Events that end a slowest process's phase and lead to a `good` board, or None.

        They are the deliveries to that process, in order, followed by its coin outcome, if any.
        """
        now = self.graph_node()
        if now is None or graph.blocked(now):
            return None
        going = self.active()
        earliest = min(self.place(p) for p in going)
        slow = [p for p in going if self.place(p) == earliest]
        base = earliest[0]
        for late in (False, True):
            for process in slow:
                waiter = _abstract_process(self.states[process], base, graph.rules.coin == "keep")
                decisions, held = graph.outcomes(now, waiter)
                for more in sorted({*held.values(), *decisions.values()}):
                    messages = self.select_messages(process, earliest, more)
                    for early in self._early_messages(process, graph.rules.wait) if late else [[]]:
                        found = self._try([*early, *messages], good)
                        if found is not None:
                            return found
        return None

    def quorums(self, process: int, among: PhaseGraph) -> list[list[InTransit]]:
        """For each outcome of a slowest process's phase, the messages that produce it."""
        now = self.graph_node()
        if now is None or among.blocked(now):
            return []
        place = self.place(process)
        waiter = _abstract_process(self.states[process], place[0], among.rules.coin == "keep")
        _, held = among.outcomes(now, waiter)
        return [self.select_messages(process, place, more) for more in sorted(set(held.values()))]

    def _try(self, messages: list[InTransit], good: Callable[[Board], bool]) -> list[Event] | None:
        board = self.copy()
        board.apply_all(messages)
        for coins, after in board.coin_outcomes():
            if good(after):
                return [*messages, *coins]
        return None

    def _early_messages(self, receiver: int, wait: int) -> list[list[InTransit]]:
        """Sets of next-phase messages that, delivered early, are enough to end that phase immediately."""
        round_, phase = self.place(receiver)
        next_phase = (round_, 2) if phase == 1 else (round_ + 1, 1)
        values = [VALUES.index(message.vote.value) for message in self._messages_of_phase(receiver, next_phase)]
        received = 1 + sum((row[0], row[1]) == next_phase for row in self.states[receiver].seen)
        counts = product(range(values.count(0) + 1), range(values.count(1) + 1), range(values.count(2) + 1))
        return [
            self.select_messages(receiver, next_phase, more) for more in counts if received + sum(more) > wait
        ]

    def _messages_of_phase(self, receiver: int, place: tuple[int, int]) -> list[InTransit]:
        """The messages of a phase that are in transit to a process, by ascending sender."""
        return sorted(
            message
            for message in self.road
            if message.receiver == receiver and (message.vote.round, message.vote.phase) == place
        )

    def select_messages(self, receiver: int, place: tuple[int, int], more: Counts) -> list[InTransit]:
        """Select `more` messages of each value from a phase, by ascending sender."""
        missing = list(more)
        found = []
        for message in self._messages_of_phase(receiver, place):
            value = VALUES.index(message.vote.value)
            if missing[value]:
                missing[value] -= 1
                found.append(message)
        return found

    def apply_all(self, events: Iterable[Event]) -> None:
        for event in events:
            if isinstance(event, InTransit):
                self.deliver(event)
            elif isinstance(event, str):
                self.toss(event)
            else:
                self.crash(event)

    def stale_messages(self) -> list[InTransit]:
        """The stale messages, oldest phase first."""
        return sorted((message for message in self.road if self.stale(message)), key=_by_age)


def _by_age(message: InTransit) -> tuple[int, int, int, int]:
    return message.vote.round, message.vote.phase, message.receiver, message.sender


@lru_cache(maxsize=65_536)
def _abstract_process(state: BenOrState, base: int, keep: bool) -> ActiveProcess:
    """A process as the graph sees it, with phases counted from phase 1 of round `base`."""
    level = 2 * (state.round - base) + state.phase - 1
    heard: list[Counts] = []
    for round_, phase, _, value in state.seen:
        ahead = 2 * (round_ - base) + phase - 1 - level
        while len(heard) <= ahead:
            heard.append(NONE)
        heard[ahead] = add_counts(heard[ahead], VALUES.index(value))
    return ActiveProcess(level, ORDERS.index(state.x) if keep else 0, -1, (), tuple(heard))


def apply_events(start: Run[Configuration], events: Iterable[Event]) -> Run[Configuration]:
    """Extend a run with these events. Raises ValueError if one of them is not enabled."""
    run = start.then()
    for event in events:
        run.extend(_option(run, event))
    return run


def _option(run: Run[Configuration], event: Event) -> int:
    now, choice = run.now, run.pending
    if choice is not None and isinstance(event, str):
        found = choice.index(event) if now.phase is Phase.QUESTIONS else None
        if found is not None:
            return found
    elif now.phase is Phase.SCHEDULE:
        for option, happening in enumerate(now.agenda[0]):
            if isinstance(happening, Crash):
                if happening.process == event:
                    return option
            elif isinstance(happening, Delivery):
                message = happening.messages[0]
                if (message.receiver, message.sender, message.payload) == event:
                    return option
    raise ValueError(f"{event} cannot happen here")
