"""Reduces the asynchronous search: finds the messages that still matter, and the processes that can swap.

The graph has more steps than any run takes, so a message that changes nothing here changes nothing in any run.
The search drops such messages from the network.
"""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from functools import cache
from itertools import combinations
from typing import Final

from engine.checker.search.asynchronous.exploration import Exploration, LocalGraph, Room, fields
from engine.checker.search.asynchronous.steps import Locals, Options, Steps, bits_of
from engine.checker.search.reductions import goals_read
from engine.checker.world.acts import Act, Event
from engine.checker.world.state import Numbering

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


def relevant_messages(graph: LocalGraph) -> dict[int, int]:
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


# Merges the states of a process that behave alike from now on (bisimulation).
#
# Most of what a typed protocol remembers, such as the answers to an abandoned ballot, never matters again.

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


# Finds processes that can swap places in any run, such as the acceptors of Paxos.
#
# It does not read the code, which may well store the names of those processes. It tries a swap on the local
# graph: that is a symmetry if it turns every step into another step.

MAX_SYMMETRIES: Final = 24
"""The number of symmetries above which none is used. Trying each on every state would cost too much."""


class Symmetry:
    """A renaming of processes, with what it does to their states and messages."""

    def __init__(
        self, processes: Sequence[int], locals: Mapping[int, int], messages: Mapping[Event, int]
    ) -> None:
        self.processes, self._locals, self._messages = tuple(processes), locals, messages
        self._sources = [self.processes.index(each) for each in range(len(processes))]
        self.in_flight = cache(self._in_flight)

    def locals(self, locals: Locals) -> Locals:
        return tuple([self._locals[locals[each]] for each in self._sources])

    def options(self, options: Options) -> Options:
        return tuple([frozenset(map(self._locals.__getitem__, options[each])) for each in self._sources])

    def _in_flight(self, in_flight: int) -> int:
        return sum(1 << self._messages[each] for each in bits_of(in_flight))

    def act(self, act: Act) -> Act:
        return Act(self.processes[act.process], self._messages.get(act.event, act.event), act.crash)

    def then(self, other: Symmetry) -> Symmetry:
        return Symmetry(
            [other.processes[each] for each in self.processes],
            {local: other._locals[each] for local, each in self._locals.items()},
            {message: other._messages[each] for message, each in self._messages.items()},
        )


def symmetries(steps: Steps, graph: LocalGraph) -> list[Symmetry]:
    """All the symmetries that swaps of two processes generate, except the identity. Empty if too many."""
    swaps = list(filter(None, (_swap(steps, graph, *pair) for pair in _candidates(steps) if graph)))
    found = {each.processes: each for each in swaps}
    for symmetry in (queue := list(swaps)):
        for both in map(symmetry.then, swaps):
            if found.setdefault(both.processes, both) is both:
                queue.append(both)
        if len(found) > MAX_SYMMETRIES:
            return []
    return [each for each in queue if each.processes != tuple(sorted(each.processes))]


def _candidates(steps: Steps) -> Iterator[tuple[int, int]]:
    """Yield the pairs of processes that might be interchangeable.

    They are neighbours in the cast with the same role, no goal reads them, and both or neither can crash.
    """
    names, roles, victims = steps.world.machine.names, steps.world.machine.role_ids, steps.world.faults.victims
    for one, other in combinations(range(len(names)), 2):
        is_next = roles[one] == roles[other] and roles[one] not in roles[one + 1 : other]
        are_alike = is_next and (names[one] in victims) == (names[other] in victims)
        if are_alike and not goals_read(steps.world, (names[one], names[other])):
            yield one, other


def _swap(steps: Steps, graph: LocalGraph, one: int, other: int) -> Symmetry | None:
    """The symmetry that swaps two processes, or None if they differ in more than their names.

    It is found by following each step and its mirror image from the start.
    """
    processes = [{one: other, other: one}.get(each, each) for each in range(len(steps.initial))]
    sent = {step.bits for events in graph.values() for choices in events.values() for step in choices}
    numbers = {steps.world.envelope(number): number for bits in sent for number in bits_of(bits)}
    messages: dict[Event, int] = {
        number: numbers.get(each._replace(sender=processes[each.sender], receiver=processes[each.receiver]), -1)
        for each, number in numbers.items()
    }
    if -1 in messages.values():
        return None
    images = {local: steps.initial[process] for local, process in zip(steps.initial, processes, strict=True)}
    swap = Symmetry(processes, images, messages)
    for local in (queue := list(images)):
        own, mirrored = graph[local], graph[images[local]]
        is_swapped = steps.locals[local].process in (one, other)
        shown = steps.has_failed if is_swapped else steps.visible
        if len(own) != len(mirrored) or shown(local) != shown(images[local]):
            return None
        for event, choices in own.items():
            twins = mirrored.get(messages.get(event, event))
            if twins is None or [(s.act.crash, swap.in_flight(s.bits)) for s in choices] != [
                (s.act.crash, s.bits) for s in twins
            ]:
                return None
            for step, twin in zip(choices, twins, strict=True):
                if steps.output_order(local, step) != steps.output_order(images[local], twin):
                    return None
                if step.after not in images:
                    queue.append(step.after)
                if images.setdefault(step.after, twin.after) != twin.after:
                    return None
    return swap
