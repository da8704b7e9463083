"""A finished run in one `World`, with all of its states. `path` has the portable form."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final, Literal

from engine.checker.world.state import Failure, Move, State
from engine.checker.world.transitions import World

IDLE: Final = "idle"
"""The failure in which a protocol waits for a timer with work left to do, although there has been no fault."""

Ending = Literal["violation", "quiet", "loop", "cut", "harassed"]


@dataclass(frozen=True, eq=False)
class Trace:
    """A finished run. `states` has one more item than `moves`.

    It ends at a violation, when all is quiet, when it has begun to repeat itself, or where it was cut off. One
    that is "harassed" is the beginning of a long run on a timely network, in which lies put off the work.
    Saved games store these words.
    """

    world: World
    moves: tuple[Move, ...]
    states: tuple[State, ...]
    ending: Ending
    failure: Failure | None

    @property
    def fault_count(self) -> int:
        return sum(map(self.world.fault_count, self.states, self.moves, strict=False))


# Inside a search, a move can name its message by the envelope's number, instead of by its position. Such a
# move keeps its meaning when others are left out, and in the narrow part of the same world.


def numbered_move(world: World, state: State, move: Move) -> Move:
    messages = world.messages_for(state, move)
    return move._replace(subject=messages[move.subject]) if messages else move


def possible_moves(world: World, numbered: Iterable[Move]) -> list[Move]:
    """The moves for `numbered_move`s, without those that are impossible when their turn comes."""
    state, moves = world.initial(), list[Move]()
    for wanted in numbered:
        alike = (each for each in world.moves(state) if each.kind == wanted.kind)
        if move := next((each for each in alike if numbered_move(world, state, each) == wanted), None):
            moves.append(move)
            state = world.after(state, move)
    return moves
