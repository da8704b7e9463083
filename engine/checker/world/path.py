"""A path is the portable form of a run: it means the same in every world, and survives being edited.

A `Trace`, and the moves and acts of a search, use the numbers and positions of one `World`. A path names each
message by its content instead. So it can come from the simulator, and be replayed against another protocol,
under another fault model, or with its steps in another order. Saved games store the labels of moves.
"""

from collections.abc import Iterable
from typing import Final, NamedTuple

from engine.checker.world.acts import act_of
from engine.checker.world.state import Envelope, Kind, Move, State
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World

_WITHOUT_HANDLER: Final = ("capture", "hold", "copy", "kill", "bell", "partition", "heal")


class PathStep(NamedTuple):
    """An event at a process: the arrival of a message, or any other event by its name.

    Attributes:
        crash: as in `Move`.
        id: stays the same when the path is edited.
        origin: the id of the step that sent the message, and the message's place among those of the same kind
            that this step sent to the same process. As in DEMi (Scott et al. 2016), the step then survives
            when an early attempt is cut out, and the number of every later attempt changes.
        move: what the adversary does with the event; None if it happens in whatever way is possible.
        round: the round that the step belongs to; None if any will do.
        is_fault: whether it may cost the adversary something. A timeout that was on time never becomes early.
    """

    process: int
    event: str | Envelope
    crash: int | None = None
    id: int = 0
    origin: tuple[int, int] | None = None
    move: Kind | None = None
    round: int | None = None
    is_fault: bool = True

    @property
    def actor(self) -> int | None:
        """The process that runs a handler in this step, if any does."""
        return None if self.move in _WITHOUT_HANDLER else self.process

    def is_like(self, other: PathStep) -> bool:
        """Whether both steps do the same with the same event."""
        return (self.move, self.process, self.event) == (other.move, other.process, other.event)


RunPath = list[PathStep]


def step_of(world: World, state: State, move: Move) -> PathStep:
    process, event, _ = act_of(world, state, move)
    return PathStep(
        process,
        event if isinstance(event, str) else world.envelope(event),
        move.crash,
        move=move.kind,
        round=state.round if world.setup.rounds else None,
        is_fault=bool(world.fault_count(state, move)),
    )


def path_of(trace: Trace) -> RunPath:
    return [step_of(trace.world, *each) for each in zip(trace.states, trace.moves, strict=False)]


def move_of(world: World, state: State, step: PathStep, moves: Iterable[Move]) -> Move | None:
    """The one of these moves that takes a step. Of equal messages, it takes the oldest."""
    if step.round not in (None, state.round):
        return None
    for move in (each for each in moves if each.kind == step.move and each.crash == step.crash):
        made = step_of(world, state, move)
        if made.is_like(step) and made.is_fault <= step.is_fault:
            return move
    return None


def moves_along(world: World, path: Iterable[PathStep]) -> list[Move]:
    """The moves that take the steps of a path, without those that are impossible when their turn comes."""
    state, moves = world.initial(), list[Move]()
    for step in path:
        if move := move_of(world, state, step, world.moves(state)):
            moves.append(move)
            state = world.after(state, move)
    return moves
