"""Seeded random runs with far more lies and delays than the search tries. A failing one is shrunk."""

from collections.abc import Iterator
from random import Random
from typing import Final

from engine.checker.liveness.fault_free import play
from engine.checker.world.goals import JAM
from engine.checker.world.state import TAKES_MESSAGE, Move
from engine.checker.world.trace import Trace, numbered_move, possible_moves
from engine.checker.world.transitions import World
from engine.oracle.question import SearchLimits

RUNS: Final = 16
FAULTS: Final = 12
MAX_STEPS: Final = 120
"""The number of runs, and the most faults and steps in each."""


def random_attack(world: World, limits: SearchLimits, runs: int = RUNS, seed: int = 0) -> Trace | None:
    for number in range(runs):
        if limits.stopped:
            break
        if _fails(trace := play(world, moves := list(_random_moves(world, Random(seed + number))))):
            return _shrunk(
                world, [numbered_move(world, *each) for each in zip(trace.states, moves, strict=False)]
            )
    return None


def _fails(trace: Trace) -> bool:
    """Whether a run fails other than by overfilling the network, which unlimited faults can always do."""
    return trace.failure is not None and trace.failure.goal != JAM


def _random_moves(world: World, rng: Random) -> Iterator[Move]:
    """Yield the moves of one random run.

    It tends to repeat its last fault, to find the limit of any counter.
    """
    state, eagerness, habit = world.initial(), rng.choice((0.2, 0.5, 0.9)), rng.random()
    last, left = None, FAULTS
    # Some faults hide what others would find. For example, a dead process never runs out of retries.
    unused = rng.sample(("crash", "capture", "hold"), rng.randint(0, 3))
    for _ in range(MAX_STEPS):
        moves = world.moves(state)
        if world.violation(state) or not moves:
            return
        faults = [each for each in moves if world.fault_count(state, each) and _kind(each) not in unused]
        free = [each for each in moves if not world.fault_count(state, each)]
        if left and faults and (not free or rng.random() < eagerness):
            again = [each for each in faults if numbered_move(world, state, each) == last]
            kind = rng.choice(sorted(set(map(_kind, faults))))
            alike = [each for each in faults if _kind(each) == kind]
            move = rng.choice(again if again and rng.random() < habit else alike)
            last, left = numbered_move(world, state, move), left - 1
        elif free:
            move = rng.choice(free)
        else:
            return
        yield move
        state = world.after(state, move)


def _kind(fault: Move) -> str:
    return fault.kind if fault.crash is None else "crash"


def _shrunk(world: World, path: list[Move]) -> Trace:
    """Shorten a failing path: leave out each step that it does not need, or else that step's fault."""
    for at in reversed(range(len(path))):
        plain = Move("deliver" if path[at].kind in TAKES_MESSAGE else path[at].kind, path[at].subject)
        for shorter in (path[:at], path[:at] + path[at + 1 :], [*path[:at], plain, *path[at + 1 :]]):
            if shorter != path and _fails(play(world, possible_moves(world, shorter))):
                path = shorter
                break
    return play(world, possible_moves(world, path))
