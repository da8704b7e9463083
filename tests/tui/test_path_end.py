"""The ending of the main path."""

import pytest

from levels.format.campaign import shipped
from tui.capture.screenshots import MemoryHome, studio
from tui.screens.path_end import PathEnd
from tui.view.campaign import path_end
from tui.view.campaign.cards import main_path

PACK = shipped()
MAIN = main_path(PACK)


def test_each_main_level_has_a_real_name_that_is_shown_only_once_it_is_won() -> None:
    assert set(MAIN) <= set(path_end.REAL_NAMES)
    progress = MemoryHome({"road": 1, "three-scribes": 2}).progress()
    names = path_end.achievements(PACK, progress)
    assert (2, "Paxos") in names
    assert (0, "The treaty") in names
    assert f"still hold {len(MAIN) - 2} levels" in path_end.farewell(PACK, progress)


def test_the_ending_follows_the_last_level_or_the_last_gap() -> None:
    gaps, whole = MemoryHome({"road": 1, "treaty": 1}), MemoryHome(dict.fromkeys(MAIN, 1))
    assert path_end.is_ending_due(PACK, gaps, "road")
    assert not path_end.is_ending_due(PACK, gaps, "treaty")
    assert path_end.is_ending_due(PACK, whole, "treaty")
    path_end.mark_ending_shown(PACK, whole)
    assert not path_end.is_ending_due(PACK, whole, "treaty")


@pytest.mark.soak
async def test_the_ending_fits_a_small_screen() -> None:
    async with studio((80, 24), home=MemoryHome(dict.fromkeys(MAIN, 2))) as there:
        await there.app.push_screen(PathEnd())
        await there.pilot.pause()
        assert there.app.screen.query_one("VerticalScroll").max_scroll_y == 0
