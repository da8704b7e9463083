"""What an option does, as data. Rules and boards match on these types instead of reading labels."""

from collections.abc import Hashable
from dataclasses import dataclass
from typing import Any

from engine.model.events import Message
from engine.util.fast_dataclasses import fast_init


@fast_init
@dataclass(frozen=True, slots=True)
class Choose:
    """Choose a value: a seat number, a decision, a coin toss, or an answer in a task."""

    value: Any


@dataclass(frozen=True, slots=True)
class Pass:
    """Do not interfere: no fault, no crash, no extra message."""


@fast_init
@dataclass(frozen=True, slots=True)
class Say:
    """Send a payload; None is silence."""

    payload: Any
    receiver: int


@dataclass(frozen=True, slots=True)
class Capture:
    """Capture `count` of several identical messages."""

    count: int = 1


@dataclass(frozen=True, slots=True)
class Delay:
    """Deliver a message `rounds` rounds late."""

    rounds: int


@dataclass(frozen=True, slots=True)
class Rewrite:
    """Replace the payload of a message."""

    payload: Any


@dataclass(frozen=True, slots=True)
class Resend:
    """Replay a message from an earlier run."""

    payload: Any
    sender: int


@dataclass(frozen=True, slots=True)
class CrashSending:
    """Crash during a round, so that only some receivers get their message."""

    reached: tuple[int, ...]


@fast_init
@dataclass(frozen=True, slots=True)
class Delivery:
    """Deliver the oldest of these identical messages."""

    messages: tuple[Message, ...]


@fast_init
@dataclass(frozen=True, slots=True)
class Expiry:
    """Fire a timer."""

    process: int
    key: Hashable


@fast_init
@dataclass(frozen=True, slots=True)
class Crash:
    process: int


@dataclass(frozen=True, slots=True)
class Recovery:
    process: int


SchedulerEvent = Delivery | Expiry | Crash | Recovery
Action = Choose | Pass | Say | Capture | Delay | Rewrite | Resend | CrashSending | SchedulerEvent
