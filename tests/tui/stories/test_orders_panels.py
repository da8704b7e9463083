"""The drawer beside standing orders."""

from levels.format.campaign import shipped
from levels.format.orders.stages import nights_of
from levels.standing_orders.explain.victory import victory_runs
from tests.tui.stories.player import player
from tui.view.scenes.orders.picture import first_picture
from tui.view.scenes.orders.run import Run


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


async def test_a_table_is_below_the_chart_of_an_attack_and_in_place_of_that_of_a_result(tmp_path):
    async with player(tmp_path, (80, 24), start="two-traitors") as you:
        await you.press("enter enter enter")
        assert all(each in you.shown() for each in ("end of round 1", "C!", "1 of 4"))
        await you.press("enter enter enter enter down enter enter")
        assert "N! F G" in you.shown()
        assert "NOTE attack" not in you.shown()
        await you.press("up")
        assert "NOTE attack" in you.shown()


def test_the_state_has_words_but_no_drawings():
    night = nights_of(shipped().level("flight-computers"))[0]
    assert first_picture(night).sentences()[-1] == "Flight 13: 500 ft"


def test_a_letter_that_is_overtaken_within_its_round_is_not_late():
    night = nights_of(shipped().level("the-urn"))[0]
    told = Run(night, victory_runs(night, night.solution, None)[0])
    assert {told.fate_text(each) for each in told.journeys if each.overtaken} == {"arrived"}
