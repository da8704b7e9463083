"""After an edit, the screens say what it changes in the previous attack."""

import pytest

from tests.levels.typed import treaty
from tests.tui.app.screens.attacker import break_it
from tests.tui.app.screens.player import player
from tests.tui.app.screens.typed.blank_page_helpers import paste, run
from tests.tui.app.screens.typed.break_and_fix_helpers import on_screen, page

pytestmark = pytest.mark.slow


async def test_a_failure_a_replay_and_a_win_tell_the_change(tmp_path):
    async with player(tmp_path, start="treaty") as you:
        await you.press("enter f2 escape")
        await run(you, treaty.NO_DISK)
        await you.press("D")
        assert on_screen(you, "of the previous attack, Anna begins.")
        await you.press("escape escape")
        await paste(you, f"# Nothing is fixed.\n{treaty.NO_DISK}")
        await you.press("f7")
        await you.watch("your edit adds or removes no message")
        await you.press("escape")
        await paste(you, treaty.TWO_PHASE)
        await you.press("f7")
        assert on_screen(you, "of this attack, Anna begins")
        await you.press("]")
        assert not on_screen(you, "of this attack")
        await you.press("escape f2")
        assert on_screen(you, "of 3 stars")
        await you.press("d")
        assert on_screen(you, "could not repeat this failure of your previous version:")
        assert not on_screen(you, "Anna begins")


async def test_the_rematch_stops_where_the_fix_acts_differently(tmp_path):
    async with player(tmp_path, start="expired-lease") as you:
        await break_it(you)
        await you.press("enter enter")
        await run(you, page("expired-lease").solutions[0])
        assert all(on_screen(you, each) for each in ("Now Store does not.", "26 if n < newest: return"))
        await you.press("left")
        assert not on_screen(you, "Now Store does not.")
