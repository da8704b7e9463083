"""An explicit-state model checker: the cheapest path to an outcome, over all choices of the given owners.

It works for any protocol with a small enough state space. All other choices are made by an agent from the cast,
or honestly. The number of configurations visited depends on their representation; verdicts and costs do not.
"""

from collections.abc import Callable, Collection, Hashable, Iterator
from dataclasses import dataclass
from graphlib import CycleError, TopologicalSorter
from heapq import heappop, heappush
from typing import Any, Final, Literal

from engine.model.agents import Cast, agent_for, owner_matches
from engine.model.configuration import Choice, Measure
from engine.model.run import Run
from engine.model.transitions import Transitions
from engine.oracle.question import Limit, SearchLimits


@dataclass(frozen=True, slots=True)
class ExplorationResult[C]:
    """The result of a search.

    Attributes:
        verdict: reached; unreachable (all behaviours were covered); unknown (a limit was hit first).
        cost: the minimum total cost of the searched owners' picks that reaches the outcome; None unless
            reached.
        witness: a run from the start of the search that reaches it at that cost; None unless reached.
        states: the number of configurations visited.
        ends: whether every run from the start terminates. None unless `loops` was set and the search was
            exhaustive.
        glimpsed: whether the outcome held in some intermediate configuration; False unless `already` was given.
        limit: the limit that stopped the search; None unless the verdict is "unknown".
    """

    verdict: Literal["reached", "unreachable", "unknown"]
    cost: int | None
    witness: Run[C] | None
    states: int
    transitions: int
    ends: bool | None = None
    glimpsed: bool = False
    limit: Limit | None = None


class HistoryAccessError(Exception):
    """Raised when an agent reads a run's history, which makes merging equal configurations unsound."""


@dataclass(frozen=True, slots=True)
class _Position[C]:
    """An agent's view during a search: the model and the current configuration, but no history."""

    model: Transitions[C]
    now: C

    @property
    def protocol(self) -> Transitions[C]:
        """As in `Run`."""
        return self.model

    def __getattr__(self, name: str) -> Any:
        raise HistoryAccessError(name)


MAX_WEIGHT = 3_000_000
"""The memory limit of a search, in stored messages and local states: about 1 GB."""

MAX_PLAYOUTS = 64
"""The maximum number of honest playouts that a search tries as shortcuts to the outcome."""

MAX_PICKS = 2_000
"""The maximum length of a playout, since some runs never end. Exceeding it disables further playouts."""


def _weight(now: Any) -> int:
    """The size of a configuration in messages and local states, used to bound memory."""
    return 1 + len(getattr(now, "states", ())) + len(getattr(now, "wire", ()))


def explore[C](
    start: Run[C],
    reached: Callable[[C], bool],
    owners: Collection[str] | None = None,
    cast: Cast | None = None,
    most_states: int = 500_000,
    stop: Callable[[], bool] | None = None,
    measure: Measure | None = None,
    merged: bool = False,
    *,
    limits: SearchLimits | None = None,
    key: Callable[[C], Hashable] | None = None,
    loops: bool = False,
    already: Callable[[C], bool] | None = None,
    least: Callable[[C], int] | None = None,
    newest: bool = True,
) -> ExplorationResult[C]:
    """Find the cheapest path from `start` to a final configuration in which `reached` holds.

    Args:
        start: the initial run; its cost so far is not counted.
        reached: the outcome, evaluated only on final configurations.
        owners: the owners whose choices are searched; None means all.
        cast: the agents that choose for everyone else. They must be stateless, which rules out seeded coins.
        most_states: the maximum number of configurations to visit. Exceeding this or `MAX_WEIGHT` gives
            "unknown".
        stop: polled periodically; the verdict is "unknown" once it returns True.
        measure: the cost measure; None counts all costs of the searched owners.
        merged: whether to merge configurations by `search_key`. Sound only if every choice is searched
            over.
        limits: replaces `most_states` and `stop`.
        key: merges configurations with equal keys, overriding `merged`. A pick must have the same
            meaning in all of them, and lead to configurations with equal keys.
        loops: whether to check for non-terminating runs when the outcome is unreachable.
        already: whether the outcome already holds, evaluated on every configuration. If it does, an honest
            playout may find the cheapest path early. This never changes the verdict or the cost.
        least: a lower bound on the cost from a configuration to the end, counted in `measure`. No pick may
            lower it by more than the pick costs (A*: Hart, Nilsson, Raphael 1968).
        newest: as for `BestFirst`. It decides which of several cheapest paths is found.

    Raises:
        HistoryAccessError: an agent in the cast reads the history of the run.
    """
    model, agents = start.model, dict(cast or {})
    limits = limits or SearchLimits(most_states, stop)
    key_of: Callable[[C], Hashable] = key or (model.search_key if merged else lambda now: now)
    search = _Search(start, reached, owners, agents, measure)
    frontier = BestFirst(start.now, key_of, least=least, newest=newest)
    transitions = states = weight = playouts = 0
    successors: dict[int, list[int]] = {}
    seen_outcome = False
    # The cheapest honest playout so far: its total cost, the number of its first configuration, its picks.
    ending: tuple[int, int, tuple[int, ...]] | None = None

    def explored(cost: int, current: int, rest: tuple[int, ...] = ()) -> ExplorationResult[C]:
        witness = start.then(*frontier.picks(current), *rest)
        return ExplorationResult("reached", cost, witness, states, transitions, glimpsed=seen_outcome)

    for total, cost, current, now in frontier:
        if ending is not None and total >= ending[0]:
            break
        states += 1
        if weight > MAX_WEIGHT or limits.should_stop(states):
            limit: Limit | None = "memory" if weight > MAX_WEIGHT else limits.limit(states)
            return ExplorationResult(
                "unknown", None, None, states, transitions, glimpsed=seen_outcome, limit=limit
            )
        pending = model.choice(now)
        if pending is None:
            if reached(now):
                return explored(cost, current)
            continue
        if already is not None and already(now):
            seen_outcome = True
            playouts += 1
            rest = search.honest_end(now) if playouts <= MAX_PLAYOUTS else None
            if rest == ENDLESS:
                playouts, rest = MAX_PLAYOUTS, None
            if rest is not None and (ending is None or cost + rest[1] < ending[0]):
                ending = cost + rest[1], current, rest[0]
                if ending[0] <= total:
                    break
        for option in search.options(now, pending):
            transitions += 1
            after = model.apply(now, option)
            successor, cheaper = frontier.add(after, cost + search.cost(pending, option), current, option)
            if loops:
                successors.setdefault(current, []).append(successor)
            if cheaper:
                weight += _weight(after)
    if ending is not None:
        return explored(*ending)
    ends = _is_acyclic(successors) if loops else None
    return ExplorationResult("unreachable", None, None, states, transitions, ends, seen_outcome)


ENDLESS: Final[tuple[tuple[int, ...], int]] = ((), -1)
"""Sentinel for a playout that exceeds `MAX_PICKS`."""


@dataclass(frozen=True, slots=True)
class _Search[C]:
    """The parameters of a search: the searched owners, the other agents and the cost measure."""

    start: Run[C]
    reached: Callable[[C], bool]
    owners: Collection[str] | None
    cast: Cast
    measure: Measure | None

    def mine(self, choice: Choice) -> bool:
        owners = self.owners
        return owners is None or owner_matches(choice.owner, owners)

    def options(self, now: C, choice: Choice) -> Collection[int]:
        if self.mine(choice):
            return range(len(choice.options))
        position: Any = _Position(self.start.model, now)
        return (agent_for(self.cast, choice.owner).pick(position, choice),)

    def cost(self, choice: Choice, option: int) -> int:
        counts = self.measure in (None, choice.measure) and self.mine(choice)
        return choice.options[option].cost if counts else 0

    def honest_end(self, now: C) -> tuple[tuple[int, ...], int] | None:
        """Play out the run with every searched choice honest. Return the picks and their cost.

        None if `reached` does not hold at that end; `ENDLESS` if it takes more than `MAX_PICKS` picks.
        """
        picks: list[int] = []
        cost = 0
        while (pending := self.start.model.choice(now)) is not None:
            if len(picks) > MAX_PICKS:
                return ENDLESS
            pick = pending.honest if self.mine(pending) else next(iter(self.options(now, pending)))
            cost += self.cost(pending, pick)
            picks.append(pick)
            now = self.start.model.apply(now, pick)
        return (tuple(picks), cost) if self.reached(now) else None


def _is_acyclic(successors: dict[int, list[int]]) -> bool:
    try:
        TopologicalSorter(successors).prepare()
    except CycleError:
        return False
    return True


# Best-first search: visits each configuration once, in order of cost, and records the cheapest path.

# The cheapest path found so far to each configuration of a search.
#
# Configurations are numbered, because hashing a long one repeatedly is slow.


class BestPaths:
    """The number, cost and cheapest path of each configuration, by key. The start has number 0."""

    def __init__(self, start: Hashable, cost: int = 0) -> None:
        self._numbers: dict[Hashable, int] = {start: 0}
        self._costs = [cost]
        self._before: list[tuple[int, Any]] = [(0, None)]

    def reach(self, key: Hashable, cost: int, here: int, option: Any) -> tuple[int, bool]:
        """Record a step from configuration number `here` to `key`, at a total `cost` from the start.

        `option` is the step as `picks` should return it. Returns the number of the configuration reached, and
        whether this is the cheapest path to it so far.
        """
        number = self._numbers.setdefault(key, len(self._costs))
        if number == len(self._costs):
            self._costs.append(cost)
            self._before.append((here, option))
            return number, True
        if cost >= self._costs[number]:
            return number, False
        self._costs[number], self._before[number] = cost, (here, option)
        return number, True

    def picks(self, end: int) -> list[Any]:
        """The steps of the cheapest path from the start to the configuration with number `end`."""
        found: list[Any] = []
        while end:
            end, option = self._before[end]
            found.append(option)
        return found[::-1]


class BestFirst[C](BestPaths):
    """The frontier of a best-first search.

    Iterating pops configurations, cheapest first, as `(total, cost, number, configuration)`. `cost` is the path
    cost from the start, and `total` adds the heuristic `least`. Call `add` while iterating to push successors.

    Args:
        start: the initial configuration, which has number 0.
        key: configurations with equal keys count as the same one.
        least: a lower bound on the cost from a configuration to the end (A*: Hart, Nilsson, Raphael 1968). No
            step may lower it by more than the step costs. None gives Dijkstra's algorithm.
        newest: with a heuristic, whether ties go to the newest entry, which follows one path to its end.
    """

    def __init__(
        self,
        start: C,
        key: Callable[[C], Hashable],
        cost: int = 0,
        least: Callable[[C], int] | None = None,
        newest: bool = True,
    ) -> None:
        super().__init__(key(start), cost)
        self._key, self._least = key, least
        self._turn, self._next = 0, -1 if least and newest else 1
        self._queue: list[tuple[int, int, int, int, C]] = []
        self._push(start, cost, 0)

    def __iter__(self) -> Iterator[tuple[int, int, int, C]]:
        done: set[int] = set()
        while self._queue:
            total, _, cost, number, configuration = heappop(self._queue)
            if number not in done:
                done.add(number)
                yield total, cost, number, configuration

    def add(self, configuration: C, cost: int, here: int, step: Any) -> tuple[int, bool]:
        """Push a successor of configuration number `here`. Arguments and result are as in `BestPaths.reach`."""
        number, cheaper = self.reach(self._key(configuration), cost, here, step)
        if cheaper:
            self._push(configuration, cost, number)
        return number, cheaper

    def _push(self, configuration: C, cost: int, number: int) -> None:
        total = cost + self._least(configuration) if self._least else cost
        heappush(self._queue, (total, self._turn, cost, number, configuration))
        self._turn += self._next
