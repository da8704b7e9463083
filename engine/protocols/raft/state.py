"""The state and the messages of a Raft server (Ongaro and Ousterhout 2014, Figure 2). Indices start at 1."""

from dataclasses import dataclass
from typing import Literal, NamedTuple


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
