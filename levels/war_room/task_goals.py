"""The goals of the task "cluster", and why a run reaches or misses them."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Final, Literal

from engine.model.cluster.moment import LEADER, Moment, Poke
from engine.model.properties import find_property
from engine.model.transitions import Model
from engine.protocols.raft.state import LogEntry, term_at
from engine.util.grammar import join_names, with_verb
from levels.format.stage_tables import Goal
from levels.stage.task import Judgement

RESULTS: Final = {
    "overwrite": "an entry is overwritten",
    "survival": "no entry is overwritten",
    "service": "each client gets a write committed",
    "leaderless": "the cluster ends without a leader",
}

Standing = Literal["written", "majority", "committed"]
"""How far an entry has come: it is in a log, in a majority of the logs, or committed."""


@dataclass(frozen=True)
class ClusterProgress:
    """A moment, and what the goals need to know of its past.

    Attributes:
        standings: (index, entry, standing) for each standing that an entry has ever had.
        erased: (entry, the entry that overwrote it).
        writes: (the server that a client wrote to, the new entry).
    """

    moment: Moment
    standings: frozenset[tuple[int, LogEntry, Standing]] = frozenset()
    erased: frozenset[tuple[LogEntry, LogEntry]] = frozenset()
    writes: frozenset[tuple[int, LogEntry]] = frozenset()

    def then(self, moment: Moment, step: Poke | int | None) -> ClusterProgress:
        """The progress after a poke or a wait."""
        standings, erased, writes = set(self.standings), set(self.erased), set(self.writes)
        pairs: list[tuple[Any, Any]] = list(zip(self.moment.now.states, moment.now.states, strict=True))
        for before, after in pairs:
            erased |= {(old, new) for old, new in zip(before.log, after.log, strict=False) if old != new}
            if isinstance(step, Poke) and step.kind == "request" and after.log != before.log:
                writes.add((step.target, after.log[-1]))
            for index, entry in enumerate(after.log):
                standings.add((index, entry, "written"))
                if sum(entry in other.log for _, other in pairs) > len(pairs) / 2:
                    standings.add((index, entry, "majority"))
                if index < after.commit_index:
                    standings.add((index, entry, "committed"))
        return ClusterProgress(moment, frozenset(standings), frozenset(erased), frozenset(writes))

    def entries(self, standing: Standing) -> dict[LogEntry, int]:
        """Entry -> index, oldest first."""
        return dict(sorted((entry, index) for index, entry, had in self.standings if had == standing))


def verdict(
    model: Model, end: ClusterProgress, goal: Goal, standing: Standing, clients: Sequence[int]
) -> Judgement:
    """Judge a finished run. `clients` are the servers that the player can write to."""
    if goal.name in ("overwrite", "survival"):
        lost, why = _overwritten(model, end, standing)
        return Judgement(lost == (goal.name == "overwrite"), why)
    if goal.name == "service":
        return _served(model, end, clients)
    if goal.name == "leaderless":
        up = end.moment.running(tuple(range(model.machine.processes)))
        return Judgement(model.machine.current_leader(up) is None, election_text(model, up))
    found = find_property(model, goal.name).judge(model, end.moment.now)
    return Judgement(found.holds is not (goal.verb == "break"), found.why)


def _overwritten(model: Model, end: ClusterProgress, standing: Standing) -> tuple[bool, str]:
    watched, committed = end.entries(standing), end.entries("committed")
    for old, new in sorted(end.erased):
        if old in watched:
            was = "committed" if old in committed else "on a majority" if standing == "majority" else ""
            was = f"was {was}, but" if was else "was not committed, and"
            return True, f"{old.command} {was} a later leader overwrote it with {new.command}"
    if not watched:
        what = {"written": "written", "majority": "on a majority", "committed": "committed"}[standing]
        lost = "".join(f"{old.command} was overwritten, but " for old, _ in sorted(end.erased)[:1])
        return False, f"{lost}no entry was {what} at the time" if lost else f"no entry was ever {what}"
    entry = next((each for each in watched if each not in committed), next(iter(watched)))
    name, states = entry.command, dict[int, Any](enumerate(end.moment.now.states))
    rivals = {p: r for p, state in states.items() for r in state.log[watched[entry] :][:1] if r != entry}
    if standing == "written" and entry in committed:
        return False, f"{name} was committed, so it is safe"
    if not rivals:
        gone = [old.command for old, new in sorted(end.erased) if new == entry]
        return (
            False,
            f"{name} overwrote its only rival, {gone[0]}" if gone else f"no other write competes with {name}",
        )
    holder = max(rivals, key=lambda p: (states[p].role == "leader", rivals[p]))
    rival, up = rivals[holder].command, end.moment.running(end.moment.side_of(holder))
    if states[holder].role == "candidate" and holder in up:
        return False, f"{name} stays. {election_text(model, up)}"
    leads = model.machine.current_leader(up) == holder
    why = f"is cut off from every copy of {name}" if leads else "only a leader overwrites other logs"
    return False, f"{model.name(holder)} has {rival} in place of {name}, but {why}"


def _served(model: Model, end: ClusterProgress, clients: Sequence[int]) -> Judgement:
    committed, done = end.entries("committed"), []
    for client in clients:
        entry, name = dict(end.writes).get(client), "the leader" if client == LEADER else model.name(client)
        if entry is None:
            return Judgement(False, f"the client of {name} is still waiting: you made no write to {name}")
        what = f"{entry.command}, the write to {name},"
        if entry not in committed:
            why = "an older write is only committed along with a new one"
            why = why if entry in end.entries("majority") else "it never reached a majority of the servers"
            return Judgement(False, f"{what} is not committed: {why}")
        done.append(f"{entry.command} from {name}'s client")
    return Judgement(True, f"{with_verb(done, 'is', 'are')} committed")


def election_text(model: Model, up: dict[int, Any]) -> str:
    """How the latest election among these running servers stands."""
    needed, leader = model.machine.processes // 2 + 1, model.machine.current_leader(up)
    if leader is not None:
        voters = join_names([model.name(p) for p in sorted(up[leader].votes)])
        return f"{model.name(leader)} won term {up[leader].term} with the votes of {voters}"
    term = max((state.term for state in up.values()), default=0)
    running = [p for p, state in up.items() if (state.role, state.term) == ("candidate", term)]
    if not running:
        idle = [model.name(p) for p in up]
        return f"{with_verb(idle, 'has', 'have')} no leader and no candidate" if up else "no server is running"
    names, votes = [model.name(p) for p in running], max(len(up[p].votes) for p in running)
    if len(running) > 1:
        return f"{join_names(names)} each vote for themselves in term {term}, and nobody has {needed} votes"
    last = {p: (term_at(state.log, len(state.log)), len(state.log)) for p, state in up.items()}
    newer = [model.name(p) for p in up if last[p] > last[running[0]]]
    refusal = f": {with_verb(newer, 'has', 'have')} a newer last entry" if newer else ""
    return f"{names[0]} has {votes} of the {needed} votes needed{refusal}"
