"""PBFT: n = 3f + 1 replicas execute the same requests in the same order (Castro, Liskov 1999, section 4).

Every replica knows all requests r1, r2, ... of the clients. The primary of view v is replica v mod n, and
numbers the requests. A backup accepts the first request that the primary of its view gives for a number, and
sends *prepare*. With the primary's message and 2f matching prepares, its own included, a replica has prepared
the request, and sends *commit*. With 2f + 1 commits it has committed the request.

A replica that times out before all requests are done requests a view change. A replica that sees f + 1 requests
for later views joins the earliest of them. It reports what it has prepared, and stops taking part in the old
view. With 2f + 1 such reports, the new primary proposes again, for each number, what was prepared in the
highest view, or null if nothing was. Everyone checks this. Then the primary numbers the remaining requests.

Runs are short, so there are no checkpoints and no water marks. There is no state transfer for replicas that
fall behind. Certificates are symbolic: traitors are never offered a message that would need a loyal replica's
signature.
"""

from collections.abc import Mapping
from itertools import permutations
from string import ascii_lowercase
from typing import Any, Final, NamedTuple

from engine.model.configuration import Configuration
from engine.model.events import Command, Decide, Event, Receive, RestartTimer, Send, SetTimer, Start, Timeout
from engine.model.faults import Faults
from engine.model.machine import Machine, Timing
from engine.model.protocol_spec import (
    CRASHES,
    FAIR,
    SEED,
    TRAITORS,
    VERSION,
    InvalidParameters,
    Parameter,
    Protocol,
    generals,
)
from engine.model.transitions import Model
from engine.model.verdict import Property
from engine.model.versions import RulesVersion
from engine.protocols.pbft.messages import (
    NULL,
    Commit,
    NewView,
    Prepare,
    PrePrepare,
    Replica,
    Requests,
    ViewChange,
    VoteKey,
    executed,
    injectable_payloads,
    pbft_properties,
    proposals,
    substitute_payloads,
    words,
)
from engine.util.fast_dataclasses import replace
from engine.util.grammar import join_names

MUTANTS: Final = ("none", "small-quorum", "forget-prepared")


class Pbft(Machine):
    """The replicas of PBFT.

    Args:
        generals: n, the number of replicas.
        faults: f, the number of traitors to tolerate; None means (n - 1) // 3.
        views: the maximum number of views, so that a run ends.
        mutant: the rule that all replicas break. `small-quorum`: f prepares and f + 1 commits are enough.
            `forget-prepared`: reports for a new view leave out what was prepared. Or `none`.

    Raises:
        InvalidParameters: there are fewer than 3f + 1 replicas, or there is no such mutant.
    """

    id = "pbft"
    timing = Timing.ASYNC
    measures = ("lies", "steps", "crashes")
    voting = True
    reported_names = ("agreement", "validity", "answered", "termination")

    def __init__(
        self,
        generals: int = 4,
        faults: int | None = None,
        requests: int = 2,
        views: int = 2,
        mutant: str = "none",
    ) -> None:
        self.faults = (generals - 1) // 3 if faults is None else faults
        if generals < 3 * self.faults + 1:
            least = 3 * self.faults + 1
            raise InvalidParameters(("faults",), f"{self.faults} faults need {least} replicas, not {generals}")
        if mutant not in MUTANTS:
            raise InvalidParameters(("mutant",), f"there is no mutant “{mutant}”")
        self.processes = generals
        self.rounds = 0
        self.names = tuple(f"R{i}" for i in range(generals))
        self.requests = tuple(f"r{k}" for k in range(1, requests + 1))
        self.verdicts = tuple(" ".join(order) for order in permutations(self.requests))
        self.views = views
        self.mutant = mutant
        # Any two quorums of this size share a loyal replica. It is 2f + 1 if n = 3f + 1.
        self.quorum = (generals + self.faults) // 2 + 1
        if mutant == "small-quorum":
            self.quorum = self.faults + 1

    def primary(self, view: int) -> int:
        return view % self.processes

    def begin(self, process: int) -> Replica:
        return Replica()

    def step(self, process: int, state: Any, event: Event) -> tuple[Any, tuple[Command, ...]]:
        commands: list[Command] = []
        state = self._handle(process, state, event, commands)
        before = self._done(state)
        state = self._advance(process, state, commands)
        if self._done(state) and not before:
            commands.append(Decide(" ".join(self._order(state))))
        return state, tuple(commands)

    def _handle(self, process: int, state: Replica, event: Event, commands: list[Command]) -> Replica:
        if isinstance(event, Start):
            commands += self._timer(0)
            if process == self.primary(0):
                state = self._assign_numbers(process, state, commands)
        elif isinstance(event, Timeout):
            waits = not self._done(state) and state.view + 1 < self.views
            if event.key == f"view {state.view}" and waits:
                state = self._leave_view(process, state, state.view + 1, commands)
        elif isinstance(event, Receive):
            state = self._receive(process, state, event.message.sender, event.message.payload, commands)
        return state

    def _order(self, state: Replica) -> tuple[str, ...]:
        return executed(state.committed)

    def _known(self, state: Replica) -> tuple[str, ...]:
        return self.requests + state.known

    def _leads(self, process: int, state: Replica) -> bool:
        return state.active and process == self.primary(state.view)

    def _done(self, state: Replica) -> bool:
        return len(self._order(state)) == len(self.requests)

    def _timer(self, view: int) -> list[Command]:
        return [SetTimer(f"view {view}")] if view + 1 < self.views else []

    def _broadcast(self, process: int, payload: Any) -> list[Command]:
        return [Send(p, payload) for p in range(self.processes) if p != process]

    def _receive(
        self, process: int, state: Replica, sender: int, payload: Any, commands: list[Command]
    ) -> Replica:
        """Store a message. Messages of earlier views have no effect."""
        if payload.view < state.view:
            return state
        match payload:
            case PrePrepare(view, number, request):
                known = any((v, k) == (view, number) for v, k, _ in state.proposed)
                if sender != self.primary(view) or known or request not in self._known(state):
                    return state
                return replace(state, proposed=state.proposed | {(view, number, request)})
            case Prepare(view, number, request):
                if sender == self.primary(view):
                    return state
                return replace(state, prepares=state.prepares | {((view, number, request), sender)})
            case Commit(view, number, request):
                return replace(state, commits=state.commits | {((view, number, request), sender)})
            case ViewChange(view, prepared):
                if view == 0 or any((v, p) == (view, sender) for v, p, _ in state.changes):
                    return state
                return replace(state, changes=state.changes | {(view, sender, prepared)})
            case NewView(view):
                if sender == self.primary(view) and self._is_valid_new_view(state, payload):
                    return self._enter_view(state, payload, commands)
        return state

    def _is_valid_new_view(self, state: Replica, new_view: NewView) -> bool:
        """Whether a new view has enough reports and the right proposals. Each view is entered only once."""
        senders = {replica for replica, _ in new_view.changes}
        due = new_view.view > state.view or not state.active
        return due and len(senders) >= self.quorum and new_view.proposals == proposals(new_view.changes)

    def _enter_view(self, state: Replica, new_view: NewView, commands: list[Command]) -> Replica:
        """Enter a new view. Its repeated proposals replace what its primary sent for these numbers."""
        if new_view.view > state.view and not self._done(state):
            commands += self._timer(new_view.view)
        repeated = {(new_view.view, number, request) for number, request in new_view.proposals}
        others = {b for b in state.proposed if b[0] != new_view.view or b[1] > len(new_view.proposals)}
        return replace(state, view=new_view.view, active=True, proposed=frozenset(others | repeated))

    def _leave_view(self, process: int, state: Replica, view: int, commands: list[Command]) -> Replica:
        """Request a view change, reporting the last request prepared for each sequence number."""
        last = {number: (number, seen, request) for seen, number, request in sorted(state.prepared)}
        prepared = () if self.mutant == "forget-prepared" else tuple(last[k] for k in sorted(last))
        commands += self._broadcast(process, ViewChange(view, prepared))
        if not self._done(state):
            commands += self._timer(view)
        return replace(state, view=view, active=False, changes=state.changes | {(view, process, prepared)})

    def _advance(self, process: int, state: Replica, commands: list[Command]) -> Replica:
        """Apply every rule that the stored messages enable."""
        state = self._join_view_change(process, state, commands)
        if not state.active and process == self.primary(state.view):
            state = self._start_view(process, state, commands)
        if not state.active:
            return state
        current = sorted(b for b in state.proposed if b[0] == state.view)
        for proposal in current:
            if proposal not in state.backed:
                state = replace(state, backed=state.backed | {proposal})
                if process != self.primary(state.view):
                    commands += self._broadcast(process, Prepare(*proposal))
                    state = replace(state, prepares=state.prepares | {(proposal, process)})
            if proposal not in state.prepared and self._count(state.prepares, proposal) >= self.quorum - 1:
                commands += self._broadcast(process, Commit(*proposal))
                commits = state.commits | {(proposal, process)}
                state = replace(state, prepared=state.prepared | {proposal}, commits=commits)
            fresh = all(number != proposal[1] for number, _ in state.committed)
            if fresh and proposal in state.prepared and self._count(state.commits, proposal) >= self.quorum:
                state = replace(state, committed=tuple(sorted((*state.committed, proposal[1:]))))
        return state

    @staticmethod
    def _count(votes: frozenset[tuple[VoteKey, int]], proposal: VoteKey) -> int:
        return sum(1 for what, _ in votes if what == proposal)

    def _join_view_change(self, process: int, state: Replica, commands: list[Command]) -> Replica:
        """Join the earliest later view once f + 1 others request one, since one of them must be loyal."""
        if not RulesVersion(self.rules).joins_any_later_view:
            # In version 1, f + 1 replicas had to want the same view.
            asked = [view for view, _, _ in state.changes if view > state.view]
            wanted = [view for view in asked if asked.count(view) > self.faults]
        else:
            latest = {p: view for view, p, _ in sorted(state.changes) if p != process}
            wanted = [view for view in latest.values() if view > state.view]
            if len(wanted) <= self.faults:
                return state
        return self._leave_view(process, state, min(wanted), commands) if wanted else state

    def _start_view(self, process: int, state: Replica, commands: list[Command]) -> Replica:
        """As the new primary, once there are enough reports: repeat their proposals, then number the rest."""
        changes = tuple(sorted((p, prepared) for v, p, prepared in state.changes if v == state.view))
        if len(changes) < self.quorum:
            return state
        new_view = NewView(state.view, changes, proposals(changes))
        commands += self._broadcast(process, new_view)
        return self._assign_numbers(process, self._enter_view(state, new_view, commands), commands)

    def _assign_numbers(self, process: int, state: Replica, commands: list[Command]) -> Replica:
        """As the primary: number all requests that have no number in this view."""
        named = {request for view, _, request in state.proposed if view == state.view}
        number = sum(view == state.view for view, _, _ in state.proposed)
        for request in self._known(state):
            if request not in named:
                number += 1
                commands += self._broadcast(process, PrePrepare(state.view, number, request))
                state = replace(state, proposed=state.proposed | {(state.view, number, request)})
        return state

    # A running cluster.

    def without_limits(self) -> Machine:
        live = LivePbft()
        vars(live).update(vars(self))
        return live

    def timer_duration(self, process: int, key: Any) -> tuple[int, int] | None:
        """A request takes up to 120 ms, and a view change another 120 ms."""
        return 400, 500

    def current_leader(self, states: Mapping[int, Any]) -> int | None:
        primaries = (p for p, state in states.items() if self._leads(p, state))
        return max(primaries, key=lambda p: states[p].view, default=None)

    # Traitors, display and properties.

    def forgeries(self, process: int, payload: Any, receiver: int) -> tuple[Any, ...]:
        return substitute_payloads(process, payload, self.requests)

    def injectable_messages(self, process: int) -> tuple[tuple[int, Any], ...]:
        return tuple(
            (receiver, payload)
            for payload in injectable_payloads(process, self.processes, self.requests, self.views)
            for receiver in range(self.processes)
            if receiver != process
        )

    def needs_timer(self, process: int, state: Any, key: Any) -> bool:
        return key == f"view {state.view}" and not self._done(state)

    def timeout_text(self, process: int, key: Any) -> str:
        return f"stops waiting for {key}"

    def words(self, payload: Any) -> str:
        return words(payload, self.names)

    def message_text(self, payload: Any) -> str:
        if isinstance(payload, PrePrepare):
            return f"view {payload.view}: pre-prepare {payload.request} as {payload.number}"
        return self.words(payload)

    def message_effect(self, payload: Any) -> str:
        match payload:
            case PrePrepare(_, number, request):
                return f"proposes an entry: {_entry_text(number, request)}"
            case Prepare(_, number, request):
                return f"confirms what its sender was told: {_entry_text(number, request)}"
            case Commit(_, number, request):
                return f"says that {self.quorum} agree on this: {_entry_text(number, request)}"
            case ViewChange(view):
                return f"asks for view {view}, which {self.names[self.primary(view)]} leads"
            case NewView(view, changes):
                asked = join_names([self.names[replica] for replica, _ in changes])
                return f"begins view {view}, as {asked} asked"
        return ""

    def decision_text(self, value: Any, plural: bool = False) -> str:
        return f"execute{'' if plural else 's'} {', then '.join(str(value).split())}"

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        prepared = {number: request for _, number, request in sorted(state.prepared)}
        return (
            ("view", f"{state.view}" if state.active else f"waits for {state.view}"),
            ("prepared", requests_text(prepared)),
            ("committed", requests_text(dict(state.committed))),
        )

    def fault_free_count(self, faults: Faults) -> int:
        """The loyal members of a quorum."""
        return max(0, self.quorum - self.faults)

    def properties(self) -> tuple[Property, ...]:
        return pbft_properties(self.requests, self.faults)

    def report(self, model: Model, configuration: Configuration) -> dict[str, Any]:
        """Report each loyal replica's view (`views`) and its `committed` requests by sequence number."""
        states = configuration.states
        loyal = [p for p in range(self.processes) if p not in configuration.traitors]
        return {
            "views": {str(p): states[p].view for p in loyal},
            "committed": {str(p): {str(k): request for k, request in states[p].committed} for p in loyal},
        }


# PBFT in a running cluster: unlimited views, and client requests at any time (sections 4.1, 4.4 and 4.5.2).
#
# The primary numbers a request at once. A backup relays it to all replicas, which stands for the broadcast of a
# client that gets no reply. A backup's timer runs while it waits for a request. After asking for a view change,
# a replica starts the timer only once a quorum has asked too. The timeout doubles with each view change that
# fails. It never shrinks: a replica that went back to a short timeout would leave every view before the others.
# Messages can be lost, so a replica that waits without that timer has another, which only repeats its requests
# and its view change. Before rules version 5, the primary timed out like a backup, and the timeout never grew.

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


class LivePbft(Pbft):
    """PBFT in a running cluster.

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


# Texts, and the protocol's description.


def requests_text(requests: dict[int, str]) -> str:
    """Format requests by sequence number, with a dash for a gap: "r2 - r1"."""
    if not requests:
        return "nothing"
    row = (requests.get(number, "-") for number in range(1, max(requests) + 1))
    return " ".join("empty" if request == NULL else request for request in row)


def _entry_text(number: int, request: str) -> str:
    return f"number {number} stays empty" if request == NULL else f"number {number} is {request}"


PBFT = Protocol(
    "pbft",
    "A primary numbers requests; 2f + 1 of 3f + 1 replicas confirm each number, or replace the primary."
    " Unlike in the paper, there are no checkpoints.",
    Pbft,
    (
        generals(4, 10, "how many replicas; replica v mod n is the primary of view v"),
        Parameter.number(
            "faults",
            "how many traitors to tolerate (f); default: as many as possible",
            0,
            3,
            placeholder="as many as possible",
        ),
        Parameter.number("requests", "how many client requests", 1, 3, absent=2),
        Parameter.number("views", "how many views there can be, so that a run ends", 1, 6, absent=2),
        Parameter.one_of("mutant", "the rule that is broken on purpose", MUTANTS, absent="none"),
        TRAITORS,
        CRASHES,
        FAIR,
        SEED,
        VERSION,
    ),
    "none",
    ("traitor", "scheduler"),
    "Castro, Liskov 1999, Practical Byzantine Fault Tolerance",
    ("agreement", "validity", "answered", "termination", "office"),
)
