"""Publish-subscribe: a broker forwards messages, decoupling publishers from subscribers.

What a subscriber reads, and in which order, depends on three things: the quality of service of each hop
(`qos`), whether the broker keeps the last message of a topic for late subscribers, and the sequence numbers on
the messages, which a reader uses to hold back early arrivals:

- fifo: the publisher's number. Nobody reads a publisher's second message before the first.
- causal: how many messages of each publisher the author had read (Birman, Schiper, Stephenson 1991). Nobody
  reads an answer before its question.
- total: the broker's number (a sequencer: Kaashoek, Tanenbaum 1991). All read in the same order.

With any of these orders, a message is read only once. The quality levels are those of MQTT 3.1.1.
"""

import typing
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import combinations
from typing import Any, ClassVar, Final

from engine.model.configuration import Configuration, Measure
from engine.model.events import Command, Event, Receive, Send, SetTimer, Start, Timeout
from engine.model.machine import Machine, Timing
from engine.model.protocol_spec import (
    CAPTURES,
    CRASHES,
    FAIR,
    FIFO,
    SEED,
    VERSION,
    InvalidParameters,
    Parameter,
    Protocol,
)
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyKind, PropertyVerdict
from engine.protocols.middleware.pubsub.qos import Again, ConnectionState, Hop, MessageId, Packet
from engine.util.fast_dataclasses import replace
from engine.util.grammar import join_names

# The properties of publish-subscribe, checked against what subscribers have read.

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


class Service(typing.Protocol):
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
            for number in range(1, configuration.states[publisher].cried + 1)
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
                latest = publisher, configuration.states[publisher].cried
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


# The machine.

BROKER: Final = 0
PUBLISH: Final = "cry"
SUBSCRIBE: Final = "subscribe"
ORDERINGS: Final = ("none", "fifo", "causal", "total")
MAX_TOPICS: Final = 3


# The states of the broker, the publishers and the subscribers.

_NOTHING: Final = ConnectionState()


@dataclass(frozen=True, slots=True)
class Broker:
    """The state of the broker.

    Attributes:
        readers: the subscribers, in ascending order, each with the number of messages sent to it (total order
            only).
        last: the last message on each topic, or None.
        numbered: the messages that it has numbered, in order (total order only).
    """

    readers: tuple[tuple[int, int], ...]
    last: tuple[Packet | None, ...]
    numbered: tuple[MessageId, ...] = ()
    post: ConnectionState = _NOTHING


@dataclass(frozen=True, slots=True)
class ClientState:
    """The state of a publisher or a subscriber.

    Attributes:
        cried: the number of messages it has published.
        read: the messages it has read, in order, including duplicates.
        counts: for each publisher, how many different messages it has read; for itself, how many it has
            published.
        held: the messages that have arrived but must wait for earlier ones.
    """

    cried: int
    read: tuple[MessageId, ...]
    counts: tuple[int, ...]
    held: tuple[Packet, ...] = ()
    post: ConnectionState = _NOTHING


class PublishSubscribe(Machine):
    """Process 0 is the broker; publishers and subscribers follow. The scheduler chooses when they act.

    `PUBLISH_SUBSCRIBE` describes the arguments. With `answers`, the last publisher is also a reader.
    """

    id = "publish-subscribe"
    timing = Timing.ASYNC
    measures: ClassVar[tuple[Measure, ...]] = ("steps", "captures", "crashes")
    reported_names = PROPERTY_NAMES

    def __init__(
        self,
        publishers: int = 1,
        subscribers: int = 1,
        letters: int = 1,
        topics: int = 1,
        late: int = 0,
        retained: bool = False,
        quality: int = 0,
        tries: int = 2,
        ordering: str = "none",
        answers: bool = False,
        subscriptions: Sequence[Sequence[int]] | None = None,
        wants: Sequence[Sequence[int]] | None = None,
    ) -> None:
        self.publishers = range(1, publishers + 1)
        self.subscribers = range(publishers + 1, publishers + 1 + subscribers)
        self.latecomers = self.subscribers[subscribers - late :]
        self.letters = letters
        self.topics = topics
        self.subscriptions = subscriptions
        self.wants = wants or ()
        self.retained = retained
        self.hop = Hop(quality, tries)
        self.ordering = ordering
        self.answerer = publishers if answers else BROKER
        self.processes = 1 + publishers + subscribers
        self.rounds = 0
        people = (*(f"P{i + 1}" for i in range(publishers)), *(f"S{i + 1}" for i in range(subscribers)))
        self.names = ("Broker", *people)

    def topic(self, process: int) -> int:
        """The topic that a process gets when they are taken in turn."""
        first = 1 if process in self.publishers else self.subscribers.start
        return (process - first) % self.topics

    def follows(self, reader: int) -> tuple[int, ...]:
        """The topics that a reader subscribes to."""
        if self.subscriptions is None or reader not in self.subscribers:
            return (self.topic(reader),)
        return tuple(topic - 1 for topic in self._paired_with(reader, self.subscriptions))

    def wanted_by(self, subscriber: int) -> list[int]:
        """The publishers whose messages a subscriber wants."""
        return self._paired_with(subscriber, self.wants)

    def _paired_with(self, subscriber: int, pairs: Sequence[Sequence[int]]) -> list[int]:
        return sorted({other for number, other in pairs if self.subscribers[number - 1] == subscriber})

    @property
    def _topic_count(self) -> int:
        """The topics in use. A subscriber may follow one on which nobody publishes."""
        return max((self.topics, *(topic for _, topic in self.subscriptions or ())))

    def message_total(self, publisher: int) -> int:
        """The total number of messages that a publisher sends."""
        return 1 if publisher == self.answerer else self.letters

    def begin(self, process: int) -> Any:
        if process != BROKER:
            return ClientState(0, (), (0,) * len(self.publishers))
        early = [p for p in self.subscribers if p not in self.latecomers]
        answerer = [self.answerer] if self.answerer else []
        return Broker(tuple((p, 0) for p in sorted((*early, *answerer))), (None,) * self._topic_count)

    def needs_timer(self, process: int, state: Any, key: Any) -> bool:
        return not isinstance(key, Again) or any(
            key == Again(waiting.peer, *waiting.letter.ident) for waiting in state.post.out
        )

    def timer_priority(self, key: Any) -> int:
        return 1 if isinstance(key, Again) else 0

    def is_request(self, key: Any) -> bool:
        return bool(key == PUBLISH)

    def step(self, process: int, state: Any, event: Event) -> tuple[Any, tuple[Command, ...]]:
        if isinstance(event, Start):
            publishes = process in self.publishers and process != self.answerer
            waits = (PUBLISH,) if publishes else (SUBSCRIBE,) if process in self.latecomers else ()
            return state, tuple(SetTimer(key) for key in waits)
        if isinstance(event, Timeout) and isinstance(event.key, Again):
            post, commands = self.hop.on_timeout(state.post, event.key)
            return replace(state, post=post), commands
        if isinstance(event, Timeout) and event.key == SUBSCRIBE:
            return state, (Send(BROKER, Packet("subscribe", topics=self.follows(process))),)
        if isinstance(event, Timeout):
            return self._publish(process, state)
        if not isinstance(event, Receive):
            return state, ()
        sender, packet = event.message.sender, event.message.payload
        if packet.what == "subscribe":
            return self._subscribe(state, sender, packet.topics)
        post, commands, fresh = self.hop.on_packet(state.post, sender, packet)
        state = replace(state, post=post)
        more: tuple[Command, ...] = ()
        if fresh and process == BROKER:
            state, more = self._distribute(state, packet)
        elif fresh:
            state, more = self._receive(process, state, packet)
        return state, (*commands, *more)

    # A publisher.

    def _publish(self, process: int, state: ClientState) -> tuple[ClientState, tuple[Command, ...]]:
        number = state.cried + 1
        stamp = list(state.counts)
        stamp[process - 1] = number
        packet = Packet("news", process, number, self.topic(process))
        if self.ordering == "causal":
            packet = replace(packet, stamp=tuple(stamp))
        post, commands = self.hop.send(state.post, BROKER, packet)
        timer = (SetTimer(PUBLISH),) if number < self.message_total(process) else ()
        return replace(state, cried=number, counts=tuple(stamp), post=post), (*commands, *timer)

    # The broker.

    def _subscribe(
        self, state: Broker, reader: int, topics: tuple[int, ...]
    ) -> tuple[Broker, tuple[Command, ...]]:
        state = replace(state, readers=tuple(sorted((*state.readers, (reader, 0)))))
        commands: list[Command] = []
        for topic in topics:
            if self.retained and (kept := state.last[topic]):
                state, sends = self._forward(state, kept, [reader])
                commands += sends
        return state, tuple(commands)

    def _distribute(self, state: Broker, packet: Packet) -> tuple[Broker, tuple[Command, ...]]:
        """Forward a publication to all subscribers of its topic, except its publisher."""
        if self.ordering == "total":
            if packet.ident in state.numbered:
                return state, ()
            state = replace(state, numbered=(*state.numbered, packet.ident))
        last = (*state.last[: packet.topic], packet, *state.last[packet.topic + 1 :])
        listening = [p for p, _ in state.readers if p != packet.publisher and packet.topic in self.follows(p)]
        return self._forward(replace(state, last=last), packet, listening)

    def _forward(self, state: Broker, packet: Packet, to: list[int]) -> tuple[Broker, tuple[Command, ...]]:
        readers, post = dict(state.readers), state.post
        commands: list[Command] = []
        for reader in to:
            readers[reader] += 1
            rank = readers[reader] if self.ordering == "total" else 0
            post, sends = self.hop.send(post, reader, replace(packet, rank=rank))
            commands += sends
        # Only total order needs this number. Storing it otherwise would make equivalent states differ.
        if self.ordering == "total":
            state = replace(state, readers=tuple(sorted(readers.items())))
        return replace(state, post=post), tuple(commands)

    # A reader.

    def _receive(
        self, process: int, state: ClientState, packet: Packet
    ) -> tuple[ClientState, tuple[Command, ...]]:
        """Store a publication, then read all stored ones that are next in order."""
        if not self._already_read(state, packet) and packet not in state.held:
            state = replace(state, held=tuple(sorted((*state.held, packet))))
        asked = False
        while ready := [each for each in state.held if self._is_next(state, each)]:
            one = ready[0]
            counts = list(state.counts)
            counts[one.publisher - 1] += one.ident not in state.read
            held = tuple(each for each in state.held if each != one)
            asked = asked or (one.ident == (1, 1) and one.ident not in state.read)
            state = replace(state, read=(*state.read, one.ident), counts=tuple(counts), held=held)
        if asked and process == self.answerer:
            return self._publish(process, state)
        return state, ()

    def _already_read(self, state: ClientState, packet: Packet) -> bool:
        """Whether a message has already been read, so that it can be dropped."""
        if self.ordering == "none":
            return False
        return packet.rank <= len(state.read) if packet.rank else packet.ident in state.read

    def _is_next(self, state: ClientState, packet: Packet) -> bool:
        """Whether the ordering allows a message to be read now."""
        if self.ordering == "none":
            return True
        if packet.rank:
            return packet.rank == len(state.read) + 1
        first = state.counts[packet.publisher - 1] + 1 == packet.number
        before = [count for p, count in enumerate(packet.stamp, 1) if p != packet.publisher]
        mine = [count for p, count in enumerate(state.counts, 1) if p != packet.publisher]
        return first and all(theirs <= own for theirs, own in zip(before, mine, strict=False))

    # Display and properties.

    def title(self, ident: MessageId) -> str:
        """The name of a message: "P1.2", "question" or "answer"; "Anna's letter 2" with custom names."""
        default = self._default_title(ident)
        if default in self.titles or "." not in default:
            return self.titles.get(default, default)
        name = self.names[ident[0]]
        return f"{name}.{ident[1]}" if name == f"P{ident[0]}" else f"{name}'s letter {ident[1]}"

    def _default_title(self, ident: MessageId) -> str:
        if self.answerer and ident in ((1, 1), (self.answerer, 1)):
            return "question" if ident == (1, 1) else "answer"
        return f"P{ident[0]}.{ident[1]}"

    def topic_title(self, topic: int) -> str:
        default = f"topic {topic + 1}"
        return self.titles.get(default, default)

    def titled(self) -> tuple[str, ...]:
        topics = () if self.subscriptions is None else tuple(f"topic {n + 1}" for n in range(MAX_TOPICS))
        return topics + tuple(
            self._default_title((publisher, number))
            for publisher in self.publishers
            for number in range(1, self.message_total(publisher) + 1)
        )

    def reads(self, process: int, state: Any) -> tuple[str, ...] | None:
        if process not in (*self.subscribers, self.answerer) or process == BROKER:
            return None
        return tuple(self.title(ident) for ident in state.read)

    def timeout_text(self, process: int, key: Any) -> str:
        if isinstance(key, Again):
            return f"has waited long enough for {self.names[key.peer]}"
        return "subscribes" if key == SUBSCRIBE else "has news"

    def words(self, payload: Packet) -> str:
        if payload.what == "subscribe":
            topics = join_names([self.topic_title(topic) for topic in payload.topics]) or "nothing"
            return (
                f"subscribes to {topics}" if self.topics > 1 or self.subscriptions is not None else "subscribes"
            )
        rank = f", number {payload.rank}" if payload.rank else ""
        return ("" if payload.what == "news" else f"{payload.what}: ") + self.title(payload.ident) + rank

    def message_text(self, payload: Packet) -> str:
        stamp = f", clock {' '.join(map(str, payload.stamp))}" if payload.stamp else ""
        shows_topic = payload.what == "news" and self.subscriptions is not None
        return (f"{self.topic_title(payload.topic)}: " if shows_topic else "") + self.words(payload) + stamp

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        unconfirmed = str(len(state.post.out)) if state.post.out else "none"
        if process == BROKER:
            readers = " ".join(self.names[p] for p, _ in state.readers)
            last = " ".join(self.title(packet.ident) for packet in state.last if packet)
            return (("readers", _short(readers)), ("last", _short(last)), ("unconfirmed", unconfirmed))
        read = _short(" ".join(self.title(ident) for ident in state.read))
        held = _short(" ".join(self.title(packet.ident) for packet in state.held))
        published = f"{state.cried} of {self.message_total(process)}" if process in self.publishers else "-"
        return (("read", read), ("held back", held), ("published", published), ("unconfirmed", unconfirmed))

    def properties(self) -> tuple[Property, ...]:
        return service_properties(self)

    def report(self, model: Model, configuration: Configuration) -> dict[str, Any]:
        states = configuration.states
        readers = [p for p in range(1, self.processes) if p in self.subscribers or p == self.answerer]
        numbers = {"none": 0, "fifo": 1, "causal": len(self.publishers), "total": 1}
        return {
            "read": {self.names[p]: [self.title(ident) for ident in states[p].read] for p in readers},
            "numbers_per_letter": numbers[self.ordering],
        }


def _short(text: str) -> str:
    """Truncate a text from the left to fit a 16-character cell; "-" if it is empty."""
    return text if 0 < len(text) <= 16 else f"…{text[-15:]}" if text else "-"


def publish_subscribe(**parameters: Any) -> PublishSubscribe:
    """Build `PublishSubscribe`. Raises `InvalidParameters` if the parameters are inconsistent."""
    service = PublishSubscribe(**parameters)
    if service.answerer and len(service.publishers) < 2:
        raise InvalidParameters(("publishers",), "an answer needs a second publisher")
    if len(service.latecomers) < parameters.get("late", 0):
        raise InvalidParameters(
            ("late",), f"only {len(service.subscribers)} subscribe, so {parameters['late']} cannot join later"
        )
    if service.latecomers and service.ordering in ("fifo", "causal"):
        raise InvalidParameters(
            ("late",), f"with {service.ordering} order, a late subscriber waits for the first messages forever"
        )
    if service.topics > 1 and (service.ordering == "causal" or service.answerer):
        raise InvalidParameters(("topics",), "causal order and answers need a single topic")
    _check_pairs("subscriptions", service.subscriptions or (), len(service.subscribers), "topic", MAX_TOPICS)
    _check_pairs("wants", service.wants, len(service.subscribers), "publisher", len(service.publishers))
    return service


def _check_pairs(key: str, pairs: Sequence[Sequence[int]], subscribers: int, other: str, most: int) -> None:
    for place, pair in enumerate(pairs):
        if len(pair) != 2 or not (1 <= pair[0] <= subscribers and 1 <= pair[1] <= most):
            raise InvalidParameters(
                (key, place), f"this must be a subscriber (1 to {subscribers}) and a {other} (1 to {most})"
            )


PUBLISH_SUBSCRIBE = Protocol(
    "publish-subscribe",
    "Publishers send messages on topics, and a broker passes them on to the subscribers.",
    publish_subscribe,
    (
        Parameter.number("publishers", "how many publishers", 1, 4, absent=1),
        Parameter.number("subscribers", "how many subscribers", 1, 4, absent=1),
        Parameter.number("letters", "how many messages each publisher sends", 1, 4, absent=1),
        Parameter.number(
            "topics", "how many topics; publishers and subscribers take them in turn", 1, MAX_TOPICS, absent=1
        ),
        Parameter.number("late", "how many of the subscribers, the last ones, subscribe later", 0, 4, absent=0),
        Parameter.flag(
            "retained", "whether a late subscriber gets the last message: true or false", absent=False
        ),
        Parameter.number(
            "quality",
            "MQTT quality of service: 0 at most once, 1 at least once, 2 exactly once, but only if links"
            " preserve order (fifo)",
            0,
            2,
            absent=0,
        ),
        Parameter.number("tries", "the maximum number of attempts per hop at quality 1 or 2", 1, 5, absent=2),
        Parameter.one_of("ordering", "the order in which messages are read", ORDERINGS, absent="none"),
        Parameter.flag("answers", "whether the last publisher only answers the first message", absent=False),
        Parameter(
            "subscriptions",
            "pairs of a subscriber and a topic, both from 1; default: subscribers take the topics in turn",
            "rows",
            placeholder="in turn",
        ),
        Parameter(
            "wants",
            "pairs of a subscriber and a publisher, both from 1. For “as-wanted”, each subscriber must read the"
            " last message of these publishers, and nothing from the others",
            "rows",
            placeholder="none",
        ),
        FIFO,
        CAPTURES,
        CRASHES,
        FAIR,
        SEED,
        VERSION,
    ),
    "none",
    ("network", "scheduler"),
    "MQTT 3.1.1; Birman, Schiper, Stephenson 1991; Kaashoek, Tanenbaum 1991",
    (*PROPERTY_NAMES, UNBLOCKED, AS_WANTED),
)
