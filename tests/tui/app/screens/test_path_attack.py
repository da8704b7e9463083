"""On the main path, bad-sensor is complete after its attack. Its track still asks for the fix."""

import pytest

from levels.format.campaign import shipped
from levels.format.tracks import Track
from levels.store.progress import Progress
from tests.tui.app.screens.player import player
from tui.app.screens.typed.attack.editor import FixScreen
from tui.view.campaign.cards import complete, main_path
from tui.view.campaign.navigation import current_track, next_in_track, track_ids
from tui.view.campaign.summaries import farewell

pytestmark = pytest.mark.slow

ATTACK = "5 0 0 down 5 2 0 enter"


def test_the_path_has_fifteen_levels_and_first_page_opens_its_own_track():
    path = main_path(shipped())
    assert (len(path), path[-1]) == (15, "last-city")
    assert [id for id in path if shipped().level(id).is_page] == ["bad-sensor"]
    assert next_in_track(shipped(), Progress(), Track.WRITE_PROTOCOLS) == "first-page"


def test_a_path_that_ended_with_first_page_stays_finished():
    progress = Progress(_stars=dict.fromkeys([*main_path(shipped())[:-1], "first-page"], 3))
    assert all(complete(each, progress) for each in shipped().chapters[:8])
    assert "I resign" in farewell(shipped(), progress)


async def test_the_attack_counts_on_the_path_but_not_in_the_track(tmp_path):
    async with player(tmp_path, start="bad-sensor") as you:
        await you.press(ATTACK)
        assert you.says("V I C T O R Y ◆ ◆ ◆")
        await you.press("escape")
    async with player(tmp_path) as you:
        assert you.says("The lecture 1/15")
        assert you.says(f"Write protocols 0/{len(track_ids(shipped(), Track.WRITE_PROTOCOLS))}")
        assert not you.says("unfinished")
        assert you.home.progress().stars("bad-sensor") == 0


async def test_the_fix_is_the_way_into_the_track(tmp_path):
    async with player(tmp_path, start="bad-sensor") as you:
        await you.press(f"{ATTACK} enter")
        assert you.says("Space Shuttle")
        await you.press("f enter")
        assert isinstance(you.screen, FixScreen)
        assert current_track(shipped(), you.home) is Track.WRITE_PROTOCOLS
