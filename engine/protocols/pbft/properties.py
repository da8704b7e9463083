"""The properties of PBFT, checked against what replicas have committed (Castro, Liskov 1999, section 4.5)."""

from collections.abc import Sequence
from typing import Any

from engine.model.configuration import Configuration
from engine.model.properties import Property, Verdict
from engine.model.transitions import Model
from engine.protocols.pbft.messages import NULL
from engine.util.grammar import join_names, with_verb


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


def _agreement(model: Model, configuration: Configuration) -> Verdict:
    first: dict[int, tuple[int, str]] = {}
    for p, state in _loyal(configuration):
        for number, request in state.committed:
            other, known = first.setdefault(number, (p, request))
            if known != request:
                ours = f"{model.name(other)} committed {known} as {number}"
                return Verdict(False, f"{ours}, {model.name(p)} committed {request}")
    if not first:
        return Verdict(True, "nobody has committed anything")
    what = [f"{k} is {'empty' if request == NULL else request}" for k, (_, request) in sorted(first.items())]
    return Verdict(True, f"the logs agree: {join_names(what)}")


def _validity(requests: Sequence[str], model: Model, configuration: Configuration) -> Verdict:
    for p, state in _loyal(configuration):
        for request in executed(state.committed):
            if request not in requests:
                return Verdict(False, f"{model.name(p)} executed {request}, which no client asked for")
    return Verdict(True, "only client requests were executed, once each")


def _answered(requests: Sequence[str], faults: int, model: Model, configuration: Configuration) -> Verdict:
    states = _loyal(configuration)
    for request in requests:
        by = [model.name(p) for p, state in states if request in executed(state.committed)]
        if len(by) <= faults:
            who = f"only {join_names(by)}" if by else "no loyal replica"
            return Verdict(
                False, f"{who} executed {request}, but its client needs {faults + 1} matching replies"
            )
    return Verdict(True, f"at least {faults + 1} loyal replicas executed each request")


def _termination(requests: Sequence[str], model: Model, configuration: Configuration) -> Verdict:
    waiting = [
        model.name(p)
        for p, state in _loyal(configuration)
        if p not in configuration.crashed and len(executed(state.committed)) < len(requests)
    ]
    if waiting:
        return Verdict(False, f"{with_verb(waiting, 'has', 'have')} not executed every request")
    return Verdict(True, "every loyal replica executed every request")


def _primary_kept(model: Model, configuration: Configuration) -> Verdict:
    moved_on = [model.name(p) for p, state in _loyal(configuration) if state.view > 0]
    first = model.name(0)
    if len(moved_on) == len(_loyal(configuration)):
        return Verdict(False, f"nobody follows {first} any more")
    return Verdict(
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
