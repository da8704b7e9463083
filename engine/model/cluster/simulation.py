"""Looks for a violation of safety in seeded random runs of a cluster, and shrinks the run that it finds."""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass, replace
from random import Random
from typing import Final, NamedTuple

from engine.model.cluster.clock import Clock
from engine.model.cluster.moment import RECENT_POKES, ImpossiblePoke, Moment, TimedPoke
from engine.model.cluster.nemesis import Nemesis
from engine.model.cluster.pokes import poke, run_script
from engine.model.configuration import Configuration
from engine.oracle.question import SearchLimits

_SEEDS: Final = 10**9
"""A scenario has no larger seed."""
_QUIET_STEPS: Final = 16
"""A random run ends this many steps per process after its last poke. Short runs find more than long ones."""
_RETRY_STATES: Final = 6_000
"""How long to look for another counterexample with fewer pokes."""


class Counterexample(NamedTuple):
    """A run that violates a property at the time `end`."""

    seed: int
    latency: tuple[int, int]
    script: tuple[TimedPoke, ...]
    end: int

    def play(self, clock: Clock, start: Configuration | None = None) -> Moment:
        """The moment of the first violation, or `end` if there is none."""
        clock = replace(clock, seed=self.seed, latency=self.latency)
        moment = clock.start(start)
        return moment if moment.violations else run_script(clock, moment, self.end, self.script)


@dataclass
class Simulation:
    """A search for a violation of one of `clock.safety`. The same arguments give the same result.

    Attributes:
        start: where the runs start; None for the initial configuration.
        accepts: a further condition on a counterexample.
        runs: how many random runs have been tried.
        states: how many configurations have been visited, in those runs and in shrinking.
    """

    clock: Clock
    limits: SearchLimits
    start: Configuration | None = None
    accepts: Callable[[Counterexample], bool] = lambda found: True
    runs: int = 0
    states: int = 0
    stopped: bool = False

    def find(self) -> Counterexample | None:
        """A shrunk counterexample, or None if a limit is reached first. None proves nothing."""
        best, enough = None, self.limits.states
        while self._visit(1) and self.states <= enough and (best is None or best.script):
            self.runs += 1
            # If the model is fair, it may forbid the event that is due. That ends the run.
            with suppress(LookupError):
                most = len(best.script) - 1 if best else RECENT_POKES
                found = self._random_run((self.clock.seed + self.runs) % _SEEDS, most)
                if found and self.accepts(found):
                    best = self._shrunk(found)
                    enough = min(enough, self.states + _RETRY_STATES)
        return best

    @property
    def nothing_found(self) -> str:
        runs = f"{self.runs:,} simulated run{'s' if self.runs != 1 else ''}"
        return f"Nothing was found in {runs}. That is no proof of safety."

    def _visit(self, states: int) -> bool:
        """Count visited states, and return whether the search may go on."""
        while states and not self.stopped:
            states, self.states = states - 1, self.states + 1
            self.stopped = self.limits.should_stop(self.states)
        return not self.stopped

    def _random_run(self, seed: int, most_pokes: int) -> Counterexample | None:
        nemesis = Nemesis(self.clock.model.machine, Random(seed), self.clock.latency)
        clock = replace(self.clock, seed=seed, latency=nemesis.latency)
        before = poked = moment = clock.start(self.start)
        while not moment.violations:
            for wanted in nemesis.pokes(before, moment):
                with suppress(ImpossiblePoke):
                    if len(moment.pokes) < most_pokes and not moment.violations:
                        moment = poked = poke(clock, moment, wanted)
            due = clock.next_time(moment)
            quiet = moment.now.steps - poked.now.steps > _QUIET_STEPS * len(moment.sides)
            if not self._visit(moment.now.steps - before.now.steps) or due is None or quiet:
                break
            before, moment = moment, moment if moment.violations else clock.run_until(moment, due)
        return Counterexample(seed, clock.latency, moment.pokes, moment.time) if moment.violations else None

    def _shrunk(self, found: Counterexample) -> Counterexample:
        """Remove pokes, one or two at a time, for as long as the violation still happens, and no later."""
        cuts = [(at, size) for at in reversed(range(len(found.script))) for size in (2, 1)]
        for at, size in cuts:
            if self.stopped or at + size > len(found.script):
                continue
            shorter = found._replace(script=found.script[:at] + found.script[at + size :])
            with suppress(LookupError):
                end = shorter.play(self.clock, self.start)
                self._visit(end.now.steps - (self.start.steps if self.start else 0))
                if end.violations and self.accepts(shorter := shorter._replace(script=end.pokes, end=end.time)):
                    found = shorter
        return found
