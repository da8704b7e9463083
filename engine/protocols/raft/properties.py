"""The five safety properties of Raft (Ongaro and Ousterhout 2014, Figure 3), and one that it does not have.

Each check yields a sentence for every violation. Most need the history of the run, which `records` collects.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import combinations, product
from typing import Final, Literal, NamedTuple

from engine.model.configuration import Configuration
from engine.model.properties import Property, Verdict
from engine.model.transitions import Model
from engine.protocols.raft.state import Log, Server, log_text


class Record(NamedTuple):
    """A log that a server had as leader, or had committed, in some term."""

    kind: Literal["led", "committed"]
    term: int
    server: int
    log: Log


def records(states: Sequence[Server]) -> Iterator[Record]:
    """The history variables for these states."""
    for server, state in enumerate(states):
        if state.role == "leader":
            yield Record("led", state.term, server, state.log)
        if state.commit_index:
            yield Record("committed", state.term, server, state.log[: state.commit_index])


def compacted(history: tuple[Record, ...], new: Iterable[Record]) -> tuple[Record, ...]:
    """The history with new records, but without any that another implies. It grows with leaders, not writes."""
    for record in new:
        if not any(_implies(old, record) for old in reversed(history)):
            history = tuple(sorted([record, *(old for old in history if not _implies(record, old))]))
    return history


def _implies(record: Record, other: Record) -> bool:
    if record.kind == other.kind == "committed":
        return record.term <= other.term and _is_prefix(other.log, record.log)
    return record[:3] == other[:3] and _is_prefix(other.log, record.log)


def _is_prefix(prefix: Log, log: Log) -> bool:
    return log[: len(prefix)] == prefix


def _history(now: Configuration, kind: str) -> list[Record]:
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
    def judge(model: Model, now: Configuration) -> Verdict:
        violation = next(violations(model, now), None)
        return Verdict(violation is None, violation or kept)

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
