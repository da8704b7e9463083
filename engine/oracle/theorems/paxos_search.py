"""An exhaustive search of Paxos schedules with state-space reduction (Lamport 2001, "Paxos Made Simple").

The generic search (`search`) visits too many configurations here. Four sound reductions are used:

*Stale messages.* A message that a process ignores now will always be ignored: the promise of an acceptor and
the ballot of a proposer only grow, a proposer ignores responses to earlier ballots or phases, and no response
precedes its request. So it does not matter when such messages arrive, and configurations that differ only in
them are merged. (All messages count if an acceptor may promise a lower ballot, or forget its promise.)

*Symmetry.* Nothing depends on which acceptor does something, only on how many do. Everything about one acceptor
is bundled: its state, the messages to and from it, and what proposers heard from it. These bundles are sorted.
(If only some acceptors are mutants, their bundles say so.)

*Prepaid steps.* A run is over when nothing is pending. So every message and every timer eventually costs one
step, which is charged when the message is sent or the timer is set. The cost then does not depend on which
stale messages have arrived, and merged configurations have the same remaining costs. (A crash removes messages,
so steps are not counted if a process can crash.)

*Learning is irrelevant.* If a proposer asks a majority, the value that it learns is already in the logs of a
majority, and the logs determine every invariant. A proposer that has learned a value merely stops starting
ballots. So for invariants the search ignores all responses to proposals. (If steps are counted, it does so only
when there is no second ballot that learning could avoid.)
"""

from collections.abc import Hashable
from functools import lru_cache
from typing import Any

from engine.model.actions import Delivery, Expiry
from engine.model.configuration import Configuration, Phase
from engine.model.events import Message, Receive
from engine.model.network_faults import PERFECT
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.transitions import Model
from engine.model.versions import RulesVersion
from engine.oracle.answers import gave_up, impossible
from engine.oracle.explore import BestFirst
from engine.oracle.question import DEFAULT_LIMITS, Answer, Explanation, Question, SearchLimits, Unanswerable
from engine.oracle.search import EXHAUSTIVE_SEARCH, LEAST_COST
from engine.protocols.paxos.machine import Paxos
from engine.protocols.paxos.messages import Accepted, normalize_ballots
from engine.util.fast_dataclasses import replace


def answer(question: Question, limits: SearchLimits = DEFAULT_LIMITS) -> Answer:
    """Whether the scheduler can give a Paxos property the wanted value, and the minimum number of steps.

    Every run ends because ballots are bounded, so the answer is also exact for properties of final states.

    Raises:
        Unanswerable: the protocol is different; the scheduler is not searched over; messages can be lost, or
            must arrive in order or within a bound; or steps are counted where processes can crash.
    """
    _check(question)
    model, start = question.model, question.start
    count_steps = question.measure == "steps"
    invariant = find_property(model, question.about).kind == "always" and not question.wanted
    reduced = ReducedStateSpace(model, deaf=invariant and _learning_is_irrelevant(model, count_steps))
    found = BestFirst(
        start.now, reduced.key, len(start.now.wire) + _certain_timers(model, start.now) if count_steps else 0
    )
    states = 0
    for _, cost, number, now in found:
        states += 1
        if limits.should_stop(states):
            return gave_up(states)
        options = reduced.options(now)
        done = not any(isinstance(event, Delivery | Expiry) for _, event in options)
        # A broken property stays broken, because logs only grow and nobody forgets what it learned. The end
        # of the run is checked anyway.
        if (done or (invariant and not count_steps)) and question.reached(now):
            run = start.then(*found.picks(number)).finish_honestly()
            if question.reached(run.now):
                text = (
                    f"No schedule gets there in fewer than {cost} steps ({states:,} positions were searched)."
                )
                if count_steps:
                    text = f"Nothing cheaper exists among {states:,} positions."
                return Answer(
                    "winnable", Explanation(LEAST_COST, text), cost if count_steps else None, run, states=states
                )
        for option, event in options:
            after = model.apply(now, option)
            step = _step_cost(model, now, after, isinstance(event, Expiry)) if count_steps else 1
            found.add(after, cost + step, number, option)
    text = f"All schedules were searched, in {states:,} positions, and none leads to the goal."
    return impossible(EXHAUSTIVE_SEARCH, text, states=states)


def _check(question: Question) -> None:
    model, faults = question.model, question.model.faults
    if not isinstance(model.machine, Paxos) or not question.owns("scheduler"):
        raise Unanswerable("only the scheduler of Paxos is searched over here")
    if faults.captures != 0 or faults.fair is not None or faults.fifo or faults.roads != PERFECT:
        raise Unanswerable("no letter may be lost, and letters may arrive in any order")
    if faults.traitors or faults.seats or model.held:
        raise Unanswerable("only the scheduler may choose")
    if question.measure not in (None, "none", "steps") or (question.measure == "steps" and faults.crashes):
        raise Unanswerable("only steps are counted, and only where nobody crashes")


def _learning_is_irrelevant(model: Model, counts: bool) -> bool:
    """Whether the logs and the cost stay the same if no proposer ever learns a value."""
    machine = model.machine
    assert isinstance(machine, Paxos)
    asks = min(machine.quorums) >= machine.majority and machine.mutant != "small-quorum"
    return asks and (not counts or max(machine.ballots_of) == 1)


def _certain_timers(model: Model, now: Configuration) -> int:
    """The number of timers that are certain to expire. From rules version 4 on, any may be cancelled."""
    return 0 if RulesVersion(model.machine.rules).cancels_timers else len(now.timers)


def _step_cost(model: Model, now: Configuration, after: Configuration, expired: bool) -> int:
    """The cost of a step, prepaying for the messages and timers that are certain to take a step later."""
    return after.sent - now.sent + _certain_timers(model, after) - _certain_timers(model, now) + expired


class ReducedStateSpace:
    """The reduced state space of Paxos without message loss.

    With `deaf`, proposers are assumed to ignore all responses to proposals.
    """

    def __init__(self, model: Model, deaf: bool = False) -> None:
        assert isinstance(model.machine, Paxos)
        self._machine = model.machine
        self._deaf = deaf
        mutant, restarts = model.machine.mutant, model.faults.restarts
        # Acceptors that may later react to a message that they would ignore now.
        self._forgetful = mutant == "lower-promise" or (mutant == "forget-at-restart" and restarts > 0)
        # The same message and state recur in thousands of configurations.
        self._changes = lru_cache(maxsize=100_000)(self._change)

    def has_effect(self, now: Configuration, message: Message) -> bool:
        """Whether delivering a message can still have an effect."""
        receiver = message.receiver
        if self._deaf and type(message.payload) is Accepted:
            return False
        return self._forgetful or self._changes(now.states[receiver], message.sender, receiver, message.payload)

    def _change(self, state: Any, sender: int, receiver: int, payload: Any) -> bool:
        heard = Receive(Message(0, sender, receiver, payload, 0))
        return self._machine.step(receiver, state, heard) != (state, ())

    def options(self, now: Configuration) -> list[tuple[int, Any]]:
        """The index and event of each option that can have an effect."""
        if now.phase is not Phase.SCHEDULE:
            return []
        return [
            (option, event)
            for option, event in enumerate(now.agenda[0])
            if not isinstance(event, Delivery) or self.has_effect(now, event.messages[0])
        ]

    def key(self, now: Configuration) -> Hashable:
        """A key that is equal for merged configurations."""
        machine = self._machine
        proposers: list[Any] = [now.states[p] for p in machine.proposers]
        in_transit: dict[int, list[tuple[int, bool, str]]] = {a: [] for a in machine.acceptors}
        for message in now.wire:
            if self.has_effect(now, message):
                outbound = message.sender in machine.proposers
                proposer, acceptor = (
                    (message.sender, message.receiver) if outbound else (message.receiver, message.sender)
                )
                in_transit[acceptor].append((proposer, outbound, _sort_key(message.payload)))
        bundles = [
            (
                _sort_key(now.states[a]),
                tuple(sorted(in_transit[a])),
                tuple(tuple(row[1:] for row in state.promises if row[0] == a) for state in proposers),
                tuple(a in state.votes for state in proposers),
                a in now.crashed,
                a in machine.mutants,
            )
            for a in machine.acceptors
        ]
        stripped = tuple(replace(state, promises=(), votes=()) for state in proposers)
        down = tuple(p for p in now.crashed if p in machine.proposers)
        return (
            tuple(sorted(bundles)),
            stripped,
            frozenset(now.timers),
            down,
            now.restarts,
            now.decisions[: len(machine.proposers)],
        )


def find_livelock(run: Run[Configuration]) -> tuple[int, int] | None:
    """Find a livelock: two points of a run between which its schedule can be repeated forever.

    At both points the processes are in equivalent states (`paxos.properties.pattern`), and nobody has learned
    anything. No message that was in transit at the first is still there at the second. So every message
    arrives, and still nothing is chosen. This shows that no retry policy alone can make Paxos terminate
    (Fischer, Lynch, Paterson 1985).

    Returns:
        The number of picks made at each of the two points, for the earliest such pair; None if there is none.

    Raises:
        Unanswerable: it is not a run of Paxos.
    """
    machine = getattr(run.model, "machine", None)
    if not isinstance(machine, Paxos):
        raise Unanswerable("only runs of Paxos are examined here")
    seen: dict[Hashable, list[tuple[int, frozenset[int]]]] = {}
    for place, now in enumerate(run.configurations):
        if any(made is not None for made in now.decisions) or any(now.states[a].log for a in machine.acceptors):
            break
        in_transit = frozenset(message.serial for message in now.wire)
        same = normalize_ballots(now, len(machine.proposers))
        for earlier, then in seen.get(same, ()):
            if in_transit.isdisjoint(then):
                return earlier, place
        seen.setdefault(same, []).append((place, in_transit))
    return None


@lru_cache(maxsize=65_536)
def _sort_key(value: Hashable) -> str:
    return repr(value)
