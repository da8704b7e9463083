"""Replays a run in the `World`, which takes every step. Only the messages in flight are kept here."""

from collections.abc import Callable, Iterable
from copy import copy
from dataclasses import dataclass, field
from enum import IntEnum
from sys import maxsize
from typing import Final, Self

from engine.checker.world.acts import DEATH, PARTITION, Act, Event, move_for
from engine.checker.world.goals import JAM, TIMER_FLOOD
from engine.checker.world.reactions import Cause
from engine.checker.world.state import Move
from engine.checker.world.transitions import World
from engine.language.setup import TIMER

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
