"""The states of the broker, the publishers and the subscribers."""

from dataclasses import dataclass
from typing import Final

from engine.protocols.middleware.pubsub.qos import ConnectionState, MessageId, Packet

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
        published: the number of messages it has published.
        read: the messages it has read, in order, including duplicates.
        counts: for each publisher, how many different messages it has read; for itself, how many it has
            published.
        held: the messages that have arrived but must wait for earlier ones.
    """

    published: int
    read: tuple[MessageId, ...]
    counts: tuple[int, ...]
    held: tuple[Packet, ...] = ()
    post: ConnectionState = _NOTHING
