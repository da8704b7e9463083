"""Raft's leader election and log replication (Ongaro and Ousterhout 2014, Figure 2), and mutants of it.

Timers have no duration, so a follower may time out at any moment. Terms, commands and heartbeats are limited so
that a run ends. A new leader receives its first command at once, and sends one entry per message. Commands are
named after the server and the term: B2 is the first that S2 receives in term 2, and B2.2 the second.

In a running cluster there are no such limits, and a leader receives a command only when a client sends one.
"""

from collections.abc import Mapping, Sequence
from string import ascii_uppercase
from sys import maxsize
from typing import Any, Final

from engine.model.configuration import Configuration
from engine.model.events import Command, Event, Receive, Restart, RestartTimer, Send, SetTimer, Start, Timeout
from engine.model.machine import Machine, Timing
from engine.model.protocol_spec import (
    CAPTURES,
    CRASHES,
    FAIR,
    RESTARTS,
    SEED,
    VERSION,
    InvalidParameters,
    Parameter,
    Protocol,
)
from engine.model.transitions import Model
from engine.model.verdict import Property
from engine.protocols.raft.state import (
    PROPERTIES,
    Appended,
    AppendEntries,
    LogEntry,
    RequestVote,
    Server,
    Vote,
    compacted,
    log_text,
    message_text,
    records,
    term_at,
)
from engine.util.fast_dataclasses import replace

MUTANTS: Final = (
    "none",
    "forget-vote",
    "vote-for-any-log",
    "skip-log-check",
    "commit-old-terms",
    "never-step-down",
)
_TIMERS: Final = {
    "client": "receives a command",
    "heartbeat": "sends a heartbeat",
    "election": "calls an election",
}
"""What each timer does, from the shortest to the longest."""

_DURATIONS: Final = {"client": (40, 400), "heartbeat": (50, 50), "election": (150, 300)}
"""In milliseconds. The election timeout is the one that the paper recommends (section 9.3)."""

_Step = tuple[Server, tuple[Command, ...]]


def _with(values: tuple[int, ...], index: int, value: int) -> tuple[int, ...]:
    return (*values[:index], value, *values[index + 1 :])


class Raft(Machine):
    """A fixed set of servers. `RAFT` describes the arguments; an unknown mutant raises `InvalidParameters`."""

    id = "raft"
    timing = Timing.ASYNC
    ordered_facts = True
    measures = ("steps", "captures")
    voting = True
    endless = False
    reported_names = tuple(each.name for each in PROPERTIES if each.promised)

    def __init__(
        self, servers: int = 3, terms: int = 2, commands: int = 1, heartbeats: int = 1, mutant: str = "none"
    ) -> None:
        if mutant not in MUTANTS:
            raise InvalidParameters(("mutant",), f"there is no mutant “{mutant}”")
        self.processes, self.rounds = servers, 0
        self.names = tuple(f"S{i + 1}" for i in range(servers))
        self.majority = servers // 2 + 1
        self.terms, self.commands, self.heartbeats, self.mutant = terms, commands, heartbeats, mutant

    def begin(self, process: int) -> Server:
        return Server()

    def step(self, process: int, state: Any, event: Event) -> _Step:
        leading = state.role == "leader"
        match event:
            case Start() | Restart():
                voted_for = None if self.mutant == "forget-vote" else state.voted_for
                return Server(state.term, voted_for, state.log), self._election_timer(state)
            case Timeout("election") if not leading and state.term < self.terms:
                return self._start_election(process, state)
            case Timeout("client") if leading:
                return self._take_command(process, state)
            case Timeout("heartbeat") if leading:
                state = replace(state, heartbeats=0 if self.endless else state.heartbeats + 1)
                return state, (*self._replicate(process, state), *self._heartbeat_timer(state))
            case Receive(message):
                state, commands = self._receive(process, state, message.sender, message.payload)
                deposed = leading and state.role != "leader"
                return state, commands + (self._election_timer(state) if deposed else ())
        return state, ()

    def _receive(self, process: int, state: Server, sender: int, payload: Any) -> _Step:
        if payload.term > state.term and not (self.mutant == "never-step-down" and state.role == "leader"):
            state = Server(payload.term, None, state.log, commit_index=state.commit_index)
        match payload:
            case RequestVote():
                return self._vote(state, sender, payload)
            case AppendEntries():
                return self._append(state, sender, payload)
            case Vote(term=state.term, granted=True) if state.role == "candidate":
                return self._count_vote(process, state, sender)
            case Appended(term=state.term) if state.role == "leader":
                return self._track_follower(state, sender, payload)
        return state, ()

    def _peers(self, process: int) -> list[int]:
        return [peer for peer in range(self.processes) if peer != process]

    def _election_timer(self, state: Server) -> tuple[Command, ...]:
        return (SetTimer("election"),) if state.term < self.terms else ()

    def _heartbeat_timer(self, state: Server) -> tuple[Command, ...]:
        return (SetTimer("heartbeat"),) if state.heartbeats < self.heartbeats else ()

    # Leader election (sections 5.2 and 5.4.1).

    def _start_election(self, process: int, state: Server) -> _Step:
        state = Server(
            state.term + 1, process, state.log, "candidate", state.commit_index, frozenset({process})
        )
        request = RequestVote(state.term, term_at(state.log, len(state.log)), len(state.log))
        return state, (*(Send(peer, request) for peer in self._peers(process)), *self._election_timer(state))

    def _vote(self, state: Server, candidate: int, request: RequestVote) -> _Step:
        own = term_at(state.log, len(state.log)), len(state.log)
        up_to_date = (request.last_term, request.last_index) >= own or self.mutant == "vote-for-any-log"
        granted = request.term == state.term and state.voted_for in (None, candidate) and up_to_date
        if granted:
            state = replace(state, voted_for=candidate)
        return state, (Send(candidate, Vote(state.term, granted)),)

    def _count_vote(self, process: int, state: Server, voter: int) -> _Step:
        state = replace(state, votes=state.votes | {voter})
        if len(state.votes) < self.majority:
            return state, ()
        next_index = (len(state.log) + 1,) * self.processes
        state = replace(state, role="leader", next_index=next_index, match_index=(0,) * self.processes)
        if self.endless:
            state = replace(state, match_index=_with(state.match_index, process, len(state.log)))
            return state, (*self._replicate(process, state), SetTimer("client"), SetTimer("heartbeat"))
        state, commands = self._take_command(process, state)
        return state, commands + self._heartbeat_timer(state)

    # Log replication (sections 5.3 and 5.4.2).

    def _take_command(self, process: int, state: Server) -> _Step:
        number = 1 + sum(entry.term == state.term for entry in state.log)
        if number <= self.commands:
            name = f"{ascii_uppercase[process]}{state.term}" + (f".{number}" if number > 1 else "")
            log = (*state.log, LogEntry(state.term, name))
            state = replace(state, log=log, match_index=_with(state.match_index, process, len(log)))
        more = (SetTimer("client"),) if number < self.commands else ()
        return state, (*self._replicate(process, state), *more)

    def _replicate(self, process: int, state: Server) -> list[Send]:
        return [self._send_next(state, peer) for peer in self._peers(process)]

    def _send_next(self, state: Server, peer: int) -> Send:
        prev = state.next_index[peer] - 1
        entries = state.log[prev : prev + 1]
        return Send(
            peer, AppendEntries(state.term, prev, term_at(state.log, prev), entries, state.commit_index)
        )

    def _append(self, state: Server, leader: int, request: AppendEntries) -> _Step:
        if request.term == state.term and state.role == "candidate":
            state = replace(state, role="follower", votes=frozenset())
        log, prev = state.log, request.prev_index
        matches = term_at(log, prev) == request.prev_term or self.mutant == "skip-log-check"
        if request.term < state.term or prev > len(log) or not matches:
            return state, (Send(leader, Appended(state.term, False, prev + 1)),)
        for index, entry in enumerate(request.entries, prev + 1):
            # Only a conflict truncates the log: a delayed request must not erase later entries.
            if term_at(log, index) != entry.term:
                log = (*log[: index - 1], entry)
        last = prev + len(request.entries)
        state = replace(state, log=log, commit_index=max(state.commit_index, min(request.leader_commit, last)))
        return state, (Send(leader, Appended(state.term, True, last)),)

    def _track_follower(self, state: Server, peer: int, reply: Appended) -> _Step:
        matched = state.match_index[peer]
        if reply.success and reply.index > matched:
            state = self._commit(replace(state, match_index=_with(state.match_index, peer, reply.index)))
            next_index = reply.index + 1
        elif not reply.success and reply.index == state.next_index[peer] > matched + 1:
            next_index = reply.index - 1
        else:
            return state, ()
        state = replace(state, next_index=_with(state.next_index, peer, next_index))
        return state, (self._send_next(state, peer),) if next_index <= len(state.log) else ()

    def _commit(self, state: Server) -> Server:
        index = sorted(state.match_index)[-self.majority]
        if term_at(state.log, index) == state.term or self.mutant == "commit-old-terms":
            return replace(state, commit_index=max(state.commit_index, index))
        return state

    # Timers, texts and properties.

    def needs_timer(self, process: int, state: Any, key: Any) -> bool:
        if key == "election":
            return bool(state.role != "leader" and state.term < self.terms)
        return key not in _TIMERS or state.role == "leader"

    def timer_commands(
        self, process: int, state: Any, event: Event, running: Sequence[Any]
    ) -> tuple[Command, ...]:
        """A follower restarts its election timer when it hears from the current leader or grants a vote."""
        commands = super().timer_commands(process, state, event, running)
        if isinstance(event, Receive) and self.needs_timer(process, state, "election"):
            payload = event.message.payload
            granted = isinstance(payload, RequestVote) and state.voted_for == event.message.sender
            if payload.term == state.term and (granted or isinstance(payload, AppendEntries)):
                return (*commands, RestartTimer("election"))
        return commands

    def timer_priority(self, key: Any) -> int:
        return list(_TIMERS).index(key)

    def timer_duration(self, process: int, key: Any) -> tuple[int, int] | None:
        return None if self.endless and key == "client" else _DURATIONS[key]

    def is_request(self, key: Any) -> bool:
        return bool(key == "client")

    def current_leader(self, states: Mapping[int, Any]) -> int | None:
        leaders = (p for p, state in states.items() if state.role == "leader")
        return max(leaders, key=lambda p: states[p].term, default=None)

    def without_limits(self) -> Machine:
        self.endless, self.terms, self.commands, self.heartbeats = True, maxsize, maxsize, maxsize
        return self

    def timeout_text(self, process: int, key: Any) -> str:
        return _TIMERS[key]

    def message_text(self, payload: Any) -> str:
        return message_text(payload)

    def facts(self, process: int, state: Any) -> tuple[tuple[str, str], ...]:
        return (
            ("log", log_text(state.log)),
            ("role", state.role),
            ("committed", log_text(state.log[: state.commit_index])),
            ("term", str(state.term)),
        )

    def history_variables(self, states: tuple[Any, ...]) -> tuple[Any, ...]:
        return tuple(records(states))

    def updated_history(self, noted: tuple[Any, ...], before: Any, after: Any) -> tuple[Any, ...]:
        if not self.endless:
            return super().updated_history(noted, before, after)
        return noted if before == after else compacted(noted, records(after))

    def properties(self) -> tuple[Property, ...]:
        return PROPERTIES

    def report(self, model: Model, configuration: Configuration) -> dict[str, Any]:
        """Report each server's log (`logs`) and commit index (`commit_indices`)."""
        states = configuration.states
        return {
            "logs": [[entry._asdict() for entry in state.log] for state in states],
            "commit_indices": [state.commit_index for state in states],
        }


RAFT = Protocol(
    "raft",
    "Servers elect a leader, which copies its log to the others and commits new entries that a majority has.",
    Raft,
    (
        Parameter.number("servers", "how many servers", 2, 7, absent=3),
        Parameter.number("terms", "the highest term, so that a run ends", 1, 8, absent=2),
        Parameter.number("commands", "how many commands each leader receives", 0, 3, absent=1),
        Parameter.number("heartbeats", "how many heartbeats each leader sends", 0, 3, absent=1),
        Parameter.one_of("mutant", "the rule that is broken on purpose", MUTANTS, absent="none"),
        CAPTURES,
        CRASHES,
        RESTARTS,
        FAIR,
        Parameter.no_traitors("servers crash, but nobody lies"),
        SEED,
        VERSION,
    ),
    "none",
    ("network", "scheduler"),
    "Ongaro and Ousterhout 2014, In Search of an Understandable Consensus Algorithm",
    tuple(each.name for each in PROPERTIES),
    suggested="entries-kept",
)
