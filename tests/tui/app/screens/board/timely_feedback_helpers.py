"""What `test_timely_feedback.py` shares with other tests."""

from tests.tui.app.screens.player import PlayScreen


async def show(you, game):
    await you.app.push_screen(PlayScreen(game))
    await you.settled()
