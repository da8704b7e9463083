"""Raft: roles, terms and logs, in a running cluster and in a short day."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from enum import Enum
from typing import Any, Final

from engine.model.cluster.moment import RECENT_POKES, Change, Poke
from engine.model.day import DayMessage
from engine.model.events import Message, Receive
from engine.protocols.raft.state import (
    Appended,
    AppendEntries,
    Log,
    LogEntry,
    RequestVote,
    Server,
    TermLog,
    Vote,
    log_text,
    term_at,
)
from engine.util.grammar import join_names
from tui.view.draw.lines import InkLine, Span, Tone
from tui.view.generals.bands.chart_rows import Step
from tui.view.generals.tasks.day_narrator import DayCause, DayNarrator, Evidence
from tui.view.stage.presenter import Notes, Presenter
from tui.view.war_room.details import MAX_ITEMS, WRITES, Claim, ClientWrite, Details, Look, shortened

_ROLES: Final[dict[str, Tone]] = {"leader": "gold", "candidate": "network", "follower": "plain"}
_TERMS: Final = ("retreat", "loyal", "gold", "network")
"""The colours of log entries, by term."""
_LOG_WIDTH: Final = 44


class RaftSentence(Enum):
    # Events.
    WINS = "{who} wins term {term} with the votes of {whom}."
    STEPS_DOWN = "{who} saw term {term} and stepped down."
    FORGETS = "{who} restarts, and forgets its vote for {whom}."
    VOTES_BEHIND = "{who} votes for {whom}, whose log is behind its own."
    COMMITS = "{who} commits {entries}, after hearing of {copies} copies."
    COMMITS_OLD = "{who} commits the older {entries} without a write of its own."
    LEARNS = "{who} learns that {entries:is|are} committed."
    APPENDS = "{who} appends {entries}."
    OVERWRITES = "{who} overwrites {entries}, which nobody has committed."
    OVERWRITES_COMMITTED = "{who} overwrites the committed {entries}."
    # The situation on one side.
    CANNOT_COMMIT = "{who} still acts as leader, but cannot commit {entries} with {up} of {total} servers."
    CANNOT_ELECT = "{who} cannot elect a leader: {up} of {total} is no majority."
    STILL_LEADS = "{sides} each lack a quorum. {who:still acts|still act} as leader."
    NO_LEADER = "{who:has|have} no leader. A timeout will start an election."
    ASKS = "{who} asks for votes: {votes} of {needed} so far."
    ASKS_FORCED = "After a forced timeout, {who} asks for votes: {votes} of {needed} so far."
    ASKS_UNHEARD = "After hearing no leader in time, {who} asks for votes: {votes} of {needed} so far."
    WITHHOLDS = "{who:has|have} not voted for {whom}, whose log is behind."
    COMPETES = "{whom} compete for term {term}. {who} has {votes} of {needed} votes."
    RIVALS = "{who} leads term {term}, but {whom:also acts|also act} as leader."
    COPIES = "{who} copies {entries}, and has heard of {copies} of the {needed} copies that it needs."
    UNAWARE = "{who} leads, but does not know that {entries:is|are} already committed."
    NEEDS_WRITE = "{who} leads, but can commit the older {entries} only along with a new write."
    HOLDS_EXTRA = "{whom} still holds {entries}, which the leader {who} lacks."
    LEADS = "{who} leads term {term}. Its heartbeats reset its followers' timers."


class RaftDetails(Details):
    def look(self, process: int) -> Look:
        state = self.states[process]
        return Look(state.role, f"term {state.term}", _ROLES[state.role])

    def row(self, process: int) -> InkLine:
        """The end of the log. Entries with the same index are in the same column."""
        state, spans = self.states[process], list[Span]()
        widths = self._columns()
        for index, width in widths.items():
            if index < len(state.log):
                term, command = state.log[index]
                text, weight = (f" {command}", " bold") if index < state.commit_index else (f"({command})", "")
                spans.append((text.ljust(width), _TERMS[term % len(_TERMS)] + weight))
        erasures = (_erased(change) for change in reversed(self.moment.changes) if change.process == process)
        if erased := next(filter(None, erasures), None):
            spans.append((f" ← erased {shortened(_names(erased.values()))}", "lie bold"))
        leaders = [p for p, each in enumerate(self.states) if each.role == "leader" and process in each.votes]
        terms = Counter(self.states[p].term for p in leaders)
        if twice := [p for p in leaders if terms[self.states[p].term] > 1]:
            spans.append((f" ← voted for {join_names(self.named(twice))}", "lie bold"))
        return (("…" if min(widths, default=0) else "", "muted"), *spans)

    def _columns(self) -> dict[int, int]:
        """Index -> width, for the last entries that fit."""
        logs, widths = [state.log for state in self.states], dict[int, int]()
        for index in reversed(range(max(map(len, logs)))):
            width = 2 + max(len(log[index].command) for log in logs if index < len(log))
            if sum(widths.values()) + width > _LOG_WIDTH:
                break
            widths[index] = width
        return dict(reversed(widths.items()))

    def facts(self, process: int) -> dict[str, str]:
        """The picture has the logs, so the Votes panel has the election."""
        state = self.states[process]
        vote = "" if state.voted_for is None else self.model.name(state.voted_for)
        role = "crashed" if process in self.moment.now.crashed else state.role
        return {"role": role, "term": str(state.term), "voted for": vote}

    def fields(self, process: int, value: Any) -> dict[str, Any]:
        fields, names = super().fields(process, value), self.model.machine.names
        if isinstance(value, Server):
            fields["voted for"] = None if value.voted_for is None else names[value.voted_for]
            fields["votes"] = self.named(sorted(value.votes))
            for key in ("next index", "match index"):
                fields[key] = [f"{names[p]}={index}" for p, index in enumerate(fields[key]) if p != process]
        for key in fields.keys() & {"log", "entries"}:
            log = fields.pop(key)
            shown = enumerate(log[-MAX_ITEMS:], fields.get("prev index", 0) + max(0, len(log) - MAX_ITEMS) + 1)
            fields |= {key: f"length {len(log)}"} | {f"index {index}": entry for index, entry in shown}
        return fields

    def legend(self) -> str:
        if not any(state.log for state in self.states):
            return "The logs are empty"
        return "Logs: letter = server, number = term, ( ) = not known to be committed"

    def badge(self, payload: Any) -> Span:
        match payload:
            case RequestVote():
                return "vote?", "network bold"
            case Vote(granted=granted):
                return ("yes", "loyal bold") if granted else ("no", "plain bold")
            case AppendEntries(entries=(entry, *_)):
                return entry.command, f"{_TERMS[entry.term % len(_TERMS)]} bold"
            case AppendEntries():
                return "●", "gold"
        return "○", "muted"

    def brief(self, message: Message) -> str:
        match message.payload:
            case AppendEntries(entries=entries):
                what = f"append {log_text(entries)}" if entries else "heartbeat"
            case Appended(success=success):
                what = "accepted" if success else "rejected"
            case other:
                what = f"vote {'yes' if other.granted else 'no'}" if isinstance(other, Vote) else "elect me"
        return what if message.serial in self.moment.lost else f"{what}, term {message.payload.term}"

    def writes(self) -> Sequence[ClientWrite]:
        """A leader answers the client when it commits a write of its own term."""
        led = [record for record in self.moment.now.noted if record.kind == "led"]
        latest = {
            (entry, index)
            for record in led
            for index, entry in enumerate(record.log[-WRITES:], max(0, len(record.log) - WRITES))
            if entry.term == record.term
        }
        order = sorted(latest, key=lambda each: (each[0].term, each[1], each[0].command))
        return [self._write(index, entry) for entry, index in order[-WRITES:]]

    def _write(self, index: int, entry: LogEntry) -> ClientWrite:
        term = self._commit_term(index, entry)
        stored = any(state.log[index : index + 1] == (entry,) for state in self.states)
        if term is not None and term <= entry.term:
            return ClientWrite(entry.command, "confirmed", "" if stored else "but erased everywhere")
        if term is not None and stored:
            return ClientWrite(entry.command, "waiting", "but committed")
        sent = any(entry in getattr(message.payload, "entries", ()) for message in self.moment.now.wire)
        replaced = term is None and any(
            len(record.log) > index or record.log[-1].term > entry.term for record in self._committed
        )
        return ClientWrite(entry.command, "waiting" if (stored or sent) and not replaced else "lost")

    @property
    def _committed(self) -> list[TermLog]:
        return [record for record in self.moment.now.noted if record.kind == "committed"]

    def _commit_term(self, index: int, entry: LogEntry) -> int | None:
        """The first term in which any server committed an entry. Indices start at 0 here."""
        terms = (record.term for record in self._committed if record.log[index : index + 1] == (entry,))
        return min(terms, default=None)

    def events(self, change: Change) -> Iterator[Claim]:
        _, who, before, after = change
        if before.role == "leader" != after.role and after.term > before.term:
            yield self.say(RaftSentence.STEPS_DOWN, who=who, term=after.term)
        if before.role != after.role == "leader":
            yield self.say(RaftSentence.WINS, who=who, term=after.term, whom=tuple(sorted(after.votes)))
        if after.term == before.term and after.voted_for is None and before.voted_for is not None:
            yield self.say(RaftSentence.FORGETS, who=who, whom=before.voted_for)
        new_vote = (before.term, before.voted_for) != (after.term, after.voted_for)
        if new_vote and after.voted_for not in (None, who):
            rival = self.states[after.voted_for]
            old_log = tuple(entry for entry in rival.log if entry.term < after.term)
            if rival.term == after.term and rival.role != "follower" and _last(old_log) < _last(after.log):
                yield self.say(RaftSentence.VOTES_BEHIND, who=who, whom=after.voted_for)
        yield from self._log_events(change)

    def _log_events(self, change: Change) -> Iterator[Claim]:
        """A follower's routine steps are told only if they break safety."""
        time, who, before, after = change
        decisive = any(violation.time == time for violation in self.moment.violations)
        erased = _erased(change)
        if committed := [entry for at, entry in erased.items() if self._commit_term(at, entry) is not None]:
            yield self.say(RaftSentence.OVERWRITES_COMMITTED, who=who, entries=_names(committed))
        elif erased:
            yield self.say(RaftSentence.OVERWRITES, who=who, entries=_names(erased.values()))
        elif decisive and (added := after.log[len(before.log) :]):
            yield self.say(RaftSentence.APPENDS, who=who, entries=_names(added))
        done = dict(enumerate(after.log[before.commit_index : after.commit_index], before.commit_index))
        new = [entry for at, entry in done.items() if self._commit_term(at, entry) == after.term]
        if not new or before.match_index == after.match_index or after.role != "leader":
            if done and decisive:
                yield self.say(RaftSentence.LEARNS, who=who, entries=_names(done.values()))
        elif new[-1].term < after.term:
            yield self.say(RaftSentence.COMMITS_OLD, who=who, entries=_names(new))
        else:
            yield self.say(
                RaftSentence.COMMITS, who=who, entries=_names(new), copies=_copies(after, after.commit_index)
            )

    def has_quorum(self, side: tuple[int, ...]) -> bool:
        return len(self.moment.running(side)) >= self._needed

    @property
    def _needed(self) -> int:
        return len(self.states) // 2 + 1

    def minority_story(self, sides: list[tuple[int, ...]]) -> str:
        stale = tuple(
            p for side in sides for p, own in self.moment.running(side).items() if own.role == "leader"
        )
        names = self.named_sides(sides)
        return (
            self.say(RaftSentence.STILL_LEADS, who=stale, sides=names)
            if stale
            else super().minority_story(sides)
        )

    def stories(self, side: tuple[int, ...]) -> Iterator[str]:
        if not (up := self.moment.running(side)):
            return
        leader = self.model.machine.current_leader(up)
        candidates = [p for p, state in up.items() if state.role == "candidate"]
        size, too_few = {"up": len(up), "total": len(self.states)}, len(self._supporters(up)) < self._needed
        if too_few and leader is None:
            yield self.say(RaftSentence.CANNOT_ELECT, who=tuple(up), **size)
        elif too_few and leader is not None:
            yield self.say(
                RaftSentence.CANNOT_COMMIT, who=leader, entries=self._open(up[leader]) or ("anything",), **size
            )
        elif candidates and (leader is None or any(up[p].term > up[leader].term for p in candidates)):
            yield from self._election(up, candidates)
        elif leader is None:
            yield self.say(RaftSentence.NO_LEADER, who=tuple(up))
        else:
            yield self._leading(leader, up)

    def _supporters(self, up: dict[int, Server]) -> set[int]:
        """The servers whose word can still count on one side: it may have come before the cut or the crash."""
        moment, found = self.moment, set(up)
        found.update(m.sender for m in moment.now.wire if m.receiver in up and m.serial not in moment.lost)
        for state in up.values():
            found.update(state.votes if state.role == "candidate" else ())
            found.update(p for p, index in enumerate(state.match_index) if index > state.commit_index)
        return found

    def _election(self, up: dict[int, Server], candidates: list[int]) -> Iterator[Claim]:
        best = max(candidates, key=lambda p: (up[p].term, len(up[p].votes)))
        term, tally = up[best].term, {"who": best, "votes": len(up[best].votes), "needed": self._needed}
        silent = [p for p, state in up.items() if (state.term, state.voted_for) == (term, None)]
        if newer := tuple(p for p in silent if _last(up[p].log) > _last(up[best].log)):
            if not any(self.moment.sides):  # Otherwise, the other side needs the room.
                yield self.say(RaftSentence.ASKS, **tally)
            yield self.say(RaftSentence.WITHHOLDS, who=newer, whom=best)
        elif len(rivals := tuple(p for p in candidates if up[p].term == term)) > 1:
            yield self.say(RaftSentence.COMPETES, whom=rivals, term=term, **tally)
        else:
            yield self.say(self._election_cause(best), **tally)

    def _election_cause(self, candidate: int) -> RaftSentence:
        """A candidate's timer has run since its election began. The pokes of that time may be forgotten."""
        pokes = self.moment.pokes
        began = max((span.start for (p, _), span in self.moment.timers.items() if p == candidate), default=0)
        if (began, Poke("timeout", candidate)) in pokes:
            return RaftSentence.ASKS_FORCED
        return (
            RaftSentence.ASKS
            if len(pokes) == RECENT_POKES and pokes[0].time >= began
            else RaftSentence.ASKS_UNHEARD
        )

    def _leading(self, leader: int, up: dict[int, Server]) -> Claim:
        state = up[leader]
        waiting, open_ = state.log[state.commit_index :], self._open(state)
        if rivals := tuple(p for p in up if p != leader and up[p].role == "leader"):
            return self.say(RaftSentence.RIVALS, who=leader, term=state.term, whom=rivals)
        if open_ and self._copies_would_commit(leader):
            copies = _copies(state, len(state.log))
            return self.say(RaftSentence.COPIES, who=leader, entries=open_, copies=copies, needed=self._needed)
        if open_:
            return self.say(RaftSentence.NEEDS_WRITE, who=leader, entries=open_)
        if waiting:
            return self.say(RaftSentence.UNAWARE, who=leader, entries=_names(waiting))
        for other, theirs in up.items():
            if extra := theirs.log[len(state.log) :]:
                return self.say(RaftSentence.HOLDS_EXTRA, who=leader, whom=other, entries=_names(extra))
        return self.say(RaftSentence.LEADS, who=leader, term=state.term)

    def _open(self, state: Server) -> tuple[str, ...]:
        """The entries of a log that nobody has committed."""
        waiting = enumerate(state.log[state.commit_index :], state.commit_index)
        return _names(entry for at, entry in waiting if self._commit_term(at, entry) is None)

    def _copies_would_commit(self, leader: int) -> bool:
        """Asks the protocol itself, so that the answer also holds with a planted bug."""
        state = self.states[leader]
        for peer in range(len(self.states)):
            reply = Message(0, peer, leader, Appended(state.term, True, len(state.log)), 0)
            state, _ = self.model.machine.step(leader, state, Receive(reply))
        return bool(state.commit_index == len(state.log))


def _erased(change: Change) -> dict[int, LogEntry]:
    """The entries that a step took out of a log, by index."""
    before, after = change.before.log, change.after.log
    if after[: len(before)] == before:
        return {}
    return {at: entry for at, entry in enumerate(before) if after[at : at + 1] != (entry,)}


def _last(log: Log) -> tuple[int, int]:
    """How up to date a log is."""
    return term_at(log, len(log)), len(log)


def _copies(leader: Server, index: int) -> int:
    return sum(matched >= index for matched in leader.match_index)


def _names(entries: Iterable[LogEntry]) -> tuple[str, ...]:
    return tuple(entry.command for entry in entries)


def _without(log: Log, other: Log) -> str:
    return " ".join(entry.command for entry in log if entry not in other)


def _erased_in(step: Step) -> str:
    return _without(step.before.log, step.after.log)


def _committed(step: Step) -> str:
    before, after = step.before, step.after
    return _without(after.log[: after.commit_index], before.log[: before.commit_index])


class RaftNarrator(DayNarrator):
    def _sending(self, line: DayMessage) -> Step:
        return next(step for step in self.steps if step.number == line.sent)

    def _lacks(self, vote: DayMessage) -> str:
        """The entries for whose absence a vote is refused."""
        voter = self._sending(vote)
        assert voter.line
        free = voter.after.voted_for is None and voter.payload.term == voter.after.term
        return _without(voter.after.log, self._sending(voter.line).after.log) if free else ""

    def letter(self, line: DayMessage) -> str:
        log = self._sending(line).after.log
        match line.message.payload:
            case RequestVote():
                return f"elect me, I have {log_text(log)}" if log else "elect me, empty log"
            case Vote(granted=True):
                return "votes yes"
            case Vote():
                return f"no: you lack {lacks}" if (lacks := self._lacks(line)) else "no: already voted"
            case AppendEntries(entries=entries) if entries:
                return f"copy {log_text(entries)}"
            case Appended(success=True, index=index):
                return f"copied {log_text(log[index - 1 : index])}"
            case Appended():
                return "cannot copy it"
        return ""

    def result(self, step: Step) -> str:
        if _erased_in(step):
            return f"erases {_erased_in(step)} for {_without(step.after.log, step.before.log)}"
        return f"commits {_committed(step)}" if _committed(step) else ""

    def turning_points(self) -> Evidence:
        refused = [line for line in self._sent(Vote) if not line.message.payload.granted]
        refused += [line for line in self._sent(Appended) if not line.message.payload.success]
        return [*super().turning_points(), *refused]

    def notes(self, process: int) -> tuple[str, ...] | None:
        return (f"has logged {join_names(_names(self.states[process].log)) or 'nothing'}",)

    def _becoming(self, role: str) -> list[Step]:
        return [step for step in self.steps if step.before.role != step.after.role == role]

    def failure(self) -> DayCause | None:
        if self.goal not in ("entries-kept", "state-machine-safety"):
            return None
        leaders = self._becoming("leader")
        if not leaders:
            return DayCause("no candidate received enough votes, so no order was ever logged", ())
        first, last = leaders[0], leaders[-1]
        old, new, entry = self.name(first.process), self.name(last.process), first.after.log[-1]
        if first is last:
            return self._only_leader(first)
        if entry in last.after.log:
            copy = next(s for s in self.steps if s.process == last.process and entry in s.after.log)
            text = f"the copy of {entry.command} reached {new} in time, so the new leader's log kept it"
            return DayCause(text, [copy.line])
        erased = [step for step in self.steps if _erased_in(step)]
        if self.goal == "entries-kept":
            return DayCause(f"{new} won without {entry.command}, but {new}'s log never reached {old}", ())
        if not any(_committed(step) == entry.command for step in self.steps):
            return DayCause(
                f"{entry.command} was never committed, because {old} heard of no second copy", erased
            )
        return DayCause(f"{new} heard of no second copy of the new order, so it was never committed", erased)

    def _only_leader(self, leader: Step) -> DayCause:
        order, name = log_text(leader.after.log), self.name(leader.process)
        rivals = [step for step in self._becoming("candidate") if step.number > leader.number]
        if not rivals:
            return DayCause(
                f"only {name} was ever elected, so no later leader could overwrite {order}", [leader.line]
            )
        rival = rivals[-1]
        refusals = [
            line
            for line in self.day.lines
            if (line.message.receiver, line.message.payload) == (rival.process, Vote(rival.after.term, False))
            and self._lacks(line)
        ]
        if not refusals:
            return DayCause(
                f"{self.name(rival.process)} got too few votes, so nobody could overwrite {order}", [rival]
            )
        voters = self.names(line.message.sender for line in refusals)
        rest = "" if len(refusals) == self.machine.processes - 1 else ", and too few other votes came"
        text = f"{voters} refused to elect {self.name(rival.process)}, whose log lacks {order}{rest}"
        return DayCause(text, refusals)

    def success(self) -> Evidence:
        changes = _erased_in if self.goal == "entries-kept" else _committed
        return [*(step.line for step in self._becoming("leader")[1:]), *filter(changes, self.steps)]


class RaftPresenter(Presenter):
    columns = {
        "log": ("log", "has logged {}"),
        "role": ("role", "is a {}"),
        "committed": ("committed", "has committed {}"),
        "term": ("term", "is in term {}"),
    }

    def narrator(self, couriers: bool) -> type[DayNarrator]:
        raft = self.machine
        short = raft.terms <= 2 and raft.commands == 1 and not raft.heartbeats
        return RaftNarrator if short and not couriers else DayNarrator

    def summary(self, process: int, states: tuple[Any, ...]) -> Notes:
        state = states[process]
        log, committed = log_text(state.log), log_text(state.log[: state.commit_index])
        return f"{state.role} in term {state.term}", f"logged {log}", f"committed {committed}"
