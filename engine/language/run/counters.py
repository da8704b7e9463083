"""Decides how far a typed protocol's repeated outputs and crashes are counted.

The adversary can cause either any number of times, so exact counts would give a search endless states. Each
count stops at a limit that comes from the level. Where that could hide a failure, the verdict says so.
"""

import ast
from collections.abc import Iterator
from typing import Final, NamedTuple

from engine.language.setup import ANY, CRASHES, Setup

MIN_COUNT: Final = 3
MAX_COUNT: Final = 20
"""The range of a limit that cannot be shown to be exact."""


class CrashLimit(NamedTuple):
    """The number at which a process's count of crashes stops.

    It `is_exact` if the level's code cannot tell any higher count from the `limit`.
    """

    limit: int
    is_exact: bool


def repeat_limit(setup: Setup) -> int:
    """How many equal calls of a counted output are recorded.

    A goal usually compares that count with a number, a constant, or the items of an input. The limit is two
    above them all, so that one call too many breaks the goal before the limit is reached.
    """
    codes = [code for goal in setup.goals for code in (goal.fails, goal.each) if code]
    literals = [node.value for code in codes for node in code.nodes if isinstance(node, ast.Constant)]
    named = [value for name, value in setup.constants.items() if any(name in code.reads for code in codes)]
    numbers = [each for each in (*literals, *named) if isinstance(each, int)]
    lengths = [len(each) for each in setup.constants.values() if isinstance(each, tuple)]
    return min(MAX_COUNT, max(MIN_COUNT, 2 + max([0, *numbers, *lengths])))


def crash_limit(setup: Setup) -> CrashLimit:
    """How many crashes of one process are counted."""
    if setup.faults.crashes != ANY:
        return CrashLimit(setup.faults.crashes, is_exact=True)
    needs = list[int | None]()
    for goal in setup.goals:
        needs += _needed_counts(goal.fails.body[0], is_test=True)
        if goal.each:
            needs += _needed_counts(goal.each.body[0], is_test=False)
    for role in setup.roles.values():
        for name in role.knows:
            needs += _needed_counts(role.variables[name].body[0], is_test=False)
    highest = max([1, *filter(None, needs)])
    if None in needs or highest > MAX_COUNT:
        return CrashLimit(min(MAX_COUNT, max(MIN_COUNT, highest)), is_exact=False)
    return CrashLimit(highest, is_exact=True)


def _needed_counts(node: ast.AST, is_test: bool) -> Iterator[int | None]:
    """For each use of `crashes`, the count from which its result stays the same; None if that is unknown.

    `is_test` means that only the truth of this node matters.
    """
    match node:
        case _ if _is_crashes(node):
            yield 1 if is_test else None
        case ast.Compare(operand, _, [ast.Constant(int(number))]) | ast.Compare(
            ast.Constant(int(number)), _, [operand]
        ) if _is_crashes(operand):
            yield number + 1
        case ast.UnaryOp(ast.Not(), operand):
            yield from _needed_counts(operand, is_test=True)
        case ast.BoolOp(_, operands):
            for operand in operands:
                yield from _needed_counts(operand, is_test)
        case ast.IfExp(test, then, otherwise):
            yield from _needed_counts(test, is_test=True)
            yield from _needed_counts(then, is_test)
            yield from _needed_counts(otherwise, is_test)
        case ast.Call(ast.Name("any" | "all"), [ast.GeneratorExp(item, loops) | ast.ListComp(item, loops)]):
            yield from _needed_counts(item, is_test=True)
            for loop in loops:
                yield from _needed_counts(loop, is_test=False)
        case ast.comprehension(_, items, tests):
            yield from _needed_counts(items, is_test=False)
            for test in tests:
                yield from _needed_counts(test, is_test=True)
        case _:
            for child in ast.iter_child_nodes(node):
                yield from _needed_counts(child, is_test=False)


def _is_crashes(node: ast.AST) -> bool:
    match node:
        case ast.Name(name) | ast.Attribute(_, name):
            return name == CRASHES
    return False
