"""Turns the entries of a service's history into the records that its goals read."""

from functools import cache
from typing import NamedTuple

from engine.checker.run.booleans import unboxed
from engine.checker.setup import DONE, REPLY, REQUEST, Letter, Setup
from engine.checker.values import Record


class Entry(NamedTuple):
    """`letter` is a request, a reply or a deed, at this process. The first two begin with their ticket."""

    process: int
    letter: Letter


class HistoryRecords:
    """The histories of a search have most of their records in common, so each is made only once."""

    def __init__(self, setup: Setup) -> None:
        assert setup.service is not None
        self.service, self._setup, self._names = setup.service, setup, tuple(setup.cast)
        self.event, self.request = cache(self._event), cache(self._request)

    def _event(self, time: int, entry: Entry) -> Record:
        """An item of `history`."""
        name, (kind, values) = self._names[entry.process], entry.letter
        fields = dict(zip(self._fields(name, kind), unboxed(values), strict=True))
        return Record(kind, {"time": time, **fields, "kind": kind, "process": name})

    def _fields(self, process: str, kind: str) -> tuple[str, ...]:
        if kind == REQUEST:
            return self.service.request
        if kind == REPLY:
            return self.service.reply
        if kind == DONE:
            return self.service.request[:1]
        return self._setup.roles[self._setup.cast[process]].deeds[kind].fields

    def _request(self, known: Record | None, event: Record) -> Record:
        """An item of `requests`, after one more of the events with its ticket."""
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
