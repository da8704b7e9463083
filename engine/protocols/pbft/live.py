"""PBFT in a running cluster: unlimited views, and client requests at any time (sections 4.1, 4.4 and 4.5.2).

The primary numbers a request at once. A backup relays it to all replicas, which stands for the broadcast of a
client that gets no reply. A backup's timer runs while it waits for a request. After asking for a view change, a
replica starts the timer only once a quorum has asked too. The timeout doubles with each view change that fails.
It never shrinks: a replica that went back to a short timeout would leave every view before the others.
Messages can be lost, so a replica that waits without that timer has another, which only repeats its requests
and its view change. Before rules version 5, the primary timed out like a backup, and the timeout never grew.
"""

from string import ascii_lowercase
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from engine.model.events import Command, Event, Receive, RestartTimer, SetTimer, Timeout
from engine.model.versions import RulesVersion
from engine.protocols.pbft.messages import PrePrepare, Replica, Requests, ViewChange
from engine.protocols.pbft.properties import executed
from engine.util.fast_replace import replace

if TYPE_CHECKING:
    from engine.protocols.pbft.machine import Pbft as _Pbft
else:
    _Pbft = object

_CLIENT: Final = "client"
_RESEND: Final = "resend"
_CAPACITY: Final = 80
"""The limit on replicas times new requests. Without checkpoints, a view change repeats every request."""


class _Longer(NamedTuple):
    """The key of a timer whose duration is multiplied. Any other timer's key is its name."""

    name: str
    factor: int

    def __str__(self) -> str:
        return self.name


class LiveMixin(_Pbft):
    """The methods of `Pbft` that differ in a running cluster.

    Requests are named after the replica that got them: a1 is the first for R0, and b2 the second for R1.

    `requests` and `views` still limit what a traitor can inject. A decision is the order of `requests`.
    """

    def step(self, process: int, state: Any, event: Event) -> tuple[Any, tuple[Command, ...]]:
        after, commands = super().step(process, state, event)
        progress = self._progress(after) != self._progress(state)
        executes = executed(after.committed) != executed(state.committed)
        if after.view and after.active and (executes or not self.waiting_for(after)):
            after = replace(after, good_views=after.good_views | {after.view})
        timers = SetTimer(_CLIENT), (RestartTimer if progress else SetTimer)(self._timer_key(process, after))
        return after, (*commands, *(each for each in timers if self.needs_timer(process, after, each.key)))

    def waiting_for(self, state: Replica) -> tuple[str, ...]:
        done = executed(state.committed)
        return tuple(request for request in self._known(state) if request not in done)

    def _has_quorum(self, state: Replica) -> bool:
        """Whether its view has begun, or a quorum has asked for that view or a later one."""
        return state.active or len({p for view, p, _ in state.changes if view >= state.view}) >= self.quorum

    def _suspects(self, process: int, state: Replica) -> bool:
        """Whether a timeout starts the next view change."""
        is_exempt = RulesVersion(self.rules).has_pbft_timers_of_the_paper and self._leads(process, state)
        return self._has_quorum(state) and not is_exempt

    def _timer_key(self, process: int, state: Replica) -> str | _Longer:
        if not RulesVersion(self.rules).has_pbft_timers_of_the_paper:
            return f"view {state.view}"
        name = f"view {state.view}" if self._suspects(process, state) else _RESEND
        failures = sum(view not in state.good_views for view in range(1, state.view))
        return _Longer(name, 2**failures) if failures else name

    def _progress(self, state: Replica) -> object:
        """The timer restarts whenever this changes."""
        return executed(state.committed), self._has_quorum(state)

    def _handle(self, process: int, state: Replica, event: Event, commands: list[Command]) -> Replica:
        match event:
            case Timeout(key) if key == _CLIENT:
                request = f"{ascii_lowercase[process]}{len(state.taken) + 1}"
                state = self._learn(replace(state, taken=(*state.taken, request)), request)
                if not self._leads(process, state):
                    commands += self._broadcast(process, Requests((request,)))
            case Timeout(key) if self.needs_timer(process, state, key):
                state = self._time_out(process, state, commands)
            case Receive(message) if isinstance(message.payload, Requests):
                state = self._learn(state, *message.payload.requests)
            case Receive(message):
                if isinstance(message.payload, PrePrepare):
                    state = self._learn(state, message.payload.request)
                state = self._receive(process, state, message.sender, message.payload, commands)
        return self._assign_numbers(process, state, commands) if self._leads(process, state) else state

    def _learn(self, state: Replica, *requests: str) -> Replica:
        return replace(state, known=(*state.known, *(r for r in requests if r not in self._known(state))))

    def _time_out(self, process: int, state: Replica, commands: list[Command]) -> Replica:
        if waiting := tuple(request for request in self.waiting_for(state) if request in state.known):
            commands += self._broadcast(process, Requests(waiting))
        if self._suspects(process, state):
            return self._leave_view(process, state, state.view + 1, commands)
        for view, sender, prepared in state.changes:
            if (view, sender) == (state.view, process):
                commands += self._broadcast(process, ViewChange(view, prepared))
        return state

    def _order(self, state: Replica) -> tuple[str, ...]:
        return tuple(request for request in executed(state.committed) if request in self.requests)

    def _timer(self, view: int) -> list[Command]:
        return []

    def needs_timer(self, process: int, state: Any, key: Any) -> bool:
        if key == _CLIENT:
            return len(state.known) < _CAPACITY // self.processes
        waiting = set(self.waiting_for(state))
        if key == _RESEND and state.view == 0:
            waiting -= {*self.requests}  # Everybody knows these, so there is nothing to repeat.
        return key == self._timer_key(process, state) and (not state.active or bool(waiting))

    def timer_duration(self, process: int, key: Any) -> tuple[int, int] | None:
        name, factor = _name_and_factor(key)
        bounds = None if name == _CLIENT else super().timer_duration(process, name)
        return bounds and (factor * bounds[0], factor * bounds[1])

    def is_request(self, key: Any) -> bool:
        return bool(key == _CLIENT)

    def request_refusal(self, process: int) -> str:
        limit = _CAPACITY // self.processes
        return f"This PBFT has no checkpoints, so it is limited to {limit} writes. Rewind it, or start again."

    def timeout_text(self, process: int, key: Any) -> str:
        name, _ = _name_and_factor(key)
        texts = {_CLIENT: "gets a client request", _RESEND: "repeats its unanswered messages"}
        return texts.get(name) or super().timeout_text(process, name)


def _name_and_factor(key: Any) -> tuple[str, int]:
    return key if isinstance(key, tuple) else (key, 1)
