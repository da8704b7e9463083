"""The states and moves of a protocol's run. `transitions` says how they follow each other."""

from collections.abc import Hashable
from typing import Any, Final, Literal, NamedTuple, Self

from engine.checker.world.history import History
from engine.language.run.machine import LineResult
from engine.language.setup import Payload
from engine.model.events import Send

Kind = Literal[
    "event", "deliver", "wake", "release", "timeout", "bell", "capture", "hold", "lie", "copy", "kill",
    "request", "partition", "heal",
]  # fmt: skip
"""The kinds of `Move`, in the order in which a fault-free run prefers them."""
TAKES_MESSAGE: Final = ("deliver", "capture", "hold")
"""The kinds of moves that take a message out of `State.in_flight`."""


class Envelope(NamedTuple):
    sender: int
    receiver: int
    payload: Payload


class State(NamedTuple):
    """The state of a run. Variables and envelopes are replaced by their numbers, to keep it small.

    Attributes:
        locals: each process's variables.
        in_flight: the messages that can arrive now, oldest first.
        timers: the processes whose timers are running, oldest first. In a service, their envelopes.
        agenda: the (process, event) pairs that come before anything else, such as the starts.
        captures, delays, holds, crashes, lies: how many the adversary has used. Unlimited captures are not
            counted.
        down: the processes that have crashed for good.
        round: from 1, if there are rounds. It is one more than their number once dawn is due. If there
            is a clock instead, this is the time.
        later: the messages for the next round. With a clock, the timers that are not due yet.
        seen: the messages that the traitors have received, and can copy.
        held: the messages that the adversary holds back, oldest first.
        asleep: the latecomers who have not started yet.
        deaf: the (process, kind of message) pairs that are ignored.
        lied_to: the processes that have had their one lie, if the adversary has no `repeats`. If it has no
            `duplicates`, also `~number` for each envelope that it has sent.
        history: that of a service.
        asked: the requests that have arrived since a timer last ran out.
        cut_off: the processes on the smaller side of a partition.
    """

    locals: tuple[int, ...]
    in_flight: tuple[int, ...] = ()
    timers: tuple[int, ...] = ()
    agenda: tuple[tuple[int, str], ...] = ()
    captures: int = 0
    delays: int = 0
    holds: int = 0
    crashes: int = 0
    lies: int = 0
    down: frozenset[int] = frozenset()
    round: int = 0
    later: tuple[int, ...] = ()
    seen: frozenset[Payload] = frozenset()
    held: tuple[int, ...] = ()
    asleep: tuple[int, ...] = ()
    deaf: frozenset[tuple[int, str]] = frozenset()
    lied_to: frozenset[int] = frozenset()
    history: History | None = None
    asked: tuple[int, ...] = ()
    cut_off: frozenset[int] = frozenset()

    def with_in_flight(self, in_flight: tuple[int, ...]) -> State:
        """A copy with other messages in flight. This is several times as fast as `_replace`."""
        return tuple.__new__(State, (self.locals, in_flight, *self[2:]))


class Cut(int):
    """A crash point in the middle of a broadcast.

    Its value is the number of lines that run. `messages` is the number of messages that the last of them sends.
    """

    messages: int

    def __new__(cls, lines: int, messages: int) -> Self:
        cut = super().__new__(cls, lines)
        cut.messages = messages
        return cut

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Cut) and (int(self), self.messages) == (int(other), other.messages)

    def __ne__(self, other: object) -> bool:
        return not self == other

    def __hash__(self) -> int:
        return hash((int(self), self.messages))

    def __repr__(self) -> str:
        return f"letter {self.messages} of {int(self)}"


class Move(NamedTuple):
    """One step of a run.

    Attributes:
        kind: "event" runs the first item of the agenda, "wake" starts a latecomer, "release" delivers a
            held message, "copy" holds back a copy of a message, "kill" stops a process for good, and "bell"
            ends a round or lets time pass. "partition" cuts a process off, and "heal" ends that for all.
        subject: a position in `in_flight` or in `held`, a process, or an index into `World.lies` or
            `World.requests`. For a timeout in a service, a position in `timers`.
        crash: the process crashes after this many lines of its handler, or at a `Cut`; None if it does not.
    """

    kind: Kind
    subject: int = 0
    crash: int | None = None

    @property
    def label(self) -> str:
        """The move's name in saved games."""
        return f"{self.kind} {self.subject}" + ("" if self.crash is None else f", crash after {self.crash}")


class Failure(NamedTuple):
    """The id of the goal that fails, and the item that it fails for."""

    goal: str
    item: Any = None


class Reaction(NamedTuple):
    """One run of a handler: its process, its `event`, any message's `envelope`, and each line's result."""

    process: int
    event: str
    envelope: Envelope | None
    lines: tuple[LineResult, ...]

    def until(self, crash: int | None) -> Reaction:
        """The part that happens before a crash, as in `Move`."""
        lines = self.lines[:crash]
        if isinstance(crash, Cut):
            lines = (*lines[:-1], lines[-1]._replace(commands=lines[-1].commands[: crash.messages]))
        return self._replace(lines=lines)

    def cuts(self) -> list[Cut]:
        """The crash points between two messages that one line sends."""
        sends = (sum(isinstance(each, Send) for each in line.commands) for line in self.lines)
        return [Cut(line, messages) for line, count in enumerate(sends, 1) for messages in range(1, count)]


class Numbering[T: Hashable]:
    """Gives each distinct value a small number."""

    def __init__(self) -> None:
        self.values: list[T] = []
        self._numbers: dict[T, int] = {}

    def __call__(self, value: T) -> int:
        number = self._numbers.setdefault(value, len(self.values))
        if number == len(self.values):
            self.values.append(value)
        return number
