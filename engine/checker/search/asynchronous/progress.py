"""Checks liveness: that the work gets done once the faults stop, from any state.

The messages that are under way then are lost. From there on the run is calm: the timers run out in turn, and
after each, all messages arrive in order. Asking for more would be asking for what FLP proves impossible.

For a typed protocol, it is enough that the work gets done once from every state. Its goals read only outputs,
which accumulate, so in a finite search every run has a last one. What is met after that stays met.
"""

from collections.abc import Callable, Iterator
from enum import Enum, auto
from functools import cache
from itertools import combinations, islice
from typing import Final

from engine.checker.search.asynchronous.steps import DEATH, Act, Event, Locals, Steps, replaced
from engine.language.setup import TIMER

MAX_TIMEOUTS: Final = 100
"""The number of timeouts after which a fault-free run is cut off."""
SHOWN_TIMEOUTS: Final = 2
"""How often each timer runs out in the part that is shown of an endless run."""
MAX_LETTERS: Final = 300
"""The number of messages without a timeout after which a fault-free run is cut off."""
PATIENCE: Final = 10
"""The factor by which those limits grow before a run that is cut off counts against a typed protocol."""
PATIENT_STEPS: Final = 32_000
"""The most steps in such an extended run."""

Doomed = frozenset[int]
"""The processes that die: at once by the enemy's `deaths`, or else at their next event."""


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
        letters: int = MAX_LETTERS,
    ) -> None:
        """Prepare to follow fault-free runs, each within the limits `timeouts` and `letters`.

        `steps` must have no bounds, since such a run may exceed them.
        """
        self._steps, self._spend, self._timeouts, self._letters = steps, spend, timeouts, letters
        self._known: dict[tuple[Locals, int, Doomed], Outcome] = {}
        self._deaths, self._blank = cache(self._possible_deaths), cache(self._blank_of)

    def deaths(self, locals: Locals) -> list[Doomed]:
        """Each set of processes that the enemy can still kill, the smallest first."""
        return self._deaths(self._steps.world.enemy.crashes - self._steps.crashes(locals))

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
        for event in islice(events, self._letters):
            actor = steps.receivers.get(event, process)
            if not steps.locals[now[actor]].down:
                act, now[actor], sent, _ = steps.step(now[actor], event, 0 if actor in doomed else None)
                events += sent
                if log is not None:
                    log.append(act)
        self._spend(len(events))
        return tuple(now), len(events) <= self._letters
