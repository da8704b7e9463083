"""Short seeded runs that consist of round trips. They find many broken "never" goals before a search does.

In a round trip, some of one process's letters arrive, and then the answers. So an attempt often gets half way
before another overtakes it, which is rare if every step is chosen at random.
"""

from random import Random
from typing import Final

from engine.checker.search.asynchronous.steps import Act, Event, Locals, Steps
from engine.checker.setup import TIMER

ROUND_TRIPS: Final = 14


def exchange(steps: Steps, seed: int, start: Locals | None = None) -> tuple[list[Act], bool]:
    """The acts of one run, and whether it ends at a broken goal. At a later `start`, the road is empty."""
    run = _Run(steps, Random(seed), start or steps.initial)
    for _ in range(ROUND_TRIPS):
        if not run.is_over():
            run.round_trip()
    return run.acts, run.is_broken


class _Run:
    def __init__(self, steps: Steps, rng: Random, start: Locals) -> None:
        self._steps, self._rng, self._locals = steps, rng, list(start)
        self.acts, self.is_broken = list[Act](), False
        self._fresh, self._road = list[int](), 0
        """The letters that have not had their turn, and all that were ever sent."""
        self._late, self._lossy = rng.choice((0, 0.1, 0.4)), rng.choice((0.3, 0.6))
        self._crashes = rng.choice((0, 0.02 if steps.counts_crashes else 0.25))
        """The chances of an old letter, of a round trip that loses two letters, and of a crash in a step."""
        self._starters = [process for process, each in enumerate(steps.initial) if steps.locals[each].due]
        self._leader, self._under_way = -1, set[int]()
        """The process whose turn it is, and those whose attempt has had a round trip."""
        while (process := steps.urgent(tuple(self._locals))) is not None and not self.is_broken:
            self._take(process, steps.locals[self._locals[process]].due)

    def is_over(self) -> bool:
        """A process that crashes may get new work."""
        has_work = self._steps.unmet(tuple(self._locals)) or any(map(self._may_crash, self._starters))
        return self.is_broken or not has_work

    def round_trip(self) -> None:
        steps, rng = self._steps, self._rng
        senders = {steps.world.envelope(each).sender for each in self._fresh}
        waiting = [process for process, each in enumerate(self._locals) if steps.locals[each].timer]
        if self._leader not in senders or rng.random() < 0.6:
            candidates = waiting or self._starters or [0]
            self._leader = rng.choice([each for each in candidates if each != self._leader] or candidates)
        if (leader := self._leader) not in senders:
            self._begin_again(leader)
        own = self._taken({leader})
        lost = 1 + (rng.random() < self._lossy / (1 if leader in self._under_way else 2))
        self._under_way.add(leader)
        self._deliver(rng.sample(own, len(own) - lost) if len(own) > 2 else own[rng.random() < 0.3 :])
        self._deliver(self._taken(set(range(len(self._locals))) - {*waiting, leader}))

    def _begin_again(self, process: int) -> None:
        self._under_way.discard(process)
        events = self._steps.events(self._locals[process], self._road)
        if events and self._steps.counts_crashes and self._may_crash(process):
            self._take(process, events[-1], crash=0)
        elif TIMER in events:
            self._take(process, TIMER)

    def _taken(self, senders: set[int]) -> list[int]:
        """Removes their letters from the fresh ones."""
        envelope = self._steps.world.envelope
        letters = [each for each in dict.fromkeys(self._fresh) if envelope(each).sender in senders]
        self._fresh = [each for each in self._fresh if each not in letters]
        return letters

    def _deliver(self, letters: list[int]) -> None:
        for letter in letters:
            self._deliver_old(receiver := self._steps.receivers[letter])
            self._take(receiver, letter)
            self._deliver_old(receiver)

    def _deliver_old(self, process: int) -> None:
        """Perhaps a late or repeated letter, of those that the process does not ignore."""
        if self._rng.random() < self._late and (
            letters := self._steps.useful_letters(self._locals[process], self._road)
        ):
            self._take(process, self._rng.choice(letters))

    def _may_crash(self, process: int) -> bool:
        steps = self._steps
        return process in steps.victims and steps.crashes(tuple(self._locals)) < steps.world.enemy.crashes

    def _take(self, process: int, event: Event, crash: int | None = None) -> None:
        steps, before = self._steps, self._locals[process]
        if self.is_broken or (own := steps.locals[before]).down:
            return
        if self._rng.random() < self._crashes and self._may_crash(process):
            crash = self._rng.randint(0, steps.world.line_count((process, own.variables, event, 0)))
        act, after, sent, bits = step = steps.step(before, event, crash)
        if steps.visible(after) != steps.visible(before):
            self.is_broken = bool(steps.violation(steps.taken(tuple(self._locals), step)))
        self.acts.append(act)
        self._locals[process], self._road = after, self._road | bits
        self._fresh += sent
        if due := steps.locals[after].due:
            self._take(process, due)
