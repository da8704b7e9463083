"""Ricart and Agrawala's mutual exclusion: processes delay their replies (Ricart, Agrawala 1981).

Each entry takes 2(n-1) messages, since a reply also serves as the release. Messages may overtake each other. A
crashed process blocks everyone, as in Lamport's algorithm.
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
class RicartAgrawalaState(MutexState):
    """The state of a general in the Ricart-Agrawala algorithm.

    Attributes:
        replies: the generals that have replied to the current request, sorted.
        deferred: the generals whose replies are deferred until the release, sorted.
    """

    replies: tuple[int, ...] = ()
    deferred: tuple[int, ...] = ()


class RicartAgrawala(CriticalSection):
    """Broadcast a request, and enter once all have replied. Defer replies while your own request is older."""

    id = "ricart-agrawala"

    def begin(self, process: int) -> RicartAgrawalaState:
        return RicartAgrawalaState()

    def ask(self, process: int, state: Any) -> tuple[Any, tuple[Command, ...]]:
        return replace(state, replies=()), self.to_all(process, MutexMessage("request", state.stamp))

    def on_message(
        self, process: int, state: Any, sender: int, message: MutexMessage
    ) -> tuple[Any, tuple[Command, ...]]:
        if message.what == "reply":
            return replace(state, replies=tuple(sorted({*state.replies, sender}))), ()
        older = state.stage == "waiting" and (state.stamp, process) < (message.at, sender)
        if state.stage == "inside" or older:
            return replace(state, deferred=tuple(sorted({*state.deferred, sender}))), ()
        return state, (Send(sender, MutexMessage("reply", state.clock)),)

    def may_enter(self, process: int, state: Any) -> bool:
        return len(state.replies) == self.processes - 1

    def release(self, process: int, state: Any) -> tuple[Any, tuple[Command, ...]]:
        replies = tuple(Send(p, MutexMessage("reply", state.clock)) for p in state.deferred)
        return replace(state, deferred=()), replies

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        held = " ".join(self.names[p] for p in state.deferred)
        waiting = state.stage == "waiting"
        replies = f"{len(state.replies)} of {self.processes - 1}" if waiting else "-"
        return (*super().facts(process, state), ("replies", replies), ("held back", held or "nobody"))


RICART_AGRAWALA = Protocol(
    "ricart-agrawala",
    "Mutual exclusion at a bridge: ask everybody, and cross when all have replied.",
    RicartAgrawala,
    PARAMETERS,
    "none",
    ("network", "scheduler"),
    "Ricart, Agrawala 1981",
    PROPERTY_NAMES,
)
