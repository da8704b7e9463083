"""Makes a failing plan short, by leaving out whatever the failure does not need (delta debugging)."""

from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from itertools import chain, combinations, islice, product, takewhile
from operator import ne
from typing import Final

from engine.checker._earlier.enemy.plotters import changed, words_of
from engine.checker._earlier.enemy.run import Run
from engine.checker.replay._replay import outcome_of, recovery_of
from engine.checker.replay._run import RunEnd
from engine.checker.replay.budget import Budget, OutOfStepsError
from engine.checker.replay.plans import Plan, PlannedStep, plan_of
from engine.checker.replay.recovery import Recovery
from engine.checker.setup import START, TIMER, Letter
from engine.checker.world.acts import BELL
from engine.checker.world.state import Envelope
from engine.checker.world.transitions import World

SHRINKING_STEPS: Final = 60_000
"""The most steps that are replayed for one failing run."""
SHORT_PLAN: Final = 60
"""The most steps of a plan for which more combinations of them are left out."""
PLAIN_WORDS: Final = 6
"""How many of the protocol's own values are tried in place of an odd one in the lies."""


def replayed(world: World, plan: Plan) -> tuple[Run, RunEnd]:
    """The run of a plan, and how it ends."""
    run = Run(world)
    return run, outcome_of(run, plan, [], lambda: recovery_of(run))


def shrunk(world: World, plan: Plan, is_cancelled: Callable[[], bool] = bool) -> Plan:
    """A shorter plan, whose `RunEnd` is at least as severe."""
    run, outcome = replayed(world, plan)
    shrinker = _Shrinker(run, outcome, Budget(SHRINKING_STEPS, world, is_cancelled))
    with suppress(OutOfStepsError):
        shrinker.shrink()
    short, clearer = replayed(world, shrinker.plan)
    if not clearer:  # The shrinker's limits are short, so its plan was only slow to recover.
        return plan_of(world, run.acts)
    shorter = plan_of(world, short.acts)
    return shrunk(world, shorter, is_cancelled) if clearer > outcome else shorter


class _Shrinker:
    def __init__(self, run: Run, outcome: RunEnd, budget: Budget) -> None:
        self._world, self._outcome, self._budget, self._recovery = run.world, outcome, budget, Recovery()
        self.plan = plan_of(run.world, run.acts)

    def shrink(self) -> None:
        while True:
            before = self.plan
            self._leave_out_kinds()
            self._leave_out_steps()
            self._leave_out_crashes()
            while any(map(self._try_without, self._groups_of_timeouts())):
                pass
            if self.plan == before:
                self._leave_out_pairs()
            if self.plan == before:
                self._leave_out_after_relinking()
            if self.plan == before:
                break
        if self._world.setup.has_open_lies:
            self._prefer_plain_words()
            self._prefer_plain_lies()

    def _try(self, plan: Plan) -> bool:
        """Keep this plan if it still fails."""
        run, taken = Run(self._world, self._budget), Plan()

        def recover() -> RunEnd:
            if self._outcome is RunEnd.VIOLATION:
                return RunEnd.FINISHES
            return self._recovery.outcome(run, patience=1)

        fails = outcome_of(run, plan, taken, recover) >= self._outcome
        if fails:
            self.plan = taken
        return fails

    def _try_without(self, ids: set[int]) -> bool:
        fewer = [each for each in self.plan if each.id not in ids or each.event == BELL]
        return len(fewer) < len(self.plan) and self._try(fewer)

    def _leave_out_kinds(self) -> None:
        """All steps in which one process reads one kind of message. That clears most of a long outage."""
        groups = defaultdict[tuple[int, str], set[int]](set)
        for step in self.plan:
            if isinstance(step.event, Envelope):
                groups[step.process, step.kind].add(step.id)
        for ids in groups.values():
            self._try_without(ids)

    def _leave_out_steps(self) -> None:
        """Large pieces first, and from the end, since few steps depend on those."""
        size = len(self.plan) // 2 or 1
        while size:
            ids = [each.id for each in self.plan]
            for start in reversed(range(0, len(ids), size if size > 8 or len(ids) > SHORT_PLAN else 1)):
                self._try_without(set(ids[start : start + size]))
            size //= 2

    def _leave_out_pairs(self) -> None:
        """Two steps may only be needed because of each other, such as two requests that keep two logs level.

        Whatever follows from a step goes with it, so only the steps that read no message are tried.
        """
        stimuli = [each.id for each in self.plan if each.origin is None and each.kind != START]
        if len(self.plan) <= SHORT_PLAN:
            any(self._try_without(set(pair)) for pair in combinations(stimuli, 2))

    def _leave_out_after_relinking(self) -> None:
        """After many cuts, a step may read another message than its plan says, which hides needless steps."""
        before = self.plan
        whole = self.plan = self._as_it_runs(before)
        for step in reversed(whole):
            self._try_without({step.id})
        if len(self._as_it_runs(self.plan)) >= len(whole):
            self.plan = before

    def _as_it_runs(self, plan: Plan) -> Plan:
        run = Run(self._world, self._budget)
        outcome_of(run, plan, [], lambda: RunEnd.FINISHES)
        return plan_of(self._world, run.acts)

    def _lies(self) -> list[tuple[PlannedStep, Envelope]]:
        letters = ((each, each.event) for each in self.plan if isinstance(each.event, Envelope))
        return [(step, lie) for step, lie in letters if lie.sender in self._world.traitors]

    def _try_lies(self, letters: dict[int, Letter]) -> bool:
        """`letters` has a new one for some steps' ids."""
        lies = {step.id: lie._replace(letter=letters.get(step.id, lie.letter)) for step, lie in self._lies()}
        return self._try([each._replace(event=lies.get(each.id, each.event)) for each in self.plan])

    def _prefer_plain_words(self) -> None:
        """An odd value would look like the cause of the failure, even where any other would do."""
        lies, names = [lie.letter for _, lie in self._lies()], self._world.machine.names
        plain = dict.fromkeys(word for each in self._world.setup.forged for word in words_of(each, names))
        for odd in dict.fromkeys(word for each in lies for word in words_of(each, names)):
            for word in islice(takewhile(partial(ne, odd), plain), PLAIN_WORDS):
                if self._try_lies({step.id: changed(lie.letter, {odd: word}) for step, lie in self._lies()}):
                    break

    def _prefer_plain_lies(self) -> None:
        """The forged letters begin with the shortest of those that a loyal process could send."""
        for step, lie in self._lies():
            for letter in takewhile(partial(ne, lie.letter), self._world.setup.forged):
                if letter.kind == step.kind and self._try_lies({step.id: letter}):
                    break

    def _leave_out_crashes(self) -> None:
        for crashing in [each for each in reversed(self.plan) if each.crash is not None]:
            self._try([each._replace(crash=None) if each is crashing else each for each in self.plan])

    def _groups_of_timeouts(self) -> Iterator[set[int]]:
        """Sets of timeouts to remove, largest first. A pair of sets keeps two rivals' attempts in order."""
        timeouts = defaultdict[int, list[int]](list)
        for step in self.plan:
            if step.kind == TIMER:
                timeouts[step.process].append(step.id)
        size = max(map(len, timeouts.values()), default=0)
        while size:
            groups = [
                [set(own[at : at + size]) for at in range(0, len(own), size)] for own in timeouts.values()
            ]
            yield from chain(*groups)
            yield from (one | other for pair in combinations(groups, 2) for one, other in product(*pair))
            size //= 2
