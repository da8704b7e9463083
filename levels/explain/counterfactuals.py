"""Finds out whether a fault matters, by replaying a failing run in the `World` without it.

A replay repeats the run's moves for as long as they are possible, and then goes on without faults. A result of
"it does not matter" may be wrong, because replays are limited. It only makes an explanation say less.
"""

from collections import deque
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from functools import cache, cached_property
from sys import maxsize
from typing import Any, Final

from engine.checker.liveness.fault_free import Limits, follow
from engine.checker.world.acts import act_of, move_for
from engine.checker.world.state import Move, State
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.language.parse.sharing.nodes import SHARING
from engine.language.parse.syntax import CodeError
from engine.language.run.interpreter import Record
from engine.language.setup import RESTART
from engine.util.cached import cache_by_identity
from levels.explain.scenes import CALM, Sent, StoryStep
from levels.explain.story import Story

_AFTER_STALL: Final = Limits(timeouts=40, messages=300, steps=400, watched=60)
_AFTER_VIOLATION: Final = Limits(timeouts=5, messages=50, steps=50, watched=0)
_MAX_SEPARATE: Final = 8
"""The most lost messages that are tried one by one. More are grouped by sender, receiver and kind."""


class Counterfactuals:
    """The faults of one run that its failure depends on."""

    def __init__(self, story: Story) -> None:
        self._story, self._trace = story, story.trace
        self.forgotten = cache(self._forgotten)

    @cached_property
    def missed(self) -> list[Sent]:
        """A minimal set of lost messages whose arrival, once the faults have stopped, ends a stall."""
        story = self._story
        if story.is_violation:
            return []
        sent = [each for step in story.steps for each in step.sent]
        arrived = {each.envelope for each in sent if each.arrivals or not each.lost}
        down = self._trace.states[-1].down
        lost = [e for e in sent if e.envelope not in arrived and e.envelope.receiver not in down]
        is_few = len({each.envelope for each in lost}) <= _MAX_SEPARATE
        groups = dict[object, list[Sent]]()
        for each in lost:
            groups.setdefault(each.envelope if is_few else route(each), []).append(each)

        def cures(some: Sequence[list[Sent]]) -> bool:
            envelopes = dict.fromkeys(each.envelope for group in some for each in group)
            return self._cures(self._calm, late=map(self._trace.world.envelope_number, envelopes))

        needed = {each for group in _fewest(list(groups.values()), cures) for each in group}
        return [each for each in lost if each in needed]

    @property
    def never_resent(self) -> list[Sent]:
        """The last `missed` message of each sender, receiver and kind; empty unless none is followed up."""
        last = {route(each): each for each in self.missed}.values()
        return list(last) if all(map(self._is_final, last)) else []

    def _is_final(self, letter: Sent) -> bool:
        """Whether a message's sender lives on, but never sends that receiver another of its kind."""
        assert letter.scene is not None
        later = (each for step in self._story.steps[letter.scene.number :] for each in step.sent)
        is_alive = letter.envelope.sender not in self._trace.states[-1].down
        return is_alive and route(letter) not in map(route, later)

    def _forgotten(self, crash: StoryStep) -> dict[str, Any]:
        """A minimal set of the values that a crash erases, such that the failure goes away if they are kept."""
        return self._needed(crash.at + 1, crash.process, self._story.erased(crash))

    def misrestored(self, crash: StoryStep) -> dict[str, tuple[Any, Any]]:
        """Like `forgotten`, but for values that are put back after the restart's handler has run.

        The result has each variable's value before the crash, and after the restart.
        """
        story, trace, at = self._story, self._trace, crash.at + 2
        if trace.states[at - 1].agenda[:1] != ((crash.process, RESTART),) or at >= len(trace.states):
            return {}
        old = story.variables(crash.process, story.during(crash, len(crash.lines)))
        new = story.variables(crash.process, trace.world.variables(trace.states[at])[crash.process])
        changed = {name: value for name, value in old.items() if new[name] != value}
        needed = self._needed(at, crash.process, changed) if trace.moves[at - 1].crash is None else {}
        return {name: (value, new[name]) for name, value in needed.items()}

    def _needed(self, at: int, process: int, values: Mapping[str, Any]) -> dict[str, Any]:
        """Those of `values` that a process needs in the state with this index, for the failure to go away."""
        world, state = self._trace.world, self._trace.states[at]
        own = dict(zip(self._story.role(process).variables, world.variables(state)[process], strict=True))

        def cures(names: Sequence[str]) -> bool:
            local = world.number_of(tuple((own | {name: values[name] for name in names}).values()))
            locals = *state.locals[:process], local, *state.locals[process + 1 :]
            return self._cures(at, state._replace(locals=locals))

        # Variables that share a collection cannot be replaced one by one.
        return {} if own.get(SHARING) else {name: values[name] for name in _fewest(list(values), cures)}

    @cached_property
    def _calm(self) -> int:
        """The index of the state in which the faults have stopped."""
        return next((each.at + 1 for each in self._story.scenes if each.event == CALM), len(self._trace.moves))

    @cached_property
    def _world(self) -> World:
        """A world without limits on its network and work, which numbers its states like that of the run."""
        whole = self._trace.world
        world = World(replace(whole.setup, capacity=maxsize, provable=False), whole.handlers, whole=whole)
        world.machine.meter.limit = maxsize
        return world

    @cached_property
    def _is_reproducible(self) -> bool:
        """Whether a replay without a change fails too. It does not if a traitor has to go on lying."""
        trace = self._trace
        if trace.failure is None or trace.world.setup.rounds:
            return False
        return self._story.is_violation or self._fails(len(trace.moves), trace.states[-1], ())

    def _cures(self, at: int, state: State | None = None, late: Iterable[int] = ()) -> bool:
        """Whether the failure goes away if the state with this index is replaced, or `late` messages arrive."""
        try:
            return self._is_reproducible and not self._fails(at, state or self._trace.states[at], late)
        except CodeError:  # The level's author did not expect this run.
            return False

    def _fails(self, at: int, state: State, late: Iterable[int]) -> bool:
        world, trace, is_violation = self._world, self._trace, self._story.is_violation
        replay = _Replay(world, state, late)
        for index in range(at, len(trace.moves)):
            if index >= self._calm:
                replay.deliver_new()
            replay.repeat(trace.states[index], trace.moves[index])
            if world.violation(replay.state):
                return True
        limits = _AFTER_VIOLATION if is_violation else _AFTER_STALL
        rest = follow(world, replay.with_road(trace.states[-1]), limits, in_turn=not self._story.service).trace
        return rest.ending == "violation" or (not is_violation and self._is_still_unmet(rest))

    def _is_still_unmet(self, rest: Trace) -> bool:
        """Whether a run ends with the same goal unmet. If that was about a process, it must be the same one."""
        failure, world, states = self._trace.failure, self._world, rest.states
        assert failure is not None
        if rest.failure is None:
            return False
        who = failure.item.name if isinstance(failure.item, Record) else None
        goals = [each for each in world.setup.goals if each.id == failure.goal]
        if who not in self._story.names or rest.ending == "cut" or not goals:
            return True
        views = map(world.view, states[states.index(states[-1]) :])
        items = (item for view in views for goal in goals for item in world.machine.failing_items(goal, view))
        return any(getattr(each, "name", who) == who for each in items)


class _Replay:
    """Repeats the moves of a run from a changed state.

    A message of the original run is replaced by the one of its kind that the same step now sends to the same
    receiver. Any other message that is sent now is new, and waits for `deliver_new`.
    """

    def __init__(self, world: World, state: State, new: Iterable[int]) -> None:
        self._world, self.state, self._new = world, state._replace(in_flight=(), held=()), deque(new)
        self._twins = {each: each for each in (*state.in_flight, *state.held)}

    def repeat(self, state: State, move: Move) -> None:
        """Make the move that the original run makes in `state`, if that is still possible."""
        if move.kind in ("capture", "hold", "copy"):
            return
        world, sent = self._world, list(self._counterpart(state, move))
        for letter in world.change(state, move).in_flight:
            twin = next((e for e in sent if self._route(e) == self._route(letter)), None)
            if twin is not None:
                self._twins[letter] = twin
                sent.remove(twin)
        self._new += sent

    def _counterpart(self, state: State, move: Move) -> tuple[int, ...]:
        world, now = self._world, self.state
        if move.kind in ("deliver", "release", "lie"):
            letter = world.messages_for(state, move)[move.subject]
            twin = letter if move.kind == "lie" else self._twins.get(letter)
            return () if twin is None else self._deliver(twin, move.crash)
        if move.kind not in ("event", "timeout", "request"):
            return self._make(now, move)
        act = act_of(world, state, move)
        if move.kind == "event":
            is_possible = now.agenda[:1] == (act[:2],)
        elif move.kind == "timeout":
            is_possible = (act.event if now.history else act.process) in now.timers
        else:
            is_possible = act.event in world.requests(now)
        own = move_for(world, now, act._replace(crash=move.crash)) if is_possible else None
        return self._make(now, own) if own else ()

    def deliver_new(self) -> None:
        for _ in range(_AFTER_STALL.messages):
            if self.state.agenda or not self._new or self._world.violation(self.state):
                return
            self._new += self._deliver(self._new.popleft())

    def with_road(self, last: State) -> State:
        """The current state, with the new messages in flight, and those of the original run's `last` state."""
        letters = *(self._twins[each] for each in last.in_flight if each in self._twins), *self._new
        return self.state.with_in_flight(self._world.readable(self.state, letters))

    def _deliver(self, letter: int, crash: int | None = None) -> tuple[int, ...]:
        if self._world.envelope(letter).receiver in self.state.down:
            return ()
        return self._make(self.state.with_in_flight((letter,)), Move("deliver", 0, crash and int(crash)))

    def _make(self, state: State, move: Move) -> tuple[int, ...]:
        after = self._world.change(state, move)
        self.state = after.with_in_flight(())
        return after.in_flight

    def _route(self, letter: int) -> tuple[int, str]:
        envelope = self._world.envelope(letter)
        return envelope.receiver, envelope.payload.kind


def route(letter: Sent) -> tuple[int, int, str]:
    return letter.envelope.sender, letter.envelope.receiver, letter.envelope.payload.kind


def _fewest[T](items: list[T], cures: Callable[[Sequence[T]], bool]) -> list[T]:
    """Drop each item that is not needed for a cure, the earliest first. Empty if all of them are no cure."""
    if not (items and cures(items)):
        return []
    for item in items.copy():
        fewer = [each for each in items if each is not item]
        if fewer and cures(fewer):
            items = fewer
    return items


@cache_by_identity(objects=4)
def counterfactuals(story: Story) -> Counterfactuals:
    return Counterfactuals(story)
