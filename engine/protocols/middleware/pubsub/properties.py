"""The properties of publish-subscribe, checked against what subscribers have read."""

from collections.abc import Sequence
from itertools import combinations
from typing import Any, Final, Protocol

from engine.model.configuration import Configuration
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyKind, PropertyVerdict
from engine.protocols.middleware.pubsub.qos import MessageId

PROPERTY_NAMES: Final = (
    "at-least-once",
    "at-most-once",
    "up-to-date",
    "fifo-order",
    "causal-order",
    "total-order",
)
UNBLOCKED: Final = "answer-unblocked"
AS_WANTED: Final = "as-wanted"


class Service(Protocol):
    """What the properties need to know of `PublishSubscribe`."""

    publishers: range
    subscribers: range
    latecomers: range
    answerer: int
    wants: Sequence[Sequence[int]]

    def topic(self, process: int) -> int: ...

    def follows(self, reader: int) -> tuple[int, ...]: ...

    def wanted_by(self, subscriber: int) -> list[int]: ...

    def title(self, ident: MessageId) -> str: ...


def service_properties(service: Service) -> tuple[Property, ...]:
    """The properties of a service, in the order of `PROPERTY_NAMES`, and two that it does not promise."""
    judge = _Readers(service)
    sentences = {
        "at-least-once": ("every subscriber reads every message on his topic", "a message is never read"),
        "at-most-once": ("nobody reads a message twice", "somebody reads a message twice"),
        "up-to-date": (
            "in the end every subscriber knows the last message on his topic",
            "in the end a subscriber does not know the last message on his topic",
        ),
        "fifo-order": (
            "everybody reads each publisher's messages in order",
            "somebody reads a publisher's messages out of order",
        ),
        "causal-order": (
            "nobody reads an answer before its question",
            "somebody reads an answer before its question",
        ),
        "total-order": (
            "all read messages in the same order",
            "two subscribers read messages in different orders",
        ),
    }
    judges = (judge.least, judge.most, judge.newest, judge.fifo, judge.causal, judge.total)
    kinds: tuple[PropertyKind, ...] = ("eventually", "always", "eventually", "always", "always", "always")
    promises = (
        Property(name, kind, by, *sentences[name])
        for name, kind, by in zip(PROPERTY_NAMES, kinds, judges, strict=True)
    )
    unblocked = Property(
        UNBLOCKED,
        "eventually",
        judge.unblocked,
        "nobody who has read the question holds back the answer",
        "somebody has read the question, but holds back the answer forever",
        promised=False,
    )
    as_wanted = Property(
        AS_WANTED,
        "eventually",
        judge.as_wanted,
        "subscribers read what they want, and nothing else",
        "a subscriber misses a wanted message, or reads an unwanted one",
        promised=False,
    )
    return (*promises, unblocked, as_wanted)


class _Readers:
    """Checks each property against the readers' states."""

    def __init__(self, service: Service) -> None:
        self.service = service

    def _live_readers(self, configuration: Configuration) -> list[tuple[int, Any]]:
        """The live readers, with their states: all subscribers, and the publisher who answers."""
        answerer = [self.service.answerer] if self.service.answerer else []
        people = [*answerer, *self.service.subscribers]
        return [(p, configuration.states[p]) for p in people if p not in configuration.crashed]

    def least(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        service = self.service
        published = [
            (publisher, number)
            for publisher in service.publishers
            if publisher not in configuration.crashed
            for number in range(1, configuration.states[publisher].published + 1)
        ]
        for p, reader in self._live_readers(configuration):
            if p in service.latecomers:
                continue
            for ident in published:
                wanted = ident[0] != p and service.topic(ident[0]) in service.follows(p)
                if wanted and ident not in reader.read:
                    why = (
                        "holds it back" if any(each.ident == ident for each in reader.held) else "never got it"
                    )
                    return PropertyVerdict(
                        False, f"{model.name(p)} does not read {service.title(ident)}: he {why}"
                    )
        return PropertyVerdict(True, "everybody who subscribed from the start has read every message")

    def most(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        for p, reader in self._live_readers(configuration):
            for ident in reader.read:
                times = reader.read.count(ident)
                if times > 1:
                    title = self.service.title(ident)
                    often = "twice" if times == 2 else f"{times} times"
                    return PropertyVerdict(False, f"{model.name(p)} reads {title} {often}")
        return PropertyVerdict(True, "nobody reads anything twice")

    def newest(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        broker = configuration.states[0]
        for p, reader in self._live_readers(configuration):
            for topic in self.service.follows(p):
                last = broker.last[topic]
                if last is not None and last.publisher != p and last.ident not in reader.read:
                    return PropertyVerdict(
                        False, f"{model.name(p)} does not know {self.service.title(last.ident)}"
                    )
        return PropertyVerdict(True, "everybody knows the last message on his topic")

    def as_wanted(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        service = self.service
        if not service.wants:
            return PropertyVerdict(True, "nobody has said what they want", stated=False)
        for p, reader in self._live_readers(configuration):
            if p not in service.subscribers:
                continue
            wanted = service.wanted_by(p)
            for ident in reader.read:
                if ident[0] not in wanted:
                    return PropertyVerdict(
                        False, f"{model.name(p)} reads {service.title(ident)}, but does not want it"
                    )
            for publisher in wanted:
                latest = publisher, configuration.states[publisher].published
                if publisher not in configuration.crashed and latest not in reader.read:
                    return PropertyVerdict(False, f"{model.name(p)} never reads {service.title(latest)}")
        return PropertyVerdict(True, "subscribers read what they want, and nothing else")

    def fifo(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        for p, reader in self._live_readers(configuration):
            for early, late in combinations(_unique(reader.read), 2):
                if early[0] == late[0] and early[1] > late[1]:
                    titles = self.service.title(early), self.service.title(late)
                    return PropertyVerdict(False, f"{model.name(p)} reads {titles[0]} before {titles[1]}")
        return PropertyVerdict(True, "everybody reads each publisher's messages in order")

    def causal(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        service = self.service
        if not service.answerer:
            return PropertyVerdict(True, "nobody answers anything", stated=False)
        question, answer = (1, 1), (service.answerer, 1)
        for p, reader in self._live_readers(configuration):
            read = _unique(reader.read)
            if answer in read and question not in read[: read.index(answer)]:
                return PropertyVerdict(False, f"{model.name(p)} reads the answer before its question")
        return PropertyVerdict(True, "nobody reads the answer before its question")

    def unblocked(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        if not self.service.answerer:
            return PropertyVerdict(True, "nobody answers anything", stated=False)
        question, answer = (1, 1), (self.service.answerer, 1)
        for p, reader in self._live_readers(configuration):
            if question in reader.read and any(each.ident == answer for each in reader.held):
                return PropertyVerdict(
                    False, f"{model.name(p)} has read the question, but holds back the answer"
                )
        return PropertyVerdict(True, "nobody who has read the question holds back the answer")

    def total(self, model: Model, configuration: Configuration) -> PropertyVerdict:
        readers = self._live_readers(configuration)
        if len(readers) < 2:
            return PropertyVerdict(True, "there are fewer than two readers", stated=False)
        for (p, one), (q, other) in combinations(readers, 2):
            mine, theirs = _unique(one.read), _unique(other.read)
            common = [ident for ident in mine if ident in theirs]
            for early, late in combinations(common, 2):
                if theirs.index(early) > theirs.index(late):
                    titles = self.service.title(early), self.service.title(late)
                    why = f"{model.name(p)} reads {titles[0]} before {titles[1]}, {model.name(q)} the other way"
                    return PropertyVerdict(False, why)
        return PropertyVerdict(True, "all read in the same order")


def _unique(read: tuple[tuple[int, int], ...]) -> list[tuple[int, int]]:
    """The messages read, without duplicates, in the order in which they were first read."""
    return list(dict.fromkeys(read))
