"""Nearest worlds, checked against brute force, and their dependence on the general's view alone."""

from itertools import combinations
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from engine.model.agents import Flip, Seeded, Silent
from engine.model.configuration import Configuration
from engine.model.faults import Faults
from engine.model.orders import ATTACK, ORDERS, RETREAT
from engine.model.play_out import play
from engine.model.run import Run, indistinguishable
from engine.model.timing.synchronous import Rounds
from engine.oracle.epistemic.nearest_worlds import possible_worlds, worlds
from engine.oracle.epistemic.worlds import PossibleWorld, Worlds, behaviours, world_of_run
from engine.oracle.question import SearchLimits
from engine.protocols import machine
from engine.protocols.oral.oral_messages import OralMessages
from tests.engine.oracle.armies import army
from tests.engine.worlds import ic, runs, say
from tests.soak import scaled, soak


def nearest_by_force(
    every: list[PossibleWorld], real: Run[Configuration], general: int, decision: str
) -> tuple[int, int] | None:
    """The distance of the nearest world in which a decision violates the general's duty."""
    same = [w for w in every if w.run.view(general) == real.view(general)]
    really = (real.now.traitors, real.model.inputs, real.picks)
    others = [w for w in same if (w.traitors, w.inputs, w.run.picks) != really]
    return min((w.distance for w in others if decision in w.against), default=None)


MIXED = (RETREAT, RETREAT, ATTACK, ATTACK)


@pytest.mark.parametrize(
    ("generals", "depth", "most", "default"),
    [
        (3, 1, 1, RETREAT),
        (3, 1, 2, RETREAT),
        soak(4, 1, 1, RETREAT),
        (4, 1, 1, MIXED),
        soak(4, 1, 2, RETREAT),
        soak(4, 2, 1, RETREAT),
        soak(5, 1, 1, ATTACK),
    ],
)
def test_nearest_worlds_match_brute_force(generals: int, depth: int, most: int, default: Any) -> None:
    machine = OralMessages(generals, depth, default)
    others = [p for p in range(generals) if p != 1]
    every = [
        world_of_run(run, 1)
        for size in range(most + 1)
        for traitors in combinations(others, size)
        for order in ORDERS
        for run in behaviours(machine, order, traitors)
    ]
    for real in every[:: max(1, len(every) // 25)]:
        found = worlds(real.run, 1, most=most, enough=1000)
        assert found.complete
        # Even if one world is enough, the search continues until it finds one with a different duty.
        few = worlds(real.run, 1, most=most, enough=1)
        assert few.settled
        assert (few.otherwise and few.otherwise.distance) == (found.otherwise and found.otherwise.distance)
        for decision in ORDERS:
            best = found.against(decision)
            expected = nearest_by_force(every, real.run, 1, decision)
            distance = None if best is None else best.distance
            if decision not in real.against:
                assert distance == expected
            else:
                # The nearest world with the real traitors may be the real run, which is excluded.
                assert expected is not None or best is None
                assert distance is None or expected is None or distance >= expected
            if best is not None:
                assert best.duty(1).broken_by(decision)


@settings(max_examples=scaled(25), deadline=None)
@given(
    st.integers(0, 10**6),
    st.sampled_from([(4, 1, 1), (5, 1, 2), (6, 2, 2), (7, 2, 2), (7, 1, 2), (8, 1, 2)]),
    st.data(),
)
def test_every_world_is_a_run_with_the_same_view(seed: int, shape: tuple[int, int, int], data: Any) -> None:
    generals, depth, count = shape
    traitors = tuple(sorted(data.draw(st.sets(st.integers(0, generals - 1), min_size=1, max_size=count))))
    real = play(army(generals, depth, traitors), {"traitor": Seeded(seed)})
    general = data.draw(st.sampled_from(range(generals)))
    found = worlds(real, general, limits=SearchLimits(20_000))
    assert found.traitor_sets is not None
    assert [world.distance for world in found.found] == sorted(world.distance for world in found.found)
    for world in found.found[:6]:
        assert indistinguishable(general, real, world.run)
        assert frozenset(world.traitors) in found.traitor_sets
        assert world.run.spent().get("lies", 0) == world.cost
        assert (world.run.now.traitors, world.run.model.inputs) == (world.traitors, world.inputs)
        assert all(world.duty(general).broken_by(decision) for decision in world.against)
        assert replayed(world.run).now == world.run.now
    if depth * 3 < generals and len(traitors) <= depth and general and general not in traitors:
        # Within the bound the rule is safe in every world (Theorem 1).
        assert found.against(real.now.decisions[general]) is None


def in_words(found: Worlds) -> Any:
    return [(w.title(), w.distance, w.against, w.inputs) for w in found.found], found.traitor_sets, found.duty


@pytest.mark.parametrize(("generals", "armies"), [(3, ((0,), (2,), (0, 2))), soak(4, ((), (0,), (3,)))])
def test_possible_worlds_depend_only_on_the_view(generals: int, armies: tuple[tuple[int, ...], ...]) -> None:
    """Whoever the real traitors are, a panel built from the result reveals nothing about them."""
    army_ = OralMessages(generals, 1)
    known: dict[Any, Any] = {}
    for traitors in armies:
        for order in ORDERS:
            for run in behaviours(army_, order, traitors):
                found = possible_worlds(run, 1)
                assert known.setdefault(run.view(1), in_words(found)) == in_words(found)
                assert found.found
                assert all(indistinguishable(1, run, world.run) for world in found.found)
                assert found.traitor_sets


@pytest.mark.soak
def test_possible_worlds_of_signed_messages_depend_only_on_the_view() -> None:
    sealed = machine("signed-messages", generals=3, depth=1)
    known: dict[Any, Any] = {}
    for traitors in ((), (0,), (2,)):
        for order in ORDERS:
            for run in runs(Rounds(sealed, (order, None, None), Faults(traitors))):
                found = possible_worlds(run, 1)
                assert known.setdefault(run.view(1), in_words(found)) == in_words(found)


def test_more_traitors_are_considered_when_the_view_requires_it() -> None:
    """Both others are silent, and the general knows that one traitor cannot explain that."""
    run = play(army(3, 1, (0, 2)), {"traitor": Silent()})
    found = possible_worlds(run, 1)
    assert (found.most, found.traitor_sets) == (2, (frozenset({0, 2}),))
    assert found.duty.why == "nobody else is loyal"


def test_three_generals_have_two_nearest_possible_worlds() -> None:
    real = play(army(3, 1, (2,)), {"traitor": Flip()})
    found = possible_worlds(real, 1)
    assert [world.title() for world in found.found] == [
        "C is the traitor",
        "L2 is the traitor, C ordered ATTACK",
    ]
    assert found.duty.order == RETREAT
    assert found.otherwise is found.found[1]


def replayed(run: Run[Any]) -> Run[Any]:
    return Run(run.model, run.picks)


def test_three_peers_have_a_world_that_refutes_the_rule() -> None:
    real = say(ic((ATTACK, ATTACK, RETREAT), 1, (2,)), {((0, 2), 1): RETREAT})
    found = worlds(real, 1, enough=1000)
    by_force = []
    for traitors in ((), (0,), (2,)):
        for inputs in ((a, ATTACK, b) for a in ORDERS for b in ORDERS):
            model = ic(inputs, 1, traitors)
            pending: list[Run[Configuration]] = [Run(model)]
            while pending:
                run = pending.pop()
                if run.pending is None:
                    by_force.append(world_of_run(run, 1))
                else:
                    pending += [run.then(i) for i in range(len(run.pending.options))]
    for decision in ORDERS:
        best = found.against(decision)
        expected = nearest_by_force(by_force, real, 1, decision)
        assert (None if best is None else best.distance) == expected or decision in world_of_run(
            real, 1
        ).against


def test_the_search_limit_gives_an_incomplete_answer() -> None:
    real = play(army(7, 2, (0, 6)), {"traitor": Seeded(1)})
    tired = worlds(real, 1, limits=SearchLimits(states=25))
    assert not tired.complete
    assert tired.traitor_sets is not None
    hopeless = worlds(real, 1, limits=SearchLimits(states=3))
    assert (hopeless.complete, hopeless.traitor_sets, hopeless.meter("L1 has")) == (False, None, "")
