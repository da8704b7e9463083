"""After a right case, a key and a touch button let the player move on."""

import pytest

from tests.levels.game.practice_helpers import LEVEL, answer
from tests.tui.app.screens.player import player
from tui.web.page.buttons import buttons_of, disabled_keys


async def test_the_key_and_the_button_appear_after_a_right_case(tmp_path):
    async with player(tmp_path, start=LEVEL) as you:
        await you.hands.claim()
        await you.press("m")
        assert you.says("Get one case right at the first try")
        assert "m" not in you.footer
        assert "m" in disabled_keys(you.app)
        answer(you.session)
        you.screen.redraw()
        await you.settled()
        assert you.says("Finish the series for the last star")
        assert (you.footer["enter"], you.footer["m"]) == ("go on", "move on")
        await you.press("enter")
        assert you.footer["m"] == dict(buttons_of(you.app).actions)["m"] == "move on"
        assert "m" not in disabled_keys(you.app)
        await you.press("m")
        assert you.stars == 2
        assert you.says("You missed a star: you moved on before the end of a series.")


@pytest.mark.soak
async def test_moving_on_after_a_miss_does_not_bring_back_the_streak(tmp_path):
    async with player(tmp_path, (120, 36), start=LEVEL) as you:
        await you.hands.claim()
        answer(you.session)
        you.session.dispatch()
        answer(you.session, right=False)
        you.screen.redraw()
        await you.settled()
        assert you.says("0 of 3 in a row")
        await you.press("m")
        assert not you.says("of 3 in a row")
