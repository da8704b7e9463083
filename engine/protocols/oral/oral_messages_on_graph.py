"""OM(m,p): oral messages on a graph that is not complete (Lamport, Shostak, Pease 1982, section 5)."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from functools import cached_property, lru_cache
from math import perm
from typing import Any, Final

from engine.model.events import Command, Decide, Event, Payload, RoundEnd, Send, Start
from engine.model.machine import Machine, Timing
from engine.model.orders import ATTACK, ORDERS, RETREAT, Ballot, Order, majority, received
from engine.model.properties import agreement, consistency, split, validity
from engine.model.protocol_spec import (
    CAPTURES,
    CRASHES,
    DEFAULT,
    ORDER,
    SEED,
    TRAITORS,
    Parameter,
    Protocol,
    TooLarge,
    check_message_count,
)
from engine.model.protocol_spec import generals as how_many
from engine.model.verdict import Property
from engine.protocols.graph import Neighbours, Route, harary_graph, vertex_disjoint_paths
from engine.protocols.graph import neighbours as roads_of
from engine.util.grammar import quantity


@dataclass(frozen=True, slots=True, order=True)
class Carried:
    """An order that was relayed along `path` and is addressed to `to`. An empty path means the sender's own."""

    path: Route
    order: Order
    to: int


@dataclass(frozen=True, slots=True)
class Leg:
    """One hop of a value that was relayed along `path` and is addressed to `to`."""

    path: Route
    to: int


class OralMessagesOnGraph(Machine):
    """The commander sends to p neighbours, who relay along disjoint paths; then each takes a majority.

    The commander, process 0, sends to a *regular* set of p neighbours: vertex-disjoint paths lead from them
    to every other general without passing the commander. If m = 1, each neighbour relays the value to everyone
    along these paths. If m > 1, it uses OM(m-1, p-1) in the graph without the commander. Everyone takes the
    majority of the p values. On a complete graph with p = n-1 this is OM(m).

    There is one round for each of the m commanders on a path, then one for each hop of the longest path.
    Generals forward messages for others in the next round. If a value is missing, they forward their default.
    All votes are taken after the last round.

    With at most k traitors and p >= 2k+m it satisfies IC2 (Lemma 2). With at most m traitors and p >= 3m it
    satisfies IC1 and IC2 (Theorem 3).

    Args:
        depth: m, at least 1.
        count: p, at least m.
        default: the order assumed for silence or a tie, as one value or one per general.

    Raises:
        ValueError: a commander has no regular set of neighbours, or the number of defaults is wrong.
        TooLarge: a run would send too many values.
    """

    id = "oral-messages-on-graph"
    has_commander = True
    timing = Timing.ROUNDS
    measures = ("lies",)

    def __init__(self, roads: Neighbours, depth: int, count: int, default: Order | tuple[Order, ...]) -> None:
        self.processes = len(roads)
        self.names = ("C", *(f"L{i}" for i in range(1, self.processes)))
        self.neighbours = roads
        self.depth, self.count = depth, count
        self.defaults = (default,) * self.processes if isinstance(default, str) else tuple(default)
        if len(self.defaults) != self.processes:
            raise ValueError(f"{self.processes} generals need {self.processes} defaults")
        if depth < 1 or count < depth:
            raise ValueError(f"OM({depth},{count}) needs 1 <= m <= p")
        # An upper bound: each instance has a path to each remaining general, with at most that many hops.
        check_message_count(perm(count, depth) * (self.processes - depth) * (self.processes - depth))
        instances = regular_instances(roads, depth, count)
        if instances is None:
            raise ValueError(
                f"OM({depth},{count}) needs {quantity(count, 'neighbour')} of the"
                " commander with separate paths to everybody else, and one fewer at each relay; this graph"
                " does not have them"
            )
        self.instances = instances
        last = (ways for path, (_, ways) in instances.items() if len(path) == depth)
        hops = [len(way) - 1 for ways in last for paths in ways.values() for way in paths]
        self.rounds = depth + max(hops, default=0)
        self.values = sum(len(chosen) for chosen, _ in instances.values()) + sum(hops)

    # The routing tables, built on the first run.

    @cached_property
    def legs(self) -> list[list[Leg]]:
        """For each round, the hops of the values that are sent in it."""
        rounds: list[list[Leg]] = [[] for _ in range(self.depth)]
        for path, (chosen, ways) in self.instances.items():
            rounds[len(path) - 1] += [Leg(path, i) for i in chosen]
            if len(path) == self.depth:
                for k, paths in ways.items():
                    for way in paths:
                        for hop in range(1, len(way)):
                            while len(rounds) < self.depth + hop:
                                rounds.append([])
                            rounds[self.depth + hop - 1].append(Leg((*path, *way[:hop]), k))
        return rounds

    def _receiver(self, leg: Leg) -> int:
        if len(leg.path) <= self.depth:
            return leg.to
        path, hops = leg.path[: self.depth], len(leg.path) - self.depth
        chosen, ways = self.instances[path]
        return ways[leg.to][chosen.index(leg.path[self.depth])][hops]

    @cached_property
    def _indices(self) -> list[list[dict[tuple[Route, int], int]]]:
        """For each process and round, the index at which it stores each value that it receives."""
        places: list[list[dict[tuple[Route, int], int]]] = [
            [{} for _ in self.legs] for _ in range(self.processes)
        ]
        for r, legs in enumerate(self.legs):
            for leg in legs:
                place = places[self._receiver(leg)][r]
                place[leg.path, leg.to] = len(place)
        return places

    @cached_property
    def _outgoing(self) -> list[list[list[tuple[Leg, int]]]]:
        """For each process and round, the hops that begin at it, each with its receiver."""
        out: list[list[list[tuple[Leg, int]]]] = [[[] for _ in self.legs] for _ in range(self.processes)]
        for r, legs in enumerate(self.legs):
            for leg in legs:
                out[leg.path[-1]][r].append((leg, self._receiver(leg)))
        return out

    # Loyal generals.

    def begin(self, process: int) -> tuple[tuple[Order, ...], ...]:
        return ()

    def step(self, process: int, state: Any, event: Event) -> tuple[Any, tuple[Command, ...]]:
        if type(event) is Start and process == 0:
            sends = tuple(Send(k, Carried((), event.input, leg.to)) for leg, k in self._outgoing[0][0])
            return state, (*sends, Decide(event.input))
        if type(event) is not RoundEnd or process == 0:
            return state, ()
        place = self._indices[process][event.round - 1]
        values = [self.defaults[process]] * len(place)
        for message in event.inbox:
            payload = message.payload
            where = place.get(((*payload.path, message.sender), payload.to))
            if where is not None:
                values[where] = received(payload.order, self.defaults[process])
        state = (*state, tuple(values))
        if event.round == self.rounds:
            return state, (Decide(self.vote(process, state, (0,))),)
        return state, tuple(
            Send(k, Carried(leg.path[:-1], self._relayed(process, state, leg), leg.to))
            for leg, k in self._outgoing[process][event.round]
        )

    def _relayed(self, process: int, state: Any, leg: Leg) -> Order:
        """The value that a process forwards on this hop."""
        before = leg.path[:-1]
        to = leg.to if len(before) > self.depth else process
        order: Order = state[len(before) - 1][self._indices[process][len(before) - 1][before, to]]
        return order

    def votes(self, process: int, state: Any, path: Route) -> tuple[Order, ...]:
        """The p values that a general counts for this path."""
        chosen, ways = self.instances[path]
        found = []
        for place, i in enumerate(chosen):
            if i == process:
                found.append(state[len(path) - 1][self._indices[process][len(path) - 1][path, process]])
            elif len(path) < self.depth:
                found.append(self.vote(process, state, (*path, i)))
            else:
                route = (*path, *ways[process][place][:-1])
                found.append(state[len(route) - 1][self._indices[process][len(route) - 1][route, process]])
        return tuple(found)

    def vote(self, process: int, state: Any, path: Route) -> Order:
        return majority(self.votes(process, state, path), self.defaults[process])

    # Traitors and display.

    def forgeries(self, process: int, payload: Payload, receiver: int) -> tuple[Any, ...]:
        assert isinstance(payload, Carried)
        return (*(Carried(payload.path, order, payload.to) for order in ORDERS), None)

    def words(self, payload: Any) -> str:
        text = str(payload.order).upper()
        if payload.path:
            text = f"{' said '.join(self.names[p] for p in reversed(payload.path))} said {text}"
        return f"{text}, for {self.names[payload.to]}"

    def label(self, payload: Any) -> str:
        return "silence" if payload is None else str(payload.order)

    def path(self, payload: Any) -> tuple[int, ...]:
        return tuple(payload.path)

    def recode(self, payload: Any) -> Any:
        return Carried(payload.path, RETREAT if payload.order == ATTACK else ATTACK, payload.to)

    def round_subtitle(self, round_: int) -> str:
        return "the order" if round_ == 1 else "notes" if round_ <= self.depth + 1 else "forwarding"

    def ballots(self, process: int, state: Any) -> tuple[Ballot, ...]:
        """All votes, once every value has arrived; () before that."""
        if process == 0 or len(state) < self.rounds:
            return ()
        ballots = []
        for path, (chosen, _) in self.instances.items():
            if process not in path:
                votes = self.votes(process, state, path)
                attacks = votes.count(ATTACK)
                result = majority(votes, self.defaults[process])
                ballots.append(Ballot(path, chosen, votes, attacks, 2 * attacks == len(votes), result))
        return tuple(ballots)

    def properties(self) -> tuple[Property, ...]:
        lieutenants = range(1, self.processes)
        both = (agreement(lieutenants), validity(0, lieutenants))
        return (*both, consistency(both), split(lieutenants))


def oral_messages_on_graph(
    generals: int,
    depth: int,
    default: Order | tuple[Order, ...] = RETREAT,
    edges: Sequence[tuple[int, int]] | None = None,
    neighbours: int | None = None,
) -> OralMessagesOnGraph:
    """OM(depth, neighbours) on the graph with these edges.

    Without `edges` it uses `harary_graph`, which is complete if `neighbours` is missing too. With `edges`
    but without `neighbours`, p is as large as the graph allows.

    Raises:
        ValueError: the graph does not meet the conditions of the algorithm.
        TooLarge: a run would send too many values.
    """
    if edges is None:
        count = generals - 1 if neighbours is None else neighbours
        return OralMessagesOnGraph(harary_graph(generals, count), depth, count, default)
    graph = roads_of(generals, edges)
    if neighbours is not None:
        return OralMessagesOnGraph(graph, depth, neighbours, default)
    for count in range(len(graph[0]), depth, -1):
        try:
            return OralMessagesOnGraph(graph, depth, count, default)
        except TooLarge:
            raise
        except ValueError:
            continue
    return OralMessagesOnGraph(graph, depth, depth, default)


ORAL_MESSAGES_ON_GRAPH = Protocol(
    "oral-messages-on-graph",
    "OM(m,p): oral messages on an incomplete graph, relayed along disjoint paths.",
    oral_messages_on_graph,
    (
        how_many(sentence="how many generals, including the commander"),
        Parameter.number("depth", "how many times the order is relayed, m in OM(m,p)", 1, 10, required=True),
        ORDER,
        Parameter(
            "edges",
            "the pairs of generals who can reach each other; default: all pairs, or with “neighbours” "
            "the fewest links that give p disjoint paths",
            "rows",
            placeholder="all pairs",
        ),
        Parameter.number(
            "neighbours",
            "how many neighbours the commander tells, p in OM(m,p); default: as many as possible",
            1,
            29,
            placeholder="as many as possible",
        ),
        TRAITORS,
        DEFAULT,
        CAPTURES,
        CRASHES,
        SEED,
    ),
    "order",
    ("traitor", "network"),
    "Lamport, Shostak, Pease 1982, section 5",
    ("agreement", "validity", "consistency", "split"),
)


# The neighbours and paths of OM(m,p), chosen when the machine is built (LSP 1982, definition 1).

MAX_CANDIDATE_SETS: Final = 300
"""The maximum number of neighbour sets to try for one commander."""

Chosen = tuple[int, ...]
PathsByGeneral = dict[int, tuple[Route, ...]]
"""General -> the vertex-disjoint paths to it from the chosen neighbours."""


class RegularSetFinder:
    """Finds regular sets of neighbours in a graph and its subgraphs.

    A set of a commander's neighbours is *regular* if vertex-disjoint paths lead from it to every other general
    without passing the commander.
    """

    def __init__(self, roads: Neighbours) -> None:
        self.roads = roads
        self.found = lru_cache(maxsize=None)(self._find)

    def _find(self, commander: int, count: int, gone: frozenset[int]) -> tuple[Chosen, PathsByGeneral] | None:
        """The lexicographically smallest regular set of `count` neighbours and its paths, or None.

        The vertices in `gone` are removed first. Raises ValueError if the search takes too long.
        """
        excluded = {*gone, commander}
        candidates = [k for k in self.roads[commander] if k not in gone]
        first = tuple(candidates[:count])
        if len(first) == count and (ways := self._paths_from(first, excluded)) is not None:
            # This is the smallest candidate, and in a dense graph it is nearly always regular.
            return first, ways
        tried = 0
        chosen: list[int] = []
        place = 0
        while True:
            if len(chosen) == count:
                ways = self._paths_from(tuple(chosen), excluded)
                assert ways is not None
                return tuple(chosen), ways
            if len(candidates) - place < count - len(chosen):
                if not chosen:
                    return None
                place = candidates.index(chosen.pop()) + 1
                continue
            tried += 1
            if tried > MAX_CANDIDATE_SETS:
                raise ValueError("there are too many sets of neighbours to search: leave out some edges")
            # If a set has no disjoint paths, neither has any larger set.
            if self._paths_from((*chosen, candidates[place]), excluded) is not None:
                chosen.append(candidates[place])
            place += 1

    def _paths_from(self, chosen: Chosen, excluded: Collection[int]) -> PathsByGeneral | None:
        ways: PathsByGeneral = {}
        for k in range(len(self.roads)):
            if k not in excluded:
                paths = vertex_disjoint_paths(self.roads, chosen, k, excluded)
                if paths is None:
                    return None
                ways[k] = paths
        return ways

    def instances(self, depth: int, count: int) -> dict[Route, tuple[Chosen, PathsByGeneral]] | None:
        """The neighbours and paths for OM(depth, count) and each of its recursive instances, or None.

        The key is the path of commanders: (0,) is the whole algorithm, (0, 2) the instance in which general 2
        relays 0's order, in the graph without 0. The result is None if a commander has no regular set.
        """
        found: dict[Route, tuple[Chosen, PathsByGeneral]] = {}
        level: list[Route] = [(0,)]
        for k in range(depth):
            below: list[Route] = []
            for path in level:
                instance = self.found(path[-1], count - k, frozenset(path[:-1]))
                if instance is None:
                    return None
                found[path] = instance
                below += [(*path, i) for i in instance[0]]
            level = below
        return found


@lru_cache(maxsize=2)
def regular_instances(
    roads: Neighbours, depth: int, count: int
) -> dict[Route, tuple[Chosen, PathsByGeneral]] | None:
    """See `RegularSetFinder.instances`. Cached, since it is slow and many machines share a graph."""
    return RegularSetFinder(roads).instances(depth, count)
