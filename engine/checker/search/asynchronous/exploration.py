"""Explores each process alone, under every message that anybody could send it. That includes every real run.

A process never gets the answer to a message that it has not sent. To use that, each `Local.written` of a
bounded process is a context: the runs in which it has sent nothing else. Each state and message has a bit for
each context in which it can occur. A state reads a message only if that fits its own process's context, and
both fit one context of every other bounded process.
"""

from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable
from dataclasses import dataclass, field
from functools import cache
from typing import Any, Final, NamedTuple

from engine.checker.search.asynchronous.steps import ConflictError, Local, LocalStep, Steps, bits_of
from engine.checker.world.acts import Event
from engine.checker.world.state import Numbering
from engine.language.parse.syntax import CodeError
from engine.language.setup import RESTART, START, TIMER

LocalGraph = dict[int, dict[Event, tuple[LocalStep, ...]]]
"""State -> each event that it reacts to -> the steps. There are none if `Steps.choices` raises an error."""

_ANY_RUN: Final = 1
"""The context without restrictions."""
_EDGES_PER_STEP: Final = 16
"""How many known edges can be followed for one step of work."""


class Room(NamedTuple):
    """Limits on an exploration's states, steps and interpreter work.

    The states may include some that no real run reaches.
    """

    states: int
    steps: int
    work: int


class Edge(NamedTuple):
    """A step between packed states. `bit` is its message's, or -1. `label` numbers what it does."""

    event: Event
    bit: int
    change: int
    sent: tuple[int, ...]
    label: int


@dataclass(slots=True)
class _Row:
    """The edges for one kind of event, of all the states that agree in what its handler uses."""

    tried: int = 0
    edges: list[Edge] = field(default_factory=list)


class Exploration:
    def __init__(self, steps: Steps, spend: Callable[[int], None]) -> None:
        self.steps, self.packing, self._spend = steps, Packing(steps), spend
        self.states = dict.fromkeys(map(self.packing.packed, steps.initial), 0)
        """Each packed state, with its contexts. Those of its own process are left out."""
        self._first, self._labels = list(self.states), Numbering[Hashable]()
        self._of_event = defaultdict[Event, int](int, dict.fromkeys((START, RESTART, TIMER), -1))
        self._contexts: dict[int, dict[int, int]] = {p: {} for p, most in enumerate(steps.bounds) if most}
        """Process -> what it has written -> the bit of that context."""
        self._rows = defaultdict[str, defaultdict[int, _Row]](lambda: defaultdict(_Row))
        self._plan, self._taken = cache(self._plan_of), 0

    def run(self, room: Room) -> bool:
        """Sweep over the states until nothing changes. Return False if a limit is reached first."""
        before, changed = dict[Event, int](), set[int]()
        while True:
            changed |= self._spread_contexts()
            news = sum(
                1 << e for e, own in self._of_event.items() if isinstance(e, int) and own != before.get(e)
            )
            if not (news or changed):
                return True
            before = dict(self._of_event)
            self._plan.cache_clear()
            for state in (queue := list(self.states)):
                self._expand(state, news, changed, queue)
                used = Room(len(self.states), self._taken, self.steps.world.machine.meter.used)
                if used.states > room.states or used.steps > room.steps or used.work > room.work:
                    return False

    def _spread_contexts(self) -> set[int]:
        """Mark each process's messages, and the others' initial states, with its contexts.

        Return the initial states that have changed.
        """
        everything, steps = [_ANY_RUN] * len(self._first), self.steps
        for process, contexts in self._contexts.items():
            everything = [own | sum(contexts.values()) * (p != process) for p, own in enumerate(everything)]
            for message in filter(self._of_event.__contains__, bits_of(steps.outboxes[process])):
                self._of_event[message] |= sum(
                    bit for own, bit in contexts.items() if steps.marks[message] & own
                )
        new = {
            state: own for state, own in zip(self._first, everything, strict=True) if self.states[state] != own
        }
        self.states.update(new)
        return set(new)

    def _plan_of(self, header: int, contexts: int) -> list[tuple[str, int, int, dict[int, _Row]]]:
        """For each kind of event that a state can get: its possible messages, the fields used, and rows."""
        own, steps = self.packing.header(header), self.steps
        process, needed = own.process, [_ANY_RUN]
        for other, known in self._contexts.items():
            if other == process:
                needed.append(known.setdefault(own.written, 2 << sum(map(len, self._contexts.values()))))
            else:
                needed.append(contexts & sum(known.values()))
        fitting = ((message, self._of_event.get(message, 0)) for message in bits_of(steps.inboxes[process]))
        possible = sum(1 << message for message, fits in fitting if all(map(fits.__and__, needed)))
        kinds = {
            kind: messages for kind, inbox in steps.kinds[process].items() if (messages := inbox & possible)
        }
        kinds = {own.due: -1} if own.due else {} if own.down else kinds | ({TIMER: -1} if own.timer else {})
        used = steps.world.machine.used_by
        return [
            (kind, messages, -1 if process in steps.victims else fields(used(process, kind)), self._rows[kind])
            for kind, messages in kinds.items()
        ]

    def _expand(self, state: int, news: int, changed: set[int], queue: list[int]) -> None:
        """Follow a state's edges for the messages in `news`, or all of them if the state has `changed`."""
        states, of_event, contexts, count = self.states, self._of_event, self.states[state], 1
        is_changed = state in changed
        changed.discard(state)
        for kind, messages, used, rows in self._plan(state & HEADER, contexts):
            if not (is_changed or (messages > 0 and messages & news)):
                continue
            if messages & ~(row := rows[state & used]).tried:
                self._fill(row, state, kind, messages)
            count += len(row.edges)
            for event, bit, change, sent, _ in row.edges:
                if not messages & bit:
                    continue
                both = contexts & of_event[event]
                if both & ~(known := states.get(after := state ^ change, 0)):
                    states[after] = known | both
                    if after not in changed:
                        changed.add(after)
                        queue.append(after)
                for message in sent:
                    of_event[message] |= both
        self._spend(count // _EDGES_PER_STEP)

    def _fill(self, row: _Row, state: int, kind: str, messages: int) -> None:
        local, new, row.tried = self.packing.local(state), messages & ~row.tried, messages | row.tried
        self._spend(new.bit_count() if messages > 0 else 1)
        before = len(row.edges)
        for event in self.steps.useful_messages(local, new) if messages > 0 else [kind]:
            bit = 1 << event if isinstance(event, int) else -1
            try:
                for step in self.steps.choices(local, event):
                    label = self._labels((step.act, step.sent, self.steps.output_order(local, step)))
                    row.edges.append(
                        Edge(event, bit, state ^ self.packing.packed(step.after), step.sent, label)
                    )
            except (CodeError, ConflictError) as error:  # The search raises it, if a run gets there.
                kind_of_error: object = type(error)
                row.edges.append(Edge(event, bit, 0, (), self._labels((event, kind_of_error))))
        self._taken += len(row.edges) - before

    def edges(self, state: int) -> list[Edge]:
        plan = self._plan(state & HEADER, self.states[state])
        return [e for _, messages, used, rows in plan for e in rows[state & used].edges if messages & e.bit]

    def graph(self, representatives: dict[int, int] | None = None) -> LocalGraph:
        """The explored graph. If `representatives` are given, each state is replaced by its representative."""
        graph, local_of, packed = LocalGraph(), self.packing.local, self.packing.packed
        for state in dict.fromkeys(representatives.values() if representatives else self.states):
            graph[local := local_of(state)] = {}
            for event in dict.fromkeys(each.event for each in self.edges(state)):
                try:
                    choices = self.steps.choices(local, event)
                except CodeError, ConflictError:
                    graph[local][event] = ()
                    continue
                if representatives:
                    moved = (
                        each._replace(after=local_of(representatives[packed(each.after)])) for each in choices
                    )
                    choices = tuple(each for each in moved if each.bits or each.after != local)
                if choices:
                    graph[local][event] = choices
        return graph


# Packs the state of a process into one integer, with a field of bits for each variable.
#
# A handler uses only some variables. So one run of it stands for all the states that agree in those fields, and
# each of their steps is a single exclusive or.

WIDTH: Final = 25
"""The bits of a field. The limits of a search allow far fewer values than fit."""
HEADER: Final = (1 << WIDTH) - 1
"""The first field, which has all of a `Local` but its variables."""


def fields(places: Iterable[int]) -> int:
    """The mask of the header and the variables in these places."""
    return HEADER | sum(HEADER << WIDTH * (at + 1) for at in places)


class Packing:
    def __init__(self, steps: Steps) -> None:
        self._steps, self._headers = steps, Numbering[Local]()
        self._values = defaultdict[int, Numbering[Any]](Numbering)
        self._states: dict[int, int] = {}
        self._locals: dict[int, int] = {}

    def header(self, state: int) -> Local:
        return self._headers.values[state & HEADER]

    def packed(self, local: int) -> int:
        if (state := self._states.get(local)) is None:
            own = self._steps.locals[local]
            state = self._headers(own._replace(variables=0))
            for at, value in enumerate(self._steps.world.values_of(own.variables), 1):
                state |= self._values[at](value) << WIDTH * at
            self._states[local], self._locals[state] = state, local
        return state

    def local(self, state: int) -> int:
        if (local := self._locals.get(state)) is None:
            own, world = self.header(state), self._steps.world
            count = len(world.values_of(world.initial().locals[own.process]))
            values = tuple(
                [self._values[at].values[state >> WIDTH * at & HEADER] for at in range(1, count + 1)]
            )
            local = self._locals[state] = self._steps.number(own._replace(variables=world.number_of(values)))
        return local
