"""Each day of `toss-a-coin` can follow from any win of the day before, and its numbers are right."""

from fractions import Fraction
from functools import cache
from itertools import product

import pytest

from engine.model.day import day
from levels.format.campaign import shipped
from levels.stage.playable import PlayableStage

pytestmark = pytest.mark.slow


@cache
def task(stage):
    return PlayableStage(shipped().level("toss-a-coin").stages[stage - 1]).model


def wins(stage):
    days = task(stage)._solver.fault_sets(task(stage).initial())
    return [faults for faults in days if task(stage).reached(faults)[0]]


@pytest.mark.parametrize("stage", [1, 2])
def test_after_every_win_the_coins_can_give_the_plans_of_the_next_day(stage):
    assert len(wins(stage)) == 2
    for faults in wins(stage):
        tosses = product((0, 1), repeat=task(stage).day(faults).coins)
        nights = [day(task(stage).protocol, faults, coins).run.now for coins in tosses]
        assert tuple(task(stage + 1).protocol.inputs) in {
            tuple(state.x for state in night.states) for night in nights
        }
        assert not any(any(night.decisions) for night in nights)


def test_the_second_day_needs_another_delay_for_the_same_odds():
    assert not set(wins(2)) & {frozenset({fault}) for fault in wins(1)[0]}
    assert task(1).lowest_agreement == task(2).lowest_agreement == Fraction(1, 4)
    survival = 1 - task(2).lowest_agreement
    assert (survival**2, round(1 / survival**10)) == (Fraction(9, 16), 18)


@pytest.mark.soak
def test_once_the_plans_match_only_crashing_a_majority_stops_the_decision():
    found = wins(3)
    assert found
    for faults in found:
        assert len(task(3).day(faults).run.now.crashed) == 2
