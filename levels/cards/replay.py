"""Replays the steps of a run in another order, or against other orders, as far as they still fit."""

from collections.abc import Hashable, Iterable
from typing import NamedTuple

from engine.checker.search.calm_runs import board_run
from engine.checker.world.state import Move, State
from engine.checker.world.trace import MAX_STEPS, Trace, calm_move
from engine.checker.world.transitions import World


class Wish(NamedTuple):
    """A step that means the same in any run. `subject` is its envelope, or else its process.

    Attributes:
        round: the round that it belongs to; None if any will do.
        is_fault: whether it may cost the enemy something. A timeout that was on time never becomes early.
    """

    kind: str
    subject: Hashable
    actor: int | None
    crash: int | None
    round: int | None
    is_fault: bool


def wish_of(world: World, state: State, move: Move) -> Wish:
    letters = world.letters_for(state, move)
    subject = world.envelope(letters[move.subject]) if letters else move.subject
    when = state.round if world.setup.rounds else None
    return Wish(move.kind, subject, world.actor(state, move), move.crash, when, bool(world.tricks(state, move)))


def wishes_of(trace: Trace) -> list[Wish]:
    return [wish_of(trace.world, *each) for each in zip(trace.states, trace.moves, strict=False)]


def move_for(world: World, state: State, wish: Wish, moves: Iterable[Move]) -> Move | None:
    """The one of these moves that fulfils a wish. Of equal letters, it takes the oldest."""
    if wish.round not in (None, state.round):
        return None
    for move in (each for each in moves if each.kind == wish.kind and each.crash == wish.crash):
        made = wish_of(world, state, move)
        if made[:3] == wish[:3] and made.is_fault <= wish.is_fault:
            return move
    return None


def replayed(world: World, wishes: Iterable[Wish]) -> tuple[Trace, dict[int, int]]:
    """The run that always makes the first wish that is possible, and the step of each wish that it makes.

    A letter that no wish concerns arrives in its turn. Raises `CodeError`.
    """
    left, steps = dict(enumerate(wishes)), dict[int, int]()
    state, moves, planned = world.initial(), list[Move](), 0
    most = len(left) + MAX_STEPS
    while left and len(moves) < most and not world.violation(state):
        calm = move = calm_move(world, state)
        oldest = world.envelope(state.road[0]) if state.road and not state.agenda else None
        if oldest is None or any(each.subject == oldest for each in left.values()):
            possible = world.moves(state)
            for number, wish in left.items():
                if found := move_for(world, state, wish, possible):
                    move, steps[number] = found, len(moves)
                    del left[number]
                    break
        if move is None:
            break
        moves.append(move)
        state, planned = world.after(state, move), planned if move == calm else len(moves)
    return board_run(world, moves[:planned]), steps
