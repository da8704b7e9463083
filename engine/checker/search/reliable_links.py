"""The exact search on reliable links: breadth first over every order of messages, timeouts and deaths.

No message is lost or repeated, so the network is part of the state: a multiset, or a queue for each link.
"""

from collections.abc import Hashable
from typing import Final

from engine.checker.liveness.fault_free import MAX_MESSAGES, MAX_TIMEOUTS
from engine.checker.liveness.typed_runs import fault_free_run_from
from engine.checker.search.asynchronous.card_search import LimitError
from engine.checker.world.acts import Act, act_of
from engine.checker.world.state import Move, State
from engine.checker.world.transitions import World
from engine.oracle.question import SearchLimits

MAX_STATES: Final = 30_000
MAX_BACKLOG: Final = 32
"""The states, and the messages in flight, at which the search gives up.

Early timeouts can pile up any number of messages.
"""


class ReliableSearch:
    def __init__(self, world: World, limits: SearchLimits) -> None:
        self.world, self._limits = world, limits
        self._states: list[State] = [world.initial()]
        self._parents: dict[Hashable, tuple[State, Move] | None] = {self._key(world.initial()): None}

    @property
    def visited(self) -> int:
        return len(self._states)

    def attack(self) -> list[Act] | None:
        """The acts up to a broken goal, or to a state that does not recover. Raises `LimitError`."""
        failing = self._violation() or self._stall()
        acts = list[Act]()
        while failing and (parent := self._parents[self._key(failing)]):
            acts.append(act_of(self.world, *parent))
            failing = parent[0]
        return acts[::-1] if failing else None

    def _key(self, state: State) -> Hashable:
        envelope, in_any_order = self.world.envelope, self.world.faults.reorders
        in_flight = (
            sorted(state.in_flight)
            if in_any_order
            else sorted(state.in_flight, key=lambda each: envelope(each)[:2])
        )
        return state.locals, tuple(in_flight), frozenset(state.timers), state.agenda, state.down

    def _violation(self) -> State | None:
        for count, state in enumerate(self._states):  # The list grows.
            if self.world.violation(state):
                return state
            if self._limits.should_stop(count) or count > MAX_STATES or len(state.in_flight) > MAX_BACKLOG:
                raise LimitError
            for move in self.world.moves(state):
                after = self.world.after(state, move)
                if (key := self._key(after)) not in self._parents:
                    self._parents[key] = state, move
                    self._states.append(after)
        return None

    def _stall(self) -> State | None:
        """A visited state from which the fault-free run fails, or None.

        The latest states come first, so that most others are one delivery away from one that finishes.

        It is enough that each state gets the work done once, for the reason given in `progress`.
        """
        finishing = set[Hashable]()
        for state in self._states[::-1]:
            if self._limits.stopped:
                raise LimitError
            following = (
                self.world.after(state, Move("deliver")) if state.in_flight and not state.agenda else state
            )
            is_known = self._key(following) in finishing
            if (
                not is_known
                and fault_free_run_from(self.world, state, MAX_TIMEOUTS, MAX_MESSAGES, in_turn=True).failure
            ):
                return state
            finishing.add(self._key(state))
        return None
