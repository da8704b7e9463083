"""Seeded random runs of cards, far beyond the bounds of the search. They refute "give up after 40 tries".

A night's rule states these runs, and its saved games need the same verdicts, so cards do not use the simulator.
"""

from collections.abc import Iterator
from random import Random
from typing import Final

from engine.checker.search.asynchronous.steps import Act, Locals, Steps
from engine.language.setup import TIMER

RUNS: Final = 24
LENGTH: Final = 400
PHASE: Final = 25
"""The number of runs, the most steps in each, and the steps between changes of strategy."""
OUTAGE: Final = 200
"""The number of timeouts for which a process hears nothing, in one run of three."""


def long_runs(steps: Steps, runs: int = RUNS, seed: int = 0) -> Iterator[tuple[list[Act], Locals]]:
    """The acts so far and their state, after each phase of each run, and at any violation."""
    for number in range(runs):
        rng, run = Random(seed + number), _Run(steps)
        outage = rng.randrange(1 + number // 3) if number % 3 == 1 else None
        # A run that keeps some kinds of letter out does not finish early. One in three keeps to the same kind.
        kinds = list(steps.world.setup.letters)
        siege = [kinds[number // 3 % len(kinds)]] if kinds and number % 3 == 2 else None
        first_crash = rng.choice((0, rng.randrange(LENGTH // PHASE), LENGTH)) if siege is None else LENGTH
        for phase in range(LENGTH // PHASE):
            muted, haste = rng.sample(kinds, min(len(kinds), rng.randrange(3))), rng.choice((0.02, 0.1, 0.5))
            muted, haste = (siege, 0.02) if siege else (muted, haste)
            if phase == outage:
                run.time_out(rng)
            for _ in range(rng.randint(1, PHASE) if phase < 4 else PHASE):
                run.take_a_step(rng, muted, haste, phase >= first_crash)
            yield run.acts, run.locals


class _Run:
    """A random run in progress.

    It takes no more steps after a violation, and never stops before a start or a restart.
    """

    def __init__(self, steps: Steps) -> None:
        self._steps, self.locals, self.acts = steps, steps.initial, list[Act]()
        self._fresh, self._old = list[int](), list[int]()
        self._catch_up()

    def _take(self, act: Act) -> None:
        steps = self._steps
        if not (steps.violation(self.locals) or steps.locals[self.locals[act.process]].down):
            step = steps.step(self.locals[act.process], act.event, act.crash)
            self.locals = steps.taken(self.locals, step)
            self.acts.append(act)
            self._fresh += step.sent
            self._catch_up()

    def _catch_up(self) -> None:
        if (process := self._steps.urgent(self.locals)) is not None:
            self._take(Act(process, self._steps.locals[self.locals[process]].due))

    def waiting(self) -> list[int]:
        return [process for process, local in enumerate(self.locals) if self._steps.locals[local].timer]

    def time_out(self, rng: Random) -> None:
        process = rng.choice(self.waiting() or [0])
        for _ in range(OUTAGE):
            if process in self.waiting():
                self._take(Act(process, TIMER))
        self._fresh.clear()

    def take_a_step(self, rng: Random, muted: list[str], haste: float, may_crash: bool) -> None:
        steps, world = self._steps, self._steps.world
        if (waiting := self.waiting()) and (rng.random() < haste or not self._fresh):
            act = Act(rng.choice(waiting), TIMER)
        elif self._fresh or self._old:
            if not self._fresh or (self._old and rng.random() < 0.15):
                letter = rng.choice(self._old)
            else:
                self._old.append(letter := self._fresh.pop(rng.randrange(len(self._fresh))))
            if world.envelope(letter).letter.kind in muted or rng.random() < 0.15:
                return
            act = Act(steps.receivers[letter], letter)
        else:
            return
        may_crash = (
            may_crash and act.process in steps.victims and steps.crashes(self.locals) < world.enemy.crashes
        )
        if may_crash and rng.random() < 0.05:
            variables = steps.locals[self.locals[act.process]].variables
            act = act._replace(crash=rng.randint(0, world.line_count((act.process, variables, act.event, 0))))
        self._take(act)
