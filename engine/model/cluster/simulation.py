"""Looks for a violation of safety in seeded random runs of a cluster, and shrinks the run that it finds."""

from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from random import Random
from typing import Final, NamedTuple

from engine.model.cluster.clock import ClusterClock, poke, run_script
from engine.model.cluster.moment import RECENT_POKES, ImpossiblePoke, Moment, Poke, TimedPoke
from engine.model.configuration import Configuration
from engine.model.machine import Machine
from engine.oracle.question import SearchLimits
from engine.util.grammar import plural

_SEEDS: Final = 10**9
"""A scenario has no larger seed."""
_QUIET_STEPS: Final = 16
"""A random run ends this many steps per process after its last poke. Short runs find more than long ones."""
_RETRY_STATES: Final = 6_000
"""How long to look for another counterexample with fewer pokes."""


class SimulatedViolation(NamedTuple):
    """A run that violates a property at the time `end`."""

    seed: int
    latency: tuple[int, int]
    script: tuple[TimedPoke, ...]
    end: int

    def play(self, clock: ClusterClock, start: Configuration | None = None) -> Moment:
        """The moment of the first violation, or `end` if there is none."""
        clock = replace(clock, seed=self.seed, latency=self.latency)
        moment = clock.start(start)
        return moment if moment.violations else run_script(clock, moment, self.end, self.script)


@dataclass
class ClusterSimulation:
    """A search for a violation of one of `clock.safety`. The same arguments give the same result.

    Attributes:
        start: where the runs start; None for the initial configuration.
        accepts: a further condition on a counterexample.
        runs: how many random runs have been tried.
        states: how many configurations have been visited, in those runs and in shrinking.
    """

    clock: ClusterClock
    limits: SearchLimits
    start: Configuration | None = None
    accepts: Callable[[SimulatedViolation], bool] = lambda found: True
    runs: int = 0
    states: int = 0
    stopped: bool = False

    def find(self) -> SimulatedViolation | None:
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
        runs = f"{self.runs:,} simulated {plural(self.runs, 'run')}"
        return f"Nothing was found in {runs}. That is no proof of safety."

    def _visit(self, states: int) -> bool:
        """Count visited states, and return whether the search may go on."""
        while states and not self.stopped:
            states, self.states = states - 1, self.states + 1
            self.stopped = self.limits.should_stop(self.states)
        return not self.stopped

    def _random_run(self, seed: int, most_pokes: int) -> SimulatedViolation | None:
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
        return SimulatedViolation(seed, clock.latency, moment.pokes, moment.time) if moment.violations else None

    def _shrunk(self, found: SimulatedViolation) -> SimulatedViolation:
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


# Chooses the faults of one random run. It knows no protocol, only `Machine.facts` and who leads.
#
# Faults hit a process just after one of its facts has changed, while its messages are still in flight. Each run
# has its own rates (swarm testing) and one of three styles:
#
# - failover: cut off each leader in turn, and let the previous one try to take over.
# - quorums: cut off one minority after another, so that the majorities barely overlap, and then heal.
# - mixed: a few kinds of fault, on any process, also at random times and on a slow network.

_STYLES: Final = ("failover", "quorums", "mixed")
_FAULTS: Final = ("reboot", "timeout", "drop", "crash", "split", "heal")
_SLOW_NETWORKS: Final = ((10, 100), (10, 300))


class Nemesis:
    def __init__(self, machine: Machine, dice: Random, latency: tuple[int, int]) -> None:
        self._machine, self._dice, self._everyone = machine, dice, range(machine.processes)
        self._style = dice.choice(_STYLES)
        mixed = self._style == "mixed"
        self.latency = dice.choice((latency, *_SLOW_NETWORKS)) if mixed else latency
        self._faults = dice.sample(_FAULTS, dice.randint(1, 3)) if mixed else [self._style]
        self._noise = dice.choice((0, 0.02, 0.1)) if mixed else 0
        # For each fact, the probability of a fault when it changes.
        self._rates = defaultdict[str, float](lambda: dice.choice((0, 0.3, 0.9) if mixed else (0.6, 0.9)))
        self._left = 6 if self._style == "failover" else dice.choice((3, 4, 5))

    def pokes(self, before: Moment, moment: Moment) -> Iterator[Poke]:
        """What to do after the steps between two moments. Some of it may be impossible."""
        dice = self._dice
        if not self._left or (victim := self._victim(before, moment)) is None:
            return
        serves = any(p == victim and self._machine.is_request(key) for p, key in moment.now.timers)
        if serves and dice.random() < 0.7:
            yield Poke("request", victim)
            if self._style != "failover" and dice.random() < 0.4:
                return  # Some writes must succeed, or there is nothing to lose.
        self._left -= 1
        for fault in dice.sample(self._faults, dice.randint(1, len(self._faults))):
            yield from self._pokes_for(fault, moment, victim)

    def _victim(self, before: Moment, moment: Moment) -> int | None:
        dice, machine = self._dice, self._machine
        if dice.random() < self._noise or (self._style == "quorums" and not any(moment.sides)):
            return dice.choice(self._everyone)
        for p, (old, new) in enumerate(zip(before.now.states, moment.now.states, strict=True)):
            if old is not new and (self._style == "mixed" or machine.current_leader({p: new}) == p):
                known = machine.facts(p, old)
                changed = next((fact[0] for fact in machine.facts(p, new) if fact not in known), None)
                if changed and dice.random() < self._rates[changed]:
                    return p
        return None

    def _pokes_for(self, fault: str, moment: Moment, victim: int) -> Iterator[Poke]:
        dice = self._dice
        cut_off = [p for p in self._everyone if moment.sides[p]]
        others = [p for p in self._everyone if p != victim and p not in cut_off]
        match fault:
            case "failover" if victim not in cut_off:
                yield Poke("split", groups=((victim,),))
                for p in cut_off if dice.random() < 0.8 else ():
                    yield from _reboot(p) if self._machine.current_leader(moment.running((p,))) == p else ()
                    yield from [Poke("timeout", p)] * dice.choice((1, 2, 2))
            case "quorums" if not self._left:
                yield Poke("heal")
            case "quorums" if victim not in cut_off and others:
                dice.shuffle(others)
                company = max(0, (len(self._everyone) - 3) // 2)
                yield Poke("split", groups=(tuple(sorted((victim, *others[:company]))),))
                yield from _reboot(others[-1]) if cut_off and dice.random() < 0.5 else ()
                waiting = [p for p, _ in moment.timers if p in (cut_off or others[company:])]
                yield from [Poke("timeout", dice.choice(waiting))] if waiting else ()
            case "reboot":
                yield from _reboot(victim)
            case "crash":
                yield from (*(Poke("restart", p) for p in moment.now.crashed), Poke("crash", victim))
            case "timeout":
                yield Poke("timeout", dice.choice(self._everyone))
            case "drop":
                sent = (m.serial for m in moment.now.wire if m.sender == victim)
                yield from (Poke("drop", serial) for serial in sent if dice.random() < 0.5)
            case "split":
                yield Poke("split", groups=(tuple(sorted({victim, dice.choice(self._everyone)})),))
            case "heal" if cut_off:
                yield Poke("heal")


def _reboot(process: int) -> tuple[Poke, ...]:
    return Poke("crash", process), Poke("restart", process)
