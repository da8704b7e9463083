"""Judges many similar orders against one enemy, and searches only when nothing that it knows decides."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Final

from engine.checker.liveness.typed_runs import board_run
from engine.checker.search.verdicts import STATE_FACTOR, Verdict, verdict
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.setup import Block, Orders, Setup
from engine.oracle.question import SearchLimits
from levels.cards.tricks import possible_part
from levels.cards.winners.equivalence import Trial, promote

_RECENT: Final = 32
"""How many failing runs are compared with new orders before any is replayed."""
_ATTACKS: Final = 48
"""How many attacks are kept for replaying."""
_OVERHEAD: Final = 20
"""What it costs to start the search of one situation, in states."""
_RANDOM_RUNS: Final = 300
_LONG_RUNS: Final = 3_000
"""What the runs beyond a situation's bounds cost, and those of an asynchronous enemy."""


@dataclass
class Budget:
    """The states that are left for searches."""

    states: int


class Judge:
    """`usual` is the size of the solution's search. No other search may be much larger."""

    def __init__(self, blocks: Sequence[Block], setups: Sequence[Setup], budget: Budget, usual: int) -> None:
        self.setups, self._blocks, self._budget = setups, blocks, budget
        self._most = 3 * usual + 5_000
        self._known: dict[Orders, bool | None] = {}
        self._attacks: list[Trace] = []
        self._failed: list[Trial[Trace | None]] = []
        self._unbroken: list[Trial[Verdict]] = []
        self.searched: list[Orders] = []
        """The orders that hold, except those that behave like an earlier one."""

    def learn(self, trial: Trial[Verdict]) -> None:
        found = trial.result
        self._known[trial.orders] = found.holds
        if found.attack:
            self._attacks[:] = found.attack, *self._attacks[:_ATTACKS]
            return
        self._unbroken.insert(0, trial)
        if found.holds:
            self.searched.append(trial.orders)

    def trial_of(self, orders: Orders) -> Trial[Verdict]:
        """The search of one of the orders in `searched`."""
        return next(each for each in self._unbroken if each.orders == orders)

    def holds(self, orders: Orders) -> bool | None:
        """None if a search has reached its limit, or the budget is spent."""
        if orders not in self._known:
            self._known[orders] = self._judge(orders)
        return self._known[orders]

    def _judge(self, orders: Orders) -> bool | None:
        works = partial(self._works, orders)
        if promote(self._failed, lambda each: each.covers(orders)) or promote(self._attacks, works, stop=2):
            return False
        is_covered = promote(self._unbroken, partial(self._covers, orders))
        if is_covered and self._unbroken[0].result.holds:
            return True
        if promote(self._attacks, works, start=2):
            return False
        if is_covered or self._budget.states <= 0:
            return None
        self.learn(trial := search(self._blocks, self.setups, orders, self._most, self._budget))
        return trial.result.holds

    def _covers(self, orders: Orders, trial: Trial[Verdict]) -> bool:
        """The asynchronous search merges states that differ only in variables which its orders do not read."""
        if self.setups[0].enemy.asynchronous and not self._reads(orders) <= self._reads(trial.orders):
            return False
        return trial.covers(orders)

    def _reads(self, orders: Orders) -> set[str]:
        codes = (self.setups[0].cards[e.card][e.setting] for _, lines in orders.blocks for e in lines)
        return {name for code in codes for name in code.reads}

    def _works(self, orders: Orders, attack: Trace) -> bool:
        if (trial := Trial(self._blocks, orders, partial(_replayed, attack))).result:
            self._failed[:] = trial, *self._failed[:_RECENT]
        return trial.result is not None

    def attack_on(self, orders: Orders) -> Trace | None:
        """A failing run of orders that do not hold: the simplest, if a search finds it."""
        simplest = verdict(self.setups, orders, SearchLimits(self._most // STATE_FACTOR)).attack
        return simplest or next(filter(None, (_replayed(each, orders) for each in self._attacks)), None)


def search(
    blocks: Sequence[Block], setups: Sequence[Setup], orders: Orders, states: int, budget: Budget
) -> Trial[Verdict]:
    """Search at most this many states, and charge them to the budget."""
    limits = SearchLimits(max(0, min(states, budget.states)) // STATE_FACTOR)
    trial = Trial(blocks, orders, partial(verdict, setups, limits=limits))
    budget.states -= trial.result.states + _OVERHEAD * len(setups)
    if trial.result.holds:
        budget.states -= sum(
            _LONG_RUNS * e.enemy.asynchronous + _RANDOM_RUNS * bool(e.searched) for e in setups
        )
    return trial


def without_goal(setups: Sequence[Setup], goal: str) -> list[Setup]:
    return [replace(setup, goals=tuple(each for each in setup.goals if each.id != goal)) for setup in setups]


def _replayed(attack: Trace, orders: Orders) -> Trace | None:
    """The run of an attack on other orders, if they fail too."""
    try:
        world = World(attack.world.setup, orders)
        run = board_run(world, possible_part(world, attack.moves))
    except CodeError:
        return None
    if run.ending == attack.ending == "cut":  # As in the asynchronous search, endless undone work fails.
        run = replace(run, failure=world.unmet(run.states[-1]))
    return run if run.failure else None
