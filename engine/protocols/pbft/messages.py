"""The messages of PBFT, the state of a replica, and its properties (Castro, Liskov 1999)."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, Final

from engine.model.configuration import Configuration
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict
from engine.util.fast_dataclasses import replace
from engine.util.grammar import join_names, with_verb

NULL: Final = "null"
"""The no-op request, which a new view proposes for sequence numbers with nothing prepared."""

VoteKey = tuple[int, int, str]
"""(view, sequence number, request)."""

Certificate = tuple[int, int, str]
"""(sequence number, view, request): a proof that the request was prepared. In the paper it contains signed
messages. Here traitors are only offered certificates that they have."""

ViewChangeReport = tuple[int, tuple[Certificate, ...]]
"""(replica, its certificates): the report of a replica that asks for a new view."""


@dataclass(frozen=True, slots=True, order=True)
class PrePrepare:
    """The primary of a view assigns a sequence number to a request."""

    view: int
    number: int
    request: str


@dataclass(frozen=True, slots=True, order=True)
class Prepare:
    """A backup has accepted the primary's assignment."""

    view: int
    number: int
    request: str


@dataclass(frozen=True, slots=True, order=True)
class Commit:
    """A replica has prepared a request."""

    view: int
    number: int
    request: str


@dataclass(frozen=True, slots=True, order=True)
class ViewChange:
    """A replica asks for this view, and reports the last request that it prepared for each number."""

    view: int
    prepared: tuple[Certificate, ...]


@dataclass(frozen=True, slots=True, order=True)
class NewView:
    """The new primary starts a view, with the view-change reports and the proposals derived from them."""

    view: int
    changes: tuple[ViewChangeReport, ...]
    proposals: tuple[tuple[int, str], ...]


@dataclass(frozen=True, slots=True, order=True)
class Requests:
    """In a running cluster only: a replica relays client requests."""

    requests: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Replica:
    """The state of a replica. Messages of later views are stored until it enters them.

    Attributes:
        view: its current view.
        active: whether it is active in that view, or still waiting for the new primary.
        proposed: the primaries' assignments, one for each view and number.
        prepares, commits: the messages received as ((view, number, request), replica), including its own.
        backed: the assignments that it has accepted.
        prepared: the requests that it has prepared.
        committed: the requests that it has committed as (number, request), sorted.
        changes: the reports as (view, replica, certificates), keeping the first from each replica for each
            view.
        known, taken: in a running cluster, the new requests that it knows, and those that clients sent to it.
        good_views: in a running cluster, the later views in which it executed a request or waited for none.
    """

    view: int = 0
    active: bool = True
    proposed: frozenset[VoteKey] = frozenset()
    prepares: frozenset[tuple[VoteKey, int]] = frozenset()
    commits: frozenset[tuple[VoteKey, int]] = frozenset()
    backed: frozenset[VoteKey] = frozenset()
    prepared: frozenset[VoteKey] = frozenset()
    committed: tuple[tuple[int, str], ...] = ()
    changes: frozenset[tuple[int, int, tuple[Certificate, ...]]] = frozenset()
    known: tuple[str, ...] = ()
    taken: tuple[str, ...] = ()
    good_views: frozenset[int] = frozenset()


def proposals(changes: Iterable[ViewChangeReport]) -> tuple[tuple[int, str], ...]:
    """The requests that a new view must re-propose, as (number, request).

    For each number up to the highest one reported, it is the request prepared in the highest view, or null.
    """
    reported = sorted(certificate for _, certificates in changes for certificate in certificates)
    last = {number: request for number, _, request in reported}
    return tuple((k, last.get(k, NULL)) for k in range(1, max(last, default=0) + 1))


def words(payload: Any, names: Sequence[str] = ()) -> str:
    """The name of a message in files and on screen. Without `names`, the replicas are called R0, R1, ..."""
    match payload:
        case PrePrepare(view, number, request):
            return f"view {view}: number {number} is {request}"
        case Prepare(view, number, request):
            return f"view {view}: prepare {request} as {number}"
        case Commit(view, number, request):
            return f"view {view}: commit {request} as {number}"
        case ViewChange(view, ()):
            return f"change to view {view}, nothing prepared"
        case ViewChange(view, prepared):
            held = ", ".join(f"{request} as {number} in view {seen}" for number, seen, request in prepared)
            return f"change to view {view}, prepared {held}"
        case NewView(view, changes, again):
            by = ", ".join(names[replica] if names else f"R{replica}" for replica, _ in changes)
            what = (
                ", ".join(f"number {number} is {request}" for number, request in again) or "nothing to repeat"
            )
            return f"new view {view} by {by}: {what}"
        case Requests(requests):
            return f"request {', '.join(requests)}"
    return str(payload)


# The messages that a Byzantine PBFT replica can send under its own name (Castro, Liskov 1999, section 2).


def substitute_payloads(process: int, payload: Any, requests: Sequence[str]) -> tuple[Any, ...]:
    """The payloads that a traitor can send instead of this one, with silence last.

    It can name another request, or hide what it has prepared. As the new primary, it can start a view with its
    own certificates hidden, or omit the last proposal (which the others reject). It cannot claim certificates
    that it does not have.
    """
    match payload:
        case PrePrepare() | Prepare() | Commit():
            named = sorted({*requests, payload.request})
            return (*(replace(payload, request=request) for request in named), None)
        case ViewChange(view, prepared) if prepared:
            return (payload, ViewChange(view, ()), None)
        case NewView(view, changes, again):
            bare = tuple((p, () if p == process else held) for p, held in changes)
            lies = (NewView(view, bare, proposals(bare)), NewView(view, changes, again[:-1]))
            return (*dict.fromkeys((payload, *lies)), None)
    return (payload, None)


def injectable_payloads(process: int, replicas: int, requests: Sequence[str], views: int) -> Iterator[Any]:
    """The payloads that a traitor can inject at any time, regardless of what it has received."""
    for view in range(views):
        if view:
            yield ViewChange(view, ())
        for number in range(1, len(requests) + 1):
            for request in requests:
                leads = process == view % replicas
                yield PrePrepare(view, number, request) if leads else Prepare(view, number, request)
                yield Commit(view, number, request)


# The properties of PBFT, checked against what replicas have committed (Castro, Liskov 1999, section 4.5).


def executed(committed: tuple[tuple[int, str], ...]) -> tuple[str, ...]:
    """The requests that can be executed: committed without a gap from number 1, each once, without null."""
    done: list[str] = []
    for place, (number, request) in enumerate(sorted(committed), 1):
        if number != place:
            break
        if request != NULL and request not in done:
            done.append(request)
    return tuple(done)


def _loyal(configuration: Configuration) -> list[tuple[int, Any]]:
    """The non-Byzantine replicas with their states, including crashed ones."""
    return [(p, state) for p, state in enumerate(configuration.states) if p not in configuration.traitors]


def _requested(initial: Sequence[str], configuration: Configuration) -> tuple[str, ...]:
    """All requests so far. One that a client sent to a traitor counts too."""
    return (*initial, *(request for state in configuration.states for request in state.taken))


def _agreement(model: Model, configuration: Configuration) -> PropertyVerdict:
    first: dict[int, tuple[int, str]] = {}
    for p, state in _loyal(configuration):
        for number, request in state.committed:
            other, known = first.setdefault(number, (p, request))
            if known != request:
                ours = f"{model.name(other)} committed {known} as {number}"
                return PropertyVerdict(False, f"{ours}, {model.name(p)} committed {request}")
    if not first:
        return PropertyVerdict(True, "nobody has committed anything")
    what = [f"{k} is {'empty' if request == NULL else request}" for k, (_, request) in sorted(first.items())]
    return PropertyVerdict(True, f"the logs agree: {join_names(what)}")


def _validity(requests: Sequence[str], model: Model, configuration: Configuration) -> PropertyVerdict:
    for p, state in _loyal(configuration):
        for request in executed(state.committed):
            if request not in requests:
                return PropertyVerdict(False, f"{model.name(p)} executed {request}, which no client asked for")
    return PropertyVerdict(True, "only client requests were executed, once each")


def _answered(
    requests: Sequence[str], faults: int, model: Model, configuration: Configuration
) -> PropertyVerdict:
    states = _loyal(configuration)
    for request in requests:
        by = [model.name(p) for p, state in states if request in executed(state.committed)]
        if len(by) <= faults:
            who = f"only {join_names(by)}" if by else "no loyal replica"
            return PropertyVerdict(
                False, f"{who} executed {request}, but its client needs {faults + 1} matching replies"
            )
    return PropertyVerdict(True, f"at least {faults + 1} loyal replicas executed each request")


def _termination(requests: Sequence[str], model: Model, configuration: Configuration) -> PropertyVerdict:
    waiting = [
        model.name(p)
        for p, state in _loyal(configuration)
        if p not in configuration.crashed and len(executed(state.committed)) < len(requests)
    ]
    if waiting:
        return PropertyVerdict(False, f"{with_verb(waiting, 'has', 'have')} not executed every request")
    return PropertyVerdict(True, "every loyal replica executed every request")


def _primary_kept(model: Model, configuration: Configuration) -> PropertyVerdict:
    moved_on = [model.name(p) for p, state in _loyal(configuration) if state.view > 0]
    first = model.name(0)
    if len(moved_on) == len(_loyal(configuration)):
        return PropertyVerdict(False, f"nobody follows {first} any more")
    return PropertyVerdict(
        True, f"only {join_names(moved_on)} asked for another leader" if moved_on else f"{first} still leads"
    )


def pbft_properties(requests: Sequence[str], faults: int) -> tuple[Property, ...]:
    """The properties of PBFT: agreement per sequence number, validity, client replies and termination.

    A client accepts a reply once `faults` + 1 replicas have sent it.
    """
    return (
        Property(
            "agreement",
            "always",
            _agreement,
            "no two loyal replicas commit different requests under one number",
            "two loyal replicas commit different requests under one number",
        ),
        Property(
            "validity",
            "always",
            lambda model, now: _validity(_requested(requests, now), model, now),
            "only what clients asked for is executed",
            "something is executed that no client asked for",
        ),
        Property(
            "answered",
            "eventually",
            lambda model, now: _answered(_requested(requests, now), faults, model, now),
            "every client gets enough matching replies",
            "a client waits forever",
        ),
        Property(
            "termination",
            "eventually",
            lambda model, now: _termination(_requested(requests, now), model, now),
            "every loyal replica executes every request",
            "a loyal replica never executes every request",
        ),
        Property(
            "office",
            "eventually",
            _primary_kept,
            "the first leader stays in office",
            "the first leader is voted out",
            promised=False,
        ),
    )
