"""The history of a service: each request, reply and other output, in order."""

from functools import cache, cached_property
from typing import Any, NamedTuple

from engine.checker.world.linearizability import Operation, conflict, is_linearizable
from engine.language.setup import DONE, REPLY, REQUEST, Payload, Setup
from engine.language.values import Record, unboxed


class History:
    """An immutable sequence of a service's requests, replies and other outputs.

    Equal histories of one world are the same object, so they are quick to compare.

    A search makes one for almost every step, so a longer history shares all that it can with the shorter one.

    Attributes:
        events: the record of each entry, for the goals.
        requests: ticket -> its request, oldest first.
        request_records: ticket -> its record, for the goals.
        replies: ticket -> its different replies, without the ticket.
        servers: ticket -> the process at which it first arrived.
        done: the tickets whose clients have said so.
        replier: the process that gave the latest reply.
    """

    def __init__(self, setup: Setup) -> None:
        """Makes an empty history."""
        self._records = HistoryRecords(setup)
        self._service, self._next = self._records.service, dict[HistoryEvent, History]()
        self.entries: tuple[HistoryEvent, ...] = ()
        self.events: tuple[Record, ...] = ()
        self.requests: dict[Any, Payload] = {}
        self.request_records: dict[Any, Record] = {}
        self.replies: dict[Any, tuple[tuple[Any, ...], ...]] = {}
        self.servers: dict[Any, int] = {}
        self.done = frozenset[Any]()
        self.replier: int | None = None

    def after(self, entry: HistoryEvent) -> History:
        """The history with one more entry.

        A request, a reply or an uncounted output that only repeats an earlier one adds nothing.
        """
        kind, values = entry.payload
        if kind == REQUEST:
            is_old = values[0] in self.requests
        elif kind == REPLY:
            is_old = values[1:] in self.replies.get(values[0], ())
        else:
            is_old = self._repeats_output(entry)
        if is_old:
            return self
        return self._next.get(entry) or self._next.setdefault(entry, self.longer(entry))

    def longer(self, entry: HistoryEvent) -> History:
        """A new history with this entry, even if it only repeats an earlier one."""
        new, records, (process, message) = object.__new__(History), self._records, entry
        event = records.event(len(self.entries), entry)
        new._records, new._service, new._next = records, self._service, {}
        new.entries, new.events = (*self.entries, entry), (*self.events, event)
        new.requests, new.request_records, new.replies = self.requests, self.request_records, self.replies
        new.servers, new.done, new.replier = self.servers, self.done, self.replier
        if message.kind not in (REQUEST, REPLY, DONE):
            return new
        ticket = message.values[0]
        if message.kind == REQUEST:
            new.requests, new.servers = self.requests | {ticket: message}, self.servers | {ticket: process}
        elif message.kind == REPLY:
            new.replies = self.replies | {ticket: (*self.replies.get(ticket, ()), message.values[1:])}
            new.replier = process
        else:
            new.done = self.done | {ticket}
        if ticket in new.requests:
            record = records.request(self.request_records.get(ticket), event)
            new.request_records = self.request_records | {ticket: record}
        return new

    def _repeats_output(self, entry: HistoryEvent) -> bool:
        """Whether an entry is an uncounted output that equals the latest output of its process."""
        if entry.payload.kind == DONE or entry.payload.kind in self._service.counted:
            return False
        for process, message in reversed(self.entries):
            if process == entry.process and message.kind not in (REQUEST, REPLY, DONE):
                return bool(message == entry.payload)
        return False

    def names(self, wanted: frozenset[str]) -> dict[str, Any]:
        """The names through which goals read this history, with their values.

        `linearizable` is slow to compute, so it is included only if it is `wanted`.
        """
        names: dict[str, Any] = {
            "requests": tuple(self.request_records.values()),
            "history": self.events,
            "recent": self.events[self._recent_start() :],
        }
        if "linearizable" in wanted:
            names["linearizable"] = self.is_linearizable
        return names

    def _recent_start(self) -> int:
        """The index at which the last consecutive entries by one process begin.

        They go back no further than its latest request or `DONE`, and include all that the latest handler has
        added.
        """
        start = len(self.entries)
        while start and self.entries[start - 1].process == self.entries[-1].process:
            start -= 1
            if self.entries[start].payload.kind in (REQUEST, DONE):
                break
        return start

    @cached_property
    def holding(self) -> list[Payload]:
        """The `DONE` message of each client that has its reply, and still holds the resource."""
        tickets = (each for each in self.replies if each in self.requests and each not in self.done)
        return [Payload(DONE, (each,)) for each in tickets] if self._service.holds else []

    @cached_property
    def busy(self) -> set[int]:
        """The servers that take no new client, because their current one is not `DONE` yet."""
        return {at for ticket, at in self.servers.items() if self._service.holds and ticket not in self.done}

    @cached_property
    def waiting(self) -> list[Payload]:
        """The requests without a reply."""
        return [request for ticket, request in self.requests.items() if ticket not in self.replies]

    @cached_property
    def outputs(self) -> int:
        """The number of replies and other outputs."""
        return len(self.entries) - len(self.requests) - len(self.done)

    @cached_property
    def operations(self) -> tuple[Operation, ...]:
        """Each request with its first reply. Times are places in `entries`.

        A read that is asked again may see a later state, so each further reply to one is an operation too.
        """
        found, rereads = dict[Any, Operation](), list[Operation]()
        for time, (_, message) in enumerate(self.entries):
            if message.kind == REQUEST:
                found[message.values[0]] = Operation(message, time)
            elif message.kind == REPLY and (own := found.get(message.values[0])):
                answered = own._replace(answered=time, reply=unboxed(message.values[1:]))
                if own.answered is None:
                    found[message.values[0]] = answered
                elif self._service.is_read(own.request):
                    rereads.append(answered)
        return *found.values(), *rereads

    @cached_property
    def is_linearizable(self) -> bool:
        """Whether the history is linearizable to the service's model. Raises `CodeError` if the model does."""
        model = self._service.model
        return model is None or is_linearizable(self.operations, model.initial, model.apply)

    def conflict(self) -> list[Operation]:
        """Answered operations that cannot be linearized together; empty if the history is linearizable."""
        model = self._service.model
        return conflict(self.operations, model.initial, model.apply) if model else []


# Turns the entries of a service's history into the records that its goals read.


class HistoryEvent(NamedTuple):
    """One event in a history: a request, a reply or another output, at this process.

    The values of a request or a reply begin with its ticket.
    """

    process: int
    payload: Payload


class HistoryRecords:
    """Builds and caches the records of events and requests.

    The histories of a search have most of their records in common, so each is made only once.
    """

    def __init__(self, setup: Setup) -> None:
        assert setup.service is not None
        self.service, self._setup, self._names = setup.service, setup, tuple(setup.cast)
        self.event, self.request = cache(self._event), cache(self._request)

    def _event(self, time: int, entry: HistoryEvent) -> Record:
        """The record of an entry, as goals read it in `history`."""
        name, (kind, values) = self._names[entry.process], entry.payload
        fields = dict(zip(self._fields(name, kind), unboxed(values), strict=True))
        return Record(kind, {"time": time, **fields, "kind": kind, "process": name})

    def _fields(self, process: str, kind: str) -> tuple[str, ...]:
        if kind == REQUEST:
            return self.service.request
        if kind == REPLY:
            return self.service.reply
        if kind == DONE:
            return self.service.request[:1]
        return self._setup.roles[self._setup.cast[process]].outputs[kind].fields

    def _request(self, known: Record | None, event: Record) -> Record:
        """The record of a request, as goals read it in `requests`, after one more event with its ticket."""
        service, happened = self.service, event.fields
        if known is None:
            fields = {name: happened[name] for name in (*service.request, "process", "time")}
            fields |= {"answered": None, "replier": None, "replies": (), DONE: False}
            return Record(f"ticket {happened[service.request[0]]}", fields)
        fields = dict(known.fields)
        if event.name == DONE:
            fields[DONE] = True
        elif event.name == REPLY:
            if not fields["replies"]:
                fields |= {"answered": happened["time"], "replier": happened["process"]}
            reply = tuple(happened[name] for name in service.reply[1:])
            fields["replies"] += (reply[0] if len(reply) == 1 else reply,)
        return Record(known.name, fields)
