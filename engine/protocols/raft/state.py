"""The state and messages of a Raft server, and Raft's safety properties (Ongaro and Ousterhout 2014)."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import combinations, product
from typing import Final, Literal, NamedTuple

from engine.model.configuration import Configuration
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict


class LogEntry(NamedTuple):
    """A command, and the term in which a leader received it."""

    term: int
    command: str


Log = tuple[LogEntry, ...]


def term_at(log: Log, index: int) -> int:
    """The term of an entry, or 0 if there is none."""
    return log[index - 1].term if 0 < index <= len(log) else 0


def log_text(log: Log) -> str:
    """The commands of a log, as in "A1 B2"."""
    return " ".join(entry.command for entry in log) or "none"


@dataclass(frozen=True, slots=True)
class Server:
    """A server's state; the first three fields are in stable storage. Entries are applied on commit."""

    term: int = 0
    voted_for: int | None = None
    log: Log = ()
    role: Literal["follower", "candidate", "leader"] = "follower"
    commit_index: int = 0
    votes: frozenset[int] = frozenset()
    next_index: tuple[int, ...] = ()
    match_index: tuple[int, ...] = ()
    heartbeats: int = 0


@dataclass(frozen=True, slots=True)
class RequestVote:
    """A candidate's vote request, with the index and term of its last log entry."""

    term: int
    last_term: int
    last_index: int

    def __str__(self) -> str:
        return f"elect me, term {self.term}"


@dataclass(frozen=True, slots=True)
class Vote:
    term: int
    granted: bool

    def __str__(self) -> str:
        return f"vote {'yes' if self.granted else 'no'}, term {self.term}"


@dataclass(frozen=True, slots=True)
class AppendEntries:
    """A leader sends the entries after `prev_index`. A heartbeat has none."""

    term: int
    prev_index: int
    prev_term: int
    entries: Log
    leader_commit: int

    def __str__(self) -> str:
        what = f"append {log_text(self.entries)}" if self.entries else "heartbeat"
        return f"{what}, term {self.term}"


@dataclass(frozen=True, slots=True)
class Appended:
    """The reply to `AppendEntries`. `index` is the last matching entry, or the first rejected one."""

    term: int
    success: bool
    index: int

    def __str__(self) -> str:
        return f"{'stored' if self.success else 'rejected'} entry {self.index}, term {self.term}"


def message_text(message: object) -> str:
    """A message with the terms and indices that its receiver checks. `str` gives its name in files."""
    match message:
        case RequestVote(term, last_term, last_index):
            log = f"last index {last_index} of term {last_term}" if last_index else "empty log"
            return f"RequestVote: elect me, term {term}, {log}"
        case Vote(term, granted):
            return f"vote {'granted' if granted else 'refused'}, term {term}"
        case AppendEntries(term, prev_index, prev_term, entries, commit):
            what = f"AppendEntries {log_text(entries)}" if entries else "heartbeat"
            after = f"after index {prev_index} of term {prev_term}" if prev_index else "at index 1"
            return f"{what}, term {term}, {after}" + (f", commit {commit}" if commit else "")
        case Appended(term, True, index):
            return f"accepted, term {term}, matches to index {index}"
        case Appended(term, False, index):
            return f"rejected, term {term}, at index {index}"
    return str(message)


# The five safety properties of Raft (Ongaro and Ousterhout 2014, Figure 3), and one that it does not have.
#
# Each check yields a sentence for every violation. Most need the history of the run, which `records` collects.


class TermLog(NamedTuple):
    """A log that a server had as leader, or had committed, in some term."""

    kind: Literal["led", "committed"]
    term: int
    server: int
    log: Log


def records(states: Sequence[Server]) -> Iterator[TermLog]:
    """The history variables for these states."""
    for server, state in enumerate(states):
        if state.role == "leader":
            yield TermLog("led", state.term, server, state.log)
        if state.commit_index:
            yield TermLog("committed", state.term, server, state.log[: state.commit_index])


def compacted(history: tuple[TermLog, ...], new: Iterable[TermLog]) -> tuple[TermLog, ...]:
    """The history with new records, but without any that another implies. It grows with leaders, not writes."""
    for record in new:
        if not any(_implies(old, record) for old in reversed(history)):
            history = tuple(sorted([record, *(old for old in history if not _implies(record, old))]))
    return history


def _implies(record: TermLog, other: TermLog) -> bool:
    if record.kind == other.kind == "committed":
        return record.term <= other.term and _is_prefix(other.log, record.log)
    return record[:3] == other[:3] and _is_prefix(other.log, record.log)


def _is_prefix(prefix: Log, log: Log) -> bool:
    return log[: len(prefix)] == prefix


def _history(now: Configuration, kind: str) -> list[TermLog]:
    return [record for record in now.noted if record.kind == kind]


def _missing(prefix: Log, log: Log) -> Log:
    if _is_prefix(prefix, log):
        return ()
    return tuple(entry for i, entry in enumerate(prefix) if log[i : i + 1] != (entry,))


def _two_leaders(model: Model, now: Configuration) -> Iterator[str]:
    for a, b in combinations(_history(now, "led"), 2):
        if a.term == b.term and a.server != b.server:
            yield f"{model.name(a.server)} and {model.name(b.server)} both won term {a.term}"


def _leader_erased(model: Model, now: Configuration) -> Iterator[str]:
    for led in _history(now, "led"):
        state = now.states[led.server]
        if (state.role, state.term) == ("leader", led.term) and (lost := _missing(led.log, state.log)):
            yield f"{model.name(led.server)} erased {log_text(lost)} while leading"


def _mismatches(model: Model, now: Configuration) -> Iterator[str]:
    for (p, a), (q, b) in combinations(enumerate(state.log for state in now.states), 2):
        # If the logs agree up to their last shared entry, they agree up to all earlier ones.
        shared = next((i for i in range(min(len(a), len(b)), 0, -1) if a[i - 1].term == b[i - 1].term), 0)
        if a[:shared] != b[:shared]:
            yield f"{model.name(p)} has {log_text(a)}, but {model.name(q)} has {log_text(b)}"


def _incomplete_leaders(model: Model, now: Configuration) -> Iterator[str]:
    for committed, led in product(_history(now, "committed"), _history(now, "led")):
        if led.term > committed.term and (lost := _missing(committed.log, led.log)):
            yield f"{model.name(led.server)} became leader without the committed {log_text(lost)}"


def _conflicts(model: Model, now: Configuration) -> Iterator[str]:
    for a, b in combinations(_history(now, "committed"), 2):
        if _is_prefix(a.log, b.log):
            continue
        for ours, theirs in zip(a.log, b.log, strict=False):
            if ours != theirs:
                first, second = model.name(a.server), "later" if a.server == b.server else model.name(b.server)
                yield f"{first} committed {ours.command}, but {second} committed {theirs.command} in its place"


def _overwritten(model: Model, now: Configuration) -> Iterator[str]:
    for led in _history(now, "led"):
        if lost := _missing(led.log, now.states[led.server].log):
            yield f"{model.name(led.server)} had to erase {log_text(lost)}"


def _property(
    name: str,
    violations: Callable[[Model, Configuration], Iterator[str]],
    kept: str,
    broken: str,
    promised: bool = True,
) -> Property:
    def judge(model: Model, now: Configuration) -> PropertyVerdict:
        violation = next(violations(model, now), None)
        return PropertyVerdict(violation is None, violation or kept)

    return Property(name, "always", judge, kept, broken, promised)


PROPERTIES: Final = (
    _property("election-safety", _two_leaders, "each term has at most one leader", "a term has two leaders"),
    _property("leader-append-only", _leader_erased, "leaders only append", "a leader erases an entry"),
    _property(
        "log-matching", _mismatches, "logs agree up to any shared entry", "logs differ up to a shared entry"
    ),
    _property(
        "leader-completeness",
        _incomplete_leaders,
        "every new leader has all committed entries",
        "a new leader lacks a committed entry",
    ),
    _property(
        "state-machine-safety",
        _conflicts,
        "no committed entry is replaced",
        "two entries are committed at the same index",
    ),
    _property(
        "entries-kept",
        _overwritten,
        "no former leader has erased an entry",
        "a former leader erases an entry",
        promised=False,
    ),
)
