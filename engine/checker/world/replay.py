"""Converts runs to plans and back, so that they can be edited and replayed.

A plan is a run whose moves name messages by envelope, not by position.
"""

from collections.abc import Iterable
from dataclasses import replace

from engine.checker.world.state import Move, State
from engine.checker.world.trace import Trace, play
from engine.checker.world.transitions import World


def planned(world: World, state: State, move: Move) -> Move:
    letters = world.letters_for(state, move)
    return move._replace(subject=letters[move.subject]) if letters else move


def plan_of(trace: Trace) -> list[Move]:
    return [planned(trace.world, state, move) for state, move in zip(trace.states, trace.moves, strict=False)]


def carried_out(world: World, plan: Iterable[Move]) -> list[Move]:
    """The moves for a plan, without those that are impossible when their turn comes."""
    state, moves = world.initial(), list[Move]()
    for wanted in plan:
        alike = (each for each in world.moves(state) if each.kind == wanted.kind)
        if move := next((each for each in alike if planned(world, state, each) == wanted), None):
            moves.append(move)
            state = world.after(state, move)
    return moves


def lifted(attack: Trace, world: World) -> Trace:
    """Replays a counterexample from `world.narrow` in the whole `world`.

    It is returned unchanged if it fails only because of the narrow constants.
    """
    moves = tuple(carried_out(world, plan_of(attack)))
    again = play(world, moves)
    if not again.failure or not attack.failure or again.failure.goal != attack.failure.goal:
        return attack
    if attack.ending == "violation" and len(again.moves) > len(moves):
        return attack  # The whole world's goal allows more, and is broken only later.
    return replace(attack, world=world, moves=moves, states=again.states[: len(moves) + 1])
