"""Makes a run easier to follow after `reductions` have changed the order of its steps."""

from collections import defaultdict

from engine.checker.world.replay import planned
from engine.checker.world.state import ON_ROAD, Move, State
from engine.checker.world.trace import Trace, play

_Plans = dict[int | None, list[tuple[int, Move]]]
"""Process -> its moves, each with its round."""


def tidied(trace: Trace) -> Trace:
    """The same run with an early crash and few overtakings, unless that changes its failure or adds faults.

    Each process takes its own steps in the same order, and the oldest message that is due arrives first.
    """
    world, plans = trace.world, _plans(trace)

    def is_due(state: State, move: Move) -> bool:
        return (state.round, planned(world, state, move)) in plans[world.actor(state, move)][:1]

    state, moves = trace.states[0], list[Move]()
    while due := [each for each in world.moves(state) if is_due(state, each)]:
        moves.append(move := min(due, key=lambda m: (m.kind == "bell", m.kind not in ON_ROAD, m.subject)))
        del plans[world.actor(state, move)][0]
        state = world.after(state, move)
    tidy = play(world, moves)
    return tidy if tidy.failure == trace.failure and tidy.tricks <= trace.tricks else trace


def _plans(trace: Trace) -> _Plans:
    """Split a run into the moves of each process.

    A crash before a handler's first line is moved to the end of the same process's previous handler.
    """
    plans: _Plans = defaultdict(list)
    lines = dict[int | None, int]()
    for state, move in zip(trace.states, trace.moves, strict=False):
        reaction = trace.world.reaction(state, move)
        plan = plans[actor := reaction and reaction.process]
        if move.crash == 0 and plan:
            plan[-1] = plan[-1][0], plan[-1][1]._replace(crash=lines[actor])
        else:
            plan.append((state.round, planned(trace.world, state, move)))
            lines[actor] = len(reaction.lines) if reaction else 0
    return plans
