"""Messages, Votes and Outcome on the card board, and the keys of a traitor who drafts his letters there."""

import pytest

from tests.levels.stages import at_stage
from tests.soak import soak
from tests.tui.screens.player import player
from tui.screens.generals.play import PlayScreen

pytestmark = pytest.mark.usefixtures("shared_answers")


@pytest.mark.parametrize("size", [(80, 24), soak((120, 36))])
async def test_the_sections_are_on_screen_once_from_the_first_card_to_the_win(tmp_path, size):
    async with player(tmp_path, size, start="the-voting-urn") as you:
        for keys, text in (
            ("enter", "silence = RETREAT"),
            ("up*3", "Step 2"),
            ("enter", "1 ATTACK 2 RETREAT"),
            ("a 3", "Short orders earn a star: at most 4 lines"),
            ("down*2 a 2 right up space*3 enter", "Two NOTEs convince him"),
            ("enter", "3 ATTACK 0 RETREAT"),
            ("i enter", "Too early"),
            ("space", "2 ATTACK 1 RETREAT"),
            ("enter", "press i if you think it is impossible"),
            ("i escape", "your NOTE to Primus"),
            ("i enter", "refund"),
            ("enter", "none may say RETREAT"),
            ("space right right space", "1 ATTACK 2 RETREAT"),
            ("enter", "in your handwriting"),
            ("space left left space enter", "OM(1)"),
        ):
            await you.press(keys)
            assert you.says(text), you.shown()
            assert "stage" not in you.shown().lower()
            assert [you.shown().count(f"─ {each} ─") for each in ("Messages", "Votes", "Outcome")] == [1] * 3
        assert you.match.status == "won"


async def test_space_never_sends_letters_that_would_win(tmp_path):
    async with player(tmp_path) as you:
        await you.app.push_screen(PlayScreen(at_stage("the-voting-urn", 4)))
        await you.press("enter space right space space")
        assert (you.match.status, you.says("These letters will do it")) == ("playing", True)
        await you.press("space enter")
        assert (you.match.status, you.says("Not yet")) == ("playing", True)
        await you.press("space space enter")
        assert you.match.status == "won"


async def test_the_lie_dialog_starts_with_a_lie(tmp_path):
    async with player(tmp_path) as you:
        await you.app.push_screen(PlayScreen(at_stage("the-urn", 2)))
        await you.press("enter enter")
        assert you.says("Tertius sends NOTE retreat")
        await you.press("escape")
        assert you.says("ORDER attack")


@pytest.mark.soak
async def test_the_lie_dialog_shows_the_votes_before_the_lie_is_sent(tmp_path):
    async with player(tmp_path) as you:
        await you.app.push_screen(PlayScreen(at_stage("chain-of-seals", 2)))
        stage = you.screen.view.stage
        for keys, votes in (
            ("enter enter", "1 attack 0 retreat"),
            ("down down space", "0 attack 1 retreat"),
            ("escape", "0 attack 0 retreat"),
        ):
            await you.press(keys)
            assert any(votes in stage.render_line(y).text for y in range(stage.size.height))
