"""Works out the fate of each letter in a run: which step sent it, and whether it arrived, was late or was lost.

The two kinds of protocol need different rules for equal letters. On the board of cards, the player acts on one
letter at its place on the road, so a `Journey` follows the moves exactly. In a typed protocol's run, the moves
that hold, copy and capture letters are only the search's bookkeeping. So `Mail` ignores them, and links each
arrival to the sending that a reader would expect.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Protocol

from engine.checker.world.state import TAKES_MESSAGE, Envelope, Reaction, State
from engine.checker.world.trace import Trace
from engine.language.setup import START
from engine.model.events import Send


@dataclass
class Journey:
    """What becomes of a letter. `sent`, `held` and `ended` are the indices of steps.

    It is `dropped` if its receiver is dead or a traitor, or ignores it, or if there is no round left for it.
    A copy is sent and held in the step in which the enemy makes it.
    """

    number: int
    envelope: Envelope
    sent: int
    ended: int | None = None
    held: int | None = None
    captured: bool = False
    dropped: bool = False
    late: bool = False
    is_copy: bool = False
    overtaken: bool = False

    @property
    def is_pending(self) -> bool:
        return self.ended is None and not self.dropped


def reactions_of(trace: Trace) -> tuple[Reaction | None, ...]:
    """The handler's reaction in each step, or None, with only the lines that run before a crash."""
    steps = zip(trace.states, trace.moves, strict=False)
    whole = ((trace.world.reaction(state, move), move) for state, move in steps)
    return tuple(each and each.until(move.crash) for each, move in whole)


def journeys_of(trace: Trace, reactions: Sequence[Reaction | None]) -> tuple[Journey, ...]:
    """Follow each message of a run from its sending to its end.

    A letter is late if it is held, or if a timer runs out while it is on the road.

    With a clock, letters and timers overlap in any run, and every letter arrives within the promised time.
    """
    journeys = list[Journey]()
    for step, (move, reaction) in enumerate(zip(trace.moves, reactions, strict=True)):
        state, pending = trace.states[step], [each for each in journeys if each.is_pending]
        road = _among(trace, [each for each in pending if each.held is None], state.in_flight)
        if move.kind == "hold":
            road[move.subject].held, road[move.subject].late = step, True
        elif move.kind == "copy":
            envelope = road[move.subject].envelope
            journeys.append(Journey(len(journeys) + 1, envelope, step, held=step, late=True, is_copy=True))
        elif move.kind in TAKES_MESSAGE:
            road[move.subject].ended, road[move.subject].captured = step, move.kind == "capture"
        elif move.kind == "release":
            held = _among(trace, [each for each in pending if each.held is not None], state.held)
            held[move.subject].ended = step
        elif move.kind == "lie" and reaction and reaction.envelope:
            journeys.append(Journey(len(journeys) + 1, reaction.envelope, step, step))
        for waiting in road[: move.subject * (move.kind == "deliver")]:
            waiting.overtaken = True
        if move.kind == "timeout" and reaction and not trace.world.setup.clock:
            for waiting in road:
                waiting.late = True
        for command in (each for line in (reaction.lines if reaction else ()) for each in line.commands):
            if reaction and isinstance(command, Send):
                envelope = Envelope(reaction.process, command.receiver, command.payload)
                journeys.append(Journey(len(journeys) + 1, envelope, step))
        after = trace.states[step + 1]
        left = set(map(trace.world.envelope, (*after.in_flight, *after.later, *after.held)))
        for each in journeys:
            each.dropped |= each.is_pending and each.envelope not in left
    return tuple(journeys)


def _among(trace: Trace, journeys: list[Journey], numbers: tuple[int, ...]) -> list[Journey]:
    """The journey of each of these letters. Of equal ones, the older comes first."""
    found = []
    for envelope in map(trace.world.envelope, numbers):
        found.append(journeys.pop([each.envelope for each in journeys].index(envelope)))
    return found


class _Step(Protocol):
    """A step of a typed protocol's run. `at` is the index of its move."""

    at: int
    event: str
    round: int


@dataclass(eq=False)
class SentLetter[S]:
    """A message that was sent, and what became of it.

    `scene` is the step that sent it, or None if a traitor wrote it. `lost` tells a lost message from one in
    transit.

    One that a partition stops is `lost`, and `blocked` is the index of the state after that move, or else 0.
    """

    envelope: Envelope
    scene: S | None = field(repr=False)
    arrivals: list[S] = field(default_factory=list, repr=False)
    lost: bool = False
    blocked: int = 0


class Mail[S: _Step]:
    """The `letters` of a typed protocol's run, in the order in which they were sent."""

    def __init__(self, trace: Trace) -> None:
        self._trace, self._world = trace, trace.world
        self.letters: list[SentLetter[S]] = []

    def send(self, step: S, envelopes: Iterable[Envelope]) -> list[SentLetter[S]]:
        sent = [SentLetter(each, step) for each in envelopes]
        self.letters += sent
        _block(sent, self._trace.states[step.at], step.at)
        return sent

    def partition(self, at: int) -> None:
        """Block the letters in flight that cross the partition after this move."""
        before, after = self._trace.states[at : at + 2]
        on_road = set(map(self._world.envelope, (*before.in_flight, *before.held)))
        _block([each for each in self.letters if not each.arrivals and each.envelope in on_road], after, at)

    def source(self, envelope: Envelope, round_: int) -> SentLetter[S]:
        """Find the sent message that a delivery belongs to, or make one if a traitor wrote it.

        Among equal messages, those still in flight come first: the newest in an asynchronous network or in
        rounds, and otherwise the oldest.
        """
        world = self._world
        is_calm = not (world.faults.asynchronous or world.setup.rounds)
        equal = [each for each in self.letters[:: 1 if is_calm else -1] if each.envelope == envelope]
        if world.setup.rounds:  # What a handler sends in this round arrives in the next.
            equal = [e for e in equal if e.scene and (e.scene.event == START or e.scene.round < round_)]
        equal.sort(key=lambda each: (bool(each.blocked), bool(each.arrivals)))
        return equal[0] if equal else SentLetter(envelope, None)

    def mark_losses(self, last_fault: int, is_violation: bool) -> None:
        """Decide which messages of a finished run are `lost`. `last_fault` is the index of a move, or -1.

        Unless a partition stops it, a message counts as lost only in a liveness failure. Otherwise it may still
        be in transit.
        """
        if self._trace.ending == "harassed":  # What is still on the road arrives after the last step.
            last_fault = -1
        for letter in self.letters:
            assert letter.scene is not None
            is_dead = letter.envelope.receiver in self._trace.states[-1].down
            is_missing = not (is_violation or letter.arrivals) and (letter.scene.at <= last_fault or is_dead)
            is_for_traitor = letter.envelope.receiver in self._world.traitors  # No step shows it arrive.
            letter.lost = (is_missing and not is_for_traitor) or bool(letter.blocked)

    def mark_losses_except(self, in_flight: Iterable[int]) -> None:
        """In an attack by hand, mark as lost each message that has not arrived and is not in flight.

        Among equal messages, the oldest count as the lost ones.
        """
        waiting = Counter(map(self._world.envelope, in_flight))
        for letter in reversed(self.letters):
            if letter.blocked:
                letter.lost = True
            elif not letter.arrivals and letter.envelope.receiver not in self._world.traitors:
                waiting[letter.envelope] -= 1
                letter.lost = waiting[letter.envelope] < 0


def _block[S](letters: list[SentLetter[S]], state: State, at: int) -> None:
    """Mark the messages that cross the state's partition as blocked by move `at`."""
    for letter in (each for each in letters if not each.blocked):
        if (letter.envelope.sender in state.cut_off) != (letter.envelope.receiver in state.cut_off):
            letter.blocked = at + 1
