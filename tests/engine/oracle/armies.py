"""Oral-messages models for the oracle's tests."""

from collections.abc import Collection, Iterator
from typing import Any

from engine.model.agents import Cast
from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.run import Run
from engine.model.scripted_agents import Says, Script
from engine.model.timing.synchronous import Rounds
from engine.model.transitions import Model
from engine.oracle.oral.knapsack import Condition
from engine.oracle.question import Question
from engine.protocols import machine

Setting = tuple[int, int, int, str, bool, Condition]
"""(generals, m, traitors, order, whether the commander is loyal, condition to violate)."""


def army(
    generals: int,
    depth: int,
    traitors: tuple[int, ...],
    order: str = "attack",
    default: str | tuple[str, ...] = "retreat",
    **faults: Any,
) -> Model:
    """A model of OM(depth)."""
    om = machine("oral-messages", generals=generals, depth=depth, default=default)
    return Rounds(om, (order, *(None,) * (generals - 1)), Faults(traitors, **faults))


def asked(
    start: Run[Configuration] | Model,
    about: str,
    owners: Collection[str] = ("traitor",),
    cast: Cast | None = None,
) -> Question:
    """The question of whether these owners can violate a property, and with how few lies."""
    run = Run(start) if isinstance(start, Model) else start
    return Question(run, about, False, frozenset(owners), cast or {}, "lies")


def settings_of(generals: int, depth: int) -> Iterator[Setting]:
    """All settings up to a given n (from 3) and m, with every number of traitors and both orders.

    Both m and t are at most n-2. Validity is only asked about when the commander is loyal.
    """
    for n in range(3, generals + 1):
        for m in range(min(depth, n - 2) + 1):
            for t in range(1, n - 1):
                for order in ("attack", "retreat"):
                    yield n, m, t, order, False, "agreement"
                    yield n, m, t, order, True, "agreement"
                    yield n, m, t, order, True, "validity"


def seated(generals: int, traitors: int, commander_loyal: bool) -> tuple[int, ...]:
    """Traitors in the last seats. One of them is the commander, unless the commander is loyal."""
    if commander_loyal:
        return tuple(range(generals - traitors, generals))
    return (0, *range(generals - traitors + 1, generals))


def two_faced(attacked: int, generals: int) -> Script:
    """A commander who sends ATTACK to the first few lieutenants and RETREAT to the rest (slide 22)."""
    return Script.of([Says(0, (), k, "attack" if k <= attacked else "retreat") for k in range(1, generals)])
