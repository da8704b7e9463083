"""Plays a whole run of a typed protocol without faults, as a verdict judges it or as the board shows it."""

from collections.abc import Callable
from collections.abc import Sequence
from dataclasses import dataclass
from dataclasses import fields
from dataclasses import replace
from engine.checker.liveness.fault_free import MAX_LETTERS
from engine.checker.liveness.fault_free import MAX_TIMEOUTS
from engine.checker.liveness.fault_free import PATIENCE
from engine.checker.liveness.fault_free import PATIENT_STEPS
from engine.checker.liveness.fault_free import SHOWN_TIMEOUTS
from engine.checker.liveness.fault_free import WATCHED_STEPS
from engine.checker.liveness.fault_free import CalmRun
from engine.checker.liveness.fault_free import Limits
from engine.checker.liveness.fault_free import follow
from engine.checker.liveness.fault_free import relapses
from engine.checker.liveness.fault_free import up_to
from engine.checker.world.state import Move
from engine.checker.world.state import State
from engine.checker.world.trace import Trace
from engine.checker.liveness.fault_free import play
from engine.checker.world.transitions import World
from engine.language.setup import Orders
from engine.language.setup import Setup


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


# Judges a fault-free run within the limits of a verdict.


def judged_from(world: World, start: State, effort: int = 1) -> CalmRun:
    """Follow the fault-free run from `start`, and again with higher limits if it is cut off.

    If it then still fails without ending, the shorter run is returned.

    `effort` multiplies the steps for which finished work is watched.
    """
    limits = Limits(MAX_TIMEOUTS, MAX_LETTERS, PATIENT_STEPS, effort * WATCHED_STEPS)
    run = follow(world, start, limits)
    if run.trace.ending != "cut":
        return run
    patient = limits._replace(timeouts=PATIENCE * MAX_TIMEOUTS, letters=PATIENCE * MAX_LETTERS)
    longer = follow(world, start, patient)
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


def with_fewest_clients(run: Trace, orders: Orders) -> Trace:
    """The run of the shortest beginning of the script that fails the same goal, if that run is shorter."""
    setup = run.world.setup
    if setup.service is None or run.failure is None or run.ending == "violation":  # That one ends early anyway.
        return run
    for clients in range(1, len(setup.service.script)):
        shorter = judged_run(World(with_clients(setup, clients), orders))
        if shorter.failure and shorter.failure.goal == run.failure.goal:
            return shorter if len(shorter.moves) < len(run.moves) else run
    return run
