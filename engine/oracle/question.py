"""The oracle's interface: questions, search limits and answers."""

from collections.abc import Callable
from dataclasses import KW_ONLY, dataclass, field, replace
from fractions import Fraction
from typing import Final, Literal

from engine.model.agents import Cast, owner_matches
from engine.model.configuration import Choice, Configuration, Measure
from engine.model.properties import find_property
from engine.model.run import Run
from engine.model.transitions import Model

Verdict = Literal["winnable", "impossible", "vacuous", "unknown"]
Limit = Literal["time", "states", "memory"]
Result = Literal["proved", "tested", "undecided", "fails"]
"""The verdict on a typed protocol in one fault model.

"tested" means that the simulator found no failing run, and there is no proof. "undecided" means that the
exact search found neither, and the simulator did not run.
"""

MAX_STATES: Final = 60_000
"""The default limit on configurations to search, beyond which the answer is "unknown"."""


@dataclass(frozen=True, slots=True)
class Question:
    """Asks whether some owners can give a property a truth value, and at what minimum cost.

    Attributes:
        start: the run so far; its cost is not counted.
        about: the name of a property of the protocol.
        wanted: the target truth value at the end of the run.
        owners: whose choices are searched over; see `engine.model.agents.owner_matches`.
        cast: the agents that choose for everyone else.
        measure: the cost measure, or None to ignore costs.
    """

    start: Run[Configuration]
    about: str
    wanted: bool
    owners: frozenset[str]
    cast: Cast = field(default_factory=dict)
    measure: Measure | None = None

    @property
    def model(self) -> Model:
        return self.start.protocol

    def owns_choice(self, choice: Choice) -> bool:
        """Whether this choice belongs to one of `owners`."""
        return self.owns(choice.owner)

    def owns(self, owner: str) -> bool:
        """Whether this owner is one of `owners`."""
        return owner_matches(owner, self.owners)

    def reached(self, now: Configuration) -> bool:
        """Whether the property has the wanted truth value in `now`; False if it does not apply."""
        verdict = find_property(self.model, self.about).judge(self.model, now)
        return verdict.stated and verdict.holds is self.wanted

    def at(self, start: Run[Configuration]) -> Question:
        return Question(start, self.about, self.wanted, self.owners, self.cast, self.measure)


@dataclass(frozen=True, slots=True)
class SearchLimits:
    """Limits on a search. The oracle never reads a clock, but `stop` may.

    Attributes:
        states: the maximum number of configurations or tables to visit, beyond which the answer is "unknown".
        stop: polled periodically; the answer is "unknown" once it returns True.
        on_progress: called periodically with the number of states visited so far.
        simulation: the limits of a simulation that follows if the search gives up; None for no simulation.
        helpers: how many other processes may help with a long verdict on a protocol of cards.
        on_result: called with a fault model's number whenever its result for a typed protocol changes.
        on_simulated: called with the share of the simulator's steps that is done, from 0 to 1.
    """

    states: int = MAX_STATES
    stop: Callable[[], bool] | None = None
    on_progress: Callable[[int], None] | None = None
    simulation: SearchLimits | None = None
    _: KW_ONLY
    helpers: int = 0
    on_result: Callable[[int, Result], None] | None = None
    on_simulated: Callable[[float], None] | None = None

    def with_states(self, states: int = MAX_STATES) -> SearchLimits:
        """The same callbacks, for a search whose size the caller must not choose."""
        return self if states == self.states else replace(self, states=states)

    def should_stop(self, states: int) -> bool:
        """Whether to give up after this many states. Cheap enough to call for every state."""
        if states > self.states:
            return True
        if states % 16 or (self.stop is None and self.on_progress is None):
            return False
        if self.on_progress is not None:
            self.on_progress(states)
        return self.stopped

    @property
    def stopped(self) -> bool:
        return self.stop is not None and self.stop()

    def limit(self, states: int) -> Limit | None:
        """The limit that is reached after this many states, if any. `stop` counts as the time limit."""
        return "states" if states > self.states else "time" if self.stopped else None

    def reason(self, states: int) -> Explanation:
        """The explanation for an "unknown" verdict after this many states."""
        return stopped_after(states, self.limit(states))


DEFAULT_LIMITS: Final = SearchLimits()


@dataclass(frozen=True, slots=True)
class Explanation:
    """Why a verdict holds: the name of the rule, and a text that ends with a full stop.

    Attributes:
        limit: the limit that stopped the search, if any.
        probability: for a random outcome, a proven upper bound on the probability of reaching the goal.
    """

    rule: str
    text: str
    limit: Limit | None = None
    probability: Fraction | None = None


def stopped_after(states: int, limit: Limit | None = None) -> Explanation:
    """Why the verdict is "unknown" after this many states. If a solver names no limit, `ask` adds it."""
    by = "" if limit is None else f" by its {'state' if limit == 'states' else limit} limit"
    return Explanation("limit", f"The search was stopped{by} after {states:,} cases.", limit)


@dataclass(frozen=True, slots=True)
class FirstDeviation:
    """The first dishonest pick of a winning line, found without playing the line.

    `label` is the option's label; the other fields are as in its choice's `Subject`.
    """

    round: int
    process: int
    receiver: int
    path: tuple[int, ...]
    label: str


@dataclass(frozen=True, slots=True)
class Answer:
    """An exact answer.

    Attributes:
        verdict: winnable; impossible (all behaviours are covered); vacuous (the property does not apply, so it
            cannot be violated); unknown (a limit was reached, or the outcome is random).
        cost: the minimum additional cost; None unless winnable, if there is no cost measure, or if a
            simulation found the line.
        line: the witness: a finished continuation of the question's run that wins at that cost; None unless
            winnable.
        proof: the lines of the proof if it is impossible; the first also serves as a summary.
        states: the number of configurations or tables visited, for information only.
        shows: the processes that show the violation at the end of the line, if known without playing it.
        turn: the first dishonest pick of the line, if known without playing it.
    """

    verdict: Verdict
    because: Explanation
    cost: int | None = None
    line: Run[Configuration] | None = None
    proof: tuple[str, ...] = ()
    states: int = 0
    shows: tuple[int, ...] = ()
    turn: FirstDeviation | None = None


class SearchLimitExceeded(Exception):
    """Raised inside a search that reaches one of its limits."""


class Unanswerable(ValueError):
    """Raised for a question that a solver does not support, such as another protocol or other faults."""


# Counting arguments for impossibility: how many rounds, signatures or votes no fault can affect.


def guaranteed_count(model: Model) -> int:
    """How many of the deciding rounds, signatures or votes are guaranteed to be fault-free.

    Raises:
        Unanswerable: there is no such number for the protocol.
    """
    count = model.machine.fault_free_count(model.faults)
    if count is None:
        raise Unanswerable("this protocol does not support this kind of claim")
    return count
