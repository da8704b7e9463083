"""The drawer beside standing orders."""

from dataclasses import replace

import pytest

from levels.cards.explain.victory import victory_runs
from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from levels.tasks.orders import OrdersState
from tests.tui.screens.player import player
from tui.view.panels.body import RenderContext
from tui.view.panels.glyphs import UNICODE
from tui.view.panels.lines import plain
from tui.view.scenes.orders.picture import first_picture
from tui.view.scenes.orders.run import Run
from tui.view.scenes.orders.scene import OrdersScene

pytestmark = pytest.mark.usefixtures("shared_answers")


async def test_the_orders_have_the_whole_width_until_the_drawer_is_opened(tmp_path):
    async with player(tmp_path, (120, 36), start="granary-key") as you:
        assert you.board.stage.size.width == 120
        await you.press("enter tab")
        assert you.body("messages").columns[:2] == ("from", "to")
        assert you.board.panel_view("outcome")
        await you.press("escape")
        assert you.board.stage.size.width == 120


async def test_the_pages_do_not_describe_the_previous_run_during_an_animation(tmp_path):
    async with player(tmp_path, (180, 36), start="granary-key") as you:
        pages = [you.board.panel_view(id) for id in ("messages", "facts", "outcome")]
        before = [each.panel.body for each in pages]
        you.board.show_frame(you.board.stage.scene)
        assert not any(each.panel.body in before for each in pages)
        you.board.show_frame(None)
        assert [each.panel.body for each in pages] == before


@pytest.mark.soak
async def test_the_lies_of_a_table_are_told_in_its_boxes_and_the_chart_waits_for_the_result(tmp_path):
    async with player(tmp_path, (80, 24), start="two-traitors") as you:
        await you.press("enter space right space")
        assert all(each in you.shown() for each in ("Caesar orders Felix", "[C!]", "2 ATTACK"))
        await you.press("space")
        assert "1 ATTACK" in you.shown()
        await you.press("space right space down")
        assert "NOTE attack" not in you.shown()
        await you.press("space enter")
        assert "Gaius attacks" in you.shown()
        await you.press("up")
        assert "NOTE attack" in you.shown()


def test_the_film_of_a_big_run_fills_in_its_table():
    night = nights_of(shipped().level("two-traitors"))[1]
    orders = night.wrong["one round of notes"]
    run = Run(night, night.verdict(orders).attack)
    scene = OrdersScene(night, OrdersState("writing", orders, run.trace, "refuted"), run)
    frames = (
        replace(scene, playhead=at).draw(RenderContext(80, 16, UNICODE)) for at in (0, len(run.frames) - 1)
    )
    first, last = ("\n".join(map(plain, each.lines)) for each in frames)
    assert ("Round 1" in first, "Nero!" in first, "Dawn" in last, "Nero!" in last) == (True, False, True, True)
    assert "NOTE attack" not in first + last


def test_the_state_has_words_but_no_drawings():
    night = nights_of(shipped().level("flight-computers"))[0]
    assert first_picture(night).sentences()[-1] == "Flight 13: 500 ft"


def test_a_letter_that_is_overtaken_within_its_round_is_not_late():
    night = nights_of(shipped().level("the-urn"))[0]
    told = Run(night, victory_runs(night, night.solution, None)[0])
    assert {told.fate_text(each) for each in told.journeys if each.overtaken} == {"arrived"}
