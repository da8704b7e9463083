"""A lock service with leases and fencing tokens, and a client whose lease expires before it writes.

Clients ask the lock service for a lock, write to a store while they hold it, and release it. A lease lets the
service grant the lock again if a holder never releases it. But a client cannot know that its lease will not
expire between its last check and its write. Each grant has a token, one higher than the last. The store can
compare these fencing tokens (leases: Gray, Cheriton 1989; sequencers: Burrows 2006; this scenario: Kleppmann
2016).
"""

from dataclasses import dataclass
from itertools import combinations, pairwise
from typing import Any, ClassVar, Final, Literal

from engine.model.configuration import Configuration, Measure
from engine.model.events import Command, Event, Receive, Restart, Send, SetTimer, Start, Timeout
from engine.model.machine import Machine, Timing
from engine.model.protocol_spec import (
    CAPTURES,
    CRASHES,
    FAIR,
    FIFO,
    RESTARTS,
    SEED,
    VERSION,
    Parameter,
    Protocol,
)
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict
from engine.util.fast_dataclasses import replace
from engine.util.grammar import with_verb

FIRST_TOKEN: Final = 33
"""The first token. The value has no meaning."""
WORK: Final = "work"
PROPERTY_NAMES: Final = ("no-overwrite", "mutual-exclusion", "progress")


@dataclass(frozen=True, slots=True, order=True)
class LockMessage:
    """A message between clients, lock service and store. `token` is 0 if the message has none."""

    what: Literal["ask", "grant", "release", "write", "written", "refused", "expired"]
    token: int = 0


@dataclass(frozen=True, slots=True, order=True)
class Lease:
    """The timer that ends a lease."""

    token: int

    def __str__(self) -> str:
        return f"lease {self.token}"


@dataclass(frozen=True, slots=True)
class LockClient:
    """A client's state. `token` is 0 without a grant; `holding` means that it *believes* it has the lock."""

    stage: Literal["waiting", "holding", "written", "refused", "stopped"] = "waiting"
    token: int = 0


@dataclass(frozen=True, slots=True)
class Lock:
    """The state of the lock service. It is on disk, except for the timer.

    Attributes:
        holder: the client that holds the lock, or -1.
        token: the last token granted.
        queue: the waiting clients, in order of arrival.
    """

    holder: int = -1
    token: int = FIRST_TOKEN - 1
    queue: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True)
class Store:
    """The state of the store, on disk: the tokens of the accepted writes, in order, and of the refused ones."""

    writes: tuple[int, ...] = ()
    refused: tuple[int, ...] = ()


class LockService(Machine):
    """Clients, a lock service and a store. `LOCK_SERVICE` describes the arguments.

    The scheduler chooses how long a client works and when a lease expires. If it is fair, all clients finish in
    time.
    """

    id = "lock-service"
    timing = Timing.ASYNC
    measures: ClassVar[tuple[Measure, ...]] = ("steps", "captures", "crashes")
    reported_names = PROPERTY_NAMES

    def __init__(
        self, clients: int = 2, fencing: bool = False, lease: bool = True, notice: bool = False
    ) -> None:
        self.clients = clients
        self.fencing = fencing
        self.lease = lease
        self.notice = notice
        self.processes = clients + 2
        self.rounds = 0
        self.lock = clients
        self.store = clients + 1
        self.names = (*(f"C{i}" for i in range(1, clients + 1)), "Lock", "Store")

    def begin(self, process: int) -> Any:
        return Lock() if process == self.lock else Store() if process == self.store else LockClient()

    def needs_timer(self, process: int, state: Any, key: Any) -> bool:
        return not isinstance(key, Lease) or (state.holder >= 0 and key.token == state.token)

    def timer_priority(self, key: Any) -> int:
        return 1 if isinstance(key, Lease) else 0

    def timer_duration(self, process: int, key: Any) -> tuple[int, int]:
        """A lease outlasts the work and its four messages."""
        return (500, 500) if isinstance(key, Lease) else (100, 200)

    def step(self, process: int, state: Any, event: Event) -> tuple[Any, tuple[Command, ...]]:
        if process == self.lock:
            return self._lock_step(state, event)
        if process == self.store:
            return self._store_step(state, event)
        return self._client_step(state, event)

    def _client_step(self, state: LockClient, event: Event) -> tuple[LockClient, tuple[Command, ...]]:
        if state.stage == "stopped":
            return state, ()
        if isinstance(event, (Start, Restart)):
            again: tuple[Command, ...] = (SetTimer(WORK),) if state.stage == "holding" else ()
            return state, (Send(self.lock, LockMessage("ask")),) if state.stage == "waiting" else again
        if isinstance(event, Timeout):
            return state, (Send(self.store, LockMessage("write", state.token)),)
        if not isinstance(event, Receive):
            return state, ()
        payload = event.message.payload
        if payload.what == "grant":
            return LockClient("holding", payload.token), (SetTimer(WORK),)
        if payload.what == "expired":
            return LockClient("stopped", payload.token) if state.stage in ("waiting", "holding") else state, ()
        stage: Any = payload.what
        return replace(state, stage=stage), (Send(self.lock, LockMessage("release", state.token)),)

    def _lock_step(self, state: Lock, event: Event) -> tuple[Lock, tuple[Command, ...]]:
        if isinstance(event, Receive) and event.message.payload.what == "ask":
            return self._on_request(state, event.message.sender)
        ended = 0
        if isinstance(event, Receive):
            ended = event.message.payload.token
        elif isinstance(event, Timeout) and isinstance(event.key, Lease):
            ended = event.key.token
        elif isinstance(event, Restart) and self.lease and state.holder >= 0:
            return state, (SetTimer(Lease(state.token)),)
        if state.holder < 0 or ended != state.token:
            return state, ()
        warn = self.notice and isinstance(event, Timeout)
        notice = (Send(state.holder, LockMessage("expired", ended)),) if warn else ()
        state, commands = self._grant(replace(state, holder=-1))
        return state, (*notice, *commands)

    def _on_request(self, state: Lock, client: int) -> tuple[Lock, tuple[Command, ...]]:
        """Handle a lock request. After a restart, a client may ask again for the lock that it holds."""
        if client == state.holder:
            return state, (Send(client, LockMessage("grant", state.token)),)
        queue = state.queue if client in state.queue else (*state.queue, client)
        return self._grant(replace(state, queue=queue))

    def _grant(self, state: Lock) -> tuple[Lock, tuple[Command, ...]]:
        """Grant the lock to the first in the queue, if it is free."""
        if state.holder >= 0 or not state.queue:
            return state, ()
        granted = Lock(state.queue[0], state.token + 1, state.queue[1:])
        timer = (SetTimer(Lease(granted.token)),) if self.lease else ()
        return granted, (Send(granted.holder, LockMessage("grant", granted.token)), *timer)

    def _store_step(self, state: Store, event: Event) -> tuple[Store, tuple[Command, ...]]:
        if not isinstance(event, Receive):
            return state, ()
        token, client = event.message.payload.token, event.message.sender
        if self.fencing and token < max(state.writes, default=0):
            return replace(state, refused=(*state.refused, token)), (
                Send(client, LockMessage("refused", token)),
            )
        return replace(state, writes=(*state.writes, token)), (Send(client, LockMessage("written", token)),)

    # Display and properties.

    def words(self, payload: LockMessage) -> str:
        texts = {
            "ask": "asks for the lock",
            "grant": f"the lock, token {payload.token}",
            "release": f"releases token {payload.token}",
            "write": f"writes with token {payload.token}",
            "written": f"written with token {payload.token}",
            "refused": f"refused: token {payload.token} is old",
            "expired": f"stop: {payload.token} has expired",
        }
        return texts[payload.what]

    def timeout_text(self, process: int, key: Any) -> str:
        return f"lets lease {key.token} expire" if isinstance(key, Lease) else "finishes the work"

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        if process == self.lock:
            holder = self.names[state.holder] if state.holder >= 0 else "nobody"
            waiting = " ".join(self.names[p] for p in state.queue)
            last = str(state.token) if state.token >= FIRST_TOKEN else "none"
            return (("held by", holder), ("last token", last), ("queue", waiting or "nobody"))
        if process == self.store:
            newest = str(max(state.writes, default="none")) if self.fencing else "not checked"
            return (
                ("last write", f"token {state.writes[-1]}" if state.writes else "none"),
                ("highest", newest),
            )
        return (("lock", state.stage), ("token", str(state.token) if state.token else "none"))

    def history_variables(self, states: tuple[Any, ...]) -> tuple[Any, ...]:
        holding = [p for p in range(self.clients) if states[p].stage == "holding"]
        return tuple(combinations(holding, 2))

    def properties(self) -> tuple[Property, ...]:
        return (
            Property(
                "no-overwrite",
                "always",
                self._no_overwrite,
                "no write with an older token overwrites a newer one",
                "a write with an older token overwrites a newer one",
            ),
            Property(
                "mutual-exclusion",
                "always",
                self._mutual_exclusion,
                "no two clients ever think they hold the lock at the same time",
                "two clients think they hold the lock at the same time",
            ),
            Property(
                "progress",
                "eventually",
                self._progress,
                "every live client gets the lock in the end",
                "a client waits for the lock forever",
            ),
        )

    def _no_overwrite(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        store = configuration.states[self.store]
        for earlier, later in pairwise(store.writes):
            if later < earlier:
                return PropertyVerdict(
                    False, f"the write with token {later} overwrote the one with token {earlier}"
                )
        for token in store.refused:
            return PropertyVerdict(True, f"the late write with token {token} was refused")
        return PropertyVerdict(True, "all writes came in the order of their tokens")

    def _mutual_exclusion(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        if configuration.noted:
            one, other = (model.name(p) for p in configuration.noted[0])
            return PropertyVerdict(False, f"{one} and {other} both thought that they held the lock")
        return PropertyVerdict(True, "no two clients thought they held the lock at once")

    def _progress(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        up = [p for p in model.loyal(configuration) if p < self.clients]
        stuck = [model.name(p) for p in up if configuration.states[p].stage == "waiting"]
        if stuck:
            return PropertyVerdict(False, f"{with_verb(stuck, 'waits', 'wait')} for the lock")
        return PropertyVerdict(True, "every live client got the lock")

    def report(self, model: Model, configuration: Configuration) -> dict[str, Any]:
        store = configuration.states[self.store]
        return {"writes": list(store.writes), "refused": list(store.refused)}


LOCK_SERVICE = Protocol(
    "lock-service",
    "A lock service with leases and numbered tokens, and a store that may check the tokens.",
    LockService,
    (
        Parameter.number("clients", "how many clients want the lock, once each", 1, 5, absent=2),
        Parameter.flag(
            "fencing", "whether the store refuses writes with older tokens: true or false", absent=False
        ),
        Parameter.flag("lease", "whether a lease expires by itself: true or false", absent=True),
        Parameter.flag(
            "notice", "whether a client is told to stop when its lease expires: true or false", absent=False
        ),
        CAPTURES,
        CRASHES,
        RESTARTS,
        FIFO,
        FAIR,
        SEED,
        VERSION,
    ),
    "none",
    ("network", "scheduler"),
    "Gray, Cheriton 1989; Burrows 2006; Kleppmann 2016",
    PROPERTY_NAMES,
)
