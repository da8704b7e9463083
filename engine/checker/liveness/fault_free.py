"""Follows a protocol without faults, and decides whether its "at-the-end" goals are met.

They must be met from some moment on, and not just once:

- If the run ends, they must be met in its last state.
- If it repeats itself, they must be met in every state of the loop.
- If it does neither, a typed protocol must keep them met for a number of steps. That is a test, not a proof.
  A run of cards is cut off without a result.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from itertools import takewhile
from typing import Final, NamedTuple

from engine.checker.world.goals import JAM, TIMER_FLOOD
from engine.checker.world.state import Failure, Move, State
from engine.checker.world.trace import IDLE, Ending, Trace
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.run.call_frame import is_out_of_room

MAX_STEPS: Final = 300
"""The most steps beyond the given moves, after which a run is cut off without a result."""
MAX_TIMEOUTS: Final = 100
"""The number of timeouts after which a fault-free run is cut off."""
SHOWN_TIMEOUTS: Final = 2
"""How often each timer runs out in the part that is shown of an endless run."""
MAX_MESSAGES: Final = 300
"""The number of messages without a timeout after which a fault-free run is cut off."""
EXTENSION: Final = 10
"""The factor by which those limits grow before a run that is cut off counts against a typed protocol."""
MAX_EXTENDED_STEPS: Final = 32_000
"""The most steps in such an extended run."""
WATCHED_STEPS: Final = 500
"""The number of steps for which a run that neither ends nor repeats itself must keep its goals met."""
CLIENT_WAIT: Final = 300
"""The most deliveries for which the next client of a script waits for the network to empty."""


def fault_free_move(world: World, state: State) -> Move | None:
    """The next move of a fault-free run: the oldest message arrives, or else the oldest timer runs out."""
    if state.in_flight and not state.agenda:
        # Servers that poll for a lock never leave the network empty, so its holder must not wait for that.
        departure = world.departure(state) if state.history and world.faults.clients else None
        return departure or Move("deliver")
    if state.history and not state.agenda:
        return world.fault_free_service_move(state)
    return next((move for move in world.plain_moves(state)[:1] if not world.fault_count(state, move)), None)


def fault_free_steps(world: World, state: State, in_turn: bool = False) -> Iterator[tuple[State, Move | None]]:
    """Yields each state of a fault-free run, with its next move. That is None once nothing more happens.

    With `in_turn`, the timers run out in the order of their processes, however long ago they were started.
    """
    last = -1
    while move := fault_free_move(world, state):
        if in_turn and move.kind == "timeout":
            last = min((each for each in state.timers if each > last), default=min(state.timers))
            move = Move("timeout", last)
        yield state, move
        state = world.after(state, move)
    yield state, None


def is_idle(world: World, state: State, move: Move) -> bool:
    """Whether a move waits for a timer with work left to do, which is a failure before the first fault."""
    waits = move.kind == "timeout" and not state.in_flight and not state.asleep
    return waits and world.setup.prompt and world.unmet(state) is not None


def play(world: World, given: Sequence[Move] = ()) -> Trace:
    """The run that begins with these moves, and goes on without faults.

    Raises `ValueError` if a move is impossible.
    """
    states, moves = [world.initial()], list[Move]()
    ending, failure = _run(world, given, states, moves)
    # Waiting for a timer is the lesser fault, so it is reported only if nothing else goes wrong.
    fault_free = takewhile(lambda at: not world.fault_count(states[at], moves[at]), range(len(moves)))
    idle = None if failure else next((at for at in fault_free if is_idle(world, states[at], moves[at])), None)
    if idle is not None and (undone := world.unmet(states[idle])):
        failure = Failure(IDLE, undone.item)
        return Trace(world, tuple(moves[: idle + 1]), tuple(states[: idle + 2]), "violation", failure)
    # A timer that runs out after all is done, and changes nothing, is not worth showing.
    while not failure and moves[len(given) :] and moves[-1].kind == "timeout":
        if states[-1][:2] != states[-2][:2]:
            break
        del moves[-1], states[-1]
    return Trace(world, tuple(moves), tuple(states), ending, failure)


def _run(
    world: World, given: Sequence[Move], states: list[State], moves: list[Move]
) -> tuple[Ending, Failure | None]:
    """Append to `states` and `moves` until the run ends."""
    for move in given:
        if violation := world.violation(states[-1]):
            return "violation", violation
        if move not in world.moves(states[-1]):
            raise ValueError(f"“{move.label}” is impossible in step {len(moves) + 1}")
        moves.append(move)
        states.append(world.after(states[-1], move))
    seen_at: dict[State, int] = {}
    for state, fault_free in fault_free_steps(world, states.pop()):
        states.append(state)
        if violation := world.violation(state):
            return "violation", violation
        if fault_free is None:
            break
        if (key := world.timeless(state)) in seen_at:
            return "loop", next(filter(None, map(world.unmet, states[seen_at[key] :])), None)
        if len(moves) >= len(given) + MAX_STEPS:
            return "cut", None
        seen_at[key] = len(moves)
        moves.append(fault_free)
    return "quiet", world.unmet(states[-1])


# A typed protocol's run is followed within limits, which the caller chooses.


class Limits(NamedTuple):
    """The limits that cut off a fault-free run: `timeouts`, messages in a row (`messages`), and all `steps`.

    Once only timers are left and the goals are met, the run goes on for `watched` more steps.
    """

    timeouts: int
    messages: int
    steps: int
    watched: int


class FaultFreeRun(NamedTuple):
    """The result of following a fault-free run.

    Attributes:
        trace: without a failure, it ends where the work is done for good, and only timers are left.
        is_whole: whether the run was followed until it ended or repeated itself.
        watched: the steps that were followed beyond the trace.
        late_violation: the longer run, if a timer breaks a "never" goal in those steps.
    """

    trace: Trace
    is_whole: bool
    watched: int = 0
    late_violation: Trace | None = None


def follow(
    world: World, start: State, limits: Limits, in_turn: bool = False, on_step: Callable[[], None] | None = None
) -> FaultFreeRun:
    """Runs without faults from `start`, and judges its goals. See `fault_free_steps` for `in_turn`."""
    run = _Follower(world, limits)
    try:
        return run.follow(start, in_turn, on_step)
    except CodeError as error:
        if run.done_at is None or not is_out_of_room(str(error)):
            raise
        return run.passed(is_whole=False)  # The history has outgrown a goal.


def relapses(run: Trace, first: int = 0) -> list[int]:
    """The indexes of the moves, from `first` on, in which a message or a timeout undoes finished work."""
    unmet, states = run.world.unmet, run.states
    own = (at for at in range(first, len(run.moves)) if run.moves[at].kind in ("deliver", "timeout"))
    return [at for at in own if unmet(states[at + 1]) and not unmet(states[at])]


def up_to(run: Trace, moves: int) -> Trace:
    """The first moves of a run, with the goal that is unmet after them."""
    states = run.states[: moves + 1]
    return replace(run, moves=run.moves[:moves], states=states, failure=run.world.unmet(states[-1]))


class _Follower:
    def __init__(self, world: World, limits: Limits) -> None:
        self._world, self._limits = world, limits
        self._states, self._moves = list[State](), list[Move]()
        self.done_at: int | None = None
        """The index of the first state that has only timers left, of those since a goal was last unmet."""

    def follow(self, start: State, in_turn: bool, on_step: Callable[[], None] | None) -> FaultFreeRun:
        world, limits, moves = self._world, self._limits, self._moves
        steps, seen = fault_free_steps(world, start, in_turn), dict[tuple[State, int], int]()
        turn, timeouts, messages = -1, 0, 0
        while True:
            state, move = next(steps)
            self._states.append(state)
            if on_step:
                on_step()
            if world.violation(state):
                return self._violation()
            is_undone = self.done_at is not None and world.unmet(state) is not None
            if is_undone:
                self.done_at = None
            if move is None:
                return FaultFreeRun(self._trace("quiet"), True) if self.done_at is None else self.passed(True)
            if self.done_at is None and move.kind == "timeout" and not world.unmet(state):
                self.done_at = len(moves)
            if self.done_at is not None and len(moves) - self.done_at >= limits.watched:
                return self.passed(is_whole=False)
            earlier = seen.setdefault((state, turn), len(moves))
            is_loop = earlier < len(moves)
            is_busy = move.kind == "deliver" and (is_loop or messages >= CLIENT_WAIT)
            if is_busy and (client := self._client(state)):
                move, steps = client, fault_free_steps(world, world.after(state, client), in_turn)
            elif is_loop:
                return self._repeating(earlier)
            is_late = timeouts > limits.timeouts and self.done_at is None and (is_undone or not state.in_flight)
            messages = 0 if move.kind in ("timeout", "request") else messages + 1
            if is_late or messages > limits.messages or len(moves) > limits.steps:
                return self._cut()
            if move.kind == "timeout" or (move.kind == "request" and not state.timers):
                timeouts, turn = timeouts + 1, move.subject if in_turn else -1
            moves.append(move)

    def _client(self, state: State) -> Move | None:
        """The next move of a service's scripted clients, who must go on even if the network is never empty."""
        world = self._world
        if not state.history or world.faults.clients:
            return None
        move = world.departure(state) if state.history.waiting else world.fault_free_service_move(state)
        return move if move and move.kind == "request" else None

    def _violation(self) -> FaultFreeRun:
        """The result for a run whose last state violates safety.

        Once the work is done, it is no failure to outgrow a limit, as any log eventually does.
        """
        world, run = self._world, self._trace("violation")
        if self.done_at is None:
            return FaultFreeRun(run, True)
        processes = enumerate(world.variables(run.states[-1]))
        is_full = any(world.machine.is_out_of_room(*each) for each in processes)
        is_full = is_full or (run.failure is not None and run.failure.goal in (JAM, TIMER_FLOOD))
        return self.passed(is_whole=False)._replace(late_violation=None if is_full else run)

    def _trace(self, ending: Ending) -> Trace:
        world, last = self._world, self._states[-1]
        failure = world.violation(last) or world.unmet(last)
        return Trace(world, tuple(self._moves), tuple(self._states), ending, failure)

    def passed(self, is_whole: bool) -> FaultFreeRun:
        assert self.done_at is not None
        moves, states = self._moves[: self.done_at], self._states[: self.done_at + 1]
        trace = Trace(self._world, tuple(moves), tuple(states), "quiet", None)
        return FaultFreeRun(trace, is_whole, len(self._moves) - len(moves))

    def _repeating(self, first: int) -> FaultFreeRun:
        """The result for a run that has looped back to its state at index `first`.

        A failing run goes round again, up to a state in which a goal is unmet.
        """
        loop = range(first, len(self._moves))
        unmet = next((at for at in loop if self._world.unmet(self._states[at])), None)
        if unmet is not None:
            self._moves += self._moves[first:unmet]
            self._states += self._states[first + 1 : unmet + 1]
        elif self.done_at is not None:
            return self.passed(is_whole=True)
        return FaultFreeRun(self._trace("loop"), True)

    def _cut(self) -> FaultFreeRun:
        """The result for a run that has reached one of its limits.

        It fails if finished work was undone shortly before, since its goals are then met only by luck.
        """
        run, length = self._trace("cut"), len(self._moves)
        if not run.failure and (late := relapses(run, max(length // 2, length - self._limits.watched))):
            return FaultFreeRun(up_to(run, late[-1] + 1), False)
        return FaultFreeRun(run, False) if self.done_at is None else self.passed(is_whole=False)
