"""Makes a run with a postponed crash easier to follow (see `reductions.crashes_can_wait`)."""

from collections import defaultdict

from engine.standing_orders.trace import Trace, play
from engine.standing_orders.world import ON_ROAD, Move, State


def tidied(trace: Trace) -> Trace:
    """The same run with an early crash and few overtakings, unless that changes its failure or adds tricks.

    Each process takes its own steps in the same order, and the oldest letter that is due arrives first.
    """
    world, plans = trace.world, _plans(trace)
    state, moves = trace.states[0], list[Move]()
    while due := [m for m in world.moves(state) if plans[world.actor(state, m)][:1] == [_by_letter(state, m)]]:
        moves.append(move := min(due, key=lambda each: (each.kind not in ON_ROAD, each.subject)))
        del plans[world.actor(state, move)][0]
        state = world.after(state, move)
    tidy = play(world, moves)
    return tidy if tidy.failure == trace.failure and tidy.tricks <= trace.tricks else trace


def _plans(trace: Trace) -> dict[int | None, list[Move]]:
    """The moves of each process. A crash before its first line becomes the end of the reaction before it."""
    plans, lines = defaultdict[int | None, list[Move]](list), dict[int | None, int]()
    for state, move in zip(trace.states, trace.moves, strict=False):
        reaction = trace.world.reaction(state, move)
        plan = plans[actor := reaction and reaction.process]
        if move.crash == 0 and plan:
            plan[-1] = plan[-1]._replace(crash=lines[actor])
        else:
            plan.append(_by_letter(state, move))
            lines[actor] = len(reaction.lines) if reaction else 0
    return plans


def _by_letter(state: State, move: Move) -> Move:
    """A move that names its letter by the envelope, not by the position on the road."""
    return move._replace(subject=state.road[move.subject]) if move.kind in ON_ROAD else move
