"""Free play: five dials, and then a game on the same board."""

import re
from itertools import product
from random import Random

import pytest

from engine.oracle.plans.adversary import Adversary
from engine.oracle.plans.assessment import assess
from engine.oracle.plans.plan import Plan
from levels.war_room.free_play import CAESAR, LIEUTENANTS, LOYAL, OWN_ARMY, Dials
from tests.tui.app.screens.hands import Mouse
from tests.tui.app.screens.player import player
from tui.app.screens.war_room.free_play import FreePlayScreen

pytestmark = pytest.mark.slow


def assert_panels(you):
    assert re.search("(?s)─ Messages.*─ Votes.*─ Outcome", you.shown()), you.shown()


def every_army(generals):
    options = Dials(generals=generals).options
    return (
        Dials(role, generals, *rest)
        for role, *rest in product(*(options[e] for e in options if e not in ("game", "generals")))
    )


@pytest.mark.parametrize("generals", [3, 4, 7, 10])
def test_every_position_of_the_dials_can_be_played(generals):
    for dials in every_army(generals):
        setting = dials.setting(Random(1))
        assert setting.faults == ()
        assert len(setting.scenario["traitors"]) == dials.traitors
        assert [each.seat for each in setting.mine] == list(dials.own_seats)


@pytest.mark.parametrize("generals", [3, 4, 5, 6, 7])
def test_the_bounds_agree_with_the_oracle(generals):
    for dials in (each for each in every_army(generals) if each.role == LOYAL and each.traitors < 3):
        scenario = dials.setting(Random(1)).scenario
        plan = Plan.of(scenario["protocol"], generals=generals, depth=scenario["depth"])
        assert (assess(plan, Adversary(traitors=dials.traitors)).verdict != "holds") == bool(dials.weakness), (
            dials
        )


def test_a_smaller_army_takes_the_other_dials_down():
    assert Dials(CAESAR, 10, 5, 4).turned("generals", 3) == Dials(CAESAR, 3, 1, 2, game=OWN_ARMY)


async def test_a_traitor_breaks_three_generals_and_comes_back_to_the_dials(tmp_path):
    async with player(tmp_path) as you:
        await you.press("a")
        assert_panels(you)
        await you.press("down left down left enter")
        assert_panels(you)
        await you.press("space enter")
        assert you.says("You have broken the army. Against 1 traitor, 2 rounds without seals need 4 generals.")
        await you.press("enter")
        assert (type(you.screen), you.screen.dials) == (FreePlayScreen, Dials(LIEUTENANTS, 3, 1, game=OWN_ARMY))


async def test_a_loyal_lieutenant_decides_without_seeing_the_traitors(tmp_path):
    async with player(tmp_path) as you:
        await you.press("a down left left enter")
        assert you.says("Geta decides. Choose, then press enter.")
        assert "‹ATTACK›" in you.shown()
        assert "traitor" not in you.shown()
        await you.press("space enter")
        assert you.says("traitor")


async def test_a_click_changes_a_dial(tmp_path):
    async with player(tmp_path) as you:
        await you.press("a")
        y, line = next(each for each in enumerate(you.shown().splitlines()) if each[1].startswith("Seals"))
        await Mouse(you).click(line.index("[") + 2, y)
        assert you.screen.dials.seals == "yes"
        assert you.says("Seals [yes]")


@pytest.mark.parametrize("start", ["a", "bad-sensor"])
async def test_a_rebound_key_changes_the_selection(tmp_path, start):
    (tmp_path / "settings.json").write_text('{"format": 1, "key.cycle": "f7"}')
    async with player(tmp_path, **({} if start == "a" else {"start": start})) as you:
        await you.press("a" if start == "a" else "")
        before = you.shown()
        assert you.footer["F7"] == "change"
        await you.press("space")
        assert you.shown().splitlines()[:-2] == before.splitlines()[:-2]
        await you.press("f7")
        assert you.shown().splitlines()[:-2] != before.splitlines()[:-2]
