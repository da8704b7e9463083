"""Turns the entries of a service's history into the records that its goals read."""

from functools import cache
from typing import NamedTuple

from engine.language.run.booleans import unboxed
from engine.language.setup import DONE, REPLY, REQUEST, Letter, Setup
from engine.language.values import Record


class Entry(NamedTuple):
    """One event in a history: a request, a reply or another output, at this process.

    The values of a request or a reply begin with its ticket.
    """

    process: int
    letter: Letter


class HistoryRecords:
    """Builds and caches the records of events and requests.

    The histories of a search have most of their records in common, so each is made only once.
    """

    def __init__(self, setup: Setup) -> None:
        assert setup.service is not None
        self.service, self._setup, self._names = setup.service, setup, tuple(setup.cast)
        self.event, self.request = cache(self._event), cache(self._request)

    def _event(self, time: int, entry: Entry) -> Record:
        """The record of an entry, as goals read it in `history`."""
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
