"""Builds the graph of each process alone, and finds the messages that still matter in each of its states.

The graph has more steps than any run takes, so a message that changes nothing here changes nothing in any run.
The search drops such messages from the network.
"""

from collections import defaultdict
from collections.abc import Callable
from typing import Final

from engine.checker.search.asynchronous.exploration import Exploration, LocalGraph, Room
from engine.checker.search.asynchronous.merging import representatives
from engine.checker.search.asynchronous.steps import Steps

CARDS: Final = Room(6_000, 1_000_000, 6_000_000)
TYPED: Final = Room(60_000, 100_000, 24_000_000)
BOUNDED: Final = Room(150_000, 220_000, 24_000_000)
"""The limits on a local graph: for cards, for typed code, and for typed code with bounds.

Typed code rarely resets variables, so it gets more room. With bounds, even a large graph usually ends.
"""


def local_graph(steps: Steps, spend: Callable[[int], None], merges: bool) -> LocalGraph:
    """The state graph of each process alone. At a limit it is empty, so the search keeps every message."""
    explored, typed = Exploration(steps, spend), BOUNDED if merges and any(steps.bounds) else TYPED
    if not explored.run(typed if steps.world.setup.typed else CARDS):
        return {}
    return explored.graph(representatives(explored, spend) if merges else None)


def relevant_letters(graph: LocalGraph) -> dict[int, int]:
    """State -> the messages that it, or any later state of its process, reacts to."""
    relevant, before = {}, defaultdict[int, set[int]](set)
    for local, events in graph.items():
        relevant[local] = sum(1 << event for event in events if isinstance(event, int))
        for step in (step for choices in events.values() for step in choices):
            before[step.after].add(local)
    for local in (queue := list(relevant)):
        for earlier in before[local]:
            if relevant[local] & ~relevant[earlier]:
                relevant[earlier] |= relevant[local]
                queue.append(earlier)
    return relevant
