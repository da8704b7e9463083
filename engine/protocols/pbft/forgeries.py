"""The messages that a Byzantine PBFT replica can send under its own name (Castro, Liskov 1999, section 2)."""

from collections.abc import Iterator, Sequence
from typing import Any

from engine.protocols.pbft.messages import Commit, NewView, Prepare, PrePrepare, ViewChange, proposals
from engine.util.fast_replace import replace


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
