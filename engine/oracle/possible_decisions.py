"""Valency: the decisions that are reachable now and after each option of the next choice (FLP 1985).

A configuration is *bivalent* if both decisions can still be reached from it, by some schedule, crashes and
coins. An asynchronous protocol is searched exhaustively, up to the search limits, unless it has a
`ValencySolver`.
"""

from contextlib import suppress
from typing import Any

from engine.model.configuration import Configuration
from engine.model.transitions import Model
from engine.oracle.explore import MAX_WEIGHT
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits, Unanswerable
from engine.oracle.solver import Valences
from engine.plugins import valency_solver


def valences(model: Model, configuration: Configuration, limits: SearchLimits = DEFAULT_LIMITS) -> Valences:
    """The decisions reachable from a configuration, and after each option of its pending choice.

    Every part is exact, or None if the search was stopped first. With a fair coin, a decision counts as
    possible if it is made for some outcome of the coins.
    """
    if solver := valency_solver(model.machine):
        with suppress(Unanswerable):
            return solver.known_valences(model, configuration)
    return _searched(model, configuration, limits)


def needs_no_search(model: Model) -> bool:
    """Whether `valences` answers for this model without a search."""
    solver = valency_solver(model.machine)
    return solver is not None and solver.needs_no_search(model)


def _searched(model: Model, configuration: Configuration, limits: SearchLimits) -> Valences:
    """Explore all reachable configurations, then propagate the decisions backwards."""
    choice = model.choice(configuration)
    starts = [configuration]
    if choice is not None:
        starts += [model.apply(configuration, option) for option in range(len(choice.options))]
    numbers: dict[Any, int] = {}
    predecessors: list[list[int]] = []
    decided: list[frozenset[Any]] = []

    def number(now: Configuration) -> int:
        essence = model.search_key(now)
        known = numbers.get(essence)
        if known is None:
            known = numbers[essence] = len(predecessors)
            predecessors.append([])
            decided.append(frozenset(value for value in now.decisions if value is not None))
        return known

    roots = [number(now) for now in starts]
    stack = list(zip(roots, starts, strict=True))[::-1]
    visited: set[int] = set()
    weight = 0
    while stack and not limits.should_stop(len(visited)) and weight <= MAX_WEIGHT:
        current, now = stack.pop()
        if current in visited:
            continue
        visited.add(current)
        pending = model.choice(now)
        for option in range(len(pending.options) if pending is not None else 0):
            after = model.apply(now, option)
            successor = number(after)
            predecessors[successor].append(current)
            if successor not in visited:
                weight += 1 + len(after.states) + len(after.wire)
                stack.append((successor, after))
    reach = _propagate_back(predecessors, decided)
    # An unexplored configuration could lead anywhere, which matters only if some decision has not been found.
    unknown, none = frozenset({None}), frozenset[None]()
    unsure = _propagate_back(
        predecessors, [none if current in visited else unknown for current in range(len(predecessors))]
    )
    full = frozenset(model.machine.verdicts)
    each = tuple(reach[current] if not unsure[current] or reach[current] == full else None for current in roots)
    return Valences(each[0], each[1:], len(visited))


def _propagate_back(predecessors: list[list[int]], own: list[frozenset[Any]]) -> list[frozenset[Any]]:
    """The decisions reachable from each configuration, as a least fixpoint."""
    reach = list(own)
    changed = [current for current, values in enumerate(own) if values]
    while changed:
        current = changed.pop()
        for earlier in predecessors[current]:
            more = reach[earlier] | reach[current]
            if more != reach[earlier]:
                reach[earlier] = more
                changed.append(earlier)
    return reach
