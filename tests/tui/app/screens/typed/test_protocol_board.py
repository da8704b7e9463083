"""The keys of the board: hidden steps, and pinned or hidden variables."""

import pytest

from tests.levels.typed.turning_points_helpers import GOSSIP
from tests.tui.app.screens.plain_helpers import typed
from tests.tui.app.screens.player import player
from tests.tui.app.screens.typed.blank_page_helpers import run, screen_text

pytestmark = pytest.mark.slow


async def test_one_key_shows_the_other_steps_and_a_hidden_variable_stays_hidden_in_the_cluster(tmp_path):
    async with player(tmp_path, (120, 36), start="nine-towns") as you:
        await you.press("enter")
        await run(you, GOSSIP)
        fold = next(each for each in you.screen.narrator.folds if each[0] > 1 and len(each) > 30)
        await you.press(f"home{' pagedown' * ((fold[0] - 2) // 10)}{' right' * ((fold[0] - 2) % 10)} down")
        assert f"step {fold[-1] + 1} of" in screen_text(you)
        assert "steps left out" in screen_text(you)
        await you.press("S up")
        assert f"step {fold[-1]} of" in screen_text(you)
        assert "steps left out" not in screen_text(you)
        await you.press("P end up up enter enter escape")
        assert "hidden: rounds" in screen_text(you)
        await you.press("escape f6")
        assert "hidden: rounds" in screen_text(you)
        await you.press("P end up enter escape down")
        assert "hidden" not in screen_text(you)
        assert "›(o_o) Bay" in screen_text(you)


def test_plain_mode_has_the_board_and_every_step(tmp_path):
    (tmp_path / "drafts").mkdir()
    (tmp_path / "drafts" / "nine-towns.txt").write_text(GOSSIP, encoding="utf-8")
    shown = typed(tmp_path, "nine-towns", "--plain", lines="steps\nrun\nsteps\nlive\nquit\nquit\n")
    before, _, after = shown.partition("- Map -")
    assert "and there is none" in before
    assert before.count("timer runs out") <= 30 < after.count("timer runs out")
    assert "Ash: known = Ash [31]" in after
