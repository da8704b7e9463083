"""Recognises orders that behave alike, so that a test of many thousands need not search them all."""

import ast
from collections import defaultdict
from functools import cache, lru_cache
from itertools import islice

import pytest

from engine.checker.run.machine import OrdersMachine
from engine.checker.setup import DAWN, RESTART, TIMER, Block, Orders
from engine.events import Send


def promote(items, matches, start=0, stop=None):
    """Whether an item matches. It moves to the front, since the next question is a similar one."""
    for at, item in enumerate(islice(items, start, stop), start):
        if matches(item):
            items.insert(0, items.pop(at))
            return True
    return False


@lru_cache(256)
def observed(setup):
    """The variables that are read by something other than a card."""
    codes = [code for goal in setup.goals for code in (goal.fails, goal.each) if code]
    ignores = [code for role in setup.roles.values() for code in role.ignores.values()]
    timer = [setup.clock.timer] if setup.clock else []
    return frozenset(timer).union(*(code.attributes for code in codes), *(code.reads for code in ignores))


@cache
def _results(code):
    """The variables that a line sets; None if it sends, stops or uses the timer."""
    if any(map(code.calls, ("send", "stop", "start_timer", "cancel_timer"))):
        return None
    return {node.id for node in code.nodes if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store)}


def sliced(setups, orders):
    """The orders without the lines that only set variables on which nothing depends (program slicing)."""
    codes = {line: setups[0].cards[line.card][line.setting] for _, lines in orders.blocks for line in lines}
    live, needed = set().union(*map(observed, setups)), set()
    while more := [
        line
        for line, code in codes.items()
        if line not in needed and (_results(code) is None or _results(code) & live)
    ]:
        needed.update(more)
        live.update(*(codes[line].reads for line in more))
    return Orders() | {block: tuple(filter(needed.__contains__, lines)) for block, lines in orders.blocks}


def _effects(machine, process, before, event, given):
    """All that a block can do, with and without a crash. After dawn, only the goals read the variables."""
    setup, commands, moments = machine.setup, (), [(before, ())]
    for line in machine.run_block(process, before, event, dict(given)):
        moments.append((line.variables, commands := commands + line.commands))
    if setup.enemy.crashes:
        return moments[-1], {(machine.after_crash(process, variables), sent) for variables, sent in moments}
    role = machine.role_ids[process]
    if event == DAWN and not any(machine.orders[Block(role, each)] for each in (TIMER, RESTART)):
        variables = zip(setup.roles[role].variables, moments[-1][0], strict=True)
        return [value for name, value in variables if name in observed(setup)]
    return moments[-1]


def asynchronous_effects(machine, process, before, event, given):
    """What matters of `_effects` for safety, if letters can be lost, repeated and reordered.

    A crash for good is no more than losing the rest of the letters.
    """
    assert (machine.setup.enemy.asynchronous, machine.setup.enemy.restarts) == (True, False)
    lines = list(machine.run_block(process, before, event, dict(given)))
    commands = [each for line in lines for each in line.commands]
    sends = {each for each in commands if isinstance(each, Send)}
    return (
        lines[-1].variables if lines else before,
        sends,
        [each for each in commands if each not in sends][-1:],
    )


@lru_cache(256)
def _circumstances(setup, process, event):
    """Equal for processes, in any setup, that react alike if they have the same variables."""
    if setup.enemy.crashes or any(role.ignores for role in setup.roles.values()):
        return setup, process
    reads = frozenset().union(*(code.reads for codes in setup.cards.values() for code in codes))
    constants = frozenset(each for each in setup.constants.items() if each[0] in reads)
    return tuple(setup.cast), constants, None if event == DAWN and "me" not in reads else process


class Trial:
    """The `result` of `test(orders)`, with all that the orders reacted to in it.

    Orders that react to all of it in the same way would have the same runs, and so the same result.
    """

    def __init__(self, blocks, orders, test, effects=_effects):
        self._orders, run_block, causes = orders, OrdersMachine.run_block, defaultdict(dict)

        def recorded(machine, process, state, event, given):
            cause = process, state, event, tuple(given.items())
            key = _circumstances(machine.setup, process, event), *cause[1:]
            causes[Block(machine.role_ids[process], event)].setdefault(key, (machine.setup, cause))
            return run_block(machine, process, state, event, given)

        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(OrdersMachine, "run_block", recorded)
            self.result = test(orders)
        self._causes = {block: list(causes[block].values()) for block in blocks}
        self._reacts_alike, self._effects = cache(self._compare), effects
        self._own = cache(lambda setup, cause: effects(_machine(setup, orders), *cause))

    def covers(self, orders):
        return all(self._reacts_alike(block, orders[block]) for block in self._causes)

    def _compare(self, block, lines):
        if lines == self._orders[block] or not (lines and self._orders[block]):
            return lines == self._orders[block]
        changed = self._orders | {block: lines}

        def differs(each):
            return self._own(*each) != self._effects(_machine(each[0], changed), *each[1])

        return not promote(self._causes[block], differs)


def _machine(setup, orders):
    """One machine for each setup, which caches the results of lines whatever the orders are."""
    machine = _shared_machine(setup)
    machine.orders, machine.meter.used = orders, 0
    return machine


@lru_cache(256)
def _shared_machine(setup):
    return OrdersMachine(setup, Orders())
