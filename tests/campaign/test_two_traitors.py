"""Checks the texts of `two-traitors`."""

from itertools import combinations, product

import pytest

from levels.format.campaign import shipped
from levels.stage.playable import PlayableStage
from tests.campaign.lines import ends
from tests.campaign.test_machines_facts import holding, plan


def splits(traitors):
    """For OM(1) among seven, without the engine: each way to split them, as loyal and false votes."""
    loyal = [each for each in range(1, 7) if each not in traitors]
    liars = 6 - len(loyal)
    for orders in product((0, 1), repeat=len(loyal)) if 0 in traitors else [(0,) * 4, (1,) * 4]:
        for notes in product(range(liars + 1), repeat=len(loyal)):
            if len({sum(orders) + each > 3 for each in notes}) > 1:
                yield orders, notes


def test_a_split_needs_a_close_vote_from_caesar_and_a_two_faced_friend():
    for traitors in combinations(range(7), 2):
        found = list(splits(traitors))
        assert bool(found) == (0 in traitors)
        assert all(sum(orders) == 3 and len(set(notes)) == 2 for orders, notes in found)


def test_only_seven_generals_with_two_rounds_of_notes_are_safe_and_affordable():
    letters = 6 + 6 * 5 + 6 * 5 * 4
    assert holding(plan("two-traitors", 1)) == {("7", "2"): letters}


@pytest.mark.soak
def test_three_traitors_take_ten_generals_and_three_rounds_of_notes():
    assert holding(plan("two-traitors", 3)) == {("10", "3"): 3_609}


def test_every_win_against_six_generals_ties_an_honest_note():
    stage = PlayableStage(shipped().level("two-traitors").stages[2])
    wins = [end.run for end in ends(stage, most=2, silence=False) if end.won]
    assert wins
    for run in wins:
        made = zip(run.choices, run.picks, strict=True)
        lies = [choice.subject for choice, pick in made if stage.mine(choice) and pick != choice.honest]
        # L4's report about an honest note is always false, so one more makes it two against two.
        assert any(
            run.now.decisions[lie.receiver] == "retreat" and {1, 2, 3} & set(lie.path) for lie in lies
        ), lies
