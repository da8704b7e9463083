"""Checks a typed protocol's liveness as `progress` does, but from many states at once.

A process is in a group of states, which is split only when they send different messages or produce different
outputs. Most groups shrink to one state at the first timeout, when their process begins a new attempt.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Hashable, Iterable, Iterator
from functools import cache
from itertools import product

from engine.checker.search.asynchronous.progress import MAX_LETTERS, MAX_TIMEOUTS, Progress
from engine.checker.search.asynchronous.steps import DEATH, Event, Options, Steps
from engine.checker.world.state import Numbering
from engine.language.setup import TIMER

Groups = tuple[int, ...]
"""The number of a group for each process. Its states agree in their timer and in what the goals see."""


def united(options: Collection[Options]) -> Collection[Options]:
    """The same combinations in fewer items: those that differ in only one process become one."""
    for process in range(len(next(iter(options), ()))):
        unions = defaultdict[Options, set[int]](set)
        for each in options:
            unions[*each[:process], *each[process + 1 :]] |= each[process]
        options = [(*rest[:process], frozenset(own), *rest[process:]) for rest, own in unions.items()]
    return options


class BulkProgress:
    def __init__(self, steps: Steps, progress: Progress, spend: Callable[[int], None]) -> None:
        """Prepare to check liveness with these `steps`, which must have no bounds."""
        self._steps, self._progress, self._spend = steps, progress, spend
        self._groups, self._members = Numbering[frozenset[int]](), list[int]()
        """The numbered groups of states, and one member of each."""
        self._split, self._step = cache(self._split_up), cache(self._steps_of)
        self._known: dict[tuple[Groups, int], bool] = {}

    def finishes(self, options: Options) -> bool:
        """Whether the fault-free run from each combination of these states surely finishes, whoever dies.

        After False, they must be tried one by one.
        """
        if self._steps.late_victims:
            return False
        for groups in product(*map(self._split, options)):
            for doomed in self._progress.deaths(tuple([self._members[each] for each in groups])):
                left = list(groups)
                for process in doomed:
                    [(left[process], _)] = self._step(groups[process], DEATH)
                if not self._finishes(tuple(left), 0, MAX_TIMEOUTS):
                    return False
        return True

    def _split_up(self, locals: Iterable[int]) -> tuple[int, ...]:
        alike = defaultdict[Hashable, set[int]](set)
        for local in locals:
            alike[self._steps.locals[local].timer, self._steps.visible(local)].add(local)
        groups = tuple(self._groups(frozenset(each)) for each in alike.values())
        self._members += map(min, self._groups.values[len(self._members) :])
        return groups

    def _steps_of(self, group: int, event: Event) -> list[tuple[int, tuple[int, ...]]]:
        """Each group that an event can lead to from this one, with the messages sent."""
        if self._steps.locals[self._members[group]].down:
            return [(group, ())]
        after = defaultdict[tuple[int, ...], set[int]](set)
        self._spend(len(self._groups.values[group]))
        for local in self._groups.values[group]:
            step = self._steps.step(local, event, None)
            after[step.sent].add(step.after)
        return [(each, sent) for sent, locals in after.items() for each in self._split(frozenset(locals))]

    def _finishes(self, groups: Groups, turn: int, timeouts: int) -> bool:
        if (known := self._known.get((groups, turn))) is not None:
            return known
        self._known[groups, turn] = False  # A run that comes back here may never finish.
        locals = tuple([self._members[each] for each in groups])
        if self._steps.violation(locals):
            return False
        if self._steps.unmet(locals):
            if not timeouts or (due := self._progress.due(locals, turn)) is None:
                return False
            for after in self._after_timeout(groups, due):
                if not (after and self._finishes(after, due + 1, timeouts - 1)):
                    return False
        self._known[groups, turn] = True
        return True

    def _after_timeout(self, groups: Groups, process: int) -> Iterator[Groups | None]:
        """Yield each result of a timeout and all the messages that it causes, or None if they do not end."""
        receivers, step = self._steps.receivers, self._step
        branches: list[tuple[list[int], list[Event], int]] = [(list(groups), [TIMER], 0)]
        while branches:
            now, events, at = branches.pop()
            while at < len(events) <= MAX_LETTERS:
                actor = receivers.get(events[at], process)
                outcomes, at = step(now[actor], events[at]), at + 1
                if len(outcomes) > 1:
                    for now[actor], sent in outcomes[1:]:
                        branches.append((now.copy(), [*events, *sent], at))
                now[actor], sent = outcomes[0]
                events += sent
            self._spend(at)
            yield tuple(now) if at == len(events) else None
