"""The challenges of free play, and the streak."""

from random import Random
from unittest.mock import patch

import pytest

from engine.model.properties import find_property
from engine.oracle.question import DEFAULT_LIMITS
from levels.store.home import Home
from levels.war_room.challenges import Challenge, ChallengeArmy, Constraint, armies, best_streak, deal, puzzles
from levels.war_room.free_play import CAESAR, LIEUTENANTS, Dials
from tests.soak import soak
from tests.tui.app.screens.player import player
from tui.app.screens.war_room import free_play as _challenge
from tui.app.screens.war_room.free_play import FreePlayScreen

pytestmark = pytest.mark.slow

THREE = ChallengeArmy(Dials(LIEUTENANTS, 3, 1, 2), "attack")
FOUR = ChallengeArmy(Dials(LIEUTENANTS, 4, 1, 2), "attack")
WITH_CAESAR = ChallengeArmy(Dials(CAESAR, 4, 2, 2), "attack")


def dealing(*order):
    left = iter(order)
    return patch.object(_challenge, "deal", lambda _, streak, best, *rest: Challenge(next(left), streak, best))


def fewest_lies(run):
    """Tries every letter."""
    if run.pending is None:
        holds = find_property(run.protocol, "consistency").judge(run.protocol, run.now).holds
        return None if holds else run.spent().get("lies", 0)
    found = (fewest_lies(run.then(each)) for each in range(len(run.pending.options)))
    return min((each for each in found if each is not None), default=None)


@pytest.mark.parametrize("generals", [3, soak(4)])
def test_the_oracle_agrees_with_trying_every_letter(generals):
    for army in (each for each in armies(0) if each.dials.generals == generals):
        challenge = Challenge(army, 0, 0)
        fewest = challenge.attack and challenge.attack.spent()["lies"]
        assert fewest == fewest_lies(challenge.start().run), army


def test_every_army_can_be_judged_and_needs_a_lie():
    for army in armies(99):
        challenge = Challenge(army, 0, 0)
        assert challenge.start().batch
        assert challenge.attack is None or challenge.attack.spent()["lies"]


def test_both_kinds_are_dealt_and_none_twice_in_a_row():
    dealt = [deal(Random(seed), 0, 0, THREE, DEFAULT_LIMITS) for seed in range(30)]
    assert 5 <= sum(each.attack is None for each in dealt) <= 15
    assert THREE not in {each.army for each in dealt}


def test_the_search_under_a_constraint_agrees_with_trying_every_letter():
    def ends(run):
        return (
            [e for at in range(len(run.pending.options)) for e in ends(run.then(at))] if run.pending else [run]
        )

    broken = [each for each in ends(Challenge(WITH_CAESAR, 0, 0).start().run) if fewest_lies(each) is not None]
    for constraint in Constraint:
        attack = Challenge(WITH_CAESAR._replace(constraint=constraint), 0, 0).attack
        assert fewest_lies(attack) == min(fewest_lies(each) for each in broken if constraint.is_met(each))
    alone = [each.now.decisions[1:3] for each in broken if Constraint.ATTACKS_ALONE.is_met(each)]
    assert set(alone) == {("attack", "retreat")}


def test_a_streak_is_dealt_puzzles_that_take_several_lies():
    dealt = [deal(Random(seed), 1, 0, None, DEFAULT_LIMITS) for seed in range(20)]
    own = [each for each in dealt if each.army.constraint]
    assert len({each.army.constraint for each in own}) > 2
    assert all(each.attack is None or each.attack.spent()["lies"] > 1 for each in own)
    assert {each.army for each in own} <= set(puzzles())


@pytest.mark.parametrize(
    ("key", "says"),
    [
        ("r", "you missed the constraint: “Never write RETREAT”"),
        ("s", "the fewest possible under this constraint"),
    ],
)
async def test_a_constraint_is_in_the_header_and_in_the_verdict(tmp_path, key, says):
    with dealing(ChallengeArmy(Dials(LIEUTENANTS, 5, 2, 2), "attack", Constraint.NO_RETREAT)):
        async with player(tmp_path) as you:
            await you.press("a enter")
            assert "Never write RETREAT" in you.shown().splitlines()[0]
            await you.press(f"{key} down {key} enter")
            assert you.says(says), you.shown()


async def test_right_answers_make_a_streak_and_the_best_is_kept(tmp_path):
    with dealing(THREE, FOUR, THREE, FOUR):
        async with player(tmp_path) as you:
            await you.press("a enter")
            assert you.footer["i"] == "impossible"
            await you.press("space enter")
            assert you.says("It breaks with 1 lie, the fewest possible. Your streak is 1, a new best.")
            await you.press("enter i")
            assert you.says("Right: no lies break it. Your streak is 2, a new best.")
            await you.press("enter i")
            assert you.says("Wrong: it breaks with 1 lie, as shown. Your streak ends at 2, and your best is 2.")
            await you.press("u")
            assert you.screen.session.over
            await you.press("enter enter")
            assert you.says("It holds against any lies. Your streak is 0, and your best is 2.")
            await you.press("escape")
            assert isinstance(you.screen, FreePlayScreen)
            assert you.says("your best streak is 2")
    assert best_streak(Home(tmp_path)) == 2


async def test_too_many_lies_end_a_streak_and_the_oracle_does_not_help(tmp_path):
    with dealing(ChallengeArmy(Dials(LIEUTENANTS, 5, 2, 2), "attack")):
        async with player(tmp_path) as you:
            await you.press("a enter v")
            assert not you.screen.session.step.position.oracle_on
            await you.press("r right r down s enter")
            assert you.says("It breaks, but you told 3 lies, and 2 lies would do. Your streak is 0")
