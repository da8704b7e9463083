"""Checks that the work gets done from every state of an exact search, once the faults stop.

The timers then run out in turn, and after each, all messages arrive in order.

For a typed protocol, it is enough that the work gets done once from every state. Its goals read only outputs,
which accumulate, so in a finite search every run has a last one. What is met after that stays met.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Hashable, Iterable, Iterator
from enum import Enum, auto
from functools import cache
from itertools import combinations, islice, product

from engine.checker.liveness.fault_free import MAX_MESSAGES, MAX_TIMEOUTS
from engine.checker.search.asynchronous.steps import Locals, Options, Steps, replaced
from engine.checker.world.acts import DEATH, Act, Event
from engine.checker.world.state import Numbering
from engine.language.setup import TIMER

Doomed = frozenset[int]
"""The processes that die: at once by the adversary's `deaths`, or else at their next event."""


class Outcome(Enum):
    FINISHES = auto()
    FAILS = auto()
    ENDLESS = auto()
    """The run neither ends nor repeats itself, and work is left undone."""


class Progress:
    def __init__(
        self,
        steps: Steps,
        spend: Callable[[int], None],
        timeouts: int = MAX_TIMEOUTS,
        messages: int = MAX_MESSAGES,
    ) -> None:
        """Prepare to follow fault-free runs, each within the limits `timeouts` and `messages`.

        `steps` must have no bounds, since such a run may exceed them.
        """
        self._steps, self._spend, self._timeouts, self._messages = steps, spend, timeouts, messages
        self._known: dict[tuple[Locals, int, Doomed], Outcome] = {}
        self._deaths, self._blank = cache(self._possible_deaths), cache(self._blank_of)

    def deaths(self, locals: Locals) -> list[Doomed]:
        """Each set of processes that the adversary can still kill, the smallest first."""
        return self._deaths(self._steps.world.faults.crashes - self._steps.crashes(locals))

    def _possible_deaths(self, most: int) -> list[Doomed]:
        victims = sorted(self._steps.late_victims)
        found = [
            frozenset(each)
            for size in range(min(most, len(victims)) + 1)
            for each in combinations(victims, size)
        ]
        world = self._steps.world
        for doomed in found:
            more = (doomed | {each} for each in world.mortals(doomed | world.initial().down))
            found += [each for each in more if each not in found]
        return found

    def failure(self, locals: Locals) -> tuple[Doomed, Outcome] | None:
        """The first fault-free run from a state that fails, or else the first that is endless."""
        endless = None
        for doomed in self.deaths(locals):
            if (outcome := self.outcome(locals, doomed)) is Outcome.FAILS:
                return doomed, outcome
            if outcome is Outcome.ENDLESS:
                endless = endless or (doomed, outcome)
        return endless

    def outcome(self, locals: Locals, doomed: Doomed, log: list[Act] | None = None) -> Outcome:
        """How the fault-free run from a state ends. Its acts are added to `log`."""
        steps, visited, turn = self._steps, dict[tuple[Locals, int, Doomed], None](), 0
        for process in sorted(doomed):
            locals = replaced(locals, process, self._blank(locals[process]))
            if log is not None and process not in steps.late_victims:
                log.append(Act(process, DEATH))
        if log is None and (known := self._known.get((locals, turn, doomed))):
            return known
        while (key := (locals, turn, doomed)) not in visited:
            if log is None and key in self._known:
                found = self._known[key]
                break
            visited[key] = None
            broken = steps.violation(locals)
            if steps.world.setup.typed and not (broken or steps.unmet(locals)):
                found = Outcome.FINISHES  # What may go wrong later is checked from those later states.
                break
            if broken or (due := self.due(locals, turn)) is None:
                found = Outcome.FAILS if broken or steps.unmet(locals) else Outcome.FINISHES
                break
            locals, quiet = self._after_timeout(locals, due, doomed, log)
            turn = due + 1
            if not quiet or len(visited) > self._timeouts:
                found = Outcome.ENDLESS if steps.unmet(locals) else Outcome.FINISHES
                break
        else:
            cycle = list(visited)[list(visited).index(key) :]
            states = (each for start in cycle for each in self._states_from(*start))
            found = Outcome.FAILS if any(map(steps.unmet, states)) else Outcome.FINISHES
        self._known.update(dict.fromkeys(visited, found))
        return found

    def due(self, locals: Locals, turn: int) -> int | None:
        """The process whose timer runs out next."""
        waiting = [process for process, each in enumerate(locals) if self._steps.locals[each].timer]
        return min(waiting, key=lambda each: each < turn, default=None)

    def _states_from(self, locals: Locals, turn: int, doomed: Doomed) -> Iterator[Locals]:
        """The state after each step that the next timeout causes. In a loop, work may be undone in any."""
        acts, due = list[Act](), self.due(locals, turn)
        assert due is not None
        self._after_timeout(locals, due, doomed, acts)
        for process, event, crash in acts:
            yield (locals := replaced(locals, process, self._steps.step(locals[process], event, crash).after))

    def _blank_of(self, local: int) -> int:
        """The state of a doomed process, without the variables that no longer matter.

        It never runs a line again, and the goals cannot see them.
        """
        own = self._steps.locals[local]
        if own.process not in self._steps.late_victims:
            return self._steps.step(local, DEATH, None).after
        first = self._steps.locals[self._steps.initial[own.process]]
        return self._steps.number(own._replace(variables=first.variables))

    def _after_timeout(
        self, locals: Locals, process: int, doomed: Doomed, log: list[Act] | None
    ) -> tuple[Locals, bool]:
        """The state after all the messages that a timeout causes, and whether they came to an end."""
        steps, now, events = self._steps, list(locals), list[Event]([TIMER])
        for event in islice(events, self._messages):
            actor = steps.receivers.get(event, process)
            if not steps.locals[now[actor]].down:
                act, now[actor], sent, _ = steps.step(now[actor], event, 0 if actor in doomed else None)
                events += sent
                if log is not None:
                    log.append(act)
        self._spend(len(events))
        return tuple(now), len(events) <= self._messages


# The same check for a typed protocol, but from many states at once.
#
# A process is in a group of states, which is split only when they send different messages or produce different
# outputs. Most groups shrink to one state at the first timeout, when their process begins a new attempt.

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
            while at < len(events) <= MAX_MESSAGES:
                actor = receivers.get(events[at], process)
                outcomes, at = step(now[actor], events[at]), at + 1
                if len(outcomes) > 1:
                    for now[actor], sent in outcomes[1:]:
                        branches.append((now.copy(), [*events, *sent], at))
                now[actor], sent = outcomes[0]
                events += sent
            self._spend(at)
            yield tuple(now) if at == len(events) else None
