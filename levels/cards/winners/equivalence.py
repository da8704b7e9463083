"""Recognises orders that behave alike, so that only one of many thousands has to be searched."""

import ast
from collections import defaultdict
from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from dataclasses import replace
from functools import cache, lru_cache
from itertools import compress, islice
from typing import Any

from engine.language.parse.syntax import Code, CodeError
from engine.language.run.machine import OrdersMachine, Variables
from engine.language.setup import DAWN, RESTART, TIMER, Block, Line, Orders, Setup
from engine.model.events import Command, Send

Given = tuple[tuple[str, Any], ...]
Cause = tuple[int, Variables, str, Given]
"""A process, its variables, an event, and the fields of its letter."""
Effects = Callable[[OrdersMachine, int, Variables, str, Given], object]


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


def sliced(setups: Sequence[Setup], orders: Orders) -> Orders:
    """The orders without the lines that only set variables on which nothing depends (program slicing)."""
    codes = {line: setups[0].cards[line.card][line.setting] for _, lines in orders.blocks for line in lines}
    live, needed = set[str]().union(*map(_observed, setups)), set[Line]()
    while more := [
        line
        for line, code in codes.items()
        if line not in needed and ((results := _results(code)) is None or results & live)
    ]:
        needed.update(more)
        live.update(*(codes[line].reads for line in more))
    return Orders() | {block: tuple(filter(needed.__contains__, lines)) for block, lines in orders.blocks}


def _effects(machine: OrdersMachine, process: int, before: Variables, event: str, given: Given) -> object:
    """All that a block can do, with and without a crash. After dawn, only the goals read the variables."""
    setup = machine.setup
    moments: list[tuple[Variables, tuple[Command, ...]]] = [(before, ())]
    for line in machine.run_block(process, before, event, dict(given)):
        commands = moments[-1][1] + line.commands
        timer = [each for each in commands if not isinstance(each, Send)][-1:]  # Only the last one counts.
        moments.append((line.variables, (*(each for each in commands if isinstance(each, Send)), *timer)))
    role = machine.role_ids[process]
    if setup.enemy.crashes:
        kept = [name in setup.roles[role].kept for name in setup.roles[role].variables]
        return moments[-1], {(tuple(compress(variables, kept)), sent) for variables, sent in moments}
    if event == DAWN and not any(machine.orders[Block(role, each)] for each in (TIMER, RESTART)):
        variables = zip(setup.roles[role].variables, moments[-1][0], strict=True)
        return [value for name, value in variables if name in _observed(setup)]
    return moments[-1]


@lru_cache(256)
def _circumstances(setup: Setup, process: int, event: str) -> Hashable:
    """Equal for processes, in any setup, that react alike if they have the same variables."""
    if setup.enemy.crashes or any(role.ignores for role in setup.roles.values()):
        return setup, process
    reads = frozenset[str]().union(*(code.reads for codes in setup.cards.values() for code in codes))
    constants = frozenset(each for each in setup.constants.items() if each[0] in reads)
    return tuple(setup.cast), constants, None if event == DAWN and "me" not in reads else process


class Trial[T]:
    """The `result` of `test(orders)`, with all that the orders reacted to in it.

    Orders that react to all of it in the same way would have the same runs, and so the same result.
    """

    def __init__(
        self, blocks: Iterable[Block], orders: Orders, test: Callable[[Orders], T], effects: Effects = _effects
    ) -> None:
        causes = defaultdict[Block, dict[Hashable, tuple[Setup, Cause]]](dict)

        def record(setup: Setup, process: int, state: Variables, event: str, given: Mapping[str, Any]) -> None:
            cause = process, state, event, tuple(given.items())
            key = _circumstances(setup, process, event), *cause[1:]
            causes[Block([*setup.cast.values()][process], event)].setdefault(key, (setup, cause))

        self.result = test(replace(orders, observer=record))
        self.orders = orders
        self._causes = {block: list(causes[block].values()) for block in blocks}
        self._reacts_alike, self._effects = cache(self._compare), effects
        self._own = cache(lambda setup, cause: effects(_machine(setup, orders), *cause))

    def covers(self, orders: Orders) -> bool:
        """Whether orders that differ only in the trial's blocks have the same result."""
        return all(self._reacts_alike(block, orders[block]) for block in self._causes)

    def _compare(self, block: Block, lines: tuple[Line, ...]) -> bool:
        if lines == self.orders[block] or not (lines and self.orders[block]):
            return lines == self.orders[block]
        changed = self.orders | {block: lines}

        def differs(each: tuple[Setup, Cause]) -> bool:
            return self._own(*each) != self._effects(_machine(each[0], changed), *each[1])

        try:
            return not promote(self._causes[block], differs)
        except CodeError:
            return False


def _machine(setup: Setup, orders: Orders) -> OrdersMachine:
    """One machine for each setup, which caches the results of lines whatever the orders are."""
    machine = _shared_machine(setup)
    machine.orders, machine.meter.used = orders, 0
    return machine


@lru_cache(256)
def _shared_machine(setup: Setup) -> OrdersMachine:
    return OrdersMachine(setup, Orders())
