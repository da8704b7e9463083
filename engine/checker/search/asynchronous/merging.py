"""Merges the states of a process that behave alike from now on (bisimulation).

Most of what a typed protocol remembers, such as the answers to an abandoned ballot, never matters again.
"""

from collections.abc import Callable, Hashable
from typing import Final

from engine.checker.search.asynchronous.exploration import Exploration
from engine.checker.search.asynchronous.packing import fields
from engine.checker.world.state import Numbering

_EDGES_PER_STEP: Final = 32


def representatives(explored: Exploration, spend: Callable[[int], None]) -> dict[int, int]:
    """Map each packed state to the first of its equivalence class.

    A path among those is possible in the real states too.
    """
    states = list(explored.states)
    index, size = {state: at for at, state in enumerate(states)}, len(states)
    # An edge's signature is its label plus its target's class. Silent edges within a class are left out.
    silent, loud = list[list[tuple[int, int]]](), list[list[tuple[int, int]]]()
    for state in states:
        silent.append(quiet := list[tuple[int, int]]())
        loud.append(others := list[tuple[int, int]]())
        for _, _, change, sent, label in explored.edges(state):
            is_error = not (change or sent)
            (others if sent or is_error else quiet).append((label * size, index[state ^ change]))
    classes, count, work = _first_classes(explored), 0, sum(map(len, silent + loud)) // _EDGES_PER_STEP
    while count < (count := len(set(classes))):
        spend(work)
        numbers: dict[Hashable, int] = {}
        signatures = (
            [label + classes[to] for label, to in quiet if classes[to] != own]
            + [label + classes[to] for label, to in others]
            for own, quiet, others in zip(classes, silent, loud, strict=True)
        )
        classes = [
            numbers.setdefault((own, frozenset(each)), at)
            for at, (own, each) in enumerate(zip(classes, signatures, strict=True))
        ]
    return {state: states[first] for state, first in zip(states, classes, strict=True)}


def _first_classes(explored: Exploration) -> list[int]:
    """The initial partition of the states: by process, timer, the event that is due, and what the goals see."""
    steps, packing, number = explored.steps, explored.packing, Numbering[Hashable]()
    seen = [fields(steps.world.visible_places(process)) for process in range(len(steps.initial))]
    known, classes = dict[int, int](), []
    for state in explored.states:
        own = packing.header(state)
        if (key := state & seen[own.process]) not in known:
            known[key] = number((own.process, own.due, own.timer, steps.visible(packing.local(state))))
        classes.append(known[key])
    return classes
