"""The parameters of publish-subscribe, and the checks that they fit together."""

from collections.abc import Sequence
from typing import Any, Final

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
from engine.protocols.middleware.pubsub.machine import MAX_TOPICS, PublishSubscribe
from engine.protocols.middleware.pubsub.properties import AS_WANTED, PROPERTY_NAMES, UNBLOCKED

ORDERINGS: Final = ("none", "fifo", "causal", "total")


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
