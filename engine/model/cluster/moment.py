"""A running cluster at one moment, and the ways to interfere with it. All times are in milliseconds."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final, Literal, NamedTuple

from engine.model.configuration import Configuration
from engine.model.journal import Entry

PokeKind = Literal["crash", "restart", "timeout", "request", "drop", "split", "heal", "hold"]

LEADER: Final = -1
"""In a poke, whichever process leads at that moment."""

HOLD: Final = 300
"""How much later a message arrives each time it is held back. Raft's longest election timeout is as long."""

RECENT_POKES: Final = 20
"""How many pokes a moment keeps. A simulation makes no more, so that its last moment has its whole script."""


class Poke(NamedTuple):
    """An interference.

    Attributes:
        target: a process, or for `drop` and `hold` the serial number of a message.
        groups: for `split`, the sides of the partition. All other processes form one more side.
    """

    kind: PokeKind
    target: int = 0
    groups: tuple[tuple[int, ...], ...] = ()


class TimedPoke(NamedTuple):
    time: int
    poke: Poke


class ImpossiblePoke(ValueError):
    """A poke cannot be made now. The message is one sentence for the player."""


class Span(NamedTuple):
    """When a message was sent and will arrive, or when a timer was started and will expire."""

    start: int
    end: int

    def progress(self, time: int) -> float:
        return min(1, (time - self.start) / max(1, self.end - self.start))


class Change(NamedTuple):
    """A step that changed the state of a process."""

    time: int
    process: int
    before: Any
    after: Any


class ChosenMessage(NamedTuple):
    """A message that the player chose. A `payload` of None is silence."""

    time: int
    sender: int
    receiver: int
    payload: Any
    lie: bool


class Violation(NamedTuple):
    time: int
    name: str
    why: str


class Caption(NamedTuple):
    """After its text may come the latest "step", or the latest "news": a fault, or a step with an effect."""

    text: str
    then: Literal["step", "news"] | None = None
    is_stuck: bool = False


@dataclass(frozen=True, slots=True)
class Moment:
    """A configuration with its times. It keeps only the recent past, so a long run does not slow down.

    Attributes:
        sides: for each process, its side of the partition. Sides are numbered from 0 without gaps.
        flights: the serial number of each message in flight -> its span.
        timers: (process, key) -> span, for the running timers that have a duration.
        lost: the messages in flight that will not arrive, because they were dropped or cross a partition.
        cues: how many pokes of the clock's script have been played.
        pokes: the latest pokes, oldest first, with `LEADER` replaced by that process.
        changes, events: the latest changes of state, and journal entries with their times, oldest first.
        violations: the safety properties that have been violated, in that order.
        chosen: the latest messages that the player chose, oldest first.
        honest: whether the player has left all further choices to the protocol.
        caption: in a recorded run, what to say about this moment. None in a live one.
    """

    now: Configuration
    sides: tuple[int, ...]
    flights: Mapping[int, Span]
    timers: Mapping[tuple[int, Any], Span]
    time: int = 0
    lost: frozenset[int] = frozenset()
    cues: int = 0
    pokes: tuple[TimedPoke, ...] = ()
    changes: tuple[Change, ...] = ()
    events: tuple[tuple[int, Entry], ...] = ()
    violations: tuple[Violation, ...] = ()
    chosen: tuple[ChosenMessage, ...] = ()
    honest: bool = False
    caption: Caption | None = None

    @property
    def last_poke(self) -> TimedPoke | None:
        return self.pokes[-1] if self.pokes else None

    @property
    def groups(self) -> tuple[tuple[int, ...], ...]:
        """The processes on each side of the partition; one group if there is none."""
        return tuple(self.side_of(self.sides.index(side)) for side in range(max(self.sides) + 1))

    @property
    def just_broken(self) -> Violation | None:
        """The first property that was violated at this very moment."""
        return next((each for each in self.violations if each.time == self.time), None)

    def side_of(self, process: int) -> tuple[int, ...]:
        """The processes that this one can reach, including itself."""
        return tuple(p for p, side in enumerate(self.sides) if side == self.sides[process])

    def running(self, processes: tuple[int, ...]) -> dict[int, Any]:
        """Process -> state, for those of these processes that have not crashed."""
        return {p: self.now.states[p] for p in processes if p not in self.now.crashed}
