"""Fewest lies against brute force, for those of the 840 settings with at most 2^20 behaviours."""

from random import Random

import pytest

from engine.model.orders import ATTACK, RETREAT
from engine.model.play_out import play
from engine.model.scripted_agents import Says, Script
from engine.oracle.oral.knapsack import Condition
from engine.oracle.oral.solver import fewest_lies
from tests.engine.oracle.armies import army, seated, settings_of
from tests.engine.oracle.force import MAX_WORDS, Behaviours
from tests.engine.oracle.oral.count_before_start_helpers import path_by_path
from tests.engine.oracle.oral.instance import OralInstance
from tests.engine.reference import slots
from tests.soak import soak_except

ARMIES = sorted(
    {
        (n, m, seated(n, t, loyal), order)
        for n, m, t, order, loyal, _ in settings_of(10, 3)
        if len(slots(n, m, seated(n, t, loyal))) <= MAX_WORDS
    }
)


@pytest.mark.parametrize("n", soak_except(sorted({n for n, *_ in ARMIES}), 3, 4, 5, 6))
def test_every_small_setting_matches_brute_force(n: int) -> None:
    for n_, m, traitors, order in ARMIES:
        if n_ != n:
            continue
        every = Behaviours(n, m, traitors, order)
        counted = OralInstance(n, m, len(traitors), 0 not in traitors, order)
        conditions: tuple[Condition, ...] = ("agreement", "validity")
        for condition in conditions:
            least = every.fewest_lies(condition)
            assert counted.fewest_lies(condition) == least, (n, m, traitors, order, condition)
            assert path_by_path(army(n, m, traitors, order), condition) == least


@pytest.mark.parametrize("traitors", [(1,), (2, 4), (0, 3), (1, 2)])
@pytest.mark.parametrize("order", [ATTACK, RETREAT])
def test_the_choice_of_seats_does_not_matter(traitors: tuple[int, ...], order: str) -> None:
    every = Behaviours(5, 1, traitors, order)
    for condition in ("agreement", "validity"):
        found = fewest_lies(army(5, 1, traitors, order), condition=condition)
        assert found.lies == every.fewest_lies(condition)


@pytest.mark.parametrize(
    ("n", "m", "traitors", "order"),
    [(4, 2, (3,), ATTACK), (5, 2, (2, 4), RETREAT), (6, 1, (0, 2, 5), ATTACK), (5, 3, (0, 3), RETREAT)],
)
def test_sampled_behaviours_match_the_engine(n: int, m: int, traitors: tuple[int, ...], order: str) -> None:
    """Validates the bit-parallel brute force by playing some of its behaviours in the engine."""
    every = Behaviours(n, m, traitors, order)
    random = Random(1)
    for _ in range(12):
        behaviour = random.getrandbits(len(every.words))
        says = [
            Says(path[-1], path[:-1], to, ATTACK if behaviour >> place & 1 else RETREAT)
            for place, (path, to) in enumerate(every.words)
        ]
        run = play(army(n, m, traitors, order), {"traitor": Script.of(says)})
        for p, made in every.decisions.items():
            assert run.now.decisions[p] == (ATTACK if made >> behaviour & 1 else RETREAT)
        lies = sum((digit >> behaviour & 1) << place for place, digit in enumerate(every.lies))
        assert run.spent().get("lies", 0) == lies
