"""Only levels added by an update are marked new, and unfinished levels are resumed rather than restarted."""

from itertools import takewhile
from pathlib import Path

import pytest

from levels.format.campaign import FIRST_LESSON, shipped
from levels.store.home import Home
from tests.levels.store.home_helpers import GO, WON, play
from tests.soak import soak
from tests.tui.app.screens.player import CampaignScreen, player
from tests.tui.app.screens.reference_keys import win_stage
from tui.view.campaign.cards import main_path
from tui.view.campaign.new_levels import SEEN_SETTING
from tui.view.campaign.summaries import mark_shown


@pytest.mark.soak
@pytest.mark.parametrize("start", [soak(None), "one-last-letter"])
async def test_nothing_is_new_after_the_first_level(tmp_path: Path, start: str | None) -> None:
    async with player(tmp_path, start=start) as newcomer:
        await newcomer.press("" if start else "enter")
        await newcomer.press("x enter")
        await newcomer.onwards()
        await newcomer.press("down x enter")
        await newcomer.onwards()
        await newcomer.press("down down x enter")
        await newcomer.onwards()
        await win_stage(newcomer)
        assert newcomer.stars == 3
        await newcomer.press("escape")
        assert isinstance(newcomer.screen, CampaignScreen)
        assert "new" not in newcomer.shown().split()


async def test_levels_added_by_an_update_are_marked_new_once(tmp_path: Path) -> None:
    home = Home(tmp_path)
    home.save_settings({SEEN_SETTING: " ".join(FIRST_LESSON)})
    for marked in (True, False):
        async with player(tmp_path) as somebody:
            assert ("new" in somebody.shown().split()) == marked


@pytest.mark.soak
async def test_an_unfinished_next_level_is_resumed(tmp_path: Path) -> None:
    for id in [id for id in takewhile("two-emperors".__ne__, main_path(shipped())) if id != "one-last-letter"]:
        play(Home(tmp_path), id, GO, WON).close()
    mark_shown(Home(tmp_path))
    async with player(tmp_path) as somebody:
        await somebody.play("two-emperors")
        await somebody.press("down space")
        assert somebody.says("║")
        await somebody.press("escape enter")
        await somebody.play("one-last-letter")
        await somebody.press("x enter")
        await somebody.onwards()
        await somebody.press("down x enter")
        await somebody.onwards()
        await somebody.press("down down x enter")
        await somebody.onwards()
        await win_stage(somebody)
        await somebody.press("enter")
        assert isinstance(somebody.screen, CampaignScreen)
        assert f"{shipped().level('two-emperors').title} is unfinished" in somebody.sentence
        await somebody.press("enter")
        assert somebody.says("║")


@pytest.mark.soak
async def test_after_a_level_the_campaign_names_the_next_one(tmp_path: Path) -> None:
    for id in FIRST_LESSON[:-1]:
        play(Home(tmp_path), id, GO, WON).close()
    async with player(tmp_path) as somebody:
        somebody.app.show_campaign(FIRST_LESSON[1])
        await somebody.settled()
        assert somebody.sentence == "Next up: The third round; l starts it."
        await somebody.press("l")
        assert somebody.session.level.id == "third-round"
