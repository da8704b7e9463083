"""Time in a run with a `Clock`: messages have a deadline, and timers a length.

Time passes in ticks that divide all these durations. Within a tick, events come in any order. As no
bound is strict, rounding the times of any run to ticks gives another run, so none is missed.
"""

import ast
from math import gcd

from engine.checker.world.state import Envelope, Numbering, State
from engine.language.parse.syntax import CodeError
from engine.language.run.machine import OrdersMachine, Variables
from engine.language.setup import TIMER, Clock, Letter

Letters = Numbering[tuple[Envelope, int]]
"""Numbers each envelope together with the time by which it arrives. That is 0 if there is no clock."""


class Timeline:
    """Advances time and schedules the timers in a world with a `Clock`.

    A timer waits in `State.later`, as a message to oneself. It is in `State.timers` once it is due.
    """

    def __init__(self, clock: Clock, machine: OrdersMachine, letters: Letters) -> None:
        self._clock, self._machine, self._letters = clock, machine, letters
        self._tick = gcd(clock.max_delay, *self._lengths())
        setup, lines = machine.setup, (line for _, own in machine.orders.blocks for line in own)
        goals = (code for goal in setup.goals for code in (goal.fails, goal.each) if code)
        codes = *goals, *(setup.cards[card][setting] for card, setting in lines)
        self._reads_time = any(code.reads & {"now", "round"} for code in codes)

    def _lengths(self) -> list[int]:
        """The timer lengths that the protocol can set. A computed length counts as 1."""
        setup, name = self._machine.setup, self._clock.timer
        values = [role.variables[name].body[0] for role in setup.roles.values() if name in role.variables]
        lines = (line for _, lines in self._machine.orders.blocks for line in lines)
        for node in (node for card, setting in lines for node in setup.cards[card][setting].nodes):
            match node:
                case ast.Assign([ast.Name(target)], value) | ast.AugAssign(ast.Name(target), _, value):
                    if target == name:
                        values.append(value if isinstance(node, ast.Assign) else node)
        lengths = (each.value if isinstance(each, ast.Constant) else None for each in values)
        return [each if isinstance(each, int) else 1 for each in lengths]

    def _due(self, number: int) -> int:
        return self._letters.values[number][1]

    def deadline(self, road: tuple[int, ...]) -> int:
        """The earliest deadline of these messages; 0 if there are none."""
        return min(map(self._due, road), default=0)

    def can_pass(self, state: State) -> bool:
        """Whether something waits for time to pass, and nothing has to happen first."""
        return not state.timers and (
            self.deadline(state.road) > state.round if state.road else bool(state.later)
        )

    def passed(self, state: State) -> State:
        """The state one tick later, or, if no message is in flight, when the next timer is due."""
        now = state.round + self._tick if state.road else self.deadline(state.later)
        due = [each for each in state.later if self._due(each) == now]
        timers = tuple(self._letters.values[each][0].sender for each in due)
        return state._replace(round=now, timers=timers, later=tuple(e for e in state.later if e not in due))

    def _timeless(self, state: State) -> State:
        """A state shifted to time 0, if no code reads the time. A run with heartbeats then repeats itself."""
        if self._reads_time:
            return state

        def shifted(number: int) -> int:
            envelope, due = self._letters.values[number]
            return self._letters((envelope, due - state.round))

        road, later = tuple(map(shifted, state.road)), tuple(map(shifted, state.later))
        return state._replace(round=0, road=road, later=later)

    def with_timer(self, state: State, process: int, variables: Variables, running: bool) -> State:
        """The state after a process has started or cancelled its timer."""
        timers = tuple(each for each in state.timers if each != process)
        later = tuple(each for each in state.later if self._letters.values[each][0].sender != process)
        if running and (length := self._length(process, variables)):
            later += (self._letters((Envelope(process, process, Letter(TIMER, ())), state.round + length)),)
        elif running:
            timers += (process,)
        return state._replace(timers=timers, later=later)

    def _length(self, process: int, variables: Variables) -> int:
        role, name = self._machine.role_ids[process], self._clock.timer
        length = dict(zip(self._machine.setup.roles[role].variables, variables, strict=True)).get(name)
        if not isinstance(length, int) or length < 0:
            message = f"a timer needs its length: set “{name}” to a whole number first"
            raise CodeError(message, origin=("roles", role))
        return length
