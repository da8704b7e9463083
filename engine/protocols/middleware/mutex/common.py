"""Mutual exclusion without a coordinator: several generals want to cross a bridge, one at a time.

The bridge is the critical section. This module is the base of both algorithms. The scheduler chooses when a
general requests and releases the bridge, by firing the timers `want` and `leave`. `history_variables` records
each pair of generals who are on the bridge at the same time, since they may not notice it themselves.
"""

from abc import abstractmethod
from dataclasses import dataclass
from itertools import combinations
from typing import Any, ClassVar, Final, Literal

from engine.model.configuration import Configuration, Measure
from engine.model.events import Command, Event, Receive, Send, SetTimer, Start, Timeout
from engine.model.machine import Machine, Timing
from engine.model.protocol_spec import CAPTURES, CRASHES, FAIR, FIFO, SEED, Parameter
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict
from engine.util.fast_dataclasses import replace
from engine.util.grammar import with_verb

Stage = Literal["away", "waiting", "inside"]

PROPERTY_NAMES: Final = ("mutual-exclusion", "progress")
WANT: Final = "want"
LEAVE: Final = "leave"


@dataclass(frozen=True, slots=True, order=True)
class MutexMessage:
    """A request, a reply or a release, with its sender's Lamport clock."""

    what: Literal["request", "reply", "release"]
    at: int


@dataclass(frozen=True, slots=True)
class MutexState:
    """The state of a general.

    Attributes:
        clock: the Lamport clock.
        stage: outside the critical section, waiting for it, or inside.
        stamp: the timestamp of the current request, or 0.
        entered: the number of entries so far.
    """

    clock: int = 0
    stage: Stage = "away"
    stamp: int = 0
    entered: int = 0


class CriticalSection(Machine):
    """The base of the mutual exclusion algorithms. Each general enters `entries` times."""

    timing = Timing.ASYNC
    measures: ClassVar[tuple[Measure, ...]] = ("steps", "captures")
    reported_names = PROPERTY_NAMES

    def __init__(self, generals: int, entries: int = 1) -> None:
        self.processes = generals
        self.rounds = 0
        self.entries = entries
        self.names = tuple(f"G{i}" for i in range(generals))

    # Each algorithm implements these. They return the next state and the commands.

    @abstractmethod
    def on_message(
        self, process: int, state: Any, sender: int, message: MutexMessage
    ) -> tuple[Any, tuple[Command, ...]]:
        """Handle a message."""

    @abstractmethod
    def ask(self, process: int, state: Any) -> tuple[Any, tuple[Command, ...]]:
        """Request the critical section. `state.stamp` is the new clock value."""

    @abstractmethod
    def release(self, process: int, state: Any) -> tuple[Any, tuple[Command, ...]]:
        """Release the critical section."""

    @abstractmethod
    def may_enter(self, process: int, state: Any) -> bool:
        """Whether a waiting general may enter the critical section now."""

    # All algorithms share these.

    def step(self, process: int, state: Any, event: Event) -> tuple[Any, tuple[Command, ...]]:
        if isinstance(event, Start):
            return state, (SetTimer(WANT),)
        if isinstance(event, Receive):
            state = replace(state, clock=max(state.clock, event.message.payload.at) + 1)
            state, commands = self.on_message(process, state, event.message.sender, event.message.payload)
        elif isinstance(event, Timeout) and event.key == WANT:
            clock = state.clock + 1
            state, commands = self.ask(process, replace(state, clock=clock, stage="waiting", stamp=clock))
        elif isinstance(event, Timeout):
            state, commands = self.release(
                process, replace(state, clock=state.clock + 1, stage="away", stamp=0)
            )
            if state.entered < self.entries:
                commands = (*commands, SetTimer(WANT))
        else:
            return state, ()
        if state.stage == "waiting" and self.may_enter(process, state):
            state = replace(state, stage="inside", entered=state.entered + 1)
            commands = (*commands, SetTimer(LEAVE))
        return state, commands

    def to_all(self, process: int, message: MutexMessage) -> tuple[Command, ...]:
        return tuple(Send(p, message) for p in range(self.processes) if p != process)

    def history_variables(self, states: tuple[Any, ...]) -> tuple[Any, ...]:
        inside = [p for p, state in enumerate(states) if state.stage == "inside"]
        return tuple(combinations(inside, 2))

    def timer_duration(self, process: int, key: Any) -> tuple[int, int]:
        """The generals ask one after the other, but faster than they cross, so they have to queue."""
        return (100 + 40 * process,) * 2 if key == WANT else (200, 300)

    def is_request(self, key: Any) -> bool:
        return bool(key == WANT)

    def timeout_text(self, process: int, key: Any) -> str:
        return "wants to cross" if key == WANT else "has crossed"

    def words(self, payload: MutexMessage) -> str:
        return f"{payload.what} at {payload.at}"

    def message_text(self, payload: MutexMessage) -> str:
        return f"{payload.what}, time {payload.at}"

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        stage = {"away": "away", "waiting": f"asked at {state.stamp}", "inside": "on the bridge"}
        crossed = f"{state.entered - (state.stage == 'inside')} of {self.entries}"
        return (("clock", str(state.clock)), ("bridge", stage[state.stage]), ("crossed", crossed))

    def properties(self) -> tuple[Property, ...]:
        return (
            Property(
                "mutual-exclusion",
                "always",
                self._mutual_exclusion,
                "no two generals are ever on the bridge at once",
                "two generals are on the bridge at once",
            ),
            Property(
                "progress",
                "eventually",
                self._progress,
                "everybody who wants to cross has crossed in the end",
                "somebody waits at the bridge forever",
            ),
        )

    def _mutual_exclusion(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        if configuration.noted:
            one, other = configuration.noted[0]
            return PropertyVerdict(
                False, f"{model.name(one)} and {model.name(other)} were on the bridge at once"
            )
        return PropertyVerdict(True, "no two generals were on the bridge at once")

    def _progress(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        states = configuration.states
        stuck = [
            model.name(p)
            for p in model.loyal(configuration)
            if states[p].entered < self.entries or states[p].stage == "inside"
        ]
        if stuck:
            return PropertyVerdict(False, f"{with_verb(stuck, 'has', 'have')} not crossed")
        return PropertyVerdict(True, "everybody crossed as often as they wanted")

    def report(self, model: Model, configuration: Configuration) -> dict[str, Any]:
        entries = sum(state.entered for state in configuration.states)
        return {
            "entries": entries,
            "messages_per_entry": round(configuration.sent / entries, 3) if entries else None,
        }


PARAMETERS: Final = (
    Parameter.number("generals", "how many generals want to cross", 2, 6, required=True),
    Parameter.number("entries", "how many times each of them crosses", 1, 5, absent=1),
    FIFO,
    CAPTURES,
    CRASHES,
    FAIR,
    SEED,
)
