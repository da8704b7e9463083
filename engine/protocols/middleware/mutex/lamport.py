"""Lamport's mutual exclusion: every process keeps a queue of all requests (Lamport 1978, "Time, Clocks, ...").

Each entry takes 3(n-1) messages. Messages from one process to another must arrive in the order sent: a reply
must not overtake an earlier request. A crashed process blocks everyone.
"""

from dataclasses import dataclass
from typing import Any

from engine.model.events import Command, Send
from engine.model.protocol_spec import Protocol
from engine.protocols.middleware.mutex.common import (
    PARAMETERS,
    PROPERTY_NAMES,
    CriticalSection,
    MutexMessage,
    MutexState,
)
from engine.util.fast_dataclasses import replace


@dataclass(frozen=True, slots=True)
class LamportState(MutexState):
    """The state of a general in Lamport's algorithm.

    Attributes:
        queue: all known requests, including its own, as (stamp, general), oldest first.
        latest: the timestamp of the last message from each general, or 0.
    """

    queue: tuple[tuple[int, int], ...] = ()
    latest: tuple[int, ...] = ()


class LamportMutex(CriticalSection):
    """Broadcast a request, and enter once it is the oldest and all others have sent a later message."""

    id = "lamport-mutex"

    def begin(self, process: int) -> LamportState:
        return LamportState(latest=(0,) * self.processes)

    def ask(self, process: int, state: Any) -> tuple[Any, tuple[Command, ...]]:
        state = replace(state, queue=tuple(sorted((*state.queue, (state.stamp, process)))))
        return state, self.to_all(process, MutexMessage("request", state.stamp))

    def on_message(
        self, process: int, state: Any, sender: int, message: MutexMessage
    ) -> tuple[Any, tuple[Command, ...]]:
        latest = list(state.latest)
        latest[sender] = max(latest[sender], message.at)
        state = replace(state, latest=tuple(latest))
        if message.what == "request":
            queue = tuple(sorted((*state.queue, (message.at, sender))))
            clock = state.clock + 1
            return replace(state, queue=queue, clock=clock), (Send(sender, MutexMessage("reply", clock)),)
        if message.what == "release":
            return replace(state, queue=tuple(row for row in state.queue if row[1] != sender)), ()
        return state, ()

    def may_enter(self, process: int, state: Any) -> bool:
        mine = (state.stamp, process)
        later = all((state.latest[p], p) > mine for p in range(self.processes) if p != process)
        return bool(state.queue[0] == mine and later)

    def release(self, process: int, state: Any) -> tuple[Any, tuple[Command, ...]]:
        queue = tuple(row for row in state.queue if row[1] != process)
        return replace(state, queue=queue), self.to_all(process, MutexMessage("release", state.clock))

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        rows = [f"{self.names[p]}@{stamp}" for stamp, p in state.queue]
        # Facts must fit a cell of 14 characters: show one or two requests, and how many more there are.
        shown = [" ".join([*rows[:k], *([f"+{len(rows) - k}"] if len(rows) > k else [])]) for k in (2, 1)]
        fitting = shown[0] if len(shown[0]) <= 14 else shown[1]
        return (*super().facts(process, state), ("queue", fitting or "empty"))


LAMPORT_MUTEX = Protocol(
    "lamport-mutex",
    "Mutual exclusion at a bridge: everybody keeps a queue of all requests, and the oldest goes first."
    " It needs “fifo”.",
    LamportMutex,
    PARAMETERS,
    "none",
    ("network", "scheduler"),
    "Lamport 1978",
    PROPERTY_NAMES,
)
