"""Replays the steps of a run in another order, or against other orders, as far as they still fit."""

from collections.abc import Iterable

from engine.checker.liveness.fault_free import MAX_STEPS, calm_move
from engine.checker.liveness.typed_runs import board_run
from engine.checker.world.path import PathStep, move_of
from engine.checker.world.state import Move
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World


def replayed(world: World, path: Iterable[PathStep]) -> tuple[Trace, dict[int, int]]:
    """The run that always makes the first step of a path that is possible, and where each step ends up.

    A letter that no step concerns arrives in its turn. Raises `CodeError`.
    """
    left, steps = dict(enumerate(path)), dict[int, int]()
    state, moves, planned = world.initial(), list[Move](), 0
    most = len(left) + MAX_STEPS
    while left and len(moves) < most and not world.violation(state):
        calm = move = calm_move(world, state)
        oldest = world.envelope(state.road[0]) if state.road and not state.agenda else None
        if oldest is None or any(each.event == oldest for each in left.values()):
            possible = world.moves(state)
            for number, wanted in left.items():
                if found := move_of(world, state, wanted, possible):
                    move, steps[number] = found, len(moves)
                    del left[number]
                    break
        if move is None:
            break
        moves.append(move)
        state, planned = world.after(state, move), planned if move == calm else len(moves)
    return board_run(world, moves[:planned]), steps
