"""Checks that a replayed run recovers once the faults stop."""

from collections.abc import Iterator
from itertools import combinations, groupby
from typing import Final

from engine.checker.liveness.fault_free import (
    EXTENSION,
    MAX_EXTENDED_STEPS,
    MAX_MESSAGES,
    MAX_TIMEOUTS,
    WATCHED_STEPS,
    FaultFreeRun,
    Limits,
    follow,
)
from engine.checker.replay.run import LONG_RUN, FailingRunError, ReplayedRun, RunEnd
from engine.checker.world.acts import DEATH, Act, act_of
from engine.checker.world.goals import MAX_TIMERS
from engine.checker.world.state import State
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.language.setup import TIMER, HandlerId

TIMEOUTS_PER_STEP: Final = 2
"""The timeouts, and the messages in a row, that a recovery is allowed for each step before it.

A process may have that far to catch up. Like the fixed limits, which apply if they are larger, this is
multiplied by `EXTENSION` before it counts against a protocol.
"""
SERVICE_HURRY: Final = 4
"""What the limit on timeouts is divided by for a service, whose clients ask again after each timeout."""
_WATCHED_SHARE: Final = 0.15
"""The share of the steps spent on checking that finished work stays done, above which the check is skipped."""


def fault_free_rest(run: ReplayedRun, factor: int = 1) -> Trace:
    """The trace of what happens if the faults stop now."""
    return _followed(run, factor, WATCHED_STEPS).trace


def _followed(run: ReplayedRun, factor: int, watched: int) -> FaultFreeRun:
    earned = TIMEOUTS_PER_STEP * len(run.acts)
    timeouts, messages = factor * max(MAX_TIMEOUTS, earned), factor * max(MAX_MESSAGES, earned)
    is_service = run.state.history is not None
    if is_service:
        timeouts //= SERVICE_HURRY
    limits = Limits(timeouts, messages, MAX_EXTENDED_STEPS, watched)
    return follow(run.world, _start(run), limits, not is_service, run.budget.stop_if_cancelled)


def _start(run: ReplayedRun) -> State:
    if not run.world.faults.asynchronous:
        return run.state.with_in_flight(tuple(run.network.in_flight))
    if run.state.history:
        return run.state
    return run.state._replace(timers=tuple(sorted(run.state.timers)), crashes=0)  # So that more are equal.


def _runs_out_of_room(run: ReplayedRun, rest: Trace) -> bool:
    """Whether a short fault leaves work undone for so long that the protocol itself fills up a log."""
    if not len(run.acts) <= LONG_RUN < len(run.acts) + len(rest.moves):
        return False
    world, (before, last) = run.world, rest.states[-2:]
    is_full = any(world.machine.is_out_of_room(*each) for each in enumerate(world.variables(last)))
    return (is_full or len(last.timers) > MAX_TIMERS) and world.unmet(before) is not None


class RecoveryCheck:
    """Checks whether the runs of one world recover once the faults stop, and caches the states that do."""

    def __init__(self) -> None:
        self._finishing, self.steps, self._watched = set[State](), 0, 0

    def outcome(self, run: ReplayedRun, factor: int = EXTENSION) -> RunEnd:
        """How a run ends if the faults stop now.

        If that breaks a goal, the steps are taken in `run` itself, which raises `FailingRunError`.
        """
        if _start(run) in self._finishing:
            return RunEnd.FINISHES
        may_watch = self._watched <= _WATCHED_SHARE * run.budget.steps
        rest, _, watched, late_violation = _followed(run, factor, WATCHED_STEPS * may_watch)
        rest = late_violation or rest
        self.steps, self._watched = self.steps + len(rest.moves), self._watched + watched
        if not rest.failure:
            self._finishing.add(rest.states[0])
            run.budget.spend(len(rest.moves))
            return RunEnd.FINISHES
        if _runs_out_of_room(run, rest):
            return RunEnd.ENDLESS
        if rest.ending == "violation":
            for state, move in zip(rest.states, rest.moves, strict=False):
                run.do(act_of(run.world, state, move))
        if rest.ending != "cut":
            return RunEnd.STUCK
        if len(rest.moves) > MAX_EXTENDED_STEPS and TIMEOUTS_PER_STEP * len(run.acts) > MAX_TIMEOUTS:
            run.budget.spend(len(rest.moves))
            return RunEnd.FINISHES  # Inconclusive: the limit in steps came first.
        return RunEnd.ENDLESS

    def check(self, run: ReplayedRun, dead: frozenset[int]) -> None:
        """Raise `FailingRunError` unless a copy of the run recovers after the `dead` processes have stopped."""
        run = run.fork()
        for process in sorted(dead):
            if process in run.world.mortals(run.state.down):
                run.do(Act(process, DEATH))
        if self.outcome(run):
            raise FailingRunError(run)


def possible_deaths(world: World) -> Iterator[frozenset[int]]:
    """Each set of processes that the adversary can kill, the smallest first."""
    away = world.initial().down
    mortals, most = world.mortals(away), sum(count for _, count in world.faults.deaths)
    for size in range(most + 1):
        for dead in combinations(mortals, size):
            if all(each in world.mortals(away.union(dead[:at])) for at, each in enumerate(dead)):
                yield frozenset(dead)


# Decides whether a traitor who goes on lying delays progress for too long after the other faults stop.
#
# From then on, messages arrive in order, and time passes only when the network is empty. The oldest timer then
# runs out, unless every timer has been restarted since time last passed. A lie takes no time, and reaches all
# who can read it, as if it were gossiped. So a protocol need not pass on what it hears to keep its processes in
# step.

MAX_WAITS: Final = 50
"""How often time may pass before unfinished work counts as a failure."""
_SHOWN_PERIODS: Final = 2


def sustained_lies(run: ReplayedRun) -> list[Act] | None:
    """The start of a run in which continued lies prevent progress, or None if the run is not of that kind.

    It is long enough to show the lies at work twice.
    """
    if not run.world.faults.keeps_lying or len(waits := _waits(run)) < MAX_WAITS:
        return None
    lies = (at for at, act in enumerate(run.acts) if _is_lie(run, act) and at < waits[-1])
    ends = sorted({next(each for each in waits if each > at) for at in lies})
    return run.acts[: ends[:_SHOWN_PERIODS][-1]] if ends else None


def _is_lie(run: ReplayedRun, act: Act) -> bool:
    return isinstance(act.event, int) and run.world.envelope(act.event).sender in run.world.traitors


def _readers(run: ReplayedRun, lie: int) -> set[int]:
    world = run.world
    kind, roles = world.envelope(lie).payload.kind, enumerate(world.machine.role_ids)
    return {at for at, role in roles if at not in world.traitors and world.handlers[HandlerId(role, kind)]}


def _private_lies(run: ReplayedRun) -> Iterator[int]:
    """The index of each lie that does not reach all its readers in consecutive steps."""
    world = run.world

    def content(numbered: tuple[int, Act]) -> object:
        event = numbered[1].event
        return isinstance(event, int) and _is_lie(run, numbered[1]) and world.envelope(event).payload

    for message, group in groupby(enumerate(run.acts), content):
        indexes, acts = zip(*group, strict=True)
        if message and {each.process for each in acts} != _readers(run, acts[0].event):
            yield from indexes


def _waits(whole: ReplayedRun) -> list[int]:
    """The indexes of the acts before which time passes, in the last stretch of timely, in-order steps."""
    world, run, private = whole.world, ReplayedRun(whole.world), set(_private_lies(whole))
    waits, restarted = list[int](), set[int]()
    for at, act in enumerate(whole.acts):
        in_flight, timers = run.network.in_flight, run.state.timers
        is_due = act.event == TIMER and timers[0] == act.process
        if not (in_flight or run.state.agenda) and (is_due or (timers and restarted.issuperset(timers))):
            waits.append(at)
            restarted.clear()
        is_in_order = (is_due and not in_flight) or act.event in in_flight[:1] or run.state.agenda
        if not (at not in private if _is_lie(run, act) else is_in_order) or not world.unmet(run.state):
            waits.clear()
        if world.effects(run.cause(act.process, act.event), None)[2]:
            restarted.add(act.process)
        if act.event in in_flight:
            in_flight.remove(act.event)
        run.do(act)
    return waits
