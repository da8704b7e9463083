"""Searches every run of a protocol of cards for the simplest one that fails.

The simplest run has the fewest faults, and then the fewest steps and overtakings. Besides breaking a "never"
goal, a run fails if it leaves work undone after the adversary's last fault: by falling quiet, or by going round
for ever although every message arrives and every timer runs out (weak fairness).
"""

from collections import defaultdict
from collections.abc import Hashable, Iterator, Sequence
from heapq import heappop, heappush
from typing import Final

from engine.checker.liveness.fault_free import is_idle, play
from engine.checker.search.giving_up import TOO_MANY_LIES, is_exhausted, largest_variable
from engine.checker.search.graph import CachedStep, Graph, InFlight, Node, Served, served
from engine.checker.world.state import TAKES_MESSAGE, Move, State
from engine.checker.world.trace import Trace, numbered_move
from engine.checker.world.transitions import World
from engine.oracle.question import SearchLimits

Key = Hashable
"""What identifies a state in the search. See `Graph.key`."""
Edges = dict[Key, list[tuple[Served, Key]]]
_Route = tuple[int, Node, InFlight, Key, CachedStep | None, int]
"""A rank and its state, the key of the state before, the step from there, and its message's position."""
_FAULT: Final = 1 << 40
_STEP: Final = 1 << 20
"""The weights of a fault and of a step in a rank. A message that overtakes another weighs 1."""
_STATE_BITS: Final = 1024
"""How many bits of a node count as one more state. A node grows with the number of different messages."""


class SimplestSearch:
    """Dijkstra's algorithm over the states, by (faults, steps, overtakings)."""

    def __init__(self, world: World, limits: SearchLimits, earlier: int) -> None:
        """Prepare a search. `earlier` is how many states of these limits other searches have used."""
        self._world, self._graph, self._limits, self._earlier = world, Graph(world), limits, earlier
        self._routes: dict[Key, _Route] = {}
        """The simplest known way to each state."""
        self._queue, self._ranks = dict[int, list[Key]](), list[int]()
        """The keys that wait at each rank, and a heap of those ranks."""
        self._edges: Edges = {}
        """The steps without faults from each state that needs as many faults as the current one."""
        self._size = 0
        """The memory that the routes take, in states."""
        self._may_loop = world.machine.may_loop()
        self.visited, self.stopped, self.grew = 0, False, ""

    def run(self) -> Trace | None:
        """The simplest failing run. None means that the protocol is correct, unless `stopped` is set."""
        world, routes, limits, layer = self._world, self._routes, self._limits, 0
        if (fault_free := play(world)).failure:
            return fault_free
        start = self._graph.node(world.initial(), ())
        self._reach(self._graph.key(start, ()), (0, start, (), start, None, 0))
        while self._ranks:
            rank = heappop(self._ranks)
            if rank // _FAULT > layer and (livelock := self._livelock()):
                return livelock
            layer = rank // _FAULT
            for key in self._queue.pop(rank):
                if (route := routes[key])[0] < rank or self._is_subsumed(route):
                    continue
                self.visited += 1
                too_large = self._size > 2 * limits.states or (world.setup.whole and is_exhausted(world))
                if limits.should_stop(self._earlier + self.visited) or too_large:
                    self.stopped, self.grew = True, largest_variable(world) if world.setup.whole else ""
                    return None
                if (last_moves := self._visit(key, route)) is not None:
                    attack = play(world, [*self._path(key), *last_moves])
                    is_shuffled = self._graph.postpones_crashes or self._graph.takes_turns
                    return tidied(attack) if is_shuffled else attack
        if self._graph.runs_out_of_lies:
            self.stopped, self.grew = True, TOO_MANY_LIES
        return self._livelock()

    def _is_subsumed(self, route: _Route) -> bool:
        """Whether the adversary can reach the same state as simply, but with more of its powers left."""
        graph, (rank, node, in_flight, _, _, _) = self._graph, route
        for refund in graph.refunds(node):
            richer = node + refund
            known = self._routes.get(richer if graph.nodes_are_keys else graph.key(richer, in_flight))
            if known and known[0] <= rank:
                return True
        return False

    def _reach(self, key: Key, route: _Route) -> None:
        self._size += (key not in self._routes) + route[1].bit_length() // _STATE_BITS
        self._routes[key] = route
        if (waiting := self._queue.get(route[0])) is None:
            waiting = self._queue[route[0]] = []
            heappush(self._ranks, route[0])
        waiting.append(key)

    def _visit(self, key: Key, route: _Route) -> list[Move] | None:
        """Queue the successors of a state. If it fails instead, return any moves that show that."""
        world, graph, routes, reorders = self._world, self._graph, self._routes, self._world.faults.reorders
        rank, node, in_flight, _, last, _ = route
        is_timed = world.setup.rounds or world.setup.clock
        may_fail = not last or last.notable or is_timed or len(in_flight) > world.setup.capacity
        if may_fail and world.violation(graph.state(node, in_flight)):
            return []
        if not in_flight:
            node = graph.without_finished_clients(node)
        edges = []
        for at, steps in graph.steps(node, in_flight):
            for step in steps:
                after = graph.silenced(node + step.change) if step.silences else node + step.change
                later = () if reorders else graph.in_flight_after(in_flight, at, step, after)
                there = after if graph.nodes_are_keys else graph.key(after, later)
                cost = rank + _STEP * (2 if step.restarts else 1) + (at > 0)
                if step.fault_count:
                    cost += step.fault_count * _FAULT
                elif (
                    not in_flight and rank < _FAULT and is_idle(world, graph.state(node, in_flight), step.move)
                ):
                    return [step.move]
                else:
                    edges.append((step.served, there))
                if (known := routes.get(there)) is None or cost < known[0]:
                    later = later or graph.in_flight_after(in_flight, at, step, after)
                    self._reach(there, (cost, after, later, key, step, at))
        if self._may_loop:
            self._edges[key] = edges
        return [] if not edges and world.unmet(graph.state(node, in_flight)) else None

    def _state(self, key: Key) -> State:
        return self._graph.state(*self._routes[key][1:3])

    def _path(self, key: Key) -> list[Move]:
        *_, before, step, at = self._routes[key]
        moves = []
        while step:
            if step.restarts:
                moves.append(Move("event"))
            moves.append(step.move._replace(subject=step.move.subject + at))
            *_, before, step, at = self._routes[before]
        return moves[::-1]

    def _livelock(self) -> Trace | None:
        """A fair cycle with work undone, among the states since the last call. A cycle cannot leave them."""
        edges, self._edges = self._edges, {}
        for component in sorted(_components(edges), key=lambda keys: len(self._path(keys[0]))):
            inside = set(component)
            cycle = {key: [edge for edge in edges[key] if edge[1] in inside] for key in component}
            states = [self._state(key) for key in component]
            turns = {each for key in component for each, _ in cycle[key]}
            undone = [key for key, state in zip(component, states, strict=True) if self._world.unmet(state)]
            if undone and self._always_waiting(states) <= turns:
                return self._lasso(component[0], cycle, undone[0])
        return None

    def _always_waiting(self, states: Sequence[State]) -> set[Served]:
        """What must get its turn in a fair cycle. Some things need a network that is empty at times."""
        fault_free = any(not each.in_flight for each in states)

        def waiting(state: State) -> Iterator[Served]:
            faults = self._world.faults
            yield from (("deliver", each) for each in state.in_flight if faults.reorders or faults.channels)
            for kind, items in (("timeout", state.timers), ("release", state.held), ("wake", state.asleep[:1])):
                yield from ((kind, each) for each in items if fault_free)

        return set.intersection(*(set(waiting(each)) for each in states))

    def _lasso(self, start: Key, cycle: Edges, undone: Key) -> Trace:
        """A run into a fair cycle. If a fault-free run escapes from it, the adversary goes round it once."""
        world, moves = self._world, self._path(start)
        if (fault_free := play(world, moves)).failure:
            return fault_free
        turns = {turn: (key, turn, there) for key in cycle for turn, there in cycle[key]}
        walk, here = _route(cycle, start, undone), undone
        for key, turn, there in turns.values():
            walk += [*_route(cycle, here, key), turn]
            here = there
        states = [world.initial()]
        for move in moves:
            states.append(world.after(states[-1], move))
        for turn in (*walk, *_route(cycle, here, start)):
            state = states[-1]
            moves.append(next(m for m in world.moves(state) if m.crash is None and served(state, m) == turn))
            states.append(world.after(state, moves[-1]))
        return Trace(world, tuple(moves), tuple(states), "loop", world.unmet(self._state(undone)))


def _route(edges: Edges, start: Key, end: Key) -> list[Served]:
    """A shortest way between two states of a strongly connected graph."""
    routes, queue = {start: list[Served]()}, [start]
    for key in queue:
        for turn, there in edges[key]:
            if there not in routes:
                routes[there] = [*routes[key], turn]
                queue.append(there)
    return routes[end]


def _components(edges: Edges) -> Iterator[list[Key]]:
    """The strongly connected components that have a cycle, by Kosaraju's algorithm."""
    finished: list[Key] = []
    before: dict[Key, list[Key]] = {}
    for root in edges:
        if root in before:
            continue
        before[root], stack = [], [(root, iter(edges[root]))]
        while stack:
            key, rest = stack[-1]
            for _, there in rest:
                if there in before:
                    before[there].append(key)
                elif there in edges:
                    before[there] = [key]
                    stack.append((there, iter(edges[there])))
                    break
            else:
                finished.append(stack.pop()[0])
    placed: set[Key] = set()
    for root in reversed(finished):
        if root not in placed:
            placed.add(root)
            component = [root]
            for key in component:
                component += (new := [each for each in dict.fromkeys(before[key]) if each not in placed])
                placed.update(new)
            if len(component) > 1 or root in before[root]:
                yield component


# Makes a run easier to follow after `reductions` have changed the order of its steps.

_Plans = dict[int | None, list[tuple[int, Move]]]
"""Process -> its moves, each with its round."""


def tidied(trace: Trace) -> Trace:
    """The same run with an early crash and few overtakings, unless that changes its failure or adds faults.

    Each process takes its own steps in the same order, and the oldest message that is due arrives first.
    """
    world, plans = trace.world, _plans(trace)

    def is_due(state: State, move: Move) -> bool:
        return (state.round, numbered_move(world, state, move)) in plans[world.actor(state, move)][:1]

    state, moves = trace.states[0], list[Move]()
    while due := [each for each in world.moves(state) if is_due(state, each)]:
        moves.append(move := min(due, key=lambda m: (m.kind == "bell", m.kind not in TAKES_MESSAGE, m.subject)))
        del plans[world.actor(state, move)][0]
        state = world.after(state, move)
    tidy = play(world, moves)
    return tidy if tidy.failure == trace.failure and tidy.fault_count <= trace.fault_count else trace


def _plans(trace: Trace) -> _Plans:
    """Split a run into the moves of each process.

    A crash before a handler's first line is moved to the end of the same process's previous handler.
    """
    plans: _Plans = defaultdict(list)
    lines = dict[int | None, int]()
    for state, move in zip(trace.states, trace.moves, strict=False):
        reaction = trace.world.reaction(state, move)
        path = plans[actor := reaction and reaction.process]
        if move.crash == 0 and path:
            path[-1] = path[-1][0], path[-1][1]._replace(crash=lines[actor])
        else:
            path.append((state.round, numbered_move(trace.world, state, move)))
            lines[actor] = len(reaction.lines) if reaction else 0
    return plans
