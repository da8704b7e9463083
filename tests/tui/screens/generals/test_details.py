"""The details of a result, and what the traitor among three generals sees of his own lies."""

from tests.tui.screens.player import player


async def test_escape_closes_the_details_of_a_loss_and_stays_in_the_level(tmp_path):
    async with player(tmp_path, start="one-last-letter") as you:
        await you.press("enter")
        screen = you.screen
        await you.press("d")
        assert screen.result.page == 1
        await you.press("escape")
        assert you.screen is screen
        assert (screen.result.page, you.match.status) == (0, "lost")


async def test_the_round_of_notes_shows_both_reports_of_your_vote(tmp_path):
    async with player(tmp_path, start="the-three-tents") as you:
        you.skip_stage()
        you.skip_stage()
        await you.settled()
        await you.press("space")
        assert you.says("Press r to take this lie back")
        await you.press("enter")
        await you.resize(240, 36)
        assert you.says("your vote here: ATTACK; L2 passes on your RETREAT")
        assert you.says("L1 passes on your ATTACK")
