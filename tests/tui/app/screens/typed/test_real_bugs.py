"""A player wins the track of real bugs from the title screen, with keys alone, at 80x24."""

import pytest

from levels.format.campaign import shipped
from levels.format.page.page import page_of
from levels.format.tracks import Track
from tests.tui.app.screens.attacker import break_it
from tests.tui.app.screens.main_path_helpers import level_of
from tests.tui.app.screens.player import CampaignScreen, player
from tests.tui.app.screens.typed.blank_page_helpers import run
from tui.app.screens.typed.dialogs import Victory
from tui.view.campaign.navigation import track_ids


@pytest.mark.soak
async def test_next_level_leads_through_every_real_bug_and_back_to_the_list(tmp_path, monkeypatch):
    # The proof that follows a win would only take CPU time from the next page.
    monkeypatch.setattr("tui.app.screens.typed.editor.search.awaits_proof", lambda _: False)
    ids = track_ids(shipped(), Track.REAL_BUGS)
    async with player(tmp_path) as you:
        await you.press("tab tab enter")
        for id in ids:
            assert level_of(you).id == id
            await break_it(you)
            await you.press("enter enter")
            await run(you, page_of(level_of(you)).solutions[0])
            await you.press("enter")  # The fix has met the player's attack, and now meets the enemy.
            assert isinstance(you.screen, Victory), you.shown()
            assert you.home.progress().stars(id) == 3
            key, label = ("n", "leave") if id == ids[-1] else ("enter", "next level")
            assert you.says(f"{key} {label}")
            await you.press(key)
        assert isinstance(you.screen, CampaignScreen), you.shown()
        assert you.says(f"Real bugs {len(ids)}/{len(ids)}")
        assert you.says("You have won this track!")
