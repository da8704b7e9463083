"""A counterexample, and its conversion to a `Trace`."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from itertools import groupby
from operator import itemgetter
from sys import maxsize
from typing import NamedTuple

from engine.checker.liveness.fault_free import EXTENSION, play
from engine.checker.liveness.recovery import RecoveryCheck, fault_free_rest, possible_deaths, sustained_lies
from engine.checker.liveness.typed_runs import abridged
from engine.checker.replay.paths import follow
from engine.checker.replay.run import AbandonedRunError, FailingRunError, ReplayedRun, RunEnd
from engine.checker.world.acts import BELL, DEATH, Act, ActReplay, act_of
from engine.checker.world.path import PathStep, RunPath
from engine.checker.world.state import Move
from engine.checker.world.trace import Trace, possible_moves
from engine.checker.world.transitions import World
from engine.language.setup import Handlers, Payload, Setup


class Counterexample(NamedTuple):
    """A path that fails in a setup: at once, or when the faults stop after its last step."""

    setup: Setup
    path: RunPath


def simulated_world(setup: Setup, handlers: Handlers) -> World:
    """The world for simulation. Without rounds its network is unbounded, since the adversary could fill any."""
    in_flight = setup.capacity if setup.rounds else maxsize
    world = World(replace(setup, capacity=in_flight, provable=False), handlers)
    world.machine.meter.limit = maxsize  # A `Budget` limits the work. This limit would be an error in a goal.
    return world


def with_deaths(world: World, path: RunPath) -> RunPath | None:
    """Extend a path with the permanent crashes that make it fail, or return None if none do.

    A run that gets stuck or breaks a goal is preferred to an endless one.
    """
    endless = None
    for dead in possible_deaths(world):
        longer = [*path, *(PathStep(process, DEATH, id=-1 - process) for process in sorted(dead))]
        outcome = replayed(world, longer)[1]
        if outcome > RunEnd.ENDLESS:
            return longer
        if outcome and endless is None:
            endless = longer
    return endless


def trace_of(found: Counterexample, handlers: Handlers) -> Trace:
    """Turn a counterexample into the `Trace` that the player sees.

    It is replayed in the `World`, which must agree that every move is possible and that the run fails.
    """
    run, outcome = replayed_once(simulated_world(found.setup, handlers), found.path)
    simulated, world = run.world, World(found.setup, handlers)
    lying = outcome is RunEnd.ENDLESS and sustained_lies(run)
    acts = translated(lying or run.acts, simulated, world)
    if found.setup.rounds:
        return _trace_in_rounds(world, acts)
    messages = (world.envelope(each.event) for each in acts if isinstance(each.event, int))
    _invent(world, [each.payload for each in messages if each.sender in world.traitors])
    if lying:
        replay = _replay(world, acts, is_violation=False)
        return Trace(
            world, tuple(replay.moves), tuple(replay.states), "harassed", world.unmet(replay.states[-1])
        )
    rest = fault_free_rest(run)
    rest = abridged(rest if rest.failure else fault_free_rest(run, EXTENSION))
    fault_free = [act_of(simulated, *each) for each in zip(rest.states, rest.moves, strict=False)]
    replay = _replay(world, acts, is_violation=outcome is RunEnd.VIOLATION)
    replay.continue_without_faults(translated(fault_free, simulated, world))
    if rest.ending == "loop" and replay.states[-1] not in replay.states[:-1]:
        # The first time round, the timers were still in the adversary's order.
        replay.continue_without_faults(
            translated(fault_free[rest.states.index(rest.states[-1]) :], simulated, world)
        )
    last = replay.states[-1]
    violation = world.violation(last)
    ending = "violation" if violation else rest.ending
    return Trace(world, tuple(replay.moves), tuple(replay.states), ending, violation or world.unmet(last))


def _replay(world: World, acts: list[Act], is_violation: bool) -> ActReplay:
    """Turn acts into moves of the `World`.

    The steps of different processes are reordered if that saves delays, and no goal can tell.
    """
    replay = ActReplay(world, in_order=world.setup.service is not None)
    if not world.faults.asynchronous:
        replay.continue_without_faults(acts)
    elif is_violation:
        replay.moves_for(acts)
        if not replay.breaks_a_goal:
            replay = ActReplay(world, in_order=True)
            replay.moves_for(acts)
    else:
        replay.moves_for([each for each in acts if each.event != DEATH])
        replay.lose_the_rest()
        replay.continue_without_faults([each for each in acts if each.event == DEATH])
    return replay


def translated(acts: Sequence[Act], source: World, target: World) -> list[Act]:
    """Renumbers the messages for another world. Each world numbers them as it meets them."""
    return [
        act._replace(event=target.envelope_number(source.envelope(act.event)))
        if isinstance(act.event, int)
        else act
        for act in acts
    ]


def _trace_in_rounds(world: World, acts: list[Act]) -> Trace:
    """The trace of a run in synchronous rounds.

    Within a round the processes cannot affect each other, so each reads all of its messages in one go.
    """
    moves, lies = [], []
    groups = groupby(acts, key=lambda act: isinstance(act.event, int))
    for _, event, _ in (
        act for reads, own in groups for act in (sorted(own, key=itemgetter(0)) if reads else own)
    ):
        if isinstance(event, str):
            moves.append(Move("bell" if event == BELL else "event"))
        elif world.envelope(event).sender in world.traitors:
            moves.append(Move("lie", event))
            lies.append(world.envelope(event).payload)
        else:
            moves.append(Move("deliver", event))
    _invent(world, lies)
    return play(world, possible_moves(world, moves))


def _invent(world: World, lies: list[Payload]) -> None:
    world.invented = tuple(each for each in dict.fromkeys(lies) if each not in world.setup.forged)


# Follows a path in the `World`, and says how it ends.


class ConfirmedPath(RunPath):
    """A failing path that keeps its replay, since a stall takes thousands of steps to confirm."""

    def __init__(self, path: RunPath, run: ReplayedRun, outcome: RunEnd) -> None:
        super().__init__(path)
        self.run, self.outcome = run, outcome


def replayed_once(world: World, path: RunPath) -> tuple[ReplayedRun, RunEnd]:
    """The run of a path, and how it ends. A `ConfirmedPath` returns its saved run, in that run's own world."""
    return (path.run, path.outcome) if isinstance(path, ConfirmedPath) else replayed(world, path)


def replayed(world: World, path: RunPath) -> tuple[ReplayedRun, RunEnd]:
    """The run of a path, and how it ends. If its recovery breaks a goal, that is part of the run."""
    run = ReplayedRun(world)
    return run, outcome_of(run, path, [], lambda: recovery_of(run))


def recovery_of(run: ReplayedRun) -> RunEnd:
    return RunEnd.ENDLESS if sustained_lies(run) else RecoveryCheck().outcome(run, EXTENSION)


def outcome_of(run: ReplayedRun, path: RunPath, taken: RunPath, recover: Callable[[], RunEnd]) -> RunEnd:
    try:
        follow(run, path, taken)
        return recover()
    except FailingRunError:
        return RunEnd.VIOLATION
    except AbandonedRunError:
        return RunEnd.FINISHES
