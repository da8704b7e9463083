"""Runs a typed protocol without faults. The code calls such a run "calm"."""

from collections.abc import Callable, Sequence
from dataclasses import replace

from engine.checker.search.asynchronous.progress import (
    MAX_LETTERS,
    MAX_TIMEOUTS,
    PATIENT_STEPS,
    SHOWN_TIMEOUTS,
)
from engine.checker.search.judging import judged_from
from engine.checker.world.calm import follow, relapses, up_to
from engine.checker.world.calm_run import Limits
from engine.checker.world.state import Move, State
from engine.checker.world.trace import Trace, play
from engine.checker.world.transitions import World


def calm_run(world: World, given: Sequence[Move] = (), patience: int = 1) -> Trace:
    """Make the `given` moves, and go on without faults until the network is empty and the work is done.

    A run that neither ends nor repeats itself fails. `patience` multiplies the limits that decide this.
    """
    states = [world.initial()]
    for move in given:
        if world.violation(states[-1]):
            break
        states.append(world.after(states[-1], move))
    rest = abridged(calm_run_from(world, states.pop(), patience * MAX_TIMEOUTS, patience * MAX_LETTERS))
    return replace(rest, moves=(*given[: len(states)], *rest.moves), states=(*states, *rest.states))


def calm_run_from(
    world: World,
    start: State,
    timeouts: int,
    letters: int,
    in_turn: bool = False,
    on_step: Callable[[], None] | None = None,
) -> Trace:
    """The rest of a fault-free run, until its work is first done. See `Limits` for `timeouts` and `letters`."""
    return follow(world, start, Limits(timeouts, letters, PATIENT_STEPS, watched=0), in_turn, on_step).trace


def abridged(run: Trace) -> Trace:
    """Cuts an endless run after its first few timeouts, or once its work has been undone twice."""
    if run.ending != "cut":
        return run
    if run.failure and relapses(run, min(len(run.moves) // 2, MAX_LETTERS)):
        return up_to(run, relapses(run)[:2][-1] + 1)
    timeouts = [at for at, move in enumerate(run.moves) if move.kind == "timeout"]
    timeouts = timeouts or [at for at, move in enumerate(run.moves) if move.kind == "request"]
    timers = min(len(run.states[-1].timers), 2 * run.world.machine.processes)  # Named timers can multiply.
    ends = () if run.states[-1].road else timeouts[SHOWN_TIMEOUTS * max(1, timers) :]
    # The work may be done for a while, before it is undone for good.
    end = next((at for at in ends if run.failure and run.world.unmet(run.states[at])), None)
    return run if end is None else up_to(run, end)


def judged_run(world: World) -> Trace:
    """The fault-free run as a verdict judges it: the work must get done, and stay done."""
    return abridged(judged_from(world, world.initial()).trace)


def board_run(world: World, given: Sequence[Move] = ()) -> Trace:
    """The run that an attacking player sees after these moves. A typed protocol's ends as its judge says.

    Once its work is done, one more timer runs out, so that the player can still interfere after that. If that
    alone breaks a goal, it is left out: such a protocol passes the fault-free check.
    """
    if not world.setup.typed:
        return play(world, given)
    run = calm_run(world, given)
    if run.failure or not (timers := run.states[-1].timers):
        return run
    longer = calm_run(world, [*run.moves, Move("timeout", timers[0])])
    return run if longer.failure else longer
