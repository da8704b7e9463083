"""The transition relation of standing orders under attack. The player, the search and replay all use it.

It differs from the engine's other models in the enemy's powers: a crash can come between two lines, and a timer
that runs out while letters are on the road counts as a trick.
"""

from collections.abc import Collection
from functools import cache

from engine.actions import Choose
from engine.cached import cached_property
from engine.configuration import Choice, Option, Subject
from engine.journal import Entry
from engine.model import Transitions
from engine.owner import SCHEDULER
from engine.standing_orders.setup import (
    DAWN,
    RESTART,
    START,
    Block,
    Narrow,
    Orders,
    Setup,
)
from engine.standing_orders.world.goals import Goals
from engine.standing_orders.world.moves import Moves
from engine.standing_orders.world.reactions import Cause
from engine.standing_orders.world.state import (
    ON_ROAD,
    Move,
    Reaction,
    State,
)


def _without(items: tuple[int, ...], at: int) -> tuple[int, ...]:
    return items[:at] + items[at + 1 :]


class World(Moves, Goals, Transitions[State]):
    """Its methods raise `CodeError` if a card or a goal does."""

    def __init__(
        self, setup: Setup, orders: Orders, focus: Narrow | None = None, whole: "World | None" = None
    ) -> None:
        """`focus` is the enemy of `narrow`. A narrow world shares its states with the `whole` one."""
        super().__init__(setup, orders, whole)
        self.focus, self.whole = focus, whole
        self._due, self._initial = cache(self._due_for), cache(self._initial_state)

    @cached_property
    def narrow(self) -> "World":
        """The same world with only the part of the enemy that is in `focus`."""
        return World(self.setup.narrowed(self.focus), self.orders, whole=self) if self.focus else self

    def initial(self) -> State:
        return self._initial()

    def _initial_state(self) -> State:
        locals = tuple(self._variables(self.machine.begin(p)) for p in range(self.machine.processes))
        asleep = tuple(map(self.machine.names.index, self.setup.latecomers))
        away = frozenset(map(self.machine.names.index, self.setup.away))
        agenda, deaf = self._due(START, away.union(asleep)), map(self._deaf, range(len(locals)), locals)
        first = State(locals, agenda=agenda, down=away, round=min(1, self.setup.rounds), asleep=asleep)
        return first._replace(deaf=first.deaf.union(*deaf))

    def _due_for(self, event: str, down: frozenset[int]) -> tuple[tuple[int, str], ...]:
        """The loyal processes that have orders for an event."""
        roles = enumerate(self.machine.role_ids)
        absent = {*down, *self.traitors}
        return tuple((p, event) for p, role in roles if p not in absent and self.orders[Block(role, event)])

    def after(self, state: State, move: Move) -> State:
        """The state after one of `moves`."""
        changed, road = self.change(state, move), state.road
        if move.kind in ON_ROAD:
            road = _without(road, move.subject)
        return changed._replace(road=self.readable(changed, road) + changed.road)

    def change(self, state: State, move: Move) -> State:
        """Like `after`, but the road has only the letters that the move puts on it."""
        if move.kind == "bell" and self._timeline:
            return self._timeline.passed(state)._replace(road=())
        if move.kind == "bell" and state.round == self.setup.rounds:
            return state._replace(round=state.round + 1, later=(), agenda=self._due(DAWN, state.down))
        if move.kind == "bell":
            return state._replace(round=state.round + 1, road=state.later, later=())
        if move.kind == "hold":
            return state._replace(road=(), holds=state.holds + 1, held=(*state.held, state.road[move.subject]))
        if move.kind == "copy":
            return state._replace(road=(), held=(*state.held, state.road[move.subject]))
        if move.kind == "kill":
            timers = tuple(each for each in state.timers if each != move.subject)
            dead = state._replace(road=(), timers=timers, down=state.down | {move.subject})
            return dead._replace(held=self.readable(dead, state.held))
        if (cause := self._cause(state, move)) is None:
            return state._replace(road=(), captures=state.captures + (self.enemy.captures is not None))
        process, stop = cause[0], self._failing_line(state, move, cause)
        local, sent, timer, sealed = (
            self.effects(cause, None, stop) if stop else self.effects(cause, move.crash)
        )
        timers, agenda, down = state.timers, state.agenda[move.kind == "event" :], state.down
        if timer is not None or move.kind == "timeout":
            timers = tuple(each for each in timers if each != process) + (process,) * bool(timer)
        if move.crash is not None and self.enemy.restarts:
            agenda = (*(each for each in self._due(RESTART, down) if each[0] == process), *agenda)
        elif move.crash is not None:
            down |= {process}
        changed = state._replace(
            locals=(*state.locals[:process], local, *state.locals[process + 1 :]),
            timers=timers,
            agenda=agenda,
            delays=state.delays + self.is_delay(state, move),
            crashes=state.crashes + (move.crash is not None),
            lies=state.lies + (move.kind == "lie"),
            lied_to=self._lied_to(state, move) if move.kind == "lie" else state.lied_to,
            down=down,
            seen=state.seen | sealed,
            asleep=state.asleep[move.kind == "wake" :],
            deaf=state.deaf - self._deaf(process, cause[1]) | self._deaf(process, local),
        )
        if self._timeline and timer is not None:
            changed = self._timeline.with_timer(changed, process, self.values_of(local), timer)
        held = _without(state.held, move.subject) if move.kind == "release" else state.held
        at_once = not self.setup.rounds or cause[2] == START
        later = changed.later + sent * (not at_once and state.round < self.setup.rounds)
        road, later, held = (self.readable(changed, each) for each in (sent * at_once, later, held))
        return changed._replace(road=road, later=later, held=held)

    def reaction(self, state: State, move: Move) -> Reaction | None:
        if (cause := self._cause(state, move)) is None:
            return None
        reaction, stop = self._react(*cause), self._failing_line(state, move, cause)
        return reaction.until(stop) if stop else reaction

    def _failing_line(self, state: State, move: Move, cause: Cause) -> int | None:
        """If a deed breaks a goal, and the rest of its handler would hide that, the run ends at that line."""
        if not self.setup.typed or self.setup.rounds or move.crash is not None:
            return None
        if not (between := self.between_deeds(cause)):
            return None

        def with_variables(local: int) -> State:
            return state._replace(locals=(*state.locals[: cause[0]], local, *state.locals[cause[0] + 1 :]))

        end = with_variables(self.effects(cause, None)[0])
        if self.violation(end) and not any(self._saturated_in(end)):
            return None
        return next((each.lines for each in between if self.violation(with_variables(each.variables))), None)

    def readable(self, state: State, letters: tuple[int, ...]) -> tuple[int, ...]:
        """The letters whose receivers are alive, and do not ignore them."""
        return letters and tuple(
            number
            for number, (_, receiver, letter) in zip(letters, map(self.envelope, letters), strict=True)
            if receiver not in state.down and (receiver, letter.kind) not in state.deaf
        )

    def _lied_to(self, state: State, lie: Move) -> frozenset[int]:
        number, enemy = self.lies(state)[lie.subject], self.enemy
        used = [self.envelope(number).receiver] * (not enemy.repeats) + [~number] * (not enemy.duplicates)
        return state.lied_to.union(used) if used else state.lied_to

    # The general interface.

    def choice(self, configuration: State) -> Choice | None:
        moves = [] if self.violation(configuration) else self.moves(configuration)
        options = tuple(Option(each.label, self.tricks(configuration, each), Choose(each)) for each in moves)
        return (
            Choice(SCHEDULER, Subject("spinner", text="the next step"), options, 0, "mishaps")
            if moves
            else None
        )

    def batch(self, configuration: State, owners: Collection[str] | None = None) -> tuple[Choice, ...]:
        choice = self.choice(configuration)
        return (choice,) if choice and (owners is None or choice.owner in owners) else ()

    def advance(self, configuration: State, option: int) -> tuple[State, tuple[Entry, ...]]:
        return self.after(configuration, self.moves(configuration)[option]), ()
