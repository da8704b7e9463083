"""Gossip membership: the days of a run, who suspects whom, and why nobody was declared dead."""

from collections.abc import Iterator
from typing import Any

from engine.protocols.middleware.gossip_membership import (
    ALIVE,
    STATUSES,
    SUSPECT,
    GossipMembership,
    MemberStatus,
)
from tui.view.stage.presenter import Notes, Presenter
from tui.view.stage.visibility import Visibility

BELIEFS = {"suspect": "suspects {}", "dead": "thinks {} is dead"}


def clock(sight: Visibility) -> str:
    """The current day, which is a protocol period; "" for other protocols."""
    machine = sight.model.machine
    if not isinstance(machine, GossipMembership):
        return ""
    day = (max(1, sight.round) - 1) // machine.beats + 1
    return f"day {day} of {machine.rounds // machine.beats} (round {sight.round})"


def cause(sight: Visibility) -> tuple[str, set[tuple[int, int, int]]]:
    """A sentence, and the round, sender and receiver of the letters that it is about; "" for other runs."""
    goal, name, machine = sight.scene.goal, sight.name, sight.model.machine
    if not isinstance(machine, GossipMembership) or goal is None or goal.name != "accuracy":
        return "", set()
    delivered = [entry for entry in sight.run.journal if entry.kind == "delivered"]
    if suspicion := min(_suspicions(sight, machine.beats), default=None):
        day, p, q, standing = suspicion
        # If even the earliest suspicion could not have lasted long enough, no denial mattered.
        if day + machine.patience > machine.rounds // machine.beats:
            return f"{name(p)} first suspected {name(q)} on day {day}, too late for the wait to run out.", set()
        denials = [e for e in delivered if e.peer == p and e.payload.members[q] > standing]
        text = f"{name(q)}'s denial reached {name(p)} in time, so the suspicion was dropped."
        return text, {(e.round, e.process, p) for e in denials[:1]}
    if not any(entry.kind == "captured" for entry in sight.run.journal):
        answers = {(e.round, e.process, e.peer) for e in delivered if (e.round, e.peer) == (2, 0)}
        return "Every check was answered in time, so nobody became a suspect.", answers
    return "No check failed both directly and through a helper, so nobody became a suspect.", set()


def _suspicions(sight: Visibility, beats: int) -> Iterator[tuple[int, int, int, MemberStatus]]:
    """(day, who, whom, entry) for the survivors' suspicions, as each day's pings and the last state show them.

    The run's configurations would miss some, because they skip the rounds in which nobody has a choice.
    """
    now = sight.run.now
    pings = (e for e in sight.run.journal if e.kind == "sent" and e.round % beats == 1)
    lists = [(e.round // beats, e.process, e.payload.members) for e in pings]
    lists += [(state.period, p, state.members) for p, state in enumerate(now.states)]
    for day, p, members in lists:
        for q, standing in enumerate(members):
            if standing[1] != ALIVE and not {p, q} & {*now.crashed}:
                yield day, p, q, standing


class GossipPresenter(Presenter):
    clock = staticmethod(clock)
    cause = staticmethod(cause)

    def column(self, name: str) -> tuple[str, str]:
        return f"opinion of {name}", f"thinks {name} is {{}}"

    def summary(self, process: int, states: tuple[Any, ...]) -> Notes:
        machine, state = self.machine, states[process]
        beliefs = zip(machine.names, state.members, strict=True)
        doubts = tuple(BELIEFS[STATUSES[status]].format(name) for name, (_, status) in beliefs if status)
        since = [day for day, (_, status) in zip(state.since, state.members, strict=True) if status == SUSPECT]
        burial = (f"burial after day {min(since) + machine.patience}",) if since else ()
        return (*doubts, *burial) or ("suspects nobody",)
