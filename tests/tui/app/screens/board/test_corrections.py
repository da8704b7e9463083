"""What the player sees after a mistake, and while correcting it."""

import pytest

from levels.game import moves
from tests.levels.stages import at_stage
from tests.tui.app.screens.board.timely_feedback_helpers import show
from tests.tui.app.screens.player import player
from tests.tui.app.screens.reference_keys import choose


async def test_a_rejected_answer_leaves_the_cursor_where_it_was(tmp_path):
    async with player(tmp_path, start="who-lied") as you:
        first = you.chosen
        await you.press("space down space left space")
        last = you.chosen
        await you.press("enter")
        assert you.says("Not yet")
        assert you.chosen == last != first


@pytest.mark.soak
async def test_a_strip_replaces_the_one_in_its_column_and_a_correction_is_not_counted(tmp_path):
    async with player(tmp_path) as you:
        await show(you, at_stage("secure", 2))
        task = you.session.run.model

        def marks():
            return task.marks(you.session.run.now, you.session.drafts)

        async def mark(*places):
            for place in places:
                await choose(you, place, "yes")

        await mark(0, 1, 2, 4)
        assert marks() == {0, 2, 4}
        await you.press("u")
        assert marks() == {0, 1, 2}
        await you.press("enter")
        assert you.says("Not yet")
        await mark(*task.case(you.session.run.now).answer)
        await you.press("enter")
        assert you.says("Right, but not at the first try.")
        assert you.says("Now get 2 right in a row.")
        assert you.shown().splitlines()[0].endswith("corrected · ●●")
        await you.press("enter")
        await mark(*task.case(you.session.run.now).answer)
        await you.press("enter")
        assert you.says("1 of 2 in a row")


@pytest.mark.soak
async def test_details_describe_the_board_if_a_failed_try_has_no_more_pages(tmp_path):
    game = at_stage("split-brain", 2)
    for move in ("cut off S1", "write to S5", "write to S1", "cut off S4 S5"):
        game.play(moves.Draft(0, move))
        game.play(moves.Dispatch())
    async with player(tmp_path) as you:
        await show(you, game)
        assert you.footer["d"] == "details"
        await you.press("d")
        assert you.says("The board in words")
        assert you.says("The network is cut")
