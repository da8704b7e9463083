"""The reductions of the search agree with a plain search, on seeded mutations of the sample protocols."""

from contextlib import suppress
from dataclasses import replace
from itertools import product
from random import Random

import pytest

from engine.checker.liveness.progress import BulkProgress, Progress, united
from engine.checker.replay.counterexample import simulated_world, translated
from engine.checker.search.asynchronous.exact_search import ExactSearch
from engine.checker.search.asynchronous.failing_runs import performed
from engine.checker.search.asynchronous.relevance import local_graph
from engine.checker.search.asynchronous.safety import ALL, Safety
from engine.checker.search.asynchronous.steps import ConflictError, Steps, replaced
from engine.checker.search.slicing import is_renaming
from engine.checker.world.transitions import World
from engine.language.parse.syntax import CodeError
from engine.language.run import typed_machine
from engine.language.run.call_frame import Meter
from engine.language.run.interpreter import logged, run_handler
from engine.oracle.question import SearchLimits
from levels.typed.rulings import read
from tests.engine.checker.search.reductions_helpers import (
    REDUCTIONS,
    TooLargeError,
    mutated,
    no_limit,
    plain_search,
)
from tests.engine.simulator.simulated import random_run
from tests.levels.typed.samples import page_for, text_of
from tests.soak import larger, soak, soak_except

SAMPLES = ("treaty-right-lecture", "treaty-right-all-to-all", "road-right-lecture", "road-right-chain")


def small_world(name, rng):
    """Road gets two scribes. The "never" goals are left out, so that the searches visit every state."""
    page = page_for(name)
    program = read(page, mutated(text_of(name), rng))
    setup = program.within(rng.choice(page.weathers[-1].setups[:2]))
    setup = replace(setup, goals=tuple(each for each in setup.goals if each.when != "never"))
    if "S3" in setup.cast:
        cast = {who: role for who, role in setup.cast.items() if who != "S3"}
        enemy = replace(setup.faults, victims=("S1", "S2"), deaths=(("general", 1),))
        setup = replace(setup, cast=cast, faults=enemy, constants={**setup.constants, "SCRIBES": ("S1", "S2")})
    elif rng.random() < 0.7:
        setup = replace(setup, faults=replace(setup.faults, victims=(rng.choice(list(setup.cast)),)))
    return World(setup, program.handlers)


def cases(name, count, limit):
    """`count` mutations that the plain search can finish, each with its steps and its states."""
    rng, found = Random(f"{name} {count}"), 0
    for _ in range(20 * count):
        try:
            world = small_world(name, rng)
            bounds = {"general": 1, **{each: 2 for each in ("Anna", "Bruno") if rng.random() < 0.4}}
            steps = Steps(world, bounds if world.setup.bounds else {})
            yield steps, plain_search(steps, limit)
        except CodeError, TooLargeError:
            continue
        if (found := found + 1) == count:
            return
    pytest.fail(f"only {found} mutations are small enough")


LARGER = [soak(3, 4_000), *larger((25, 8_000))]
SIZES = pytest.mark.parametrize(("count", "limit"), [(1, 2_000), *LARGER])


@SIZES
@pytest.mark.parametrize("name", SAMPLES)
def test_reductions_keep_all_that_the_goals_can_see(name, count, limit):
    for steps, states in cases(name, count, limit):
        expected = {tuple(map(steps.visible, each)) for each in states}
        for reductions in REDUCTIONS:
            safety = Safety(steps, no_limit, frozenset(reductions))
            assert safety.violation() is None
            stops = dict(safety.stops())
            assert {tuple(map(steps.visible, each)) for each in stops} == expected, reductions
            if "merging" not in reductions:
                assert stops.keys() == states, reductions
            for locals, acts in list(stops.items())[-5:]:
                reached = performed(steps, acts())[1]
                assert list(map(steps.visible, reached)) == list(map(steps.visible, locals)), reductions


@pytest.mark.parametrize(("count", "limit"), [(2, 2_000), *LARGER])
@pytest.mark.parametrize("name", [each for each in SAMPLES if each.startswith("road")])
def test_an_optimistic_search_that_meets_no_conflict_misses_nothing(name, count, limit):
    finished = 0
    for steps, states in cases(name, count, limit):
        bounds = dict(zip(steps.world.machine.names, steps.bounds, strict=True))
        optimistic = Steps(steps.world, bounds, optimistic=True)
        with suppress(ConflictError):
            (safety := Safety(optimistic, no_limit, ALL | {"merging"})).violation()
            seen = {tuple(map(optimistic.visible, each)) for each, _ in safety.stops()}
            assert seen == {tuple(map(steps.visible, each)) for each in states}
            finished += 1
    assert finished


@pytest.mark.soak
@pytest.mark.parametrize(
    ("new", "renamed"),
    [
        ("march(road)", [("north", "north"), ("south", "north")]),
        ("march(min(road, 'north'))", []),
    ],
)
def test_a_proof_carries_over_only_to_inputs_that_the_code_cannot_tell_apart(new, renamed):
    page = page_for("road")
    program = read(page, page.solutions[0].replace("march(road)", new))
    setups = [replace(program.within(each), bounds={"general": 1}) for each in page.weathers[1].setups]
    worlds = {
        (each.constants["ANNA"], each.constants["BRUNO"]): World(each, program.handlers) for each in setups
    }
    holds = {
        wishes: ExactSearch(world, SearchLimits(), 0).exhaustive_attack() is None
        for wishes, world in worlds.items()
    }
    swapped = {("north", "north"): ("south", "south"), ("south", "north"): ("north", "south")}
    assert [one for one, other in swapped.items() if is_renaming(worlds[one], worlds[other])] == renamed
    assert all(holds[one] == holds[other] for one, other in swapped.items()) is bool(renamed)


@pytest.mark.parametrize("name", ["treaty-right-lecture", "road-right-lecture"])
def test_a_cached_run_of_a_handler_is_the_same_as_a_new_one(name, monkeypatch):
    hits = []

    def compared(code, names):
        cached, (log, error) = run_handler(code, names), logged(code, dict(names), meter := Meter(10**9))
        assert (cached.log, cached.error is None, cached.work) == (log, error is None, meter.used)
        hits.append(cached.names != names)
        return cached

    monkeypatch.setattr(typed_machine, "run_handler", compared)
    assert list(cases(name, 1, 2_000))
    assert any(hits)


@pytest.mark.soak
@SIZES
@pytest.mark.parametrize("name", SAMPLES)
def test_calm_runs_in_bulk_agree_with_single_ones(name, count, limit):
    for steps, states in cases(name, count, limit):
        (safety := Safety(steps, no_limit)).violation()
        groups = united(safety.options())
        assert {locals for each in groups for locals in product(*each)} == states
        free = Steps(steps.world, {})
        bulk, single = BulkProgress(free, Progress(free, no_limit), no_limit), Progress(free, no_limit)
        for group in list(groups)[:40]:
            options = tuple(
                frozenset(free.number(steps.locals[each]._replace(written=0, spare=0)) for each in own)
                for own in group
            )
            assert bulk.finishes(options) == (not any(map(single.failure, product(*options))))


@pytest.mark.soak
@pytest.mark.parametrize("count", [1, *larger(6)])
@pytest.mark.parametrize("name", soak_except(["road-right-phases", "road-right-chain"], "road-right-phases"))
def test_the_local_graph_has_every_step_of_random_runs_at_full_size(name, count):
    rng, page, checked = Random(count), page_for(name), 0
    for _ in range(count):
        try:
            program = read(page, mutated(text_of(name), rng))
        except CodeError:
            continue
        setup = program.within(page.weathers[-1].setups[0])
        steps = Steps(World(setup, program.handlers), setup.bounds)
        graph = local_graph(steps, no_limit, merges=False)
        world = simulated_world(setup, program.handlers)
        for seed in range(100 if graph else 0):
            locals = steps.initial
            for process, event, crash in translated(random_run(world, seed).acts, world, steps.world):
                step, choices = steps.step(own := locals[process], event, crash), steps.choices(own, event)
                if step.after != own or step.bits:
                    if (step.after, step.bits) not in [(each.after, each.bits) for each in choices]:
                        break  # It goes beyond the bounds.
                    assert graph[own][event] == choices
                    checked += 1
                locals = replaced(locals, process, step.after)
    assert checked > 500
