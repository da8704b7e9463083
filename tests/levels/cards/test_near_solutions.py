"""No orders within two edits of a solution win their night, and then fall to a larger enemy.

A win is the slowest verdict, so the test attacks first, and asks for verdicts only on the orders that fall.
"""

from dataclasses import replace
from functools import partial
from random import Random

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.search.asynchronous.card_search import (
    STEPS_PER_STATE,
    AsynchronousSearch,
    LimitError,
)
from engine.checker.search.asynchronous.safety import ALL, Safety
from engine.checker.search.asynchronous.steps import Steps
from engine.checker.search.random_runs import random_attack
from engine.checker.search.verdicts import verdict
from engine.checker.world.goals import JAM
from engine.checker.world.transitions import World
from engine.model.events import Send
from engine.oracle.question import SearchLimits
from levels.cards.edits import edits
from levels.cards.tricks import possible_part
from levels.cards.winners.judge import Trial, promote, sliced
from tests.levels.cards.test_whole_enemy import LEVELS, NIGHTS, level_of
from tests.soak import exhaustive, times_scale

LIMITS = SearchLimits(states=1_000_000)
RUNS = 12
"""Long random runs, shared between the situations of a night."""
RECENT = 8
"""How many failing runs are compared with new orders before any is replayed."""
WRITTEN = [
    name
    for name, night in NIGHTS.items()
    if level_of(name) in LEVELS and not (night.attack_wins or night.impossible)
]
MORE = {
    "pay-once": {"RIDERS": (1, 2, 3)},
    "flight-computers-1": {"LIES": (-1, 0, 300, 399, 400, 401, 500, 599, 600, 601, 700, 50000, 50001, 99999)},
    "flight-computers-2": {"LIES": (0, 399, 500, 601), "HEALTHY": (590, 410, 480)},
    "flight-computers-3": {"LIES": (399, 404, 450, 500, 601)},
}
"""Larger situations, by level or by night. The later nights in flight try other heights."""
TOO_LARGE = ("chain-of-seals", "three-scribes-5")
"""Orders that send needless letters can be right, but a third lie or a fifth ballot then takes gigabytes.

Here, orders survive if the random runs find no attack, nor does a search of over twice the solution's size.
"""
SLOW = (
    *("two-traitors", "chain-of-seals", "flight-computers", "watchtowers-4", "open-sesame-3"),
    *("granary-key-4", "group-chat-6", "three-scribes-4", "three-scribes-5"),
)
"""Searching the larger enemy is slow here, so the sample in `make soak` faces only its random runs."""


def more(name):
    return MORE.get(name, MORE.get(level_of(name), {}))


def larger(name, setup):
    """One more lie, early timeout and ballot than the night's search has, and a road with room for them."""
    first, role = next(iter(setup.cast.items()))
    bounds = {**setup.bounds, first: setup.bounds[role] + 1} if setup.bounds else {}
    setup = replace(setup, constants={**setup.constants, **more(name)}, capacity=32, bounds=bounds)
    if not setup.searched:
        return setup
    enemy = setup.searched.faults
    enemy = replace(enemy, lies=enemy.lies + bool(enemy.lies), delays=enemy.delays + bool(enemy.delays))
    return replace(setup, searched=replace(setup.searched, faults=enemy))


def situations(night):
    """One choice of traitors for each choice of roles. Only the radar is told apart by cards."""
    first = {}
    for setup in night.setups:
        first.setdefault(
            (*(setup.cast[each] for each in setup.faults.traitors), *setup.cast), setup.faults.traitors
        )
    return [each for each in night.setups if each.faults.traitors in first.values() or "Radar" in each.cast]


def search(setups, orders, limits):
    """Whether the orders hold (None if undecided), and the states that it took.

    With more ballots, only safety is searched. The random runs check progress.
    """
    if not setups[0].bounds:
        return (found := verdict(setups, orders, limits)).holds, found.states
    [setup], states = setups, 0

    def spend(steps):
        nonlocal states
        if (states := states + steps / STEPS_PER_STATE) > limits.states:
            raise LimitError

    try:
        steps = Steps(World(setup, orders), setup.bounds)
        return not Safety(steps, spend, ALL | {"merging"}).violation(), int(states)
    except LimitError:
        return None, int(states)


def falls_at_random(world, runs):
    if world.faults.asynchronous:
        return AsynchronousSearch(world, LIMITS, 0).long_attack(4, 100)
    return random_attack(world, LIMITS, runs, 100)


def survives(setups, limits, passing, orders):
    """`passing` has the verdicts that count. Without `limits`, there are only random runs."""
    if any(falls_at_random(World(each, orders), 1 + RUNS // len(setups)) for each in setups):
        return False
    return not limits or search(setups, orders, limits)[0] in passing


def breaks(setup, moves, orders):
    world = World(setup, orders)
    failure = play(world, possible_part(world, moves)).failure
    return failure and failure.goal != JAM


def neighbours(night, orders):
    return [edit.applied_to(orders) for edit in edits(night, orders)]


def asynchronous_effects(machine, process, before, event, given):
    """What matters of a block's effects for safety, if letters can be lost, repeated and reordered.

    A crash for good is no more than losing the rest of the letters.
    """
    assert (machine.setup.faults.asynchronous, machine.setup.faults.restarts) == (True, False)
    lines = list(machine.run_handler(process, before, event, dict(given)))
    commands = [each for line in lines for each in line.commands]
    sends = {each for each in commands if isinstance(each, Send)}
    return (
        lines[-1].variables if lines else before,
        sends,
        [each for each in commands if each not in sends][-1:],
    )


class Siege:
    """Attacks many similar orders, and tries what it has learnt from the earlier ones first."""

    def __init__(self, name, night, searches):
        self._night, self._setups = night, [larger(name, each) for each in situations(night)]
        self.attacks, self._undecided, self.fallen, self.survivors = [], [], [], []
        self._quick = self._thorough = None
        self._passing = (True, None) if name.startswith(TOO_LARGE) else (True,)
        # Otherwise the night's own search tries every run of its fault model, and there is no larger enemy.
        if searches and (self._setups[0].searched or self._setups[0].bounds or more(name)):
            _, usual = search(self._setups, night.solution, LIMITS)
            self._quick, self._thorough = SearchLimits(states=10_000 + 2 * usual), LIMITS

    def attack(self, orders):
        def replay(attack):
            if (trial := Trial(self._night.open, orders, attack)).result:
                self.fallen[:] = trial, *self.fallen[:RECENT]
            return trial.result

        def covers(trial):
            return trial.covers(orders)

        if (
            promote(self.fallen, covers)
            or promote(self.attacks, replay, stop=2)
            or promote(self.survivors, covers)
            or promote(self.attacks, replay, start=2)
            or promote(self._undecided, covers)
            or self._withstands(orders, self._quick)
        ):
            return
        found = (trial := Trial(self._night.open, orders, self._night.verdict)).result
        if found.attack:
            self.attacks.insert(0, partial(breaks, found.attack.world.setup, found.attack.moves))
        elif found.holds:
            assert self._withstands(orders, self._thorough), orders
        else:
            self._undecided.append(trial)

    def _withstands(self, orders, limits):
        test = partial(survives, self._setups, limits, self._passing)
        coarser = {"effects": asynchronous_effects} if self._setups[0].bounds else {}
        if (trial := Trial(self._night.open, orders, test, **coarser)).result:
            self.survivors.insert(0, trial)
        return trial.result


def besiege(name, near, monkeypatch, searches=True):
    monkeypatch.setattr("engine.language.run.machine.MAX_TOTAL_WORK", 3 * 10**7)
    night = NIGHTS[name]
    siege = Siege(name, night, searches)
    siege.attack(night.solution)
    assert siege.survivors
    for orders in dict.fromkeys(sliced(night.setups, each) for each in dict.fromkeys(near)):
        siege.attack(orders)
    return siege


@pytest.mark.parametrize("name", [exhaustive(level_of, name) for name in WRITTEN])
def test_no_winner_within_two_edits_falls_to_a_larger_enemy(name, monkeypatch):
    night = NIGHTS[name]
    near = (second for first in neighbours(night, night.solution) for second in neighbours(night, first))
    assert besiege(name, near, monkeypatch).fallen


@pytest.mark.soak
@pytest.mark.parametrize("name", [each for each in WRITTEN if each != "open-sesame-4"])
def test_nor_does_any_in_a_sample(name, monkeypatch):
    """In the night that is left out, random runs refute none of the sample."""
    night, rng = NIGHTS[name], Random(name)
    firsts = rng.choices(neighbours(night, night.solution), k=times_scale(20))
    near = [rng.choice(neighbours(night, first)) for first in firsts]
    assert besiege(name, near, monkeypatch, searches=not name.startswith(SLOW)).attacks
