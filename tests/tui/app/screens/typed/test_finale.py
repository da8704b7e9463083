"""In a finale, the key that stops a process does what its label says."""

from levels.typed.finale import finale_run
from levels.typed.rulings import Ruling, read, tidied
from tests.levels.typed import treaty
from tests.levels.typed.samples import page_for, text_of
from tests.tui.app.screens.player import player
from tui.app.screens.typed.editor.previews import FinaleScreen


async def open_finale(you, page, text):
    ruling = Ruling(page, text, read(page, tidied(text)))
    you.app.push_screen(FinaleScreen(ruling, finale_run(ruling)))
    await you.settled()


async def test_the_footer_says_who_can_be_stopped_and_when(tmp_path):
    async with player(tmp_path) as you:
        await open_finale(you, page_for("road"), text_of("road-right-paxos"))
        assert you.footer["k"] == "stop S2 after this step"
        await you.press("home x")
        assert "k" not in you.footer
        assert you.says("Stopping Anna blocks nobody. Select a step of S1 or S2.")

        await open_finale(you, treaty.PAGE, treaty.TWO_PHASE)
        await you.press("home")
        assert you.footer["k"] == "stop Anna once all have started"
        await you.press("x")
        assert you.says("Anna is stopped later than you chose, because everybody begins first.")
