"""Visits every state that an asynchronous enemy can reach within the bounds, to find a broken "never" goal.

A state is each process's own, and the set of letters sent so far. Four reductions keep their number small.
None of them knows the protocol, and each can be switched off to test it.
"""

from collections import deque
from collections.abc import Callable, Iterator
from functools import cache, partial, reduce
from itertools import filterfalse, product
from operator import or_
from typing import Final, Literal, NamedTuple, get_args

from engine.standing_orders.asynchronous.relevance import local_graph, relevant_letters
from engine.standing_orders.asynchronous.steps import Act, Locals, Steps, replaced
from engine.standing_orders.asynchronous.symmetry import Symmetry, symmetries

Reduction = Literal["relevance", "postponing", "subsumption", "symmetry"]
"""
- relevance: a letter is dropped once its receiver will never react to it again.
- postponing: a step that nobody can notice waits until its process takes one that somebody can.
- subsumption: of two states that differ only in their letters, one that has all of the other's is enough.
- symmetry: of two states that differ only in which of some equal processes is which, one is enough.
"""
ALL: Final = frozenset[Reduction](get_args(Reduction))

Acts = tuple[Act, ...]


class Reached(NamedTuple):
    """A state, and the last acts on the way to it."""

    locals: Locals
    road: int
    acts: Acts = ()
    before: "Reached | None" = None

    def run(self) -> list[Act]:
        parts, state = list[Acts](), self
        while state.before:
            parts.append(state.acts)
            state = state.before
        return [act for part in reversed(parts) for act in part]


class Reach(NamedTuple):
    """What a process can do with a set of letters.

    Attributes:
        silent: the states that it can reach without anybody noticing, each with its acts.
        loud: (next state, letters sent) -> acts that are silent but for the last.
    """

    silent: dict[int, Acts]
    loud: dict[tuple[int, int], Acts]


class Safety:
    def __init__(
        self, steps: Steps, spend: Callable[[int], None], reductions: frozenset[Reduction] = ALL
    ) -> None:
        """`spend` is told of all work, in steps. It raises an exception to end the search."""
        self._steps, self._spend, self._reductions = steps, spend, reductions
        graph = local_graph(steps, spend) if reductions & {"relevance", "symmetry"} else {}
        self._relevant = relevant_letters(graph) if "relevance" in reductions else {}
        self._symmetries = symmetries(steps, graph) if "symmetry" in reductions else []
        self._first_image = cache(self._first_image_of)
        self._reach = cache(self._reach_of)
        self._states: dict[Locals, dict[int, Reached]] = {}
        """The states that no other covers, by the locals and the road of their `_images`."""
        self.visited = 0

    def stops(self) -> Iterator[tuple[Locals, Callable[[], list[Act]]]]:
        """After a search, all that the processes can reach, each with a function that gives the way there."""
        seen = set[Locals]()
        for state in (state for roads in self._states.values() for state in roads.values()):
            if self._steps.urgent(state.locals) is None:
                every = list(product(*(each.silent for each in self._reaches(state))))
                self._spend(1 + len(every) // 4)
                for locals in filterfalse(seen.__contains__, every):
                    for symmetry in (None, *self._symmetries):
                        if (image := symmetry.locals(locals) if symmetry else locals) not in seen:
                            seen.add(image)
                            yield image, partial(self._run_to, state, locals, symmetry)

    def _run_to(self, state: Reached, locals: Locals, symmetry: Symmetry | None) -> list[Act]:
        pairs = zip(self._reaches(state), locals, strict=True)
        acts = [*state.run(), *(act for reach, end in pairs for act in reach.silent[end])]
        return list(map(symmetry.act, acts)) if symmetry else acts

    def _reaches(self, state: Reached) -> list[Reach]:
        """One for each process."""
        steps, road = self._steps, state.road
        old = road | ~reduce(or_, (self._relevant.get(each, -1) for each in state.locals))
        boxes = zip(state.locals, steps.inboxes, steps.outboxes, strict=True)
        return [self._reach(local, road & inbox, old & outbox) for local, inbox, outbox in boxes]

    def _reach_of(self, local: int, road: int, old: int) -> Reach:
        """Sending one of the `old` letters changes nothing."""
        steps, found, postponing = self._steps, Reach({local: ()}, {}), "postponing" in self._reductions
        for here in (queue := [local]):
            self._spend(len(events := steps.events(here, road)) + len(found.silent[here]))
            for step in (step for event in events for step in steps.choices(here, event)):
                acts, noticed = (
                    (*found.silent[here], step.act),
                    steps.visible(step.after) != steps.visible(local),
                )
                if step.bits & ~old or noticed or steps.locals[here].due or not postponing:
                    found.loud.setdefault((step.after, step.bits), acts)
                elif step.after not in found.silent:
                    found.silent[step.after] = acts
                    queue.append(step.after)
        return found

    def violation(self) -> Reached | None:
        """The first state that breaks a goal, in breadth-first order."""
        queue = deque([first := Reached(self._steps.initial, 0)])
        self._is_new(first)
        while queue:
            state = queue.popleft()
            locals, [road, *_] = self._images(state)
            if road not in self._states[locals]:
                continue
            self.visited += 1
            if self._steps.violation(state.locals):
                return state
            self._spend(len(following := self._successors(state)))
            queue.extend(filter(self._is_new, following))
        return None

    def _successors(self, state: Reached) -> list[Reached]:
        steps, (locals, road, _, _), found = self._steps, state, []
        urgent, may_crash = steps.urgent(locals), steps.crashes(locals) < steps.world.enemy.crashes
        relevant, reaches = [self._relevant.get(each, -1) for each in locals], self._reaches(state)
        for process in range(len(locals)) if urgent is None else [urgent]:
            others = reduce(or_, relevant[:process] + relevant[process + 1 :], 0)
            for (after, sent), acts in reaches[process].loud.items():
                if may_crash or acts[-1].crash is None:
                    letters = (road | sent) & (others | self._relevant.get(after, -1))
                    found.append(Reached(replaced(locals, process, after), letters, acts, state))
        return found

    def _images(self, state: Reached) -> tuple[Locals, list[int]]:
        """The first locals that a symmetry turns a state's into, and the road under each symmetry that does."""
        locals, found = self._first_image(state.locals)
        return locals, [each.road(state.road) if each else state.road for each in found]

    def _first_image_of(self, locals: Locals) -> tuple[Locals, list[Symmetry | None]]:
        images = {each: each.locals(locals) if each else locals for each in (None, *self._symmetries)}
        first = min(images.values())
        return first, [each for each, image in images.items() if image == first]

    def _is_new(self, state: Reached) -> bool:
        """Records it, if so."""
        locals, images = self._images(state)
        roads = self._states.setdefault(locals, {})
        if not roads.keys().isdisjoint(images):
            return False
        if roads and "subsumption" in self._reductions:
            self._spend(len(roads) // 4)
            if any(road | each == each for each in roads for road in images):
                return False
            for smaller in {each for each in roads for road in images if road | each == road}:
                del roads[smaller]
        roads[images[0]] = state
        return True
