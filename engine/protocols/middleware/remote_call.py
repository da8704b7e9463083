"""Remote procedure calls that may be lost, repeated or forgotten (Birrell, Nelson 1984).

A client asks a server to debit an account, once for each request. Four things can go wrong: the call is lost,
the receipt is lost, the client gives up waiting too early, or the server crashes, possibly between the debit
and the receipt. The account is on disk and survives all crashes. What else survives depends on the style of the
call and on where the server records what it has done.
"""

from dataclasses import dataclass
from functools import partial
from typing import Any, ClassVar, Final, Literal

from engine.model.configuration import Configuration, Measure
from engine.model.events import Command, Decide, Event, Receive, Restart, Send, SetTimer, Start, Timeout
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

CLIENT: Final = 0
SERVER: Final = 1
DEBIT: Final = 10
"""The amount of each debit, in gold."""

STYLES: Final = ("at-least-once", "at-most-once", "no-retry")
TABLES: Final = ("volatile", "atomic", "act-first", "note-first", "reply-first")
PAID: Final = "paid"
PROPERTY_NAMES: Final = ("exactly-once", "at-most-once", "at-least-once", "receipt")


@dataclass(frozen=True, slots=True, order=True)
class RpcMessage:
    """A call or its receipt. `request` counts from 1."""

    what: Literal["call", "receipt"]
    request: int


@dataclass(frozen=True, slots=True, order=True)
class RetryTimer:
    """The client's timer for a request."""

    request: int

    def __str__(self) -> str:
        return f"patience {self.request}"


@dataclass(frozen=True, slots=True, order=True)
class Task:
    """The server's timer for the rest of a call: the second half of the work, or sending the receipt."""

    request: int
    half: Literal["finish", "receipt"]

    def __str__(self) -> str:
        return f"{self.half} {self.request}"


@dataclass(frozen=True, slots=True)
class CallClient:
    """The state of the client. It is on disk, except for the timer.

    Attributes:
        request: the current request, from 1; above the number of requests when the client has finished.
        tries: the number of attempts at the current request.
        receipts: the requests whose receipts have arrived, in ascending order.
    """

    request: int = 0
    tries: int = 0
    receipts: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True)
class CallServer:
    """The state of the server.

    Attributes:
        debits: how many times each request has been executed. On disk.
        table: the requests recorded as done, in ascending order. In memory or on disk.
        working: the requests that are half done. In memory.
    """

    debits: tuple[int, ...]
    table: tuple[int, ...] = ()
    working: tuple[int, ...] = ()


class RemoteCall(Machine):
    """A client that may retry its calls, and a server that may detect duplicates.

    Args:
        style: `at-least-once` retries until a receipt arrives, and the server executes every call.
            `at-most-once` does the same, but the server records requests and only repeats the receipt for a
            known one. `no-retry` calls once.
        tries: the maximum number of attempts per request, unless the style is `no-retry`.
        requests: the number of requests, made one after the other.
        table: where an at-most-once server records a request. `volatile`: in memory, together with the debit.
            `atomic`: on disk, in one step with the debit. `act-first`, `note-first`: on disk, in a separate
            step after or before the debit. `reply-first`: on disk, after the debit and the receipt.
    """

    id = "remote-call"
    timing = Timing.ASYNC
    measures: ClassVar[tuple[Measure, ...]] = ("captures", "crashes", "steps")
    verdicts = (PAID,)
    reported_names = PROPERTY_NAMES

    def __init__(self, style: str, tries: int = 3, requests: int = 1, table: str = "volatile") -> None:
        self.processes = 2
        self.rounds = 0
        self.names = ("Client", "Server")
        self.tries = 1 if style == "no-retry" else tries
        self.requests = requests
        self.table = table if style == "at-most-once" else ""

    def begin(self, process: int) -> Any:
        return CallClient() if process == CLIENT else CallServer((0,) * self.requests)

    def needs_timer(self, process: int, state: Any, key: Any) -> bool:
        return not isinstance(key, RetryTimer) or key.request == state.request

    def timer_priority(self, key: Any) -> int:
        return 1 if isinstance(key, RetryTimer) else 0

    def step(self, process: int, state: Any, event: Event) -> tuple[Any, tuple[Command, ...]]:
        return self._client_step(state, event) if process == CLIENT else self._server_step(state, event)

    # The client.

    def _client_step(self, state: CallClient, event: Event) -> tuple[CallClient, tuple[Command, ...]]:
        if isinstance(event, Start):
            return self._next_request(state)
        if isinstance(event, Restart) and 1 <= state.request <= self.requests:
            return state, (SetTimer(RetryTimer(state.request)),)
        if isinstance(event, Timeout) and event.key == RetryTimer(state.request):
            return self._call(state) if state.tries < self.tries else self._next_request(state)
        if isinstance(event, Receive):
            request = event.message.payload.request
            state = replace(state, receipts=tuple(sorted({*state.receipts, request})))
            done = (Decide(PAID),) if len(state.receipts) == self.requests else ()
            state, commands = self._next_request(state) if request == state.request else (state, ())
            return state, (*done, *commands)
        return state, ()

    def _call(self, state: CallClient) -> tuple[CallClient, tuple[Command, ...]]:
        call = Send(SERVER, RpcMessage("call", state.request))
        return replace(state, tries=state.tries + 1), (call, SetTimer(RetryTimer(state.request)))

    def _next_request(self, state: CallClient) -> tuple[CallClient, tuple[Command, ...]]:
        state = replace(state, request=state.request + 1, tries=0)
        return self._call(state) if state.request <= self.requests else (state, ())

    # The server.

    def _server_step(self, state: CallServer, event: Event) -> tuple[CallServer, tuple[Command, ...]]:
        if isinstance(event, Receive):
            return self._on_call(state, event.message.payload.request)
        if isinstance(event, Timeout) and isinstance(event.key, Task):
            request = event.key.request
            if event.key.half == "finish":
                working = tuple(other for other in state.working if other != request)
                rest = self._debit if self.table == "note-first" else self._record
                state = rest(replace(state, working=working), request)
                if self.table == "reply-first":
                    return state, ()
            return state, (Send(CLIENT, RpcMessage("receipt", request)),)
        if isinstance(event, Restart):
            return replace(state, table=() if self.table == "volatile" else state.table, working=()), ()
        return state, ()

    def _on_call(self, state: CallServer, request: int) -> tuple[CallServer, tuple[Command, ...]]:
        if request in state.working:
            return state, ()
        if request in state.table:
            return state, (Send(CLIENT, RpcMessage("receipt", request)),)
        receipt = (SetTimer(Task(request, "receipt")),)
        if not self.table:
            return self._debit(state, request), receipt
        if self.table in ("volatile", "atomic"):
            return self._record(self._debit(state, request), request), receipt
        first = self._record if self.table == "note-first" else self._debit
        reply = (Send(CLIENT, RpcMessage("receipt", request)),) if self.table == "reply-first" else ()
        working = tuple(sorted((*state.working, request)))
        return replace(first(state, request), working=working), (*reply, SetTimer(Task(request, "finish")))

    def _debit(self, state: CallServer, request: int) -> CallServer:
        debits = list(state.debits)
        debits[request - 1] += 1
        return replace(state, debits=tuple(debits))

    def _record(self, state: CallServer, request: int) -> CallServer:
        return replace(state, table=tuple(sorted({*state.table, request})))

    # Display and properties.

    def words(self, payload: RpcMessage) -> str:
        which = f" {payload.request}" if self.requests > 1 else ""
        return f"request{which}: pay {DEBIT}" if payload.what == "call" else f"receipt{which}"

    def timeout_text(self, process: int, key: Any) -> str:
        if isinstance(key, RetryTimer):
            return "has waited long enough"
        if key.half == "receipt":
            return "writes a receipt"
        if self.table == "reply-first":
            return "writes it down"
        return f"{'writes it down' if self.table == 'act-first' else f'pays {DEBIT}'}, sends a receipt"

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        if process == CLIENT:
            waiting = f"try {state.tries} of {self.tries}" if state.request <= self.requests else "finished"
            return (("receipts", f"{len(state.receipts)} of {self.requests}"), ("calls", waiting))
        balance = -DEBIT * sum(state.debits)
        table = " ".join(map(str, state.table)) or "empty" if self.table else "none kept"
        return (("account", str(balance)), ("list", table))

    def decision_text(self, value: Any, plural: bool = False) -> str:
        return "holds every receipt"

    def properties(self) -> tuple[Property, ...]:
        once = partial(self._check_debits, twice=True, never=True)
        most = partial(self._check_debits, twice=True, never=False)
        least = partial(self._check_debits, twice=False, never=True)
        off = "a request is lost or carried out twice"
        doubt = "the client ends without knowing whether a request was carried out"
        known = "the client ends with a receipt for every request"
        return (
            Property("exactly-once", "eventually", once, "every request is carried out exactly once", off),
            Property(
                "at-most-once",
                "always",
                most,
                "no request is carried out twice",
                "a request is carried out twice",
            ),
            Property(
                "at-least-once",
                "eventually",
                least,
                "every request is carried out",
                "a request is never carried out",
            ),
            Property("receipt", "eventually", self._receipt, known, doubt),
        )

    def _check_debits(
        self, model: Model, configuration: Configuration, *, twice: bool, never: bool
    ) -> PropertyVerdict:
        server = configuration.states[SERVER]
        for request, count in enumerate(server.debits, 1):
            which = f"request {request}" if self.requests > 1 else "the request"
            if twice and count > 1:
                times = "twice" if count == 2 else f"{count} times"
                return PropertyVerdict(
                    False, f"{which} was carried out {times}: {-DEBIT * count} instead of {-DEBIT}"
                )
            if never and not count:
                return PropertyVerdict(False, f"{which} was never carried out")
        return PropertyVerdict(True, f"the account is charged {DEBIT * sum(server.debits)} in total")

    def _receipt(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        client = configuration.states[CLIENT]
        missing = self.requests - len(client.receipts)
        if CLIENT in configuration.crashed:
            return PropertyVerdict(True, "the client is down", stated=False)
        if missing:
            return PropertyVerdict(
                False,
                f"the client has no receipt for {missing} of {self.requests} requests, and cannot know why",
            )
        return PropertyVerdict(True, "the client has every receipt")

    def report(self, model: Model, configuration: Configuration) -> dict[str, Any]:
        client = configuration.states[CLIENT]
        server = configuration.states[SERVER]
        return {"balance": -DEBIT * sum(server.debits), "receipts": len(client.receipts)}


REMOTE_CALL = Protocol(
    "remote-call",
    "A client debits an account by remote calls, which may be lost, repeated or forgotten.",
    RemoteCall,
    (
        Parameter.one_of(
            "style",
            "whether calls are retried, and whether the server detects duplicates",
            STYLES,
            required=True,
        ),
        Parameter.number("tries", "the maximum number of attempts per request", 1, 6, absent=3),
        Parameter.number("requests", "how many debits the client wants, one after the other", 1, 3, absent=1),
        Parameter.one_of(
            "table",
            "where an at-most-once server records requests: in memory; on disk with, after or before the debit;"
            " on disk after the receipt",
            TABLES,
            absent="volatile",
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
    "Birrell, Nelson 1984",
    PROPERTY_NAMES,
    suggested="at-least-once",
)
