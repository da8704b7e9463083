"""A timeout-based failure detector (Chandra, Toueg 1996).

Process 0 (the outpost) is monitored by all the others (the watchers). A watcher asks for a heartbeat, and asks
again at each timeout. When one arrives, it asks for the next. After `patience` timeouts in a row, it suspects
that the outpost has crashed. Timeouts have no duration. How they compare to the delay of a message is only
known if the scheduler must be fair.

In the eventual version, a late heartbeat ends a suspicion. The watcher was wrong, and waits one timeout longer
from then on. So if delays are bounded, it makes only a finite number of mistakes.

In a running cluster the watchers never finish, and each heartbeat restarts the timer.
"""

from dataclasses import dataclass
from sys import maxsize
from typing import Any, Final

from engine.model.configuration import Configuration
from engine.model.events import (
    Command,
    Decide,
    Event,
    Receive,
    Restart,
    RestartTimer,
    Send,
    SetTimer,
    Start,
    Timeout,
)
from engine.model.machine import Machine, Timing
from engine.model.properties import termination
from engine.model.protocol_spec import CAPTURES, CRASHES, FAIR, SEED, VERSION, Parameter, Protocol, generals
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict
from engine.util.fast_dataclasses import replace
from engine.util.grammar import join_names, with_verb

OUTPOST: Final = 0
LOOK: Final = "look"
ALIVE: Final = "alive"
DEAD: Final = "dead"


@dataclass(frozen=True, slots=True, order=True)
class Ask:
    """A watcher asks for heartbeat `number`, from 1."""

    number: int


@dataclass(frozen=True, slots=True, order=True)
class Beat:
    number: int


@dataclass(frozen=True, slots=True)
class WatcherState:
    """The state of a watcher.

    Attributes:
        number: the heartbeat it is waiting for, from 1; 0 before the start.
        silence: the number of timeouts in a row.
        patience: the number of timeouts after which it suspects the outpost.
        mistakes: the number of suspicions it has withdrawn.
    """

    number: int
    silence: int
    patience: int
    suspects: bool = False
    mistakes: int = 0


class Heartbeats(Machine):
    """An outpost and its watchers. `HEARTBEATS` describes the arguments."""

    id = "heartbeats"
    timing = Timing.ASYNC
    measures = ("steps", "captures", "crashes")
    verdicts = (ALIVE, DEAD)
    endless = False

    def __init__(self, generals: int = 2, patience: int = 1, beats: int = 3, eventual: bool = False) -> None:
        self.processes = generals
        self.rounds = 0
        self.names = ("Outpost", *(f"W{i}" for i in range(1, generals)))
        self.watchers = range(1, generals)
        self.patience = patience
        self.beats = beats
        self.eventual = eventual

    def begin(self, process: int) -> WatcherState | None:
        return None if process == OUTPOST else WatcherState(0, 0, self.patience)

    def step(self, process: int, state: Any, event: Event) -> tuple[Any, tuple[Command, ...]]:
        if process == OUTPOST:
            if isinstance(event, Receive) and type(event.message.payload) is Ask:
                return state, (Send(event.message.sender, Beat(event.message.payload.number)),)
            return state, ()
        if isinstance(event, Start):
            return replace(state, number=1), (Send(OUTPOST, Ask(1)), SetTimer(LOOK))
        if isinstance(event, Restart) and self.endless:
            return state, (Send(OUTPOST, Ask(state.number)), SetTimer(LOOK))
        if isinstance(event, Timeout):
            return self._on_timeout(state)
        if isinstance(event, Receive) and event.message.payload == Beat(state.number):
            return self._on_heartbeat(state)
        return state, ()

    def _on_timeout(self, state: WatcherState) -> tuple[WatcherState, tuple[Command, ...]]:
        """Handle a timeout. After the last heartbeat it has no effect."""
        if state.number > self.beats:
            return state, ()
        silence = state.silence + 1
        if silence < state.patience:
            return replace(state, silence=silence), (Send(OUTPOST, Ask(state.number)), SetTimer(LOOK))
        after = replace(state, silence=silence, suspects=True)
        if self.eventual and self.endless:
            return after, (Send(OUTPOST, Ask(state.number)), SetTimer(LOOK))
        return after, () if self.eventual else (Decide(DEAD),)

    def _on_heartbeat(self, state: WatcherState) -> tuple[WatcherState, tuple[Command, ...]]:
        if state.suspects and not self.eventual:
            return state, ()
        after = replace(state, number=state.number + 1, silence=0)
        timer: tuple[Command, ...] = (RestartTimer(LOOK),) if self.endless else ()
        if state.suspects:
            # The timer has expired, so start a new one.
            after = replace(after, suspects=False, patience=state.patience + 1, mistakes=state.mistakes + 1)
            timer = timer or (SetTimer(LOOK),)
        if after.number > self.beats:
            return after, (Decide(ALIVE),)
        return after, (Send(OUTPOST, Ask(after.number)), *timer)

    def needs_timer(self, process: int, state: Any, key: Any) -> bool:
        return bool(key != LOOK or state.number <= self.beats)

    def without_limits(self) -> Machine:
        self.endless, self.beats = True, maxsize
        return self

    def timeout_text(self, process: int, key: Any) -> str:
        return "hears nothing in time"

    def words(self, payload: Any) -> str:
        return f"are you there, {payload.number}?" if type(payload) is Ask else f"beat {payload.number}"

    def decision_text(self, value: Any, plural: bool = False) -> str:
        return f"declare{'' if plural else 's'} the outpost {value}"

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        if state is None:
            return ()
        over = state.number > self.beats
        return (
            ("waits for", "nothing" if over else f"beat {state.number}"),
            ("timeouts", f"{state.silence} of {state.patience}"),
            ("believes", DEAD if state.suspects else ALIVE),
            ("mistakes", str(state.mistakes)),
        )

    def properties(self) -> tuple[Property, ...]:
        accuracy = Property(
            "accuracy",
            "always",
            self._accuracy,
            "no watcher suspects a living outpost",
            "a watcher suspects a living outpost",
        )
        completeness = Property(
            "completeness",
            "eventually",
            self._completeness,
            "every watcher suspects a crashed outpost in the end",
            "a watcher never suspects a crashed outpost",
        )
        return (
            (completeness, accuracy) if self.endless else (completeness, accuracy, termination(self.watchers))
        )

    def reported(self) -> tuple[str, ...]:
        return tuple(each.name for each in self.properties())

    def _live_watchers(self, configuration: Configuration) -> list[tuple[int, WatcherState]]:
        return [(p, configuration.states[p]) for p in self.watchers if p not in configuration.crashed]

    def _accuracy(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        if OUTPOST in configuration.crashed:
            return PropertyVerdict(True, "the outpost has crashed", stated=False)
        wrong = [model.name(p) for p, watch in self._live_watchers(configuration) if watch.suspects]
        if wrong:
            return PropertyVerdict(
                False, f"{with_verb(wrong, 'suspects', 'suspect')} the outpost, but it is alive"
            )
        return PropertyVerdict(True, "the outpost is alive and nobody suspects it")

    def _completeness(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        if OUTPOST not in configuration.crashed:
            return PropertyVerdict(True, "the outpost has not crashed", stated=False)
        watching = self._live_watchers(configuration)
        active = [(model.name(p), watch) for p, watch in watching if watch.number <= self.beats]
        if not active:
            return PropertyVerdict(
                True, "everybody had stopped watching when the outpost crashed", stated=False
            )
        unaware = [name for name, watch in active if not watch.suspects]
        if unaware:
            return PropertyVerdict(
                False, f"{with_verb(unaware, 'still believes', 'still believe')} it is alive"
            )
        return PropertyVerdict(
            True, f"{join_names([name for name, _ in active])} suspected the crashed outpost"
        )

    def report(self, model: Model, configuration: Configuration) -> dict[str, Any]:
        """Report whether each watcher `suspects` the outpost, and its number of `mistakes`."""
        states = configuration.states
        return {
            "suspects": {str(p): states[p].suspects for p in self.watchers},
            "mistakes": {str(p): states[p].mistakes for p in self.watchers},
        }


HEARTBEATS = Protocol(
    "heartbeats",
    "Watchers wait for the heartbeats of an outpost. After too many timeouts they declare it dead.",
    Heartbeats,
    (
        generals(2, 6, "how many processes, including the outpost"),
        Parameter.number(
            "patience",
            "how many consecutive timeouts before a watcher suspects the outpost",
            1,
            30,
            required=True,
        ),
        Parameter.number("beats", "how many heartbeats before a watcher stops", 1, 20, absent=3),
        Parameter.flag(
            "eventual",
            "whether a late heartbeat ends a suspicion, and adds one timeout of patience",
            absent=False,
        ),
        CRASHES,
        CAPTURES,
        FAIR,
        Parameter.no_traitors("the outpost may crash or be slow, but nobody lies"),
        SEED,
        VERSION,
    ),
    "none",
    ("network", "scheduler"),
    "Chandra, Toueg 1996",
    ("completeness", "accuracy", "termination"),
)
