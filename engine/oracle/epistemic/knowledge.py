"""What a process knows, and what it knows that others know (Halpern, Moses 1984, 1990).

A process knows a fact in a run if the fact holds in every run in which the process has the same local view. The
set of runs is given and finite, so the answers are exact. Something is common knowledge among some processes if
it holds in every run that can be reached by a chain of steps, each between two runs that look the same to one
of them.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import takewhile
from typing import Any

from engine.model.configuration import Configuration
from engine.model.events import RoundEnd
from engine.model.network_faults import PERFECT
from engine.model.orders import ATTACK, ORDERS
from engine.model.run import Run, View
from engine.model.transitions import Model
from engine.protocols.two_generals.messengers import Messengers

Fact = Callable[[Run[Any]], bool]


def until(view: View, rounds: int) -> View:
    return tuple(takewhile(lambda event: not isinstance(event, RoundEnd) or event.round <= rounds, view))


class Knowledge:
    """A Kripke structure: all possible `runs`, partitioned by each process's view.

    Views are compared up to round `rounds`, or in full if it is None.
    """

    def __init__(self, model: Model, runs: Iterable[Run[Any]], rounds: int | None = None) -> None:
        self.model = model
        self.rounds = rounds
        self.runs: Sequence[Run[Any]] = tuple(runs)
        self.views = [self._seen(run) for run in self.runs]
        self.classes: list[list[list[int]]] = []
        for process in range(model.machine.processes):
            alike: dict[View, list[int]] = {}
            for i, views in enumerate(self.views):
                alike.setdefault(views[process], []).append(i)
            self.classes.append(list(alike.values()))

    def _seen(self, run: Run[Any]) -> tuple[View, ...]:
        """Each process's view, cut off at `rounds`, since a run skips ahead through rounds without choices."""
        rounds, processes = self.rounds, range(self.model.machine.processes)
        return tuple(run.view(p) if rounds is None else until(run.view(p), rounds) for p in processes)

    def place(self, run: Run[Any]) -> int:
        """The index of the possible run that no process can distinguish from `run`; ValueError if none."""
        return self.views.index(self._seen(run))

    def where(self, fact: Fact) -> frozenset[int]:
        return frozenset(i for i, run in enumerate(self.runs) if fact(run))

    def known(self, knowers: Sequence[int], holds: frozenset[int]) -> frozenset[int]:
        """The runs in which the first knower knows that the second knows ... that the run is one of `holds`."""
        for knower in reversed(knowers):
            holds = frozenset(i for alike in self.classes[knower] if holds.issuperset(alike) for i in alike)
        return holds

    def common(self, processes: Sequence[int], holds: frozenset[int]) -> frozenset[int]:
        """The runs in which it is common knowledge among these processes that the run is one of `holds`."""
        component = list(range(len(self.runs)))

        def root(i: int) -> int:
            while component[i] != i:
                i = component[i]
            return i

        for process in processes:
            for alike in self.classes[process]:
                for i in alike[1:]:
                    component[root(i)] = root(alike[0])
        broken = {root(i) for i in range(len(self.runs)) if i not in holds}
        return frozenset(i for i in range(len(self.runs)) if root(i) not in broken)


def knows(model: Model, runs: Iterable[Run[Any]], run: Run[Any], knowers: tuple[int, ...], fact: Fact) -> bool:
    """Whether in `run` the first knower knows that the second knows ... the fact.

    `runs` are all possible runs. `run` must be one of them, or be indistinguishable from one of them to every
    process.

    Otherwise ValueError is raised.
    """
    knowledge = Knowledge(model, runs)
    return knowledge.place(run) in knowledge.known(knowers, knowledge.where(fact))


def completed_rounds(run: Run[Any]) -> int:
    return sum(entry.kind == "round" for entry in run.journal)


def runs_until(model: Model, rounds: int) -> Sequence[Run[Configuration]]:
    """Enumerate all runs of a model, up to the end of `rounds` rounds or of the run."""
    return list(all_runs(model, rounds))


def all_runs(model: Model, rounds: int | None = None) -> Iterator[Run[Configuration]]:
    pending: list[Run[Configuration]] = [Run(model)]
    while pending:
        run = pending.pop()
        choice = run.pending
        if choice is None or (rounds is not None and completed_rounds(run) >= rounds):
            yield run
        else:
            pending += [run.then(option) for option in reversed(range(len(choice.options)))]


def wants_to_attack(run: Run[Any]) -> bool:
    """Whether general 0 wants to attack: the fact that `ladder` is about."""
    model = run.model
    return isinstance(model, Model) and bool(model.inputs[0] == ATTACK)


def ladder(model: Model, run: Run[Any], most: int = 64) -> int:
    """The depth of nested knowledge in a two-generals run so far.

    Level 1: general 1 knows that general 0 wants to attack. Level 2: general 0 knows that general 1 knows it,
    and so on, alternating. In a chain of messages, every message that arrives adds one level.

    Args:
        model: two generals, where general 0 has the input. Every capture that the model allows is considered
            possible.
        run: a run of it, finished or not. Only completed rounds count.
        most: the result if every level holds. That would be common knowledge, which an unreliable channel
            cannot provide.
    """
    if not wants_to_attack(run):
        return 0
    if is_message_plan(model):
        machine = model.machine
        assert isinstance(machine, Messengers)
        states = run.now.states
        held = (states[0][1], states[1][1])
        return knowledge_depth(machine, model.faults.captures, held, completed_rounds(run), most)
    return depth_over_runs(model, run, most)


def depth_over_runs(model: Model, run: Run[Any], most: int = 64) -> int:
    """Like `ladder`, but computed from the definition over all possible runs."""
    done = completed_rounds(run)
    possible: list[Run[Any]] = []
    for order in ORDERS:
        world = type(model)(model.machine, (order, *model.inputs[1:]), model.faults)
        possible += runs_until(world, done)
    knowledge = Knowledge(model, possible, done)
    here = knowledge.place(run)
    holds = knowledge.where(wants_to_attack)
    for level in range(most):
        holds = knowledge.known((1 - level % 2,), holds)
        if here not in holds:
            return level
    return most


# The depth of the two generals' nested knowledge under a message plan, without enumerating runs.
#
# Level 1: general 1 knows that general 0 wants to attack. Level 2: general 0 knows that general 1 knows it, and
# so on, alternating (Halpern, Moses 1984, 1990). A general's view is how many messages of each bundle arrived.
#
# If every message can be captured, there is a closed form. Say that a message sent at the start has depth 1, a
# reply to it depth 2, and so on. General 1 doubts the order if and only if no message arrived. If general 0
# holds no message deeper than 1, then as far as it knows, none of its replies reached general 1. So general 0
# considers it possible that general 1 is in doubt, and so on. Level k holds if and only if the general who
# should know it holds a message of depth k or more.
#
# If captures are limited, what one general holds says more about the other. Then all pairs of counts that can
# occur are enumerated. Doubt spreads over them: from pairs in which general 1 doubts to everything that general
# 0 holds in these pairs, from there to what general 1 holds, and so on.

Counts = tuple[int, ...]


def is_message_plan(model: Model) -> bool:
    """Whether a model is a message plan whose only faults are captures."""
    faults = model.faults
    plain = faults.roads == PERFECT and not (faults.crashes or faults.traitors or faults.seats or model.held)
    return plain and isinstance(model.machine, Messengers)


def knowledge_depth(
    machine: Messengers, captures: int | None, held: tuple[Counts, Counts], rounds: int, most: int
) -> int:
    """The depth of nested knowledge after `rounds` rounds, given that general 0 wants to attack.

    Args:
        captures: the capture budget, or None if unlimited.
        held: for each general, how many messages of each bundle have arrived.
        most: the result if every level holds.
    """
    messages = sum(b.copies for i, b in enumerate(machine.bundles) if machine.sent_in[i] <= rounds)
    if captures is None or captures >= messages:
        return _depth_with_unlimited_captures(machine, held, most)
    return _depth_with_limited_captures(machine, captures, held, rounds, most)


def _depth_with_unlimited_captures(machine: Messengers, held: tuple[Counts, Counts], most: int) -> int:
    """The depth of knowledge with unlimited captures."""
    furthest = [
        max((machine.sent_in[i] for i, count in enumerate(counts) if count), default=0) for counts in held
    ]
    return next((level for level in range(most) if furthest[1 - level % 2] <= level), most)


def _depth_with_limited_captures(
    machine: Messengers, captures: int, held: tuple[Counts, Counts], rounds: int, most: int
) -> int:
    """The depth of knowledge with a limited number of captures."""
    pairs = list(_pairs(machine, captures, rounds))
    # For each general, the views in which it considers the doubt possible. These sets only grow.
    doubts: list[set[Counts]] = [set(), {(0,) * len(machine.bundles)}]
    for level in range(most):
        knower = 1 - level % 2
        if level:
            before = len(doubts[knower])
            doubts[knower] |= {pair[knower] for pair in pairs if pair[1 - knower] in doubts[1 - knower]}
            if len(doubts[knower]) == before:
                return most
        if held[knower] in doubts[knower]:
            return level
    return most


def _pairs(machine: Messengers, captures: int, rounds: int) -> Iterator[tuple[Counts, Counts]]:
    """All pairs of views that are possible after these rounds, if general 0 wants to attack."""
    bundles = machine.bundles

    def walk(place: int, counts: Counts, left: int) -> Iterator[Counts]:
        if place == len(bundles):
            yield counts
            return
        bundle = bundles[place]
        sent = machine.sent_in[place] <= rounds and (bundle.after is None or counts[bundle.after] > 0)
        copies = bundle.copies if sent else 0
        for taken in range(min(copies, left) + 1):
            yield from walk(place + 1, (*counts, copies - taken), left - taken)

    for counts in walk(0, (), captures):
        yield (
            tuple(count if bundles[i].sender == 1 else 0 for i, count in enumerate(counts)),
            tuple(count if bundles[i].sender == 0 else 0 for i, count in enumerate(counts)),
        )
