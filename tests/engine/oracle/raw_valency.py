"""An unreduced search of Ben-Or: every schedule and crash, and the decisions that they lead to.

It uses only the machine's `step`, and nothing else from the engine or the oracle. Only stale messages are
omitted, since the machine ignores them.
"""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any

from engine.model.configuration import Configuration
from engine.model.events import Answer, Ask, Decide, Message, Receive, Send
from engine.model.orders import ORDERS
from engine.model.timing.asynchronous import Asynchronous
from engine.protocols.asynchronous.ben_or import DONE, BenOrState, Vote

Letter = tuple[int, int, Vote]
Node = tuple[tuple[BenOrState, ...], frozenset[Letter], frozenset[int], frozenset[str]]
"""(states, messages in transit as (sender, receiver, vote), crashed processes, decisions)."""


def node_of(now: Configuration) -> Node:
    """A configuration of the engine as a node."""
    road = frozenset((m.sender, m.receiver, m.payload) for m in now.wire)
    made = frozenset(value for value in now.decisions if value is not None)
    return _kept(now.states, road, frozenset(now.crashed), made)


def configuration(model: Asynchronous, node: Node) -> Configuration:
    """A node as a configuration of the engine in which the scheduler picks next."""
    states, road, down, made = node
    wire = tuple(
        Message(i + 1, sender, receiver, vote, 0) for i, (sender, receiver, vote) in enumerate(sorted(road))
    )
    decisions = tuple(next(iter(made), None) if state.decided else None for state in states)
    bare = replace(
        model.initial(), states=states, wire=wire, crashed=tuple(sorted(down)), decisions=decisions, agenda=()
    )
    return model._schedule(bare)


def moves(model: Asynchronous, node: Node, crashes: int) -> Iterator[tuple[Any, Node]]:
    """The enabled events, each with its label: a message, or the number of a process that crashes."""
    states, road, down, made = node
    for letter in road:
        sender, receiver, vote = letter
        event = Receive(Message(0, sender, receiver, vote, 0))
        for after in _reacted(model, (states, road - {letter}, down, made), receiver, event):
            yield letter, after
    for p in range(len(states)):
        if p not in down and len(down) < crashes:
            left = frozenset(letter for letter in road if letter[1] != p)
            yield p, (states, left, down | {p}, made)


def _reacted(model: Asynchronous, node: Node, process: int, event: Any) -> Iterator[Node]:
    road, down, made = node[1:]
    state, commands = model.machine.step(process, node[0][process], event)
    states: Any = node[0]
    states = (*states[:process], state, *states[process + 1 :])
    road |= {(process, c.receiver, c.payload) for c in commands if isinstance(c, Send)}
    made |= {c.value for c in commands if isinstance(c, Decide)}
    asks = [c for c in commands if isinstance(c, Ask)]
    if not asks:
        yield _kept(states, road, down, made)
    for ask in asks:
        for order in ORDERS:
            yield from _reacted(model, (states, road, down, made), process, Answer(ask.key, order))


def _kept(states: Any, road: frozenset[Letter], down: frozenset[int], made: frozenset[str]) -> Node:
    def matters(letter: Letter) -> bool:
        _, receiver, vote = letter
        state = states[receiver]
        late = state.phase == DONE or (vote.round, vote.phase) < (state.round, state.phase)
        return receiver not in down and not late

    return states, frozenset(letter for letter in road if matters(letter)), down, made


def graph_from(model: Asynchronous, start: Node, crashes: int) -> dict[Node, dict[Any, set[Node]]]:
    """The graph reachable from a node, up to the first decision: node -> event -> nodes."""
    found: dict[Node, dict[Any, set[Node]]] = {}
    waiting = [start]
    while waiting:
        node = waiting.pop()
        if node in found:
            continue
        found[node] = {}
        if node[3]:
            continue
        for name, after in moves(model, node, crashes):
            found[node].setdefault(name, set()).add(after)
            if after not in found:
                waiting.append(after)
    return found


def valences_in(graph: dict[Node, dict[Any, set[Node]]]) -> dict[Node, frozenset[str]]:
    """The decisions reachable from each node, by fixpoint iteration."""
    known = {node: node[3] for node in graph}
    changed = True
    while changed:
        changed = False
        for node in reversed(graph):
            more = known[node].union(*(known[n] for nodes in graph[node].values() for n in nodes))
            if more != known[node]:
                known[node], changed = more, True
    return known
