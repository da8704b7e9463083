"""What `test_evidence.py` shares with other tests."""

from asyncio import to_thread

from levels.cards.edits import edit_towards
from levels.game import moves
from tests.levels.stages import shown_stage
from tests.tui.app.screens.player import PlayScreen
from tui.view.game_board import board_of


async def open_stage(you, id, number):
    session = await to_thread(shown_stage, id, number)
    await to_thread(board_of, session)  # It may ask the oracle.
    await you.app.push_screen(PlayScreen(session))
    await you.settled()


async def run_orders(you, wanted):
    """Write these orders in the session, and run them with enter."""
    session = you.session

    def write():
        while session.run.now.phase != "writing":
            session.play(moves.Dispatch())
        while edit := edit_towards(session.run.model.night, session.run.now.orders, wanted):
            session.play(moves.Draft(0, edit.label))
            session.play(moves.Dispatch())

    await to_thread(write)
    you.screen.redraw()
    await you.press("enter")
