"""Verdicts under a fault model agree with a plain search, which has no reductions and no narrow enemies."""

from collections import Counter
from dataclasses import replace
from itertools import chain
from math import gcd
from random import Random

import pytest

from engine.checker.search import graph
from engine.checker.search.random_runs import random_attack
from engine.checker.search.verdicts import verdict
from engine.checker.world.goals import JAM
from engine.checker.world.transitions import World
from engine.language.setup import FaultModel
from engine.oracle.question import DEFAULT_LIMITS
from tests.levels.cards.examples import random_orders
from tests.levels.cards.reference import Reference, TooLargeError
from tests.levels.cards.whole_enemy_helpers import LEVELS, NIGHTS, assert_is_a_failing_run
from tests.soak import larger, soak, soak_except

pytestmark = pytest.mark.slow

FIXTURES = ("urn-2", "open-sesame-2", "granary-5", "paymaster-3")
"""Small nights of retired levels, with seals, anonymous letters, leases and crashes."""
PLAIN = [
    name
    for name, night in NIGHTS.items()
    if name.rpartition("-")[0] in LEVELS or name in FIXTURES
    if night.setups[0].faults.duplicates and not (night.attack_wins or night.setups[0].faults.asynchronous)
]
"""The enemy without duplicates is compared in `test_tallies`, on a smaller army."""
MOST_STATES = 3_000
"""The plain search gives up after this many."""
LARGE = {"north-or-south-2": "a conflict means that nobody marched"}
"""Its plain search needs more, so it has a test of its own, with this wrong design."""


def compared(night, setup, orders, most_states=MOST_STATES):
    """Whether the orders hold, after checking that both methods agree. None if the plain one gives up."""
    if any(role.ignores for role in setup.roles.values()):
        setup = replace(
            setup, capacity=60
        )  # Ignored letters leave only the engine's road, so a jam would differ.
    try:
        tick = gcd(5, setup.clock.max_delay) if setup.clock else 1
        expected = Reference(setup, orders, tick).fewest_tricks(most_states) is None
    except TooLargeError:
        return None
    found = verdict([setup], orders)
    assert found.holds is expected, (setup.faults, orders)
    if found.attack:
        assert_is_a_failing_run(night, found.attack)
    return expected


def within_bounds(night, rng):
    """One of a night's situations. The plain search is slow, so it gets fewer lies, and only two scribes."""
    setup = rng.choice(night.setups)
    setup = setup.narrowed(setup.searched) if setup.searched else replace(setup, narrow=())
    enemy = replace(setup.faults, lies=min(setup.faults.lies, rng.choice((1, 1, 2, 3))))
    if "S3" in setup.cast and len(enemy.victims) == 3:
        cast = {name: role for name, role in setup.cast.items() if name != "S3"}
        setup = replace(setup, cast=cast, constants={**setup.constants, "SCRIBES": ("S1", "S2")})
        enemy = replace(enemy, victims=("S1", "S2"), crashes=rng.choice((0, 0, 1)))
    return replace(setup, faults=enemy)


@pytest.mark.parametrize("count", [4, *larger(60)])
@pytest.mark.parametrize(
    "name",
    soak_except([name for name in PLAIN if name not in LARGE], "march-at-dawn-3", "urn-2", "open-sesame-2"),
)
def test_each_night_agrees_with_a_plain_search(name, count):
    night, rng = NIGHTS[name], Random(count)
    sample = [night.solution, *(random_orders(night, rng) for _ in range(count))]
    outcomes = [compared(night, within_bounds(night, rng), orders) for orders in sample]
    # If the plain search gave up on the whole sample, draw more orders until one is compared.
    further = (compared(night, within_bounds(night, rng), random_orders(night, rng)) for _ in range(60))
    assert any(each is not None for each in chain(outcomes, further))


@pytest.mark.soak
@pytest.mark.parametrize("name", LARGE)
def test_so_does_a_night_that_needs_a_larger_search(name):
    night = NIGHTS[name]
    setup, designs = night.setups[-1], (night.solution, night.wrong[LARGE[name]])
    assert [compared(night, replace(setup, narrow=()), each, 150_000) for each in designs] == [True, False]


def random_enemy(setup, rng):
    any_time, reorders = rng.random() < 0.4, rng.random() < 0.4
    return FaultModel(
        captures=rng.choice((0, 0, 1, None)),
        delays=rng.randrange(3) * any_time,
        holds=rng.randrange(2) * (not setup.rounds),
        reorders=reorders,
        crashes=rng.randrange(2),
        victims=tuple(rng.sample(sorted(setup.cast), rng.randint(1, len(setup.cast)))),
        restarts=rng.random() < 0.3,
        channels=True,
        any_time=any_time,
        cuts=True,
    )


@pytest.mark.parametrize("count", [5, *larger(200)])
@pytest.mark.parametrize(
    "name",
    soak_except(["paymaster-2", "group-chat-4", "granary-1", "urn-1", "night-watch-4"], "urn-1"),
)
def test_so_do_random_fault_models(name, count):
    night, rng, outcomes = NIGHTS[name], Random(count), Counter()
    for _ in range(count):
        setup = replace(night.setups[0], narrow=(), searched=None, targets={})
        alone = setup.latecomers * rng.randrange(2)
        enemy = replace(
            random_enemy(setup, rng), traitors=setup.faults.traitors, lies=min(1, setup.faults.lies)
        )
        outcomes[compared(night, replace(setup, faults=enemy, alone=alone), random_orders(night, rng))] += 1
    assert outcomes[False]
    assert outcomes[True] or count < 10


@pytest.mark.parametrize("count", [3, *larger(120)])
@pytest.mark.parametrize("max_delay", soak_except([2, 3, 5, 10], 10))
def test_so_does_a_clock(max_delay, count):
    night, rng, outcomes = NIGHTS["night-watch-5"], Random(count), Counter()
    for _ in range(count):
        setup = rng.choice(night.setups)
        enemy = replace(setup.faults, crashes=rng.randrange(2), reorders=rng.random() < 0.7)
        setup = replace(setup, faults=enemy, clock=replace(setup.clock, max_delay=max_delay))
        outcomes[compared(night, setup, random_orders(night, rng))] += 1
    assert outcomes[None] < outcomes.total()


SWITCHES = {
    "crashes_can_wait": (graph, lambda _: False),
    "take_turns": (graph, lambda _: False),
    "twins": (graph, lambda _: ()),
    "clients": (graph, lambda _: ()),
    "refunds": (graph.Graph, lambda *_: []),
    "_sorting_of": (graph.Graph, lambda *_: 0),
}


@pytest.mark.parametrize("count", [2, *larger(40)])
@pytest.mark.parametrize(
    ("reduction", "name"),
    [
        soak("crashes_can_wait", "scribes-3"),
        ("take_turns", "urn-2"),
        soak("take_turns", "autopilot-3"),
        soak("twins", "scribes-3"),
        soak("clients", "scribes-3"),
        *larger(("refunds", "open-sesame-4")),
        soak("refunds", "granary-5"),
        ("_sorting_of", "urn-4"),
        soak("_sorting_of", "night-watch-2"),
    ],
)
def test_each_reduction_is_sound_alone_and_saves_states(reduction, name, count, monkeypatch):
    night, rng = NIGHTS[name], Random(count)
    setups = [each.narrowed(each.searched) if each.searched else each for each in night.setups[:3]]
    for other in SWITCHES.keys() - {reduction}:
        monkeypatch.setattr(SWITCHES[other][0], other, SWITCHES[other][1])
    for _ in range(count):
        compared(night, within_bounds(night, rng), random_orders(night, rng))
    reduced = verdict(setups, night.solution)
    monkeypatch.setattr(SWITCHES[reduction][0], reduction, SWITCHES[reduction][1])
    plain = verdict(setups, night.solution)
    assert (reduced.holds, plain.holds) == (True, True)
    assert reduced.states < plain.states


@pytest.mark.soak
@pytest.mark.parametrize("name", soak_except(["urn-2", "open-sesame-2", "granary-5"], "urn-2"))
def test_random_runs_alone_refute_wrong_designs(name):
    night = NIGHTS[name]
    worlds = (World(setup, orders) for orders in night.wrong.values() for setup in night.setups[:1])
    attacks = list(filter(None, (random_attack(world, DEFAULT_LIMITS) for world in worlds)))
    assert attacks
    for attack in attacks:
        assert attack.failure.goal != JAM
        assert_is_a_failing_run(night, attack)


@pytest.mark.soak
def test_a_node_keeps_its_state_after_millions_of_others():
    night = NIGHTS["chain-of-seals-4"]
    world = World(night.setups[0], night.solution)
    states = graph.Graph(world)
    states._controls.values.extend([None] * 2**22)
    assert states.state(states.node(world.initial(), ()), ()) == world.initial()
