"""Adapts a protocol made of cards to the live cluster (`engine.model.cluster`)."""

from collections.abc import Iterator, Mapping
from functools import partial
from math import ceil
from typing import Any, Final, NamedTuple

from engine.checker.world.goals import JAM
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError, Template
from engine.language.run.interpreter import fill
from engine.language.run.machine import LineResult, Variables
from engine.language.setup import DAWN, RESTART, START, TIMER, Clock, Goal, Handlers, Payload, Setup
from engine.model.cluster.clock import LATENCY
from engine.model.configuration import Configuration
from engine.model.events import Command, Event, Receive, Restart, RestartTimer, Send, Start, Timeout
from engine.model.faults import Faults
from engine.model.machine import Machine, Timing
from engine.model.timing.asynchronous import Asynchronous
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyKind, PropertyVerdict

BELL: Final = "bell"
ROUND: Final = 200
"""The timer that ends a process's round, and its duration in milliseconds."""
WAKE: Final = "wake"
LATE: Final = 300
"""The timer that starts a latecomer, and the time between two of them."""
MAX_IN_FLIGHT: Final = 100
"""The number of messages in flight above which a live run fails, unless its setup allows more.

A protocol that answers each message with two would soon fill the memory.
"""
SO_FAR: Final = "If the run ends like this: "

_KINDS: Final[Mapping[str, PropertyKind]] = {"never": "always", "at-the-end": "eventually"}


class _TimedKey(str):
    """The key of a process's timer in a setup with a clock. It equals `TIMER`, and knows its duration."""

    milliseconds: int


class LiveStep(NamedTuple):
    """The latest step of a typed protocol's process: its event, its replies and outputs, and what it prints."""

    cause: Event
    outputs: tuple[Payload, ...] = ()
    printed: tuple[str, ...] = ()


class LiveState(NamedTuple):
    """The state of one process in a live run.

    `held` has its messages for the next round. After an `error` in its code it does nothing. The clock checks
    the properties only when a state changes, so `sent` makes it notice a flooded network.

    Only a typed protocol has a `step`, and `stop_after`: the number of lines of its next handler that run, if
    not all. Its traitors have the signatures that they have `seen`.
    """

    variables: Variables
    round: int = 0
    asleep: bool = False
    sent: int = 0
    held: tuple[Send, ...] = ()
    error: str = ""
    step: LiveStep | None = None
    stop_after: int | None = None
    seen: frozenset[Payload] = frozenset()


class LiveCards(Machine):
    """A protocol made of cards, as a `Machine` that the live cluster can run.

    If there are rounds, each process times its own. Traitors send only what the player injects.
    """

    id = "standing-orders"
    timing = Timing.ASYNC
    verdicts = ()
    rounds = 0

    def __init__(
        self, setup: Setup, handlers: Handlers, says: Mapping[str, Template], broken: str = ""
    ) -> None:
        """Builds the machine for the protocol `handlers`.

        `says` has the sentence for the failure of each goal, and `broken` that of a known attack.
        """
        self.broken = broken
        self.setup, self._says, self._world = setup, says, World(setup, handlers)
        self._handlers = self._world.machine
        self.names, self.processes = self._handlers.names, self._handlers.processes

    def model(self) -> Model:
        faults = Faults(traitors=self._world.traitors, fifo=not self.setup.faults.reorders)
        return Asynchronous(self, (None,) * self.processes, faults)

    def begin(self, process: int) -> LiveState:
        asleep = self.names[process] in self.setup.latecomers
        return LiveState(self._handlers.begin(process), min(1, self.setup.rounds), asleep)

    def step(self, process: int, state: Any, event: Event) -> tuple[LiveState, tuple[Command, ...]]:
        if state.error or process in self._world.traitors:
            return state, ()
        self._handlers.meter.used = 0  # The limit is meant for one search, and this run may never end.
        try:
            return self._step(process, state, event)
        except CodeError as error:
            return state._replace(error=str(error)), ()

    def _step(self, process: int, state: LiveState, event: Event) -> tuple[LiveState, tuple[Command, ...]]:
        rounds, given = self.setup.rounds, {"round": min(state.round, self.setup.rounds)}
        bell = (RestartTimer(BELL),) if 0 < state.round <= rounds else ()
        match event:
            case Start() | Restart() if state.asleep:
                return state, (RestartTimer(WAKE),)
            case Timeout(key) if key == WAKE:
                return self._run(process, state._replace(asleep=False), START, given)
            case Start():
                return self._run(process, state, START, given, bell)
            case Restart():
                woken = state._replace(variables=self._handlers.after_crash(process, state.variables))
                return self._run(process, woken, RESTART, given, bell)
            case Timeout(key) if key == BELL and state.round < rounds:
                return state._replace(round=state.round + 1, held=()), (*state.held, *bell)
            case Timeout(key) if key == BELL:
                return self._run(process, state._replace(round=rounds + 1), DAWN, given)
            case Receive(_) if state.round > rounds:
                return state, ()
            case Receive(message):
                fields = self._handlers.fields_of(message.sender, message.payload)
                return self._run(process, state, message.payload.kind, given | fields)
        return self._run(process, state, TIMER, given)

    def _lines(
        self, process: int, state: LiveState, event: str, given: dict[str, Any]
    ) -> tuple[LineResult, ...]:
        return self._handlers.run_handler(process, state.variables, event, given)

    def _run(
        self, process: int, state: LiveState, event: str, given: dict[str, Any], more: tuple[Command, ...] = ()
    ) -> tuple[LiveState, tuple[Command, ...]]:
        lines = self._lines(process, state, event, given)
        commands = [command for line in lines for command in line.commands]
        held = tuple(each for each in commands if isinstance(each, Send) and state.round and event != START)
        after = state._replace(
            variables=lines[-1].variables if lines else state.variables,
            sent=state.sent + sum(isinstance(each, Send) for each in commands),
            held=state.held + held,
        )
        if self.setup.clock:
            key = self._timer_key(process, after.variables, self.setup.clock)
            commands = [RestartTimer(key) if each == RestartTimer(TIMER) else each for each in commands]
        return after, (*(each for each in commands if each not in held), *more)

    def _timer_key(self, process: int, variables: Variables, clock: Clock) -> str:
        """Time is scaled so that the cluster's slowest message takes the clock's `max_delay`."""
        role = self.setup.roles[self._handlers.role_ids[process]]
        length = dict(zip(role.variables, variables, strict=True)).get(clock.timer)
        if not isinstance(length, int):
            return TIMER
        key = _TimedKey(TIMER)
        key.milliseconds = max(1, ceil(length * LATENCY[1] / clock.max_delay))
        return key

    def timer_duration(self, process: int, key: Any) -> tuple[int, int] | None:
        if isinstance(key, _TimedKey):
            return key.milliseconds, key.milliseconds
        if key == WAKE:
            wait = LATE * (1 + self.setup.latecomers.index(self.names[process]))
            return wait, wait
        return (ROUND, ROUND) if key == BELL else (100, 200)

    def injectable_messages(self, process: int) -> tuple[tuple[int, Any], ...]:
        """The (receiver, message) pairs that a traitor can send without a loyal process's signature."""
        lies = map(self._world.envelope, self._world.lies(self._world.initial()))
        return tuple((each.receiver, each.payload) for each in lies if each.sender == process)

    # Goals.

    def view(self, now: Configuration) -> dict[str, Any]:
        """The names that a goal can read."""
        return self._handlers.view(
            [each.variables for each in now.states], now.crashed, len(now.crashed) + now.restarts
        )

    def properties(self) -> tuple[Property, ...]:
        kept = "this run has not broken the goal “{}” so far"
        goals = (
            Property(each.id, _KINDS[each.when], partial(self._judge, each), kept.format(each.id))
            for each in self.setup.goals
        )
        return (
            *goals,
            Property(JAM, "always", self._fits, "the letters fit on the road"),
            Property("code", "always", self._runs, "the orders run without an error"),
        )

    def final_verdicts(self, model: Model, now: Configuration) -> Iterator[PropertyVerdict]:
        """The verdicts on the goals, worded for a run that has ended."""
        return (self._judge(each, model, now, ended=True) for each in self.setup.goals)

    def _judge(self, goal: Goal, model: Model, now: Configuration, ended: bool = False) -> PropertyVerdict:
        self._handlers.meter.used, view = 0, self.view(now)
        try:
            for item in self._handlers.failing_items(goal, view):
                says = fill(self._says[goal.id], {**view, "it": item})
                return PropertyVerdict(False, says if ended or goal.when == "never" else SO_FAR + says)
        except CodeError as error:
            return PropertyVerdict(False, f"The level's code fails: {error}.")
        return PropertyVerdict(True, "")

    def _fits(self, model: Model, now: Configuration) -> PropertyVerdict:
        most = max(MAX_IN_FLIGHT, self.setup.capacity)
        return PropertyVerdict(len(now.wire) <= most, f"Over {most} letters are on the road.")

    def _runs(self, model: Model, now: Configuration) -> PropertyVerdict:
        states = now.states
        failed = (
            f"{name}'s orders fail: {s.error}." for name, s in zip(self.names, states, strict=True) if s.error
        )
        return PropertyVerdict(not (why := next(failed, "")), why)

    # Display.

    def words(self, payload: Payload) -> str:
        return self._handlers.words(payload)

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        return self._handlers.facts(process, state.variables)
