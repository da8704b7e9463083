"""Plays one run of a protocol to its end, and says whether it fails."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import partial
from itertools import takewhile
from typing import Final, Literal

from engine.checker.world.state import Failure, Move, State
from engine.checker.world.transitions import World

MAX_STEPS: Final = 300
"""The most steps beyond the given moves, after which a run is cut off without a result."""
IDLE: Final = "idle"
"""The failure in which a protocol waits for a timer with work left to do, although there has been no fault."""

Ending = Literal["violation", "quiet", "loop", "cut", "harassed"]


@dataclass(frozen=True, eq=False)
class Trace:
    """A finished run. `states` has one more item than `moves`.

    It ends at a violation, when all is quiet, when it has begun to repeat itself, or where it was cut off. One
    that is "harassed" is the beginning of a long run on a timely network, in which lies put off the work.
    """

    world: World
    moves: tuple[Move, ...]
    states: tuple[State, ...]
    ending: Ending
    failure: Failure | None

    @property
    def tricks(self) -> int:
        return sum(map(self.world.tricks, self.states, self.moves, strict=False))


def calm_move(world: World, state: State) -> Move | None:
    """The next move of a fault-free run: the oldest message arrives, or else the oldest timer runs out."""
    if state.road and not state.agenda:
        # Servers that poll for a lock never leave the road empty, so its holder must not wait for that.
        departure = world.departure(state) if state.history and world.enemy.clients else None
        return departure or Move("deliver")
    if state.history and not state.agenda:
        return world.calm_service_move(state)
    return next((move for move in world.plain_moves(state)[:1] if not world.tricks(state, move)), None)


def calm_steps(world: World, state: State, in_turn: bool = False) -> Iterator[tuple[State, Move | None]]:
    """Yields each state of a fault-free run, with its next move. That is None once nothing more happens.

    With `in_turn`, the timers run out in the order of their processes, however long ago they were started.
    """
    last = -1
    while move := calm_move(world, state):
        if in_turn and move.kind == "timeout":
            last = min((each for each in state.timers if each > last), default=min(state.timers))
            move = Move("timeout", last)
        yield state, move
        state = world.after(state, move)
    yield state, None


def is_idle(world: World, state: State, move: Move) -> bool:
    """Whether a move waits for a timer with work left to do, which is a failure before the first fault."""
    waits = move.kind == "timeout" and not state.road and not state.asleep
    return waits and world.setup.prompt and world.unmet(state) is not None


def play(world: World, given: Sequence[Move] = ()) -> Trace:
    """The run that begins with these moves, and goes on without faults.

    Raises `ValueError` if a move is impossible.
    """
    states, moves = [world.initial()], list[Move]()
    ending, failure = _run(world, given, states, moves)
    # Waiting for a timer is the lesser fault, so it is reported only if nothing else goes wrong.
    calm = takewhile(lambda at: not world.tricks(states[at], moves[at]), range(len(moves)))
    idle = None if failure else next((at for at in calm if is_idle(world, states[at], moves[at])), None)
    if idle is not None and (undone := world.unmet(states[idle])):
        failure = Failure(IDLE, undone.item)
        return Trace(world, tuple(moves[: idle + 1]), tuple(states[: idle + 2]), "violation", failure)
    # A timer that runs out after all is done, and changes nothing, is not worth showing.
    while not failure and moves[len(given) :] and moves[-1].kind == "timeout":
        if states[-1][:2] != states[-2][:2]:
            break
        del moves[-1], states[-1]
    return Trace(world, tuple(moves), tuple(states), ending, failure)


def _run(
    world: World, given: Sequence[Move], states: list[State], moves: list[Move]
) -> tuple[Ending, Failure | None]:
    """Append to `states` and `moves` until the run ends."""
    for move in given:
        if violation := world.violation(states[-1]):
            return "violation", violation
        if move not in world.moves(states[-1]):
            raise ValueError(f"“{move.label}” is impossible in step {len(moves) + 1}")
        moves.append(move)
        states.append(world.after(states[-1], move))
    calm_since: dict[State, int] = {}
    for state, calm in calm_steps(world, states.pop()):
        states.append(state)
        if violation := world.violation(state):
            return "violation", violation
        if calm is None:
            break
        if (key := world.timeless(state)) in calm_since:
            return "loop", next(filter(None, map(world.unmet, states[calm_since[key] :])), None)
        if len(moves) >= len(given) + MAX_STEPS:
            return "cut", None
        calm_since[key] = len(moves)
        moves.append(calm)
    return "quiet", world.unmet(states[-1])


# Inside a search, a move can name its message by the envelope's number, instead of by its position. Such a
# move keeps its meaning when others are left out, and in the narrow part of the same world.


def numbered_move(world: World, state: State, move: Move) -> Move:
    letters = world.letters_for(state, move)
    return move._replace(subject=letters[move.subject]) if letters else move


def possible_moves(world: World, numbered: Iterable[Move]) -> list[Move]:
    """The moves for `numbered_move`s, without those that are impossible when their turn comes."""
    state, moves = world.initial(), list[Move]()
    for wanted in numbered:
        alike = (each for each in world.moves(state) if each.kind == wanted.kind)
        if move := next((each for each in alike if numbered_move(world, state, each) == wanted), None):
            moves.append(move)
            state = world.after(state, move)
    return moves


def lifted(attack: Trace, world: World) -> Trace:
    """Replays a counterexample from `world.narrow` in the whole `world`.

    It is returned unchanged if it fails only because of the narrow constants.
    """
    moves = tuple(
        possible_moves(
            world, map(partial(numbered_move, attack.world), attack.states, attack.moves, strict=False)
        )
    )
    again = play(world, moves)
    if not again.failure or not attack.failure or again.failure.goal != attack.failure.goal:
        return attack
    if attack.ending == "violation" and len(again.moves) > len(moves):
        return attack  # The whole world's goal allows more, and is broken only later.
    return replace(attack, world=world, moves=moves, states=again.states[: len(moves) + 1])
