"""Calm runs as versions 0.4.0 and 0.5.0 judged them: work had to get done once, but not to stay done."""

from collections.abc import Callable

from engine.checker.world._calm_run import CalmRun, Limits
from engine.checker.world.state import Move, State
from engine.checker.world.trace import Ending, Trace, calm_steps
from engine.checker.world.transitions import World


def follow_until_done(
    world: World, start: State, limits: Limits, in_turn: bool, on_step: Callable[[], None] | None
) -> CalmRun:
    """Follows a run until its work is first done. Even a run that is cut counts as a proof."""
    timeouts = limits.timeouts
    states, moves, seen = list[State](), list[Move](), set[tuple[State, int]]()
    turn, last_timeout = -1, 0
    ending: Ending = "cut"
    for state, move in calm_steps(world, start, in_turn):
        states.append(state)
        if on_step:
            on_step()
        if world.violation(state):
            ending = "violation"
        elif move is None or (move.kind == "timeout" and not world.unmet(state)):
            ending = "quiet"
        elif (state, turn) in seen:
            ending = "loop"
        elif (
            (timeouts >= 0 or state.road)
            and len(moves) - last_timeout <= limits.letters
            and len(moves) <= limits.steps
        ):
            seen.add((state, turn))
            if move.kind == "timeout" or (move.kind == "request" and not state.timers):
                timeouts, last_timeout, turn = timeouts - 1, len(moves), move.subject if in_turn else -1
            moves.append(move)
            continue
        break
    failure = world.violation(states[-1]) or world.unmet(states[-1])
    return CalmRun(Trace(world, tuple(moves), tuple(states), ending, failure), is_whole=True)
