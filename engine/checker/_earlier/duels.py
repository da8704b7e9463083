"""The duels of 40c156d8: rivals who raise their ballots in turn. The simulator's outages have replaced them."""

from collections.abc import Iterator
from itertools import product
from operator import itemgetter
from typing import Final

from engine.checker.search.asynchronous import long_runs
from engine.checker.search.asynchronous.steps import Act, Locals, Steps
from engine.checker.setup import TIMER, Letter

DUEL: Final = 1_500
"""The steps of a duel. Rivals who raise their ballots only when refused get to about 100."""
ATTEMPTS: Final = 20
"""The attempts that `later_attempts` covers. That is enough for ballots that rise by ten to pass 100."""


def duels(steps: Steps) -> Iterator[tuple[list[Act], Locals]]:
    """The end of each duel. Rivals who never finish reach high ballots, or stop at one that they share."""
    ends = set[Locals]()
    for run, muted in _openings(steps):
        for _ in run.duel(muted):
            pass
        if run.locals not in ends:
            ends.add(run.locals)
            yield run.acts, run.locals


def later_attempts(steps: Steps) -> list[tuple[list[Act], Locals]]:
    """The moments in a duel at which a timeout has sent a new letter; none if no duel has enough of them.

    It is the duel that has got least far: with the most timers running, and the fewest kinds of letter.
    """
    found = []
    for run, muted in _openings(steps):
        sent, moments = set(run.unread()), list[tuple[list[Act], Locals]]()
        for _ in run.duel(muted):
            if not sent.issuperset(run.unread()) and run.acts[-1].event == TIMER:
                moments.append((list(run.acts), run.locals))
            if len(moments) == ATTEMPTS:
                found.append(((-len(run.waiting()), len({each.kind for each in sent})), moments))
                break
            sent.update(run.unread())
    return min(found, key=itemgetter(0))[1] if found else []


def _openings(steps: Steps) -> Iterator[tuple["_Run", str]]:
    """A new run and the kind of letter that it loses. First letters of several kinds also arrive in reverse.

    A rival who skips a phase at first would otherwise get a value chosen before the duel begins.
    """
    orders = (False, True) if len({each.kind for each in _Run(steps).unread()}) > 1 else (False,)
    for is_reversed, muted in product(orders, steps.world.setup.letters):
        yield _Run(steps, is_reversed), muted


class _Run(long_runs._Run):
    def __init__(self, steps: Steps, is_reversed: bool = False) -> None:
        super().__init__(steps)
        self._timed_out = -1
        if is_reversed:
            self._fresh.reverse()

    def unread(self) -> list[Letter]:
        return [self._steps.world.envelope(each).letter for each in self._fresh]

    def duel(self, muted: str) -> Iterator[None]:
        """Yields after each turn. It ends early once it goes round in a circle."""
        seen = set[object]()
        while len(seen) < DUEL and (now := (self.locals, self._timed_out, *self._fresh)) not in seen:
            seen.add(now)
            self._take_turn(muted)
            yield

    def _take_turn(self, muted: str) -> None:
        """Deliver the oldest letter that is not `muted`. Without one, the next timer runs out."""
        steps = self._steps
        self._fresh = [each for each in self._fresh if steps.world.envelope(each).letter.kind != muted]
        if self._fresh:
            letter = self._fresh.pop(0)
            self._take(Act(steps.receivers[letter], letter))
        elif waiting := self.waiting():
            self._timed_out = next((each for each in waiting if each > self._timed_out), waiting[0])
            self._take(Act(self._timed_out, TIMER))
