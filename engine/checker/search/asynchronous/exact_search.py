"""The exact search for one input of a typed protocol, against an asynchronous adversary."""

from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from functools import cached_property
from itertools import cycle, product
from typing import Final, NamedTuple

from engine.checker.liveness.fault_free import EXTENSION, MAX_MESSAGES, MAX_TIMEOUTS
from engine.checker.liveness.progress import BulkProgress, Doomed, Outcome, Progress, united
from engine.checker.search.asynchronous.card_search import AsynchronousSearch, LimitError
from engine.checker.search.asynchronous.failing_runs import performed
from engine.checker.search.asynchronous.safety import ALL, Safety
from engine.checker.search.asynchronous.steps import ConflictError, Locals, Options, Steps
from engine.checker.world.acts import Act
from engine.checker.world.transitions import World
from engine.language.setup import START

LOST_ATTEMPTS: Final = 3
"""The most attempts that each bounded process loses before `late_attack` begins its search."""
WITHOUT_GRAPH: Final = 20_000
"""The limit in states if a process's local graph is too large for the reductions. Such a search rarely ends."""
SMALL_SEARCH: Final = 1_000
"""The limit in states on a first search without the local graph, which can be far larger than all real runs."""

_UNFINISHED: Final = (Outcome.FAILS, Outcome.ENDLESS)


class _Path(NamedTuple):
    locals: Locals
    in_flight: int
    acts: tuple[Act, ...]


class ExactSearch(AsynchronousSearch):
    """Explores every run within the bounds.

    An attack is a list of acts that break a goal, at once or in a fault-free run. Methods raise `LimitError`.
    """

    @property
    def world(self) -> World:
        return self._world

    @cached_property
    def _bulk(self) -> BulkProgress:
        return BulkProgress(self._free, self._progress, self._spend)

    @contextmanager
    def fresh_limits(self, states: int | None = None) -> Iterator[None]:
        """Resets the limits for this block, and suppresses `LimitError`."""
        unused = max(0, self._limits.states - states) if states else 0
        self._earlier, self._world.machine.meter.used = unused - self.visited, 0
        with suppress(LimitError):
            yield
        self._earlier = -self.visited

    def wait_longer(self) -> None:
        """Give each fault-free run `EXTENSION` times as long. Call this before any search."""
        self._progress = self._extended_progress()

    def _extended_progress(self) -> Progress:
        return Progress(self._free, self._spend, EXTENSION * MAX_TIMEOUTS, EXTENSION * MAX_MESSAGES)

    def _stuck(self, locals: Locals, outcomes: Collection[Outcome]) -> tuple[Doomed, Outcome] | None:
        """The first fault-free run from a state that ends in one of these ways."""
        deaths = self._progress.deaths(locals) if outcomes and self._free.urgent(locals) is None else ()
        ends = ((doomed, self._progress.outcome(locals, doomed)) for doomed in deaths)
        return next((each for each in ends if each[1] in outcomes), None)

    def fails(self, locals: Locals, outcomes: Collection[Outcome] = _UNFINISHED) -> bool:
        return bool(self._free.violation(locals) or self._stuck(locals, outcomes))

    def plain_attack(self) -> list[Act] | None:
        """Search all runs within the bounds for an attack, without the reductions that need local graphs."""
        steps = self._bounded if self._world.setup.bounds else self._free
        safety = Safety(steps, self._spend, ALL - {"relevance", "symmetry"})
        broken = safety.violation()
        return broken.run() if broken else self._unfinished(safety, steps, merges=False)

    def exhaustive_attack(self) -> list[Act] | None:
        """Search for an attack with the reductions. Without bounds, a small `plain_attack` is tried first.

        Safety is checked in every state within the bounds, and liveness in every state within bounds of 1.
        Beyond those, liveness is checked in one representative of each merged state.
        """
        bounds = self._world.setup.bounds
        if not bounds:
            with self.fresh_limits(SMALL_SEARCH):
                return self.plain_attack()
            return self._search(self._free, merges=True)
        acts = self._search(Steps(self._world, dict.fromkeys(bounds, 1)), merges=False)
        if acts is not None:
            return acts
        with suppress(ConflictError):
            return self._search(Steps(self._world, bounds, optimistic=True), merges=True)
        return self._search(self._bounded, merges=True)

    def late_attack(self) -> list[Act] | None:
        """Search for a safety violation, with bounds of 1, after bounded processes lose their first attempts.

        It finds attempts that clash only later, such as the ballots 1, 3, 5 and 2, 5.
        """
        bounds = self._bounded.bounds
        for losses in product(*(range(LOST_ATTEMPTS + 1 if each else 1) for each in bounds)):
            if any(lost >= bound > 0 for lost, bound in zip(losses, bounds, strict=True)):
                steps = Steps(self._world, dict.fromkeys(self._world.setup.bounds, 1))
                first = [act for process, lost in enumerate(losses) for act in steps.skip(process, lost)]
                if (acts := self._search(steps, merges=False, checks_progress=False)) is not None:
                    return sorted(
                        first + acts, key=lambda act: act.process if act.event == START else len(bounds)
                    )
        return None

    def _search(self, steps: Steps, merges: bool, checks_progress: bool = True) -> list[Act] | None:
        safety = Safety(steps, self._spend, ALL | {"merging"} if merges else ALL)
        if not safety.has_graph:
            self._earlier = max(self._earlier, self._limits.states - self.visited - WITHOUT_GRAPH)
        if broken := safety.violation():
            return broken.run()
        return self._unfinished(safety, steps, merges) if checks_progress else None

    def _unfinished(self, safety: Safety, steps: Steps, merges: bool) -> list[Act] | None:
        if merges and steps is not self._free:
            deaths = cycle(self._progress.deaths(self._free.initial))
            for locals, acts in safety.samples(self._free):
                if self._progress.outcome(locals, next(deaths)) is not Outcome.FINISHES and self.fails(locals):
                    return acts()
            return None
        free = self._unbounded(steps)

        def finishes(options: Options) -> bool:
            return self._bulk.finishes(tuple([frozenset(free(each)) for each in options]))

        if all(map(finishes, united(safety.options()))):
            return None
        stops = safety.stops(finishes)
        return next((acts() for locals, acts in stops if self._progress.failure(free(locals))), None)

    def possible(self, acts: list[Act]) -> list[Act]:
        """An attack without the acts that a reduction has assumed, such as a restart that has no handler."""
        return performed(self._free, acts)[0]

    def length(self, acts: list[Act]) -> int:
        """The number of steps in an attack, including the fault-free run that follows it."""
        return len(acts) + len(self._fault_free_after(acts))

    def _fault_free_after(self, acts: list[Act]) -> list[Act]:
        return self._fault_free_after_state(performed(self._free, acts)[1])

    def _fault_free_after_state(self, locals: Locals) -> list[Act]:
        """The acts of a fault-free run that fails, if there is one."""
        fault_free = list[Act]()
        if not self._free.violation(locals) and (found := self._stuck(locals, _UNFINISHED)):
            self._progress.outcome(locals, found[0], fault_free)
        return fault_free

    def shorter_attacks(self, length: int) -> Iterator[tuple[list[Act], int]]:
        """Breadth-first search. Yields each attack that is shorter than the best so far, with its length."""
        steps, first = self._free, _Path(self._free.initial, 0, ())
        roads = {first.locals: [0]}
        for locals, in_flight, acts in (queue := [first]):
            if len(acts) + 1 >= length:
                break
            urgent, may_crash = steps.urgent(locals), steps.crashes(locals) < self._world.faults.crashes
            actors = range(len(locals)) if urgent is None else [urgent]
            choices = (
                s
                for p in actors
                for e in steps.useful_events(locals[p], in_flight)
                for s in steps.choices(locals[p], e)
            )
            for step in sorted(choices, key=lambda each: each.act.crash is not None):
                act = step.act
                path = _Path(steps.taken(locals, step), in_flight | step.bits, (*acts, act))
                known = roads.setdefault(path.locals, [])
                self._spend(1)
                if (may_crash or act.crash is None) and all(path.in_flight & ~each for each in known):
                    if not known and self.fails(path.locals) and (own := self.length([*path.acts])) < length:
                        yield list(path.acts), (length := own)
                    known.append(path.in_flight)
                    queue.append(path)
