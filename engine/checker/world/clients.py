"""The part of `World` that only a service has: its clients, their history, and timers with names.

Requests, replies and timers are numbered like messages, as envelopes from or to `CLIENT`, and from a process to
itself. They never enter the network.
"""

from abc import ABC, abstractmethod
from collections.abc import Callable, Sequence
from functools import cache, cached_property
from typing import NamedTuple

from engine.checker.world.history import History, HistoryEvent
from engine.checker.world.state import Envelope, Move, State
from engine.language.run.machine import CardMachine
from engine.language.setup import (
    CANCEL,
    CLIENT,
    DONE,
    TIMER,
    FaultModel,
    Payload,
    Service,
    Setup,
)


class _Outputs(NamedTuple):
    """What a handler has sent: messages; (timer, whether it now runs) pairs; and replies and other outputs."""

    messages: tuple[int, ...]
    timers: tuple[tuple[int, bool], ...]
    entries: tuple[HistoryEvent, ...]


def _changed(timers: tuple[int, ...], changes: tuple[tuple[int, bool], ...]) -> tuple[int, ...]:
    """The running timers after some starts and cancellations.

    A timer that is started again becomes the newest.
    """
    running = dict.fromkeys(timers)
    for timer, runs in changes:
        running.pop(timer, None)
        if runs:
            running[timer] = None
    return tuple(running)


class Clients(ABC):
    """The part of `World` that models a service's clients and named timers.

    `Reactions` provides the attributes and the abstract methods.
    """

    setup: Setup
    faults: FaultModel
    machine: CardMachine

    @abstractmethod
    def envelope(self, number: int) -> Envelope: ...

    @abstractmethod
    def envelope_number(self, envelope: Envelope) -> int: ...

    @cached_property
    def servers(self) -> list[int]:
        role = self.setup.service and self.setup.service.role
        return [process for process, own in enumerate(self.machine.role_ids) if own == role]

    @cached_property
    def _outputs(self) -> Callable[[tuple[int, ...]], _Outputs]:
        return cache(self._sorted_outputs)

    @cached_property
    def _requests(self) -> Callable[[History, frozenset[int]], tuple[int, ...]]:
        return cache(self._possible_requests)

    @property
    def service(self) -> Service:
        assert self.setup.service is not None
        return self.setup.service

    def history(self, state: State) -> History:
        assert state.history is not None
        return state.history

    # Requests.

    def request(self, server: int, message: Payload) -> int:
        return self.envelope_number(Envelope(CLIENT, server, message))

    def new_requests(self, history: History) -> tuple[Payload, ...]:
        """What the next client may ask: any operation, or else the next in the script of a fault-free run."""
        number, service = len(history.requests), self.service
        if self.faults.clients:
            return service.requests[number] if number < len(service.requests) else ()
        return service.script[number : number + 1]

    def requests(self, state: State) -> tuple[int, ...]:
        """The envelope numbers of all that clients can send now.

        A client may ask again after its reply, which may have been lost.
        """
        return self._requests(self.history(state), state.down)

    def _possible_requests(self, history: History, down: frozenset[int]) -> tuple[int, ...]:
        messages = (*history.requests.values(), *self.new_requests(history), *history.holding)
        pairs = ((server, each) for each in messages for server in self.servers_for(history, each))
        return tuple(self.request(server, each) for server, each in pairs if server not in down)

    def servers_for(self, history: History, message: Payload) -> Sequence[int]:
        """The servers to which a client can send this request or `DONE`, crashed ones included."""
        ticket, service = message.values[0], self.service
        if service.asks == "anywhere":
            return self.servers
        if message.kind == DONE:
            return [history.servers[ticket]] if message in history.holding else []
        if ticket in history.servers:
            return [] if service.asks == "once" else [history.servers[ticket]]
        if not self.faults.clients:
            return [service.script_at[len(history.requests) % len(service.script_at)]]
        return [each for each in self.servers if each not in history.busy]

    def fault_free_service_move(self, state: State) -> Move | None:
        """The next move in a fault-free run of a service, once no message is in flight.

        A client that has its reply is done. Each waiting client asks each living server that it can, beginning
        with the one that replied last. Then the oldest timer runs out, and they ask again. The script goes on
        whenever nobody is waiting.
        """
        history = self.history(state)
        if state.cut_off and not self._is_stranded(state):
            return Move("heal")
        if departure := self.departure(state):
            return departure
        requests = []
        for message in history.waiting or (() if self.faults.clients else self.new_requests(history)):
            alive = set(self.servers_for(history, message)) - state.down
            servers = sorted(alive, key=lambda each: (each != history.replier, each))
            requests += [self.request(server, message) for server in servers]
        untried = [each for each in requests if each not in state.asked]
        if state.timers and not untried:
            return Move("timeout")
        return Move("request", self.requests(state).index((untried or requests)[0])) if requests else None

    def departure(self, state: State) -> Move | None:
        """The move in which a client that has its reply is done, if there is one."""
        history = self.history(state)
        for message in history.holding:
            if (server := history.servers[message.values[0]]) not in state.down:
                return Move("request", self.requests(state).index(self.request(server, message)))
        return None

    def _is_stranded(self, state: State) -> bool:
        """Whether the partition lasts, because a client is waiting behind it."""
        history, cut_off = self.history(state), state.cut_off - state.down
        return self.faults.outlasts and any(
            history.servers[each.values[0]] in cut_off for each in history.waiting
        )

    # Reactions.

    def served(self, before: State, move: Move, event: int | str, after: State, process: int) -> State:
        """Updates a service's history and timers in the state `after` a handler.

        `after.in_flight` has all that the handler has sent. In the result, it has only the messages.
        """
        messages, changes, entries = self._outputs(after.in_flight)
        history, timers, asked = self.history(before), before.timers, before.asked
        if move.kind == "request" and isinstance(event, int):
            history = history.after(HistoryEvent(process, self.envelope(event).payload))
            asked = (event,) if event in asked else (*asked, event)
        elif move.kind == "timeout":
            changes, asked = ((before.timers[move.subject], False), *changes), ()
        if changes:
            timers = _changed(timers, changes)
        if move.crash is not None:
            timers = self.without_timers_of(process, timers)
        for entry in entries:
            history = history.after(entry)
        return after._replace(in_flight=messages, timers=timers, history=history, asked=asked)

    def without_timers_of(self, process: int, timers: tuple[int, ...]) -> tuple[int, ...]:
        return tuple(each for each in timers if self.owner_of(each) != process)

    def owner_of(self, timer: int) -> int:
        """The process of an item of `State.timers`."""
        return self.envelope(timer).receiver if self.setup.service else timer

    def _sorted_outputs(self, sent: tuple[int, ...]) -> _Outputs:
        messages, timers, entries = [], [], []
        for number in sent:
            sender, receiver, message = envelope = self.envelope(number)
            if receiver == CLIENT:
                entries.append(HistoryEvent(sender, message))
            elif message.kind in (TIMER, CANCEL):
                timer = self.envelope_number(envelope._replace(payload=Payload(TIMER, message.values)))
                timers.append((timer, message.kind == TIMER))
            else:
                messages.append(number)
        return _Outputs(tuple(messages), tuple(timers), tuple(entries))
