"""Shortens a failing list of acts, and turns it into a run of the `World`."""

from collections.abc import Callable, Collection, Sequence
from itertools import pairwise
from typing import Final

from engine.checker.liveness.fault_free import SHOWN_TIMEOUTS, play
from engine.checker.liveness.progress import Outcome, Progress
from engine.checker.search.asynchronous.steps import Locals, Steps
from engine.checker.world.acts import Act, ActReplay, Event
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.language.setup import TIMER

MAX_WORK: Final = 300_000
"""The most acts to perform while shrinking a run."""


def performed(steps: Steps, acts: Sequence[Act]) -> tuple[list[Act], Locals]:
    """Perform each act that is possible, up to the first violation. Return those acts and the final state."""
    locals, in_flight, done = steps.initial, 0, []
    for act in acts:
        process, event, crash = act
        if steps.violation(locals):
            break
        if steps.urgent(locals) in (None, process) and event in steps.events(locals[process], in_flight):
            if crash is not None:  # Without the acts before it, its handler may stop sooner.
                cause = process, steps.locals[locals[process]].variables, event, 0
                act = act._replace(crash=min(crash, steps.world.line_count(cause)))
            step = steps.step(locals[process], event, act.crash)
            locals, in_flight = steps.taken(locals, step), in_flight | step.bits
            done.append(act)
    return done, locals


def shrunk(
    steps: Steps, acts: Sequence[Act], fails: Callable[[Locals], object], limit: int = 0
) -> tuple[list[Act], Locals]:
    """A failing run in which each act and crash is needed (delta debugging), unless that takes long."""
    acts, locals = performed(steps, acts)
    size, work = max(1, len(acts) // 2), 0
    while size:
        before = len(acts)
        for start in reversed(range(0, len(acts), size)):
            if (work := work + len(acts)) > (limit or MAX_WORK):
                return acts, locals
            fewer, end = performed(steps, acts[:start] + acts[start + size :])
            if len(fewer) < len(acts) and fails(end):
                acts, locals = fewer, end
        for at in [at for at, act in enumerate(acts) if act.crash is not None and size == 1][::-1]:
            milder, end = performed(steps, [*acts[:at], acts[at]._replace(crash=None), *acts[at + 1 :]])
            if len(milder) > at and fails(end):
                acts, locals = milder, end
        size = size // 2 or int(len(acts) < before)
    return acts, locals


def _renumbered(steps: Steps, acts: Sequence[Act], left_out: Collection[int]) -> list[Act]:
    old, new, renamed, kept = list(steps.initial), list(steps.initial), dict[Event, Event](), []
    for at, (process, event, crash) in enumerate(acts):
        _, old[process], before, _ = steps.step(old[process], event, crash)
        if at not in left_out:
            act, new[process], after, _ = steps.step(new[process], renamed.get(event, event), crash)
            pairs = zip(before, after, strict=False)
            renamed.update((a, b) for a, b in pairs if steps.receivers[a] == steps.receivers[b])
            kept.append(act)
    return kept


def unsafe_run(steps: Steps, acts: Sequence[Act]) -> Trace:
    """The shortened trace for acts that break a safety ("never") goal."""
    return play(steps.world, ActReplay(steps.world).moves_for(shrunk(steps, acts, steps.violation)[0]))


def unfinished_run(steps: Steps, progress: Progress, acts: Sequence[Act]) -> Trace:
    """The shortened trace for acts after which a fault-free run fails."""

    def fails(locals: Locals) -> bool:
        return steps.urgent(locals) is None and progress.failure(locals) is not None

    acts, locals = shrunk(steps, acts, fails)
    found, replay, fault_free = progress.failure(locals), ActReplay(world := steps.world), list[Act]()
    assert found is not None
    progress.outcome(locals, found[0], fault_free)
    replay.moves_for(acts)
    replay.lose_the_rest()
    if found[1] is Outcome.ENDLESS:
        return _beginning(world, replay, fault_free)
    if not found[0] and (trace := play(world, replay.moves)).failure:
        return trace
    if (trace := play(world, replay.moves_for(fault_free))).failure:
        return trace
    # The timers have come round in another order, which escapes. The adversary can keep to its own for ever.
    undone = next(filter(None, map(world.unmet, reversed(replay.states))))
    return Trace(world, tuple(replay.moves), tuple(replay.states), "loop", undone)


def _beginning(world: World, replay: ActReplay, fault_free: Sequence[Act]) -> Trace:
    """An endless run up to its first few timeouts, at a moment when work is undone."""
    timeouts = [at for at, act in enumerate(fault_free) if act.event == TIMER]
    ends = *timeouts[SHOWN_TIMEOUTS:], len(fault_free)
    for start, end in pairwise((0, *ends)):
        replay.moves_for(fault_free[start:end])
        if undone := world.violation(replay.states[-1]) or world.unmet(replay.states[-1]):
            break
    return Trace(world, tuple(replay.moves), tuple(replay.states), "cut", undone)
