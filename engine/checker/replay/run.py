"""Replays a run in the `World`, which takes every step. Only the messages in flight are kept here."""

from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from copy import copy
from dataclasses import dataclass, field
from enum import IntEnum
from sys import maxsize
from typing import Any, Final, Self

from engine.checker.liveness.fault_free import MAX_MESSAGES
from engine.checker.search.fault_models import is_timely
from engine.checker.world.acts import BELL, DEATH, HEAL, PARTITION, Act, Event, move_for
from engine.checker.world.goals import JAM, TIMER_FLOOD
from engine.checker.world.path import PathStep, RunPath
from engine.checker.world.reactions import Cause
from engine.checker.world.state import Envelope, Move
from engine.checker.world.transitions import World
from engine.language.setup import CLIENT, DONE, TIMER, Payload, Setup

LONG_RUN: Final = 250
"""The length beyond which a run may outgrow a limit of the language without failing.

Given enough steps, the adversary can fill any log.
"""


# Limits the simulator by work, so that its result is the same on every machine.

OPERATIONS_PER_STEP: Final = 400
"""How many operations of the protocol's code count as one more step. So heavy handlers get fewer steps."""


class OutOfStepsError(Exception):
    """Raised when a `Budget` is used up, or its search is cancelled."""


class Budget:
    def __init__(self, steps: int, world: World, is_cancelled: Callable[[], bool] = bool) -> None:
        self.steps, self._limit, self._world, self._is_cancelled = 0, steps, world, is_cancelled
        self._earlier_work, self._next_check = self._work(), 0

    def _work(self) -> int:
        return self._world.machine.meter.used - self._world.goal_work

    def spend(self, steps: int = 1) -> None:
        """Count steps. Raises `OutOfStepsError` soon after the limit is passed or the search is cancelled."""
        self.steps += steps
        if self.steps >= self._next_check:
            self._next_check = self.steps + 16
            extra = (self._work() - self._earlier_work) // OPERATIONS_PER_STEP
            if self.steps + extra > self._limit or self._is_cancelled():
                raise OutOfStepsError

    def stop_if_cancelled(self) -> None:
        """Raise `OutOfStepsError` if the search is cancelled. This is for work that the limit must not end."""
        if self._is_cancelled():
            raise OutOfStepsError


class RunEnd(IntEnum):
    """How a run ends, from the best to the clearest failure."""

    FINISHES = 0
    ENDLESS = 1
    """The run neither ends nor repeats itself, and work is left undone."""
    STUCK = 2
    VIOLATION = 3


class FailingRunError(Exception):
    """Ends the simulation with a run that breaks a goal, or that does not recover."""

    def __init__(self, run: ReplayedRun) -> None:
        super().__init__()
        self.run = run


class AbandonedRunError(Exception):
    """Ends a run that the adversary has made too large to go on, which is not the protocol's fault."""


@dataclass
class Network:
    """The messages of a run. Each is the number of its envelope in the `World`.

    Attributes:
        in_flight: those that have not arrived yet, oldest first.
        sent: all so far. A dictionary keeps their order.
    """

    in_flight: list[int] = field(default_factory=list)
    sent: dict[int, None] = field(default_factory=dict)

    def copy(self) -> Network:
        return Network(self.in_flight.copy(), self.sent.copy())

    def post(self, messages: Iterable[int]) -> None:
        for message in messages:
            self.in_flight.append(message)
            self.sent[message] = None


class ReplayedRun:
    """A run's state, network and acts so far. Its messages are in `network`, never in `State.in_flight`.

    A step raises `FailingRunError`, `AbandonedRunError` or `OutOfStepsError`.
    """

    def __init__(self, world: World, budget: Budget | None = None) -> None:
        self.world, self.budget, self.state = world, budget or Budget(maxsize, world), world.initial()
        self.network, self.acts = Network(), list[Act]()

    def fork(self) -> Self:
        other = copy(self)
        other.network, other.acts = self.network.copy(), self.acts.copy()
        return other

    def do(self, act: Act) -> tuple[int, ...]:
        """Take a step that is possible now, and return the messages that it puts in flight."""
        sent, world = self._apply(act), self.world
        if failure := world.violation(self.state):
            is_full = world.machine.is_out_of_room(act.process, world.values_of(self.state.locals[act.process]))
            is_full = is_full or failure.goal == TIMER_FLOOD
            if failure.goal == JAM or (is_full and len(self.acts) > LONG_RUN):
                raise AbandonedRunError
            raise FailingRunError(self)
        return sent

    def _apply(self, act: Act) -> tuple[int, ...]:
        self.budget.spend()
        world, state = self.world, self.state
        move = move_for(world, state, act)
        if move is None:
            assert isinstance(act.event, int)
            state, move = state.with_in_flight((act.event,)), Move("deliver", 0, act.crash)
        after = world.change(state, move)
        self.state = after.with_in_flight(()) if after.in_flight else after
        self.network.post(after.in_flight)
        self.acts.append(act)
        if act.event in (DEATH, PARTITION):
            self.network.in_flight = list(world.readable(after, tuple(self.network.in_flight)))
        return after.in_flight

    def catch_up(self) -> None:
        """Run the handlers that are due at once: at the start, after a crash, and at dawn."""
        while self.state.agenda:
            self._step(*self.state.agenda[0])

    def _step(self, process: int, event: Event) -> tuple[int, ...]:
        return self.do(Act(process, event))

    def deliver(self, message: int) -> None:
        receiver = self.world.envelope(message).receiver
        if receiver not in self.state.down:
            self._step(receiver, message)
            self.catch_up()

    def timeouts(self) -> list[Act]:
        """The timeout of each running timer, oldest first."""
        world = self.world
        return [Act(world.owner_of(each), each if world.setup.service else TIMER) for each in self.state.timers]

    def timer_of(self, process: int) -> Event | None:
        """The timeout event of a process's oldest timer, or None if it has none running."""
        return next((each.event for each in self.timeouts() if each.process == process), None)

    def may_crash(self, process: int) -> bool:
        faults = self.world.faults
        is_victim = self.world.machine.names[process] in faults.victims
        return is_victim and faults.restarts and self.state.crashes < faults.crashes

    def cause(self, process: int, event: Event) -> Cause:
        """The key of an event's effects in the `World`'s cache: process, local state, event and round."""
        return process, self.state.locals[process], event, min(self.state.round, self.world.setup.rounds)


# Makes a path from the acts of a search, and follows a path in a `ReplayedRun`.


def path_of_acts(world: World, acts: Iterable[Act]) -> RunPath:
    run, path, origins = ReplayedRun(world), RunPath(), dict[Event, tuple[int, int]]()
    with suppress(FailingRunError):
        for id_, act in enumerate(acts):
            event = world.envelope(act.event) if isinstance(act.event, int) else act.event
            path.append(PathStep(act.process, event, act.crash, id_, origins.get(act.event)))
            sent = run.do(act)
            origins.update(
                {each: (id_, _alike(world, sent, world.envelope(each)).index(each)) for each in sent}
            )
    return path


def _alike(world: World, messages: Sequence[int], wanted: Envelope) -> list[int]:
    envelopes = zip(messages, map(world.envelope, messages), strict=True)
    return [
        message
        for message, each in envelopes
        if each.receiver == wanted.receiver and each.payload.kind == wanted.payload.kind
    ]


def follow(run: ReplayedRun, path: RunPath, taken: RunPath) -> None:
    """Take each step that is possible when its turn comes, and append it to `taken`."""
    world, sent, tickets = run.world, dict[int, tuple[int, ...]](), dict[Any, Payload]()
    for step in path:
        while run.state.agenda and run.state.agenda[0] != (step.process, step.event):
            run.do(Act(*run.state.agenda[0]))
        act = _next_act(run, step, sent, tickets)
        if act is None:
            continue
        process, event, _ = act
        crash = step.crash if step.crash is not None and run.may_crash(process) else None
        if crash:  # Without the steps before it, the handler may stop sooner.
            crash = min(crash, world.line_count(run.cause(process, event)))
        taken.append(step)
        sent[step.id] = run.do(Act(process, event, crash))
    run.catch_up()


def _next_act(
    run: ReplayedRun, step: PathStep, sent: dict[int, tuple[int, ...]], tickets: dict[Any, Payload]
) -> Act | None:
    """What a step stands for in this run, if anything. Messages that must arrive before it are delivered."""
    world, process, event = run.world, step.process, step.event
    if isinstance(event, str):
        if event == BELL:
            _deliver_all(run)
        return Act(process, event) if _is_possible(run, process, event) else None
    if process in run.state.down:
        return None
    if event.sender == CLIENT:
        return _client_act(run, process, event.payload, tickets)
    if is_timely(world.setup):
        return _next_in_order(run, is_timeout=event.payload.kind == TIMER)
    message = _message(run, step, event, sent)
    return None if message is None else Act(process, message)


def _client_act(run: ReplayedRun, server: int, message: Payload, tickets: dict[Any, Payload]) -> Act | None:
    """The act for a client's planned message, or None if it is impossible now.

    `tickets` has the request that each of the path's tickets stands for in this run.
    """
    ticket = message.values[0]
    request = tickets.get(ticket)
    if message.kind == DONE:
        request = request and Payload(DONE, request.values[:1])
    elif request is None:
        request = _renumbered(run, message)
    if request is None or server not in run.world.servers_for(run.world.history(run.state), request):
        return None
    tickets.setdefault(ticket, request)
    return Act(server, run.world.request(server, request))


def _renumbered(run: ReplayedRun, request: Payload) -> Payload | None:
    """The same operation, asked by the next client. Earlier clients may have been left out."""
    operation = next(row.index(request) for row in run.world.service.requests if request in row)
    return new_request(run, operation, allows_bursts(run.world.setup))


def _next_in_order(run: ReplayedRun, is_timeout: bool) -> Act | None:
    """The next timeout or delivery in a timely fault model, which fixes their order; or None."""
    if is_timeout:
        _deliver_all(run)
        if run.network.in_flight or not run.state.timers:
            return None
        return Act(run.world.owner_of(run.state.timers[0]), run.state.timers[0])
    if not run.network.in_flight:
        return None
    message = run.network.in_flight.pop(0)
    return Act(run.world.envelope(message).receiver, message)


def _deliver_all(run: ReplayedRun) -> None:
    for _ in range(MAX_MESSAGES):
        if not run.network.in_flight:
            return
        run.deliver(run.network.in_flight.pop(0))


def _message(
    run: ReplayedRun, step: PathStep, envelope: Envelope, sent: dict[int, tuple[int, ...]]
) -> int | None:
    """The message that a planned step delivers in this run, or None if it cannot arrive.

    That is the one that the step's origin has sent this time, or else an equal one from any other step.
    """
    world, message = run.world, run.world.envelope_number(envelope)
    if envelope.sender in world.traitors:
        return message if world.can_write(run.state, envelope.payload) else None
    if envelope.payload.kind == TIMER:
        return message if message in run.state.timers else None
    if step.origin and step.origin[0] in sent:
        alike = _alike(world, sent[step.origin[0]], envelope)
        if message not in alike and alike:
            message = alike[min(step.origin[1], len(alike) - 1)]
    if world.faults.asynchronous:
        return message if message in run.network.sent and world.readable(run.state, (message,)) else None
    in_flight = tuple(run.network.in_flight)
    if message not in in_flight or in_flight.index(message) not in world.places(in_flight):
        return None
    run.network.in_flight.remove(message)
    return message


def _is_possible(run: ReplayedRun, process: int, event: str) -> bool:
    world, state = run.world, run.state
    if event == BELL:
        return state.round <= world.setup.rounds
    if event == DEATH:
        return process in world.mortals(state.down)
    if event == PARTITION:
        return process in world.isolable(state)
    if event == HEAL:
        return bool(state.cut_off)
    return process in state.timers if event == TIMER else (process, event) in state.agenda[:1]


# The request of a service's next client.

MAX_WAITING: Final = 5
"""The most clients that wait at once. Any of their requests may have taken effect, in any order."""


def allows_bursts(setup: Setup) -> bool:
    """Whether the simulator may exceed `MAX_WAITING`.

    It never may if linearizability is checked, since that would take too long.
    """
    has_no_model = setup.service is not None and not setup.service.model
    return has_no_model and setup.faults.asynchronous


def new_request(run: ReplayedRun, operation: int, in_burst: bool = False) -> Payload | None:
    """The next client's request for the operation with this index, if there is room for another client."""
    history = run.world.history(run.state)
    options = run.world.new_requests(history)
    return options[operation] if options and (in_burst or len(history.waiting) < MAX_WAITING) else None
