"""The search that adds up lies agrees with the one that tries every step, on an army that both can search."""

from dataclasses import replace
from random import Random

import pytest

from engine.checker.search.rounds.tallies import TallySearch, only_tallies
from engine.checker.search.simplest_attack import SimplestSearch
from engine.checker.search.verdicts import verdict
from engine.checker.world.goals import JAM
from engine.checker.world.transitions import World
from engine.language.parse.syntax import Vocabulary, parse_statements
from engine.language.setup import HandlerId, Line
from engine.oracle.question import DEFAULT_LIMITS, SearchLimits
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from tests.levels.cards.examples import random_orders
from tests.soak import larger, soak

pytestmark = pytest.mark.slow

NIGHT = nights_of(shipped().level("two-traitors"))[1]
ARMY = ("Decius", "Felix", "Nero")
DAWN = HandlerId("lieutenant", "dawn")


def small(traitors, *, on_time=True, **changes):
    """Four generals, who only have to agree."""
    setup = NIGHT.setups[0]
    return replace(
        setup,
        cast={name: role for name, role in setup.cast.items() if name in ("Caesar", *ARMY)},
        constants={**setup.constants, "ARMY": ARMY},
        goals=tuple(each for each in setup.goals if each.id == "split"),
        faults=replace(setup.faults, traitors=traitors, victims=(), **{} if on_time else {"lies": 3}),
        targets=setup.targets if on_time else {},
        narrow=(),
        **changes,
    )


@pytest.mark.parametrize(("seed", "samples"), [(0, 4), soak(1, 20), *larger((2, 20), (3, 20))])
def test_both_searches_need_the_same_number_of_lies(seed, samples):
    rng, needed = Random(seed), set()
    for _ in range(samples):
        orders = random_orders(NIGHT, rng)
        orders |= {DAWN: (Line("sum-up", rng.randrange(2)), Line("decide"))}
        for setup in (small(("Caesar", "Nero")), small(("Caesar",), on_time=False), small(("Nero",))):
            assert only_tallies(World(setup, orders))
            searches = [kind(World(setup, orders), DEFAULT_LIMITS, 0) for kind in (TallySearch, SimplestSearch)]
            quick, plain = (
                attack and (attack.failure.goal, attack.fault_count) for attack in (s.run() for s in searches)
            )
            assert quick == plain, orders
            assert not any(each.stopped for each in searches)
            needed.add(quick)
    assert needed > {None}


@pytest.mark.parametrize(
    "code",
    [
        "urn = urn + (order,)",
        "if not urn: urn = sorted(urn + (order,))",
        "urn = sorted(urn + files)",
        "acts = order",
        "urn += (order,)",
        "urn.append(order)",
    ],
)
def test_a_card_that_depends_on_the_order_of_letters_gets_the_ordinary_search(code):
    setup, words = NIGHT.setups[0], Vocabulary({"order"}, variables={"urn", "files", "acts"})
    setup = replace(setup, cards={**setup.cards, "drop": (parse_statements(code, words),)})
    assert not only_tallies(World(setup, NIGHT.solution))


def test_lies_can_jam_the_road():
    found = verdict([small(("Caesar", "Nero"), capacity=3)], NIGHT.solution | {DAWN: (Line("decide", 3),)})
    assert found.attack.failure.goal == JAM


@pytest.mark.soak
def test_a_search_that_reaches_its_limit_is_undecided():
    assert verdict(NIGHT.setups, NIGHT.solution, SearchLimits(states=20)).holds is None
