"""Plays a whole run of a typed protocol without faults, as a verdict judges it or as the board shows it."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, fields, replace

from engine.checker.liveness.fault_free import (
    EXTENSION,
    MAX_EXTENDED_STEPS,
    MAX_MESSAGES,
    MAX_TIMEOUTS,
    SHOWN_TIMEOUTS,
    WATCHED_STEPS,
    FaultFreeRun,
    Limits,
    follow,
    play,
    relapses,
    up_to,
)
from engine.checker.world.state import Move, State
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.language.setup import Handlers, Setup


def fault_free_run(world: World, given: Sequence[Move] = (), factor: int = 1) -> Trace:
    """Make the `given` moves, and go on without faults until the network is empty and the work is done.

    A run that neither ends nor repeats itself fails. `factor` multiplies the limits that decide this.
    """
    states = [world.initial()]
    for move in given:
        if world.violation(states[-1]):
            break
        states.append(world.after(states[-1], move))
    rest = abridged(fault_free_run_from(world, states.pop(), factor * MAX_TIMEOUTS, factor * MAX_MESSAGES))
    return replace(rest, moves=(*given[: len(states)], *rest.moves), states=(*states, *rest.states))


def fault_free_run_from(
    world: World,
    start: State,
    timeouts: int,
    messages: int,
    in_turn: bool = False,
    on_step: Callable[[], None] | None = None,
) -> Trace:
    """The rest of a fault-free run, until its work is first done. `Limits` explains the arguments."""
    return follow(
        world, start, Limits(timeouts, messages, MAX_EXTENDED_STEPS, watched=0), in_turn, on_step
    ).trace


def abridged(run: Trace) -> Trace:
    """Cuts an endless run after its first few timeouts, or once its work has been undone twice."""
    if run.ending != "cut":
        return run
    if run.failure and relapses(run, min(len(run.moves) // 2, MAX_MESSAGES)):
        return up_to(run, relapses(run)[:2][-1] + 1)
    timeouts = [at for at, move in enumerate(run.moves) if move.kind == "timeout"]
    timeouts = timeouts or [at for at, move in enumerate(run.moves) if move.kind == "request"]
    timers = min(len(run.states[-1].timers), 2 * run.world.machine.processes)  # Named timers can multiply.
    ends = () if run.states[-1].in_flight else timeouts[SHOWN_TIMEOUTS * max(1, timers) :]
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
    run = fault_free_run(world, given)
    if run.failure or not (timers := run.states[-1].timers):
        return run
    longer = fault_free_run(world, [*run.moves, Move("timeout", timers[0])])
    return run if longer.failure else longer


# Judges a fault-free run within the limits of a verdict.


def judged_from(world: World, start: State, effort: int = 1) -> FaultFreeRun:
    """Follow the fault-free run from `start`, and again with higher limits if it is cut off.

    If it then still fails without ending, the shorter run is returned.

    `effort` multiplies the steps for which finished work is watched.
    """
    limits = Limits(MAX_TIMEOUTS, MAX_MESSAGES, MAX_EXTENDED_STEPS, effort * WATCHED_STEPS)
    run = follow(world, start, limits)
    if run.trace.ending != "cut":
        return run
    extended = limits._replace(timeouts=EXTENSION * MAX_TIMEOUTS, messages=EXTENSION * MAX_MESSAGES)
    longer = follow(world, start, extended)
    fails_either_way = run.trace.failure and longer.trace.failure
    return run if fails_either_way and longer.trace.ending != "quiet" else longer


# Shortens a service's failing fault-free run, by leaving out the last clients of its script.


@dataclass(frozen=True, eq=False)
class FewClients(Setup):
    """The setup `usual`, with only the first requests of its script."""

    usual: Setup | None = None


def with_clients(usual: Setup, clients: int) -> FewClients:
    if usual.service is None or not 0 < clients < len(usual.service.script):
        raise ValueError("the script does not have more clients than that")
    own = {each.name: getattr(usual, each.name) for each in fields(Setup)}
    own["service"] = replace(usual.service, script=usual.service.script[:clients])
    return FewClients(**own, usual=usual)


def with_fewest_clients(run: Trace, handlers: Handlers) -> Trace:
    """The run of the shortest beginning of the script that fails the same goal, if that run is shorter."""
    setup = run.world.setup
    if setup.service is None or run.failure is None or run.ending == "violation":  # That one ends early anyway.
        return run
    for clients in range(1, len(setup.service.script)):
        shorter = judged_run(World(with_clients(setup, clients), handlers))
        if shorter.failure and shorter.failure.goal == run.failure.goal:
            return shorter if len(shorter.moves) < len(run.moves) else run
    return run
