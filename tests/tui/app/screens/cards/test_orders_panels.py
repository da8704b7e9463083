"""The drawer beside standing orders."""

import pytest

from levels.cards.explain.victory import victory_runs
from levels.cards.task import OrdersState
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from tests.tui.app.screens.player import player
from tests.tui.view.cards.card_boards import scene_for
from tui.view.cards.picture import first_picture
from tui.view.cards.run import NightRun
from tui.view.draw.body import RenderContext
from tui.view.draw.glyphs import UNICODE
from tui.view.draw.lines import plain

pytestmark = pytest.mark.usefixtures("shared_answers")


async def test_the_orders_have_the_whole_width_until_the_drawer_is_opened(tmp_path):
    async with player(tmp_path, (120, 36), start="granary-key") as you:
        assert you.board.stage.size.width == 120
        await you.press("enter shift+tab")
        assert you.board.stage.size.width < 120
        await you.press("escape")
        assert you.board.stage.size.width == 120


def test_the_film_of_a_big_run_hides_its_outcome_until_the_end():
    night = nights_of(shipped().level("two-traitors"))[1]
    orders = night.wrong["one round of notes"]
    run = NightRun(night, night.verdict(orders).attack)
    scene = scene_for(night, OrdersState("writing", orders, run.trace, "refuted"), run)
    before = scene_for(night, OrdersState("writing", orders), None)
    frames = (each.draw(RenderContext(120, 30, UNICODE)) for each in (scene.frame(before, 0), scene))
    first, last = ("\n".join(map(plain, each.lines)) for each in frames)
    assert ["?" in each.partition("─ Outcome")[2] for each in (first, last)] == [True, False], first


def test_the_state_has_words_but_no_drawings():
    night = nights_of(shipped().level("flight-computers"))[0]
    assert first_picture(night).sentences()[-1] == "Flight 13: 500 ft"


def test_a_letter_that_is_overtaken_within_its_round_is_not_late():
    night = nights_of(shipped().level("the-urn"))[0]
    told = NightRun(night, victory_runs(night, night.solution, None)[0])
    assert {told.fate_text(each) for each in told.journeys if each.overtaken} == {"arrived"}
