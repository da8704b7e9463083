"""Jumping through a failing run, to a letter's sender and to a variable's changes."""

import pytest

from engine.checker.search.verdicts import Verdict
from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.typed.rulings import Ruling
from tests.levels.typed.service_runs import FIRST_WRITE, FORGETFUL, scripted
from tests.soak import soak_except
from tests.tui.app.screens.player import player
from tests.tui.app.screens.typed.test_blank_page import screen_text
from tui.app.screens.typed.run import FailureScreen


def failure():
    """S2 stores an entry in step 6, forgets it in step 8, and answers a read without it in step 12."""
    text = FORGETFUL.replace("copies += 1", "copies += 1; print('[bold]copy', copies)")
    script = f"{FIRST_WRITE}; timeout S2 crash 0; timeout S2; read S2; COPY S3; COPIED S2"
    story, level = scripted(text, script, "Fever").story, shipped().level("chronicle")
    verdict = Verdict(False, 0, story.trace, results=("proved", "fails"))
    return FailureScreen(
        level, Ruling(page_of(level), text, story.program, passed=1, verdict=verdict), story.trace
    )


@pytest.mark.parametrize("view", soak_except(["", "t", "t t"], ""))
async def test_jumps_follow_a_letter_and_a_variable_and_return(tmp_path, view):
    async with player(tmp_path) as you:
        await you.app.push_screen(screen := failure())

        async def after(keys):
            await you.press(keys)
            return screen.scene.number

        last = await after(f"{view} end b")
        assert "There is no jump to return from." in screen_text(you)
        assert await after("j j") == last - 2
        assert you.footer["B"] == "return"
        assert await after("j") == last - 2
        assert "reads no letter: S2 gets request(" in screen_text(you)
        assert await after("asterisk down enter") == 8
        assert "In step 8, S2 faints, which resets log to []." in screen_text(you)
        assert await after("asterisk") == 6
        assert "In step 6, S2 changes log from [] to [(1, 47, owl)]." in screen_text(you)
        assert await after("asterisk") == 6
        assert "No step before step 6 changes S2's log." in screen_text(you)
        assert await after("W escape b") == 8
        assert await after("b b b") == last
        await you.press("d")
        assert '"[bold]copy 1"' in screen_text(you)
