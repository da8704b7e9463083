"""The events that `Machine.step` receives, and the commands that it returns."""

from collections.abc import Hashable
from dataclasses import dataclass, field
from typing import Any

from engine.util.fast_dataclasses import fast_init

Payload = Hashable

# Events: everything that a process can observe.


@fast_init
@dataclass(frozen=True, slots=True)
class Start:
    """The process starts. `input` is an order, or None if it has none."""

    input: Any


@fast_init
@dataclass(frozen=True, slots=True)
class Message:
    """A message on the network.

    `serial` counts messages from 1 in sending order. It is not compared, as it cannot affect the run.
    `round` is the round in which it was sent.
    """

    serial: int = field(compare=False)
    sender: int
    receiver: int
    payload: Any
    round: int


@fast_init
@dataclass(frozen=True, slots=True)
class Receive:
    """A message arrives (ASYNC only)."""

    message: Message


@fast_init
@dataclass(frozen=True, slots=True)
class RoundEnd:
    """A round ends (ROUNDS only). Messages missing from the inbox did not arrive."""

    round: int
    inbox: tuple[Message, ...]


@dataclass(frozen=True, slots=True)
class Answer:
    """The answer to an `Ask` command with this key."""

    key: Hashable
    value: Any


@dataclass(frozen=True, slots=True)
class Timeout:
    """One of the process's timers expires (ASYNC only)."""

    key: Hashable


@dataclass(frozen=True, slots=True)
class Restart:
    """The process restarts after a crash (ASYNC only).

    It still has its old state; the machine keeps only the part that is in stable storage. Its timers, and
    messages sent to it while it was down, are lost.
    """


Event = Start | Receive | RoundEnd | Answer | Timeout | Restart

# Commands: everything that a process can do.


@fast_init
@dataclass(frozen=True, slots=True)
class Send:
    receiver: int
    payload: Any


@fast_init
@dataclass(frozen=True, slots=True)
class Decide:
    """Decide on a value. Only the first decision counts."""

    value: Any


@dataclass(frozen=True, slots=True)
class Ask:
    """Ask `owner` to choose one of `options`, e.g. for a coin toss. An `Answer` event follows.

    `weights` are the relative probabilities of the options if the answer is random; () means equal.

    Raises:
        ValueError: there is not one weight per option, a weight is negative, or all are 0.
    """

    key: Hashable
    options: tuple[str, ...]
    owner: str
    weights: tuple[int, ...] = ()

    def __post_init__(self) -> None:
        weights = self.weights
        if weights and (len(weights) != len(self.options) or min(weights) < 0 or not any(weights)):
            raise ValueError("every option needs a weight of at least 0, and one must be above 0")


@dataclass(frozen=True, slots=True)
class SetTimer:
    """Start a timer unless it is running; a `Timeout` event follows (ASYNC only). Timers have no duration."""

    key: Hashable


@dataclass(frozen=True, slots=True)
class RestartTimer:
    """Start a timer, or reset it if it is running. It becomes the newest timer (ASYNC only)."""

    key: Hashable


@dataclass(frozen=True, slots=True)
class CancelTimer:
    """Stop a timer if it is running, so that no `Timeout` event follows (ASYNC only)."""

    key: Hashable


Command = Send | Decide | Ask | SetTimer | RestartTimer | CancelTimer
