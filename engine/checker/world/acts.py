"""Describes a run as acts, and converts between acts and the moves of a `World`.

An act says what a process reacts to, and leaves out how the adversary arranges that. The searches work with
acts, because the adversary would have to duplicate or delay a message long before it knows that it needs it.
`ActReplay` adds those moves afterwards.
"""

from collections.abc import Sequence
from typing import Final, NamedTuple

from engine.checker.world.goals import JAM
from engine.checker.world.state import Kind, Move, State
from engine.checker.world.transitions import World
from engine.language.setup import CLIENT, START, TIMER

Event = int | str
"""The number of an envelope, or the name of any other event."""

DEATH: Final = "death"
"""The event that stops a process for good, by the adversary's `deaths`."""
BELL: Final = "bell"
"""The event that ends a round for everybody."""
PARTITION: Final = "partition"
HEAL: Final = "heal"
"""The events that cut a process off, and that end a partition for everybody."""

_MOVES: Final[dict[str, Kind]] = {
    TIMER: "timeout",
    DEATH: "kill",
    BELL: "bell",
    PARTITION: "partition",
    HEAL: "heal",
}


class Act(NamedTuple):
    """One step of a run, in which a process reacts to an event. `crash` is as in `Move`."""

    process: int
    event: Event
    crash: int | None = None


def act_of(world: World, state: State, move: Move) -> Act:
    """The act of a move. A move that drops, delays or duplicates a message gives that message's act."""
    if messages := world.messages_for(state, move):
        message = messages[move.subject]
        return Act(world.envelope(message).receiver, message)
    if move.kind == "event":
        return Act(*state.agenda[0])
    if move.kind == "wake":
        return Act(move.subject, START)
    return Act(move.subject, next(event for event, kind in _MOVES.items() if kind == move.kind))


def move_for(world: World, state: State, act: Act) -> Move | None:
    """Converts an act to a move. Returns None for a message's arrival, whose move depends on where it is."""
    process, event, crash = act
    if isinstance(event, str):
        return Move(_MOVES[event], process, crash) if event in _MOVES else Move("event", 0, crash)
    if state.history and event in state.timers:
        return Move("timeout", state.timers.index(event), crash)
    if state.history and world.envelope(event).sender == CLIENT:
        return Move("request", world.requests(state).index(event), crash)
    return None


class ActReplay:
    """Turns acts into moves, and adds the drops, delays and duplicates that they need.

    The last state depends only on the order of each process's own acts, so few messages need a delay. The
    states on the way depend on the order of all the acts, which is kept if `in_order` is set.
    """

    def __init__(self, world: World, in_order: bool = False) -> None:
        self._world, self.moves, self.states = world, list[Move](), [world.initial()]
        self._left: list[Act] = []
        self._in_order = in_order

    @property
    def breaks_a_goal(self) -> bool:
        failure = self._world.violation(self._now)
        return failure is not None and failure.goal != JAM

    @property
    def _now(self) -> State:
        return self.states[-1]

    def _make(self, move: Move) -> None:
        self.moves.append(move)
        self.states.append(self._world.after(self._now, move))

    def moves_for(self, acts: Sequence[Act]) -> list[Move]:
        """Performs these acts, and returns all moves so far. Stops early if a goal is broken."""
        self._left = list(acts)
        while self._left and not self.breaks_a_goal:
            candidates = self._left[:1] if self._in_order else self._left
            due = list({act.process: act for act in reversed(candidates)}.values())
            if self._now.agenda:
                self._perform(next(act for act in due if act[:2] == self._now.agenda[0]), Move("event"))
            elif self._now.in_flight:
                self._move_message(due)
            else:
                act = self._left[0]
                move = move_for(self._world, self._now, act)
                self._perform(act, move or Move("release", self._now.held.index(act.event)))
        return self.moves

    def _perform(self, act: Act, move: Move) -> None:
        self._left.remove(act)
        self._make(move._replace(crash=act.crash))

    def _move_message(self, due: Sequence[Act]) -> None:
        """Makes one move with a message in flight.

        The oldest is dropped if no act needs it. Otherwise the first that is due is delivered, or the oldest is
        delayed. A message that is needed again is duplicated first.
        """
        in_flight, wanted = self._now.in_flight, {act.event: act for act in due}
        at = next((at for at, message in enumerate(in_flight) if message in wanted), 0)
        if self._shortage(in_flight[0]) < 0:
            self._make(Move("capture"))
        elif self._shortage(in_flight[at]) > 0:
            self._make(Move("copy", at))
        elif in_flight[at] in wanted:
            self._perform(wanted[in_flight[at]], Move("deliver", at))
        else:
            self._make(Move("hold"))

    def _shortage(self, message: int) -> int:
        """How many more copies of a message the remaining acts need than there are."""
        return sum(act.event == message for act in self._left) - (*self._now.in_flight, *self._now.held).count(
            message
        )

    def continue_without_faults(self, acts: Sequence[Act]) -> None:
        """Make the moves for acts in which each message arrives once, up to any violation."""
        for act in acts:
            if self._world.violation(self._now):
                return
            self._make(move_for(self._world, self._now, act) or self._arrival(act))

    def _arrival(self, act: Act) -> Move:
        """The move that delivers an act's message. On reliable links, that need not be the oldest one."""
        world, now = self._world, self._now
        if not world.faults.reliable:
            return Move("deliver", 0, act.crash)
        if act.event in now.in_flight:
            return Move("deliver", now.in_flight.index(act.event))
        return Move("lie", world.lies(now).index(act.event))

    def lose_the_rest(self) -> None:
        while self._now.in_flight:
            self._make(Move("capture"))
