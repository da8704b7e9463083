"""Verdicts on each night's solution and on random variations of it, and Paxos with four ballots."""

import gc
from collections.abc import Iterator
from dataclasses import replace
from random import Random
from time import perf_counter
from typing import Final

from benchmarks.report import Figure
from engine.checker.search.asynchronous.safety import Safety
from engine.checker.search.asynchronous.steps import Steps
from engine.checker.world.transitions import World
from engine.language.setup import Handlers
from levels.cards.edits import edits
from levels.format.campaign import shipped
from levels.format.orders.night import Night
from levels.format.orders.stages import nights_of

VARIATIONS: Final = 20


def figures() -> Iterator[Figure]:
    yield _paxos()
    for level in (each for each in shipped().levels if each.has_nights):
        taken = [_timed(night, orders) for night in nights_of(level) for orders in _sample(night)]
        failures = sorted(seconds for seconds, holds in taken if holds is False)
        note = f"{len(failures)} failing orders; the slowest takes {failures[-1]:.2f} s"
        yield Figure(f"{level.id}, nine in ten refutations", failures[len(failures) * 9 // 10], 1.5, "s", note)
        wins, undecided = [seconds for seconds, holds in taken if holds], sum(h is None for _, h in taken)
        yield Figure(f"{level.id}, slowest win", max(wins), 10, "s", f"{len(wins)} wins, {undecided} undecided")


def _paxos() -> Figure:
    """The search for a split alone, without crashes, and without the check of progress."""
    night = next(each for each in nights_of(shipped().level("three-scribes")) if each.setups[0].bounds)
    setup = replace(night.setups[0], faults=replace(night.setups[0].faults, crashes=0))
    gc.disable()  # As in a verdict.
    began = perf_counter()
    safety = Safety(Steps(World(setup, night.solution), setup.bounds), lambda work: None)
    assert safety.violation() is None
    taken = perf_counter() - began
    gc.enable()
    return Figure("safety of Paxos with four ballots", taken, 2, "s", f"{safety.visited:,} states")


def _sample(night: Night) -> list[Handlers]:
    """In a night that the player's attack wins, the orders cannot be changed."""
    rng = Random(night.number)
    edited = (_edited(night, rng) for _ in range(0 if night.attack_wins else VARIATIONS))
    return list(dict.fromkeys((night.solution, *edited)))


def _timed(night: Night, orders: Handlers) -> tuple[float, bool | None]:
    """No verdict uses the caches of another, so there is nothing to warm up."""
    began = perf_counter()
    holds = night.verdict(orders).holds
    return perf_counter() - began, holds


def _edited(night: Night, rng: Random) -> Handlers:
    orders = night.solution
    for _ in range(rng.randint(1, 4)):
        orders = rng.choice(list(edits(night, orders))).applied_to(orders)
    return orders
