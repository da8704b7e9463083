"""The search against a second method, and its attacks replayed through the general interfaces."""

from dataclasses import replace
from random import Random

import pytest

from engine.checker.liveness.fault_free import play
from engine.checker.world.state import Move
from engine.checker.world.transitions import World
from engine.language.setup import FaultModel, HandlerId, Handlers, Line
from engine.model.run import Run
from engine.model.timing.asynchronous import Asynchronous
from engine.model.timing.synchronous import Rounds
from engine.oracle.question import SearchLimits
from levels.format.io.toml_source import source_of
from levels.format.orders.stages import nights_of
from tests.levels.cards.examples import nights, nights_in, random_orders
from tests.levels.cards.verdicts_helpers import compared
from tests.released.versions import released_level
from tests.soak import larger


def released(level):
    """Its nights list their `enemies`. `test_whole_enemy` has those with a fault model."""
    return nights_of(released_level(level, "1912e0c9"))


PAYMASTER, URN = nights("old-paymaster"), (*released("urn"), *released("half-the-army")[1:3])


@pytest.mark.parametrize("count", [60, *larger(600)])
@pytest.mark.parametrize("at", range(len(PAYMASTER)))
@pytest.mark.slow
def test_random_orders_get_the_same_verdict_from_both_methods(at, count):
    night, rng = PAYMASTER[at], Random(at + count)
    sample = [night.solution, *(random_orders(night, rng) for _ in range(count))]
    assert {compared(night.setups[0], orders) for orders in sample} == {True, False}


@pytest.mark.soak
@pytest.mark.parametrize("count", [60, *larger(1000)])
def test_so_do_random_enemies_who_also_crash_anna_or_crash_for_good(count):
    rng, results = Random(count), set()
    for _ in range(count):
        night = rng.choice(PAYMASTER)
        enemy = FaultModel(
            captures=rng.choice((None, 0, 1, 2)),
            delays=rng.randrange(3),
            reorders=rng.random() < 0.5,
            crashes=rng.randrange(3),
            victims=rng.choice((("Anna",), ("Clerk",), ("Anna", "Clerk"))),
            restarts=rng.random() < 0.8,
        )
        orders = random_orders(night, rng) | {HandlerId("client", "restart"): (Line("ask"), Line("turn"))}
        results.add(compared(replace(night.setups[0], faults=enemy), orders))
    assert results == {True, False}


@pytest.mark.parametrize("count", [4, *larger(100)])
@pytest.mark.parametrize("at", range(len(URN)))
def test_so_do_rounds_with_traitors_and_seals(at, count):
    night, rng = URN[at], Random(at + count)
    # The second method is slow, so the quick case gives the traitors at most two letters.
    most = 2 if count < 10 else 3
    setups = [
        replace(each, faults=replace(each.faults, lies=min(most, each.faults.lies))) for each in night.setups
    ]
    results = {compared(rng.choice(setups), random_orders(night, rng)) for _ in range(count)}
    results |= {compared(each, night.solution) for each in setups[:2]} | {compared(setups[0], Handlers())}
    assert results == {True, False}


@pytest.mark.soak
@pytest.mark.parametrize("count", [30, *larger(600)])
def test_so_do_held_letters_and_latecomers_among_timers(count):
    rng, results = Random(count), set()
    for _ in range(count):
        night = rng.choice(PAYMASTER[:4])
        enemy = FaultModel(captures=rng.choice((None, 0, 1)), holds=rng.randrange(3), delays=rng.randrange(2))
        setup = replace(night.setups[0], faults=enemy, latecomers=rng.choice(((), ("Anna",), ("Clerk",))))
        results.add(compared(setup, random_orders(night, rng)))
    assert results == {True, False}


@pytest.mark.soak
@pytest.mark.parametrize(
    ("at", "count"),
    [
        *((0, 10), (1, 10), (2, 6), (3, 4), (6, 4)),
        # The second method has no reductions, and takes minutes on the sixth night.
        *larger((0, 200), (1, 400), (2, 400), (3, 40), (5, 6), (6, 40)),
    ],
)
def test_so_does_paxos_with_ignored_and_spared_letters(at, count):
    night, rng = released("scribes")[at], Random(at + count)
    sample = [night.solution, *(random_orders(night, rng) for _ in range(count))]
    assert {compared(setup, orders) for orders in sample for setup in night.setups} == {True, False}


@pytest.mark.soak
@pytest.mark.parametrize("count", [2, *larger(100)])
@pytest.mark.parametrize("night", released("granary"), ids=lambda night: night.title)
def test_so_do_leases_with_held_letters_and_dead_holders(night, count):
    rng = Random(night.number)
    for orders in (night.solution, *(random_orders(night, rng) for _ in range(count))):
        assert all(compared(setup, orders) for setup in night.setups) is night.verdict(orders).holds


@pytest.mark.soak
@pytest.mark.parametrize("count", [2, *larger(30)])
@pytest.mark.parametrize("level", ["march-at-dawn", "night-watch", "autopilot", "open-sesame", "group-chat"])
def test_so_do_the_other_levels(level, count):
    for night in released(level):
        rng = Random(night.number)
        edited = () if night.attack_wins else (random_orders(night, rng) for _ in range(count))
        for orders in (night.solution, *edited):
            assert all(compared(setup, orders) for setup in night.setups) is night.verdict(orders).holds


@pytest.mark.parametrize("night", [*PAYMASTER, *URN], ids=lambda night: night.title)
def test_without_an_enemy_the_general_models_reach_the_same_variables(night):
    world = World(replace(night.setups[0], faults=FaultModel()), night.solution)
    model = (Rounds if world.setup.rounds else Asynchronous)(world.machine, (None,) * world.machine.processes)
    assert list(Run(model).finish_honestly().now.states) == world.variables(play(world).states[-1])


def test_replaying_a_run_does_not_use_up_the_limit_on_work():
    world = World(PAYMASTER[0].setups[0], PAYMASTER[0].solution)
    play(world)
    used = world.machine.meter.used
    play(world)
    assert world.machine.meter.used == used


def test_a_search_that_reaches_its_limit_or_is_stopped_is_unknown():
    night, progress = PAYMASTER[-1], []
    assert night.verdict(night.solution, SearchLimits(states=20)).holds is None
    limits = SearchLimits(stop=lambda: len(progress) == 2, on_progress=progress.append)
    assert night.verdict(night.solution, limits).holds is None
    assert progress == [16, 32]


def test_an_impossible_move_is_refused_with_its_step():
    night = PAYMASTER[0]
    with pytest.raises(ValueError, match="“timeout 0” is impossible in step 2"):
        play(World(night.setups[0], night.solution), [Move("event"), Move("timeout")])


JUGGLERS = """
format = 1
id = "jugglers"
title = "Two balls go back and forth for ever"
source = "A test"
idea = "Fairness"
theorem = "Every letter arrives."
text = { before = "Throw.", won = "Caught." }
letters = { BALL = ["ball"] }
roles.thrower.blocks = { start = "At first", BALL = "A ball" }
roles.catcher = { blocks = { BALL = "A ball" }, kept = { recent = "()", done = "False" } }
cards.throw = { role = "thrower", text = "Throw", code = "send(B, BALL, ball=1); send(B, BALL, ball=2)" }
cards.again = { role = "thrower", text = "Return it", code = "send(sender, BALL, ball=ball)" }
cards.back = { role = "catcher", text = "Return it", code = "send(sender, BALL, ball=ball)" }
cards.note = { role = "catcher", text = "Note it", code = "recent = recent[-2:] + (ball,); done |= CONDITION" }
goals.done = { at_the_end = "not B.done", says = "Never done." }

[[night]]
title = "Night"
story = "Story."
goal = "Goal."
rule = "Any order."
lesson = "Lesson."
cast = { A = "thrower", B = "catcher" }
goals = ["done"]
enemies = [{ reorders = true }]
new = ["throw", "again", "back", "note"]
open = ["thrower.start", "thrower.BALL", "catcher.BALL"]
solution = { "thrower.start" = ["throw"], "thrower.BALL" = ["again"], "catcher.BALL" = ["note", "back"] }
"""


@pytest.mark.parametrize(("condition", "holds"), [("ball == 2", True), ("recent == (1, 2, 1)", False)])
def test_the_enemy_can_order_letters_for_ever_but_cannot_starve_one(condition, holds):
    [night] = nights_in(source_of(JUGGLERS.replace("CONDITION", condition).encode(), "jugglers.toml"))
    assert not play(World(night.setups[0], night.solution)).failure
    assert compared(night.setups[0], night.solution) is holds
