"""A level with free attempts and a prediction, on the board and in plain mode."""

import io
from contextlib import suppress
from pathlib import Path

import pytest

from levels.game.move_rules import Refused
from levels.game.opening import open_session
from tests.levels.game.predictions_helpers import level_of
from tests.tui.app.screens.player import player
from tests.tui.app.screens.reference_keys import assert_shows, win_stage
from tests.tui.app.screens.stray_input_helpers import typist
from tests.tui.keyboard_input import Typed
from tui.plain.console import Ended
from tui.plain.game import PlainGame
from tui.view.draw.glyphs import UNICODE

pytestmark = pytest.mark.slow


async def test_correct_prediction_earns_the_small_star(tmp_path: Path) -> None:
    async with player(tmp_path, level=level_of()) as you:
        assert_shows(you, "It is dusk.")
        await win_stage(you)
        assert UNICODE.small_star not in you.shown()
        await you.onwards()
        await win_stage(you)
        assert_shows(you, f"◆ ◆ ◆ {UNICODE.small_star}")
        assert "You predicted “never”, and you were right." in you.result


@pytest.mark.parametrize(("keys", "chosen"), [("escape", ""), ("down enter", "yes"), ("", "never")])
async def test_answering_and_skipping(keys: str, chosen: str, tmp_path: Path) -> None:
    async with player(tmp_path, level=level_of("the-fourth-general")) as you:
        await you.press("3 enter space")
        assert "Predict" not in you.shown(), "a question never interrupts a draft"
        await you.press("enter")
        assert you.session.status == "lost", "a question never takes the enter that submits"
        await you.press("enter enter u")
        node = you.session.step.position.node
        assert_shows(you, "Predict: Will it rain?")
        await you.press(keys)
        for _ in range(0 if keys else 2):
            await you.click("hand", node=1)
        assert you.session.step.position.predicted == {0: chosen}
        assert you.session.step.position.node is node


@pytest.mark.soak
async def test_the_enter_after_a_prediction_is_not_ignored(tmp_path: Path) -> None:
    async with typist(tmp_path, level=level_of("twenty-envoys")) as you:
        await you.type("down 1 enter")
        assert_shows(you, "Predict: Will it rain?")
        tried = you.session.run.picks
        for key in ("1", "enter", "enter"):
            await you.type(key, 0.3)
        assert len(you.session.run.picks) == 2 * len(tried) > 0
        assert you.panel.row.place == 1, "the cursor stays in place when a plan fails"


@pytest.mark.parametrize(("typed", "chosen"), [("7\n2", "never"), ("skip", "")])
def test_plain_mode(typed: str, chosen: str) -> None:
    session, out = open_session(level_of()), io.StringIO()
    with suppress(Ended):
        PlainGame(Typed(f"c\n{typed}\n"), out, Refused).play(session)
    assert session.step.position.predicted == {0: chosen}
    assert "Trying is free." in out.getvalue()
    assert out.getvalue().count("Predict: Will it rain?") == 1
