"""The wrong protocols of two services on reliable links are found quickly, and explained truthfully."""

import pytest

from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.page.explain.story import Story
from levels.page.rulings import read, rule, tidied
from strategikon.released.enemy.simulator import Simulator
from tests.levels.page.sentences import assert_is_true
from tests.levels.page.test_live import assert_plays_as_told
from tui.view.page.results import narrator_of


def test_a_stale_request_reaches_a_guard_that_has_nothing_to_do():
    page = page_of(shipped().level("one-gate"))
    text = next(each.text for each in page.file.protocol if "outdated request" in each.text)
    program = read(page, tidied(text))
    mud = next(each for each in page.weathers if each.title == "Mud")
    assert Simulator(program.orders).short_runs([program.within(each) for each in mud.setups], 5_000)


@pytest.mark.soak
@pytest.mark.parametrize("level", ["one-gate", "the-audit"])
def test_each_mistake_before_the_fog_is_told_as_it_happened(level):
    page = page_of(shipped().level(level))
    for protocol in (each for each in page.file.protocol if each.fails in ("Calm", "Crowd", "Mud")):
        ruling = rule(page, tidied(protocol.text))
        assert ruling.verdict.attack, protocol.text
        assert_is_true(narrator_of(ruling))
        assert_plays_as_told(page, Story(ruling.program, ruling.verdict.attack))
