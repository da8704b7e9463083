"""Chooses the faults of one random run. It knows no protocol, only `Machine.facts` and who leads.

Faults hit a process just after one of its facts has changed, while its messages are still in flight. Each run
has its own rates (swarm testing) and one of three styles:

- failover: cut off each leader in turn, and let the previous one try to take over.
- quorums: cut off one minority after another, so that the majorities barely overlap, and then heal.
- mixed: a few kinds of fault, on any process, also at random times and on a slow network.
"""

from collections import defaultdict
from collections.abc import Iterator
from random import Random
from typing import Final

from engine.model.cluster.moment import Moment, Poke
from engine.model.machine import Machine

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
