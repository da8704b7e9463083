"""Visits every state that an asynchronous adversary can reach within the bounds, to find a broken "never" goal.

A state is each process's own, and the set of messages sent so far. Six reductions keep their number small.
None of them knows the protocol, and each can be switched off to test it.
"""

from collections import defaultdict, deque
from collections.abc import Callable, Hashable, Iterable, Iterator
from functools import cache, partial, reduce
from itertools import chain, product
from operator import or_
from typing import Final, Literal, NamedTuple, get_args

from engine.checker.search.asynchronous.failing_runs import performed
from engine.checker.search.asynchronous.relevance import Symmetry, local_graph, relevant_messages, symmetries
from engine.checker.search.asynchronous.steps import Locals, LocalStep, Options, Steps, bits_of, replaced
from engine.checker.world.acts import Act
from engine.language.setup import RESTART, START

Reduction = Literal["relevance", "postponing", "subsumption", "symmetry", "hurrying", "merging"]
"""The ways in which the search saves states.

- relevance: a message is dropped once its receiver will never react to it again.
- postponing: a step that nobody can notice waits until its process takes one that somebody can.
- subsumption: a state is skipped if another has all of its messages, and can reach it by postponed steps.
- symmetry: of two states that differ only in which of some equal processes is which, one is enough.
- hurrying: a step that only adds messages, such as sending one again, is taken before any other.
- merging: of the states of a process that behave alike within the bounds, one is enough.
"""
ALL: Final = frozenset[Reduction](get_args(Reduction)) - {"merging"}
"""The reductions that keep every reachable state of a process, as a fault-free run beyond the bounds needs."""

Acts = tuple[Act, ...]
Finishes = Callable[[Options], bool]


# Subsumption: finds out whether a known state allows all that a new one does.


class Cover:
    """An index of known states, which tells whether any of them covers a new one.

    An entry covers a state if it has all of its messages, and each of its processes' states as an option.

    Each message and each option has a bitmap of the entries that include it, so a query is one intersection.
    """

    def __init__(self) -> None:
        self.size = 0
        self._with_option, self._with_message = defaultdict[int, int](int), defaultdict[int, int](int)
        self._messages = cache(lambda in_flight: tuple(bits_of(in_flight))[::-1])

    def add(self, options: Iterable[int], in_flight: int) -> None:
        bit, self.size = 1 << self.size, self.size + 1
        for local in options:
            self._with_option[local] |= bit
        for message in self._messages(in_flight):
            self._with_message[message] |= bit

    def covers(self, locals: Locals, in_flight: int, first: int = 0) -> bool:
        """Whether any entry, from number `first` on, covers this state."""
        entries = -1
        for local in locals:
            entries &= self._with_option[local]
        for message in self._messages(in_flight) if entries.bit_length() > first else ():
            if (entries := entries & self._with_message[message]).bit_length() <= first:
                break
        return entries.bit_length() > first


class Reached(NamedTuple):
    """A state, and the last acts on the way to it."""

    locals: Locals
    in_flight: int
    acts: Acts = ()
    before: Reached | None = None

    def run(self) -> list[Act]:
        return _with_prompt_restarts(self.acts_so_far())

    def acts_so_far(self) -> list[Act]:
        parts, state = list[Acts](), self
        while state.before:
            parts.append(state.acts)
            state = state.before
        return [act for part in reversed(parts) for act in part]


def _with_prompt_restarts(acts: list[Act]) -> list[Act]:
    """Moves each restart to just after its crash. It reads no message, so that changes nothing else."""
    for at, act in enumerate(acts):
        later = (place for place in range(at + 1, len(acts)) if acts[place].process == act.process)
        if act.crash is not None and (place := next(later, None)) is None:
            acts.insert(at + 1, Act(act.process, RESTART))  # It is skipped if the process has none.
        elif act.crash is not None and place and acts[place].event == RESTART:
            acts.insert(at + 1, acts.pop(place))
    return acts


class LocalReach(NamedTuple):
    """What a process can do with a set of messages.

    Attributes:
        silent: the states that it can reach without anybody noticing, each with its acts.
        loud: (next state, messages sent) -> acts that are silent but for the last.
    """

    silent: dict[int, Acts]
    loud: dict[tuple[int, int], Acts]


class _Reach(LocalReach):
    midway: dict[tuple[int, int], Acts]
    """(A state between two outputs of a loud step, the state after that step) -> the acts."""


class Safety:
    def __init__(
        self, steps: Steps, spend: Callable[[int], None], reductions: frozenset[Reduction] = ALL
    ) -> None:
        """Prepare a search. `spend` is told of all work, in steps, and raises an exception to end it."""
        self._steps, self._spend, self._reductions = steps, spend, reductions
        merges = "merging" in reductions
        graph = local_graph(steps, spend, merges) if merges or reductions & {"relevance", "symmetry"} else {}
        self._merged, self.has_graph = graph if merges else {}, bool(graph)
        self._urgent = (RESTART, START) if steps.counts_crashes else (START,)
        """The events that come before any other. Unlimited restarts may wait, which `run` puts right."""
        self._relevant = relevant_messages(graph) if "relevance" in reductions else {}
        self._symmetries = symmetries(steps, graph) if "symmetry" in reductions else []
        self.visited = 0
        self._start_afresh()

    def _start_afresh(self) -> None:
        self._reach, self._images_of = cache(self._reach_of), cache(self._mirrored)
        self._masks = cache(self._masks_of)
        self._seen = set[tuple[Locals, int]]()
        self._covers = defaultdict[Hashable, Cover](Cover)
        """A subsumption index for each view that the goals can have. Postponed steps never change that view."""
        self._states: list[Reached] = []

    def stops(self, finishes: Finishes | None = None) -> Iterator[tuple[Locals, Callable[[], list[Act]]]]:
        """Yield each state in which the faults could stop, with a function that returns the acts to it.

        Call this after a search.

        `finishes` gets each process's options. If it returns True, their combinations are left out.
        """
        seen = set[Locals]()
        for images, (state, options, symmetry) in self.options().items():
            for locals in () if finishes and finishes(images) else product(*map(sorted, options)):
                self._spend(1)
                if (image := symmetry.locals(locals) if symmetry else locals) not in seen:
                    seen.add(image)
                    yield image, partial(self._run_to, state, locals, symmetry)

    def options(self) -> dict[Options, tuple[Reached, Options, Symmetry | None]]:
        """The states of `stops` in compact form: a set for each process, standing for all combinations.

        Each maps to a visited state, that state's own sets, and the symmetry that turns those into these.
        """
        found: dict[Options, tuple[Reached, Options, Symmetry | None]] = {}
        for state in (each for each in self._states if self._due(each.locals) is None):
            silent = (each.silent for each in self._reaches(state))
            options = tuple([frozenset([s for s in own if not self._steps.locals[s].due]) for own in silent])
            for each in () if options in found else (None, *self._symmetries):
                found.setdefault(each.options(options) if each else options, (state, options, each))
        return found

    def samples(self, real: Steps) -> Iterator[tuple[Locals, Callable[[], list[Act]]]]:
        """Yield a sample of `stops`: where the path to each visited state leads in the unmerged `real`."""
        known: dict[int, Locals] = {}

        def locals_of(state: Reached) -> Locals:
            if id(state) not in known:
                locals = locals_of(state.before) if state.before else real.initial
                for process, event, crash in state.acts:
                    locals = replaced(locals, process, real.step(locals[process], event, crash).after)
                known[id(state)] = locals
            return known[id(state)]

        return ((locals, each.run) for each in self._states if real.urgent(locals := locals_of(each)) is None)

    def _run_to(self, state: Reached, locals: Locals, symmetry: Symmetry | None) -> list[Act]:
        pairs = zip(self._reaches(state), locals, strict=True)
        acts = _with_prompt_restarts(
            [*state.acts_so_far(), *(act for reach, end in pairs for act in reach.silent[end])]
        )
        return list(map(symmetry.act, acts)) if symmetry else acts

    def _reaches(self, state: Reached) -> list[_Reach]:
        """What each process can do from a state."""
        steps, in_flight = self._steps, state.in_flight
        old = in_flight | ~self._masks(state.locals)[0]
        boxes = zip(state.locals, steps.inboxes, steps.outboxes, strict=True)
        return [self._reach(local, in_flight & inbox, old & outbox) for local, inbox, outbox in boxes]

    def _masks_of(self, locals: Locals) -> tuple[int, list[tuple[int, int]]]:
        """The relevant messages, and each process that may act, with those that are relevant to the others."""
        relevant, urgent = [self._relevant.get(each, -1) for each in locals], self._due(locals)
        actors = range(len(locals)) if urgent is None else [urgent]
        return reduce(or_, relevant), [(p, reduce(or_, relevant[:p] + relevant[p + 1 :], 0)) for p in actors]

    def _reach_of(self, local: int, in_flight: int, old: int) -> _Reach:
        """Explore what one process can do with those `in_flight`. Sending an `old` one changes nothing."""
        steps, found, postponing = self._steps, _Reach({local: ()}, {}), "postponing" in self._reductions
        found.midway = {}
        for here in (queue := [local]):
            self._spend(len(found.silent[here]))
            is_loud = steps.locals[here].due in self._urgent or not postponing
            for step in self._steps_from(here, in_flight):
                if step.bits & ~old or is_loud or steps.visible(step.after) != steps.visible(local):
                    found.loud.setdefault((step.after, step.bits), (*found.silent[here], step.act))
                    for between in steps.midway(here, step):
                        found.midway.setdefault((between, step.after), (*found.silent[here], step.act))
                elif step.after not in found.silent:
                    found.silent[step.after] = (*found.silent[here], step.act)
                    queue.append(step.after)
        return found

    def _steps_from(self, local: int, in_flight: int) -> list[LocalStep]:
        if self._merged:
            self._spend(len(events := self._merged[local]) // 4)
            due = [(e, own) for e, own in events.items() if isinstance(e, str) or in_flight >> e & 1]
            return [step for event, own in due for step in own or self._steps.choices(local, event)]
        self._spend(len(possible := self._steps.useful_events(local, in_flight)))
        return [step for event in possible for step in self._steps.choices(local, event)]

    def _due(self, locals: Locals) -> int | None:
        """The process that must act next."""
        due = [self._steps.locals[each].due for each in locals]
        return next((due.index(event) for event in self._urgent if event in due), None)

    def violation(self) -> Reached | None:
        """The first state that breaks a goal, in breadth-first order."""
        broken, steps = self._first_violation(), self._steps
        if broken and RESTART not in self._urgent and not steps.violation(performed(steps, broken.run())[1]):
            # It needs a restart to wait, such as one that undoes an output. In a real run, none does.
            self._urgent = (RESTART, START)
            self._start_afresh()
            return self._first_violation()
        return broken

    def _first_violation(self) -> Reached | None:
        queue = deque(self._new([Reached(self._steps.initial, 0)]))
        while queue:
            state, later = queue.popleft()
            if self._is_covered(state, later):
                continue
            self.visited += 1
            if self._steps.violation(state.locals):
                return state
            reaches = self._reaches(state)
            if broken := self._broken_midway(state, reaches):
                return broken
            self._states.append(state)
            queue.extend(self._new(self._successors(state, reaches)))
        return None

    def _broken_midway(self, state: Reached, reaches: list[_Reach]) -> Reached | None:
        """A next step that breaks a goal with one output, and repairs it with another."""
        violation = self._steps.violation
        for process, _ in self._masks(state.locals)[1]:
            for (between, after), acts in reaches[process].midway.items():
                locals = replaced(state.locals, process, between)
                if violation(locals) and not violation(replaced(locals, process, after)):
                    return Reached(locals, state.in_flight, acts, state)
        return None

    def _successors(self, state: Reached, reaches: list[_Reach]) -> list[Reached]:
        """The next states to explore, which are normally all the unseen ones.

        With the "hurrying" reduction, a step that adds messages without changing its process is the only one
        taken.
        """
        steps, (locals, in_flight, _, _), found = self._steps, state, []
        may_crash = not steps.counts_crashes or steps.crashes(locals) < steps.world.faults.crashes
        relevant, hurries = self._relevant.get, "hurrying" in self._reductions
        for process, others in self._masks(locals)[1]:
            self._spend(len(loud := reaches[process].loud))
            for (after, sent), acts in loud.items():
                if may_crash or acts[-1].crash is None:
                    moved, messages = (
                        replaced(locals, process, after),
                        (in_flight | sent) & (others | relevant(after, -1)),
                    )
                    if hurries and after == locals[process] and messages & ~in_flight:
                        return [Reached(moved, messages, acts, state)]
                    if (moved, messages) not in self._seen:
                        found.append(Reached(moved, messages, acts, state))
        return found

    def _new(self, states: list[Reached]) -> Iterator[tuple[Reached, int]]:
        """Record and yield the new states, each with the number of the next entry in its `Cover`."""
        for state in states:
            if (key := (state.locals, state.in_flight)) not in self._seen:
                self._seen.add(key)
                if not self._is_covered(state, 0):
                    cover = self._images_of(state.locals)[0][2]
                    self._seen.update(
                        (each.locals(key[0]), each.in_flight(key[1])) for each in self._symmetries
                    )
                    if "subsumption" in self._reductions:
                        options = list(chain.from_iterable(each.silent for each in self._reaches(state)))
                        self._spend(len(options) * (1 + cover.size // 4096) // 16)
                        cover.add(options, state.in_flight)
                    yield state, cover.size

    def _is_covered(self, state: Reached, first: int) -> bool:
        """Whether a known state subsumes this one, or one of its mirror images.

        `first` is the first entry that counts. Mirror images in another `Cover` count only if it is 0.
        """
        images = self._images_of(state.locals)
        for symmetry, locals, cover in images:
            in_flight = symmetry.in_flight(state.in_flight) if symmetry else state.in_flight
            if (not first or cover is images[0][2]) and cover.covers(locals, in_flight, first):
                return True
        return False

    def _mirrored(self, locals: Locals) -> list[tuple[Symmetry | None, Locals, Cover]]:
        images = [(None, locals), *((each, each.locals(locals)) for each in self._symmetries)]
        return [(each, image, self._covers[tuple(map(self._steps.visible, image))]) for each, image in images]
