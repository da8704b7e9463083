"""Gossip membership: the days of a run, who lists or suspects whom, and why an attack failed."""

from collections.abc import Iterator
from typing import Any

from engine.protocols.middleware.gossip_membership import (
    DEAD,
    LEFT,
    SAME_MEMBERS,
    SUSPECT,
    UNKNOWN,
    GossipMembership,
    MemberStatus,
)
from tui.view.stage.presenter import Notes, Presenter
from tui.view.stage.visibility import Visibility

BELIEFS = {SUSPECT: "suspects {}", DEAD: "thinks {} is dead"}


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
    if not isinstance(machine, GossipMembership) or goal is None:
        return "", set()
    if goal.name == SAME_MEMBERS and goal.verb == "break":
        return _why_lists_match(sight, machine)
    if goal.name != "accuracy":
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


def _why_lists_match(sight: Visibility, machine: GossipMembership) -> tuple[str, set[tuple[int, int, int]]]:
    """Point at the letter that told the last member of a newcomer or a leaver."""
    group, name = machine.group(sight.model, sight.run.now), sight.name
    first_news: dict[tuple[int, int], tuple[int, int]] = {}
    for entry in sight.run.journal:
        if entry.kind != "delivered" or entry.peer not in group:
            continue
        for member in (*machine.leavers, *machine.newcomers):
            status = entry.payload.members[member][1]
            is_news = status == LEFT if member in machine.leavers else status != UNKNOWN
            if is_news and member != entry.peer:
                first_news.setdefault((entry.peer, member), (entry.round, entry.process))
    if first_news:
        (reader, member), (round_, sender) = max(first_news.items(), key=lambda item: item[1])
        day, change = (round_ - 1) // machine.beats + 1, "left" if member in machine.leavers else "joined"
        text = f"{name(reader)} learned from {name(sender)} on day {day} that {name(member)} had {change}."
        return text, {(round_, sender, reader)}
    return ("Nobody heard of the change, so all kept the same list." if machine.has_churn else ""), set()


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
            if standing[1] in (SUSPECT, DEAD) and not {p, q} & {*now.crashed}:
                yield day, p, q, standing


class GossipPresenter(Presenter):
    clock = staticmethod(clock)
    cause = staticmethod(cause)

    def column(self, name: str) -> tuple[str, str]:
        return f"opinion of {name}", f"thinks {name} is {{}}"

    def summary(self, process: int, states: tuple[Any, ...]) -> Notes:
        machine, state = self.machine, states[process]
        if process in machine.leavers:
            return ("has left",)
        if state.is_joining:
            return ("has no list yet",)
        doubts = tuple(BELIEFS[state.members[p][1]].format(machine.names[p]) for p in state.having(*BELIEFS))
        if machine.has_churn:
            changing = (p for p in (*machine.leavers, *machine.newcomers) if p != process)
            entries = (f"{'lists' if p in state.listed else 'omits'} {machine.names[p]}" for p in changing)
            return (*entries, *doubts) or ("has the list",)
        since = [day for day, (_, status) in zip(state.since, state.members, strict=True) if status == SUSPECT]
        burial = (f"burial after day {min(since) + machine.patience}",) if since else ()
        return (*doubts, *burial) or ("suspects nobody",)
