"""Only a level's first night and a few small steps can be won by a single edit."""

import pytest

from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from tests.campaign.lazy_player import lazy_wins
from tests.levels.cards.test_whole_enemy import LEVELS
from tests.soak import exhaustive, soak

QUICK = ("march-at-dawn", "payday", "chat-by-post")
SMALL_STEPS = {
    "two-emperors": {6},
    "who-goes-there": {4},
    "payday": {3, 7, 8},
    "one-man-one-vote": {4, 5},
    "chat-by-post": {2, 8},
    "north-or-south": {2},
    "law-books": {2},
    "count-the-seals": {5},
}
"""The nights that teach one card or one change, so the right edit wins them. Each has a tempting wrong one."""


@pytest.mark.parametrize("id", [*map(soak, QUICK), *(exhaustive(id, id) for id in LEVELS)])
def test_a_bot_that_makes_single_edits_wins_at_most_the_first_night_and_small_steps(id):
    level, steps = shipped().level(id), SMALL_STEPS.get(id, set())
    assert lazy_wins(level).keys() - {1} == steps
    assert all(night.wrong for night in nights_of(level) if night.number in steps)


@pytest.mark.soak
def test_the_bot_does_win_a_night_that_deals_its_answer():
    assert lazy_wins(shipped().level("scribes"), [3]) == {3: "settings"}
