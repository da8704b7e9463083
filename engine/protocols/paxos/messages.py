"""The messages and states of Paxos, and its properties (Lamport 2001)."""

from collections import Counter
from collections.abc import Hashable, Iterable, Sequence
from dataclasses import dataclass
from itertools import combinations
from typing import Any

from engine.model.configuration import Configuration
from engine.model.orders import Order
from engine.model.properties import describe_decisions
from engine.model.transitions import Model
from engine.model.verdict import Property, PropertyVerdict
from engine.util.fast_dataclasses import replace
from engine.util.grammar import join_names


@dataclass(frozen=True, slots=True, order=True)
class Prepare:
    """1a: a proposer asks for a promise to ignore all lower ballots."""

    ballot: int


@dataclass(frozen=True, slots=True, order=True)
class Promise:
    """1b: an acceptor's promise, with the ballot and value it accepted last, or 0 and ""."""

    ballot: int
    accepted: int
    value: str


@dataclass(frozen=True, slots=True, order=True)
class Accept:
    """2a: a proposer asks the acceptors to accept a value in its ballot."""

    ballot: int
    value: str


@dataclass(frozen=True, slots=True, order=True)
class Accepted:
    """2b: an acceptor has accepted a value."""

    ballot: int
    value: str


@dataclass(frozen=True, slots=True, order=True)
class Reject:
    """In a running cluster only: an acceptor ignores this ballot, because it has promised a higher one."""

    ballot: int
    promised: int


@dataclass(frozen=True, slots=True)
class Proposer:
    """The state of a proposer.

    Attributes:
        own: the value it wants to propose.
        opened: how many ballots it has started or skipped. In stable storage.
        ballot: the current ballot, or 0.
        phase: asleep, prepare, accept, or learned.
        value: the value that it proposes or has learned, or "".
        promises: the promises for its ballot as (acceptor, accepted ballot, its value), sorted.
        votes: the acceptors that accepted in its ballot, in ascending order.
    """

    own: Order = ""
    opened: int = 0
    ballot: int = 0
    phase: str = "asleep"
    value: Order = ""
    promises: tuple[tuple[int, int, Order], ...] = ()
    votes: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True)
class Acceptor:
    """The state of an acceptor, all of it in stable storage.

    Attributes:
        promised: its promise; it ignores lower ballots.
        accepted: the ballot and value that it accepted last, or (0, "").
        log: everything that it has ever accepted, by ascending ballot. The properties are checked against this.
        sworn: the highest ballot that it ever promised, even if it has forgotten that. Only mutants record it;
            the others never break a promise.
        breach: the first promise that it broke, or None.
        horizon: `log` answers questions about higher ballots only. It is 0 until a running cluster trims `log`.
    """

    promised: int = 0
    accepted: tuple[int, Order] = (0, "")
    log: tuple[tuple[int, Order], ...] = ()
    sworn: int = 0
    breach: Breach | None = None
    horizon: int = 0


@dataclass(frozen=True, slots=True)
class Breach:
    """An acceptor's violation of its promise for ballot `promised`.

    Attributes:
        ballot, value: the proposal in a lower ballot that it accepted.
        after: whether it accepted that after the promise. If not, the promise should have reported it.
    """

    promised: int
    ballot: int
    value: Order
    after: bool


def words(payload: Any) -> str:
    """The name of a message in files and on screen."""
    match payload:
        case Prepare(ballot):
            return f"prepare {ballot}"
        case Promise(ballot, 0):
            return f"promise {ballot}, accepted nothing"
        case Promise(ballot, accepted, value):
            return f"promise {ballot}, accepted {value.upper()} at {accepted}"
        case Accept(ballot, value):
            return f"accept {value.upper()} at {ballot}"
        case Accepted(ballot, value):
            return f"accepted {value.upper()} at {ballot}"
        case Reject(ballot, promised):
            return f"reject {ballot}, promised {promised}"
    return str(payload)


# The properties of Paxos, checked against everything ever accepted (Lamport 2001, section 2.2).

Proposal = tuple[int, str]
"""A ballot and a value."""


def voters(configuration: Configuration, acceptors: Iterable[int], proposal: Proposal) -> list[int]:
    """The acceptors that have ever accepted this proposal."""
    return [a for a in acceptors if proposal in _log(configuration, a)]


def chosen(configuration: Configuration, acceptors: Sequence[int], majority: int) -> list[Proposal]:
    """Every proposal that a majority has ever accepted, by ascending ballot.

    A running cluster trims the logs, and of the older proposals only remembers the first one for each value.
    """
    return sorted({*configuration.noted, *majorities([configuration.states[a] for a in acceptors], majority)})


def majorities(acceptors: Iterable[Any], majority: int) -> list[Proposal]:
    """The proposals that a majority of these acceptors have in their logs."""
    votes = Counter(entry for state in acceptors for entry in state.log)
    return [entry for entry, count in votes.items() if count >= majority]


def agreement(proposers: Sequence[int], acceptors: Sequence[int], majority: int) -> Property:
    """At most one value is ever chosen, and no proposer learns another. Crashed processes count too."""

    def judge(model: Model, configuration: Configuration) -> PropertyVerdict:
        found = chosen(configuration, acceptors, majority)
        if len({value for _, value in found}) > 1:
            two = [next(entry for entry in found if entry[1] == value) for value in model.machine.verdicts]
            (one, first), (other, second) = ((value.upper(), ballot) for ballot, value in two)
            return PropertyVerdict(False, f"{one} is chosen in ballot {first}, {other} in ballot {second}")
        learned = [p for p in proposers if configuration.decisions[p] is not None]
        values = {value for _, value in found} | {configuration.decisions[p] for p in learned}
        if len(values) > 1:
            if len({configuration.decisions[p] for p in learned}) > 1:
                return PropertyVerdict(False, describe_decisions(model, configuration, learned))
            which = _votes_text(model, configuration, acceptors, found[0])
            return PropertyVerdict(False, f"{which}, yet {describe_decisions(model, configuration, learned)}")
        if not found:
            return PropertyVerdict(True, "nothing is chosen yet")
        return PropertyVerdict(True, _votes_text(model, configuration, acceptors, found[0]))

    kept = "at most one order is ever chosen"
    return Property("agreement", "always", judge, kept, "two orders are chosen")


def validity(proposers: Sequence[int], acceptors: Sequence[int], majority: int) -> Property:
    """Only values that a proposer started with are chosen or learned."""

    def judge(model: Model, configuration: Configuration) -> PropertyVerdict:
        own = {model.inputs[p] for p in proposers}
        values = {value for _, value in chosen(configuration, acceptors, majority)}
        values |= {configuration.decisions[p] for p in proposers} - {None}
        for value in sorted(values - own):
            return PropertyVerdict(False, f"{value.upper()} is chosen though no proposer started with it")
        if not values:
            return PropertyVerdict(True, "nothing is chosen yet")
        return PropertyVerdict(
            True, f"a proposer started with {join_names(sorted(value.upper() for value in values))}"
        )

    kept = "only a value that a proposer started with is chosen"
    return Property("validity", "always", judge, kept, "a value is chosen that no proposer started with")


def promises_kept(proposers: Sequence[int]) -> Property:
    """P1a: a promise reports the last proposal accepted, and after it nothing in a lower ballot is accepted."""

    def judge(model: Model, configuration: Configuration) -> PropertyVerdict:
        for p, state in enumerate(configuration.states):
            if p in proposers or state.breach is None:
                continue
            broken = f"{model.name(p)} promised {state.breach.promised} and"
            what = f"accepted {state.breach.value.upper()} at {state.breach.ballot}"
            then = "then" if state.breach.after else "did not say that it had"
            return PropertyVerdict(False, f"{broken} {then} {what}")
        return PropertyVerdict(True, "every promise is kept")

    kept = "every acceptor keeps its promises"
    return Property("promises-kept", "always", judge, kept, "an acceptor breaks its promise")


def proposals_safe(proposers: Sequence[int], acceptors: Sequence[int], majority: int) -> Property:
    """P2c: for a proposal (b, v), some majority accepted nothing below b, or v in the highest ballot below."""

    def judge(model: Model, configuration: Configuration) -> PropertyVerdict:
        states = configuration.states
        horizon = max(states[a].horizon for a in acceptors)
        proposals = {(states[p].ballot, states[p].value) for p in proposers if states[p].value}
        proposals |= {entry for a in acceptors for entry in _log(configuration, a)}
        for ballot, value in sorted(proposals):
            if ballot > horizon and not any(
                _allows(configuration, quorum, ballot, value) for quorum in combinations(acceptors, majority)
            ):
                return PropertyVerdict(False, f"no majority allows {value.upper()} to be proposed at {ballot}")
        return PropertyVerdict(True, "every proposal is allowed by a majority")

    kept = "every proposal respects what a majority accepted in lower ballots"
    return Property(
        "proposals-safe", "always", judge, kept, "a proposal ignores what was accepted in lower ballots"
    )


def normalize_ballots(configuration: Configuration, proposers: int) -> Hashable:
    """A configuration with its ballots shifted down by the same number of rounds for all proposers.

    Proposers only compare ballots and add to them. So two configurations with equal patterns behave alike, as
    long as no proposer has used up its ballots. A schedule that leads from one to the other can be repeated
    forever.
    """
    states: list[Any] = list(configuration.states)
    shift = proposers * min(state.opened for state in states[:proposers])

    def back(ballot: int) -> int | None:
        return ballot - shift if ballot else None

    proposer_states = [
        (
            replace(state, opened=state.opened - shift // proposers, ballot=0, promises=()),
            back(state.ballot),
            tuple((a, back(ballot), value) for a, ballot, value in state.promises),
        )
        for state in states[:proposers]
    ]
    acceptor_states = [
        (back(state.promised), tuple((back(ballot), value) for ballot, value in (state.accepted, *state.log)))
        for state in states[proposers:]
    ]
    in_flight = Counter(
        (
            m.sender,
            m.receiver,
            type(m.payload),
            back(m.payload.ballot),
            back(getattr(m.payload, "accepted", 0)),
            getattr(m.payload, "value", ""),
        )
        for m in configuration.wire
    )
    rest = (frozenset(configuration.timers), configuration.crashed, configuration.decisions)
    return tuple[object, ...]((*proposer_states, *acceptor_states, frozenset(in_flight.items()), *rest))


def _allows(configuration: Configuration, quorum: Iterable[int], ballot: int, value: str) -> bool:
    below = [entry for a in quorum for entry in _log(configuration, a) if entry[0] < ballot]
    return not below or max(below)[1] == value


def _log(configuration: Configuration, acceptor: int) -> tuple[Proposal, ...]:
    log: tuple[Proposal, ...] = configuration.states[acceptor].log
    return log


def _votes_text(
    model: Model, configuration: Configuration, acceptors: Sequence[int], proposal: Proposal
) -> str:
    names = [model.name(a) for a in voters(configuration, acceptors, proposal)]
    who = join_names(names) if 2 * len(names) > len(acceptors) else "a majority"
    return f"{who} accepted {proposal[1].upper()} at {proposal[0]}"
