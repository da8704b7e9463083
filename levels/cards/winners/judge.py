"""Judges many similar orders against one enemy, and searches only when nothing that it knows decides."""

import ast
from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache, lru_cache, partial
from itertools import compress, islice
from typing import Any, Final

from engine.checker.liveness.typed_runs import board_run
from engine.checker.search.verdicts import STATE_FACTOR, Verdict, verdict
from engine.checker.world.trace import Trace
from engine.checker.world.transitions import World
from engine.language.parse.syntax import Code, CodeError
from engine.language.run.machine import CardMachine, Variables
from engine.language.setup import DAWN, RESTART, TIMER, HandlerId, Handlers, Line, Setup
from engine.model.events import Command, Send
from engine.oracle.question import SearchLimits
from levels.cards.tricks import possible_part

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


class WinnerJudge:
    """`usual` is the size of the solution's search. No other search may be much larger."""

    def __init__(
        self, blocks: Sequence[HandlerId], setups: Sequence[Setup], budget: Budget, usual: int
    ) -> None:
        self.setups, self._blocks, self._budget = setups, blocks, budget
        self._most = 3 * usual + 5_000
        self._known: dict[Handlers, bool | None] = {}
        self._attacks: list[Trace] = []
        self._failed: list[Trial[Trace | None]] = []
        self._unbroken: list[Trial[Verdict]] = []
        self.searched: list[Handlers] = []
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

    def trial_of(self, orders: Handlers) -> Trial[Verdict]:
        """The search of one of the orders in `searched`."""
        return next(each for each in self._unbroken if each.orders == orders)

    def holds(self, orders: Handlers) -> bool | None:
        """None if a search has reached its limit, or the budget is spent."""
        if orders not in self._known:
            self._known[orders] = self._judge(orders)
        return self._known[orders]

    def _judge(self, orders: Handlers) -> bool | None:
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

    def _covers(self, orders: Handlers, trial: Trial[Verdict]) -> bool:
        """The asynchronous search merges states that differ only in variables which its orders do not read."""
        if self.setups[0].faults.asynchronous and not self._reads(orders) <= self._reads(trial.orders):
            return False
        return trial.covers(orders)

    def _reads(self, orders: Handlers) -> set[str]:
        codes = (self.setups[0].cards[e.card][e.setting] for _, lines in orders.bodies for e in lines)
        return {name for code in codes for name in code.reads}

    def _works(self, orders: Handlers, attack: Trace) -> bool:
        if (trial := Trial(self._blocks, orders, partial(_replayed, attack))).result:
            self._failed[:] = trial, *self._failed[:_RECENT]
        return trial.result is not None

    def attack_on(self, orders: Handlers) -> Trace | None:
        """A failing run of orders that do not hold: the simplest, if a search finds it."""
        simplest = verdict(self.setups, orders, SearchLimits(self._most // STATE_FACTOR)).attack
        return simplest or next(filter(None, (_replayed(each, orders) for each in self._attacks)), None)


def search(
    blocks: Sequence[HandlerId], setups: Sequence[Setup], orders: Handlers, states: int, budget: Budget
) -> Trial[Verdict]:
    """Search at most this many states, and charge them to the budget."""
    limits = SearchLimits(max(0, min(states, budget.states)) // STATE_FACTOR)
    trial = Trial(blocks, orders, partial(verdict, setups, limits=limits))
    budget.states -= trial.result.states + _OVERHEAD * len(setups)
    if trial.result.holds:
        budget.states -= sum(
            _LONG_RUNS * e.faults.asynchronous + _RANDOM_RUNS * bool(e.searched) for e in setups
        )
    return trial


def without_goal(setups: Sequence[Setup], goal: str) -> list[Setup]:
    return [replace(setup, goals=tuple(each for each in setup.goals if each.id != goal)) for setup in setups]


def _replayed(attack: Trace, orders: Handlers) -> Trace | None:
    """The run of an attack on other orders, if they fail too."""
    try:
        world = World(attack.world.setup, orders)
        run = board_run(world, possible_part(world, attack.moves))
    except CodeError:
        return None
    if run.ending == attack.ending == "cut":  # As in the asynchronous search, endless undone work fails.
        run = replace(run, failure=world.unmet(run.states[-1]))
    return run if run.failure else None


# Recognises orders that behave alike, so that only one of many thousands has to be searched.

Given = tuple[tuple[str, Any], ...]
Cause = tuple[int, Variables, str, Given]
"""A process, its variables, an event, and the fields of its letter."""
Effects = Callable[[CardMachine, int, Variables, str, Given], object]


def promote[T](items: list[T], matches: Callable[[T], object], start: int = 0, stop: int | None = None) -> bool:
    """Whether an item matches. It moves to the front, since the next question is a similar one."""
    for at, item in enumerate(islice(items, start, stop), start):
        if matches(item):
            items.insert(0, items.pop(at))
            return True
    return False


@lru_cache(256)
def _observed(setup: Setup) -> frozenset[str]:
    """The variables that are read by something other than a card."""
    codes = [code for goal in setup.goals for code in (goal.fails, goal.each) if code]
    ignores = [code for role in setup.roles.values() for code in role.ignores.values()]
    timer = [setup.clock.timer] if setup.clock else []
    return frozenset(timer).union(*(code.attributes for code in codes), *(code.reads for code in ignores))


@lru_cache(1024)
def _results(code: Code) -> set[str] | None:
    """The variables that a line sets; None if it sends, stops or uses the timer."""
    if any(map(code.calls, ("send", "stop", "start_timer", "cancel_timer"))):
        return None
    return {node.id for node in code.nodes if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store)}


def sliced(setups: Sequence[Setup], orders: Handlers) -> Handlers:
    """The orders without the lines that only set variables on which nothing depends (program slicing)."""
    codes = {line: setups[0].cards[line.card][line.setting] for _, lines in orders.bodies for line in lines}
    live, needed = set[str]().union(*map(_observed, setups)), set[Line]()
    while more := [
        line
        for line, code in codes.items()
        if line not in needed and ((results := _results(code)) is None or results & live)
    ]:
        needed.update(more)
        live.update(*(codes[line].reads for line in more))
    return Handlers() | {block: tuple(filter(needed.__contains__, lines)) for block, lines in orders.bodies}


def _effects(machine: CardMachine, process: int, before: Variables, event: str, given: Given) -> object:
    """All that a block can do, with and without a crash. After dawn, only the goals read the variables."""
    setup = machine.setup
    moments: list[tuple[Variables, tuple[Command, ...]]] = [(before, ())]
    for line in machine.run_handler(process, before, event, dict(given)):
        commands = moments[-1][1] + line.commands
        timer = [each for each in commands if not isinstance(each, Send)][-1:]  # Only the last one counts.
        moments.append((line.variables, (*(each for each in commands if isinstance(each, Send)), *timer)))
    role = machine.role_ids[process]
    if setup.faults.crashes:
        kept = [name in setup.roles[role].kept for name in setup.roles[role].variables]
        return moments[-1], {(tuple(compress(variables, kept)), sent) for variables, sent in moments}
    if event == DAWN and not any(machine.handlers[HandlerId(role, each)] for each in (TIMER, RESTART)):
        variables = zip(setup.roles[role].variables, moments[-1][0], strict=True)
        return [value for name, value in variables if name in _observed(setup)]
    return moments[-1]


@lru_cache(256)
def _circumstances(setup: Setup, process: int, event: str) -> Hashable:
    """Equal for processes, in any setup, that react alike if they have the same variables."""
    if setup.faults.crashes or any(role.ignores for role in setup.roles.values()):
        return setup, process
    reads = frozenset[str]().union(*(code.reads for codes in setup.cards.values() for code in codes))
    constants = frozenset(each for each in setup.constants.items() if each[0] in reads)
    return tuple(setup.cast), constants, None if event == DAWN and "me" not in reads else process


class Trial[T]:
    """The `result` of `test(orders)`, with all that the orders reacted to in it.

    Orders that react to all of it in the same way would have the same runs, and so the same result.
    """

    def __init__(
        self,
        blocks: Iterable[HandlerId],
        orders: Handlers,
        test: Callable[[Handlers], T],
        effects: Effects = _effects,
    ) -> None:
        causes = defaultdict[HandlerId, dict[Hashable, tuple[Setup, Cause]]](dict)

        def record(setup: Setup, process: int, state: Variables, event: str, given: Mapping[str, Any]) -> None:
            cause = process, state, event, tuple(given.items())
            key = _circumstances(setup, process, event), *cause[1:]
            causes[HandlerId([*setup.cast.values()][process], event)].setdefault(key, (setup, cause))

        self.result = test(replace(orders, observer=record))
        self.orders = orders
        self._causes = {block: list(causes[block].values()) for block in blocks}
        self._reacts_alike, self._effects = cache(self._compare), effects
        self._own = cache(lambda setup, cause: effects(_machine(setup, orders), *cause))

    def covers(self, orders: Handlers) -> bool:
        """Whether orders that differ only in the trial's blocks have the same result."""
        return all(self._reacts_alike(block, orders[block]) for block in self._causes)

    def _compare(self, block: HandlerId, lines: tuple[Line, ...]) -> bool:
        if lines == self.orders[block] or not (lines and self.orders[block]):
            return lines == self.orders[block]
        changed = self.orders | {block: lines}

        def differs(each: tuple[Setup, Cause]) -> bool:
            return self._own(*each) != self._effects(_machine(each[0], changed), *each[1])

        try:
            return not promote(self._causes[block], differs)
        except CodeError:
            return False


def _machine(setup: Setup, orders: Handlers) -> CardMachine:
    """One machine for each setup, which caches the results of lines whatever the orders are."""
    machine = _shared_machine(setup)
    machine.handlers, machine.meter.used = orders, 0
    return machine


@lru_cache(256)
def _shared_machine(setup: Setup) -> CardMachine:
    return CardMachine(setup, Handlers())
