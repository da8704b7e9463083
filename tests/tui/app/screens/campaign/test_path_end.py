"""The ending of the main path."""

import pytest

from levels.format.campaign import shipped
from tui.app.screens.campaign.after_win import PathEnd
from tui.capture.screenshots import MemoryHome, studio
from tui.view.campaign import summaries
from tui.view.campaign.cards import complete, main_path

PACK = shipped()
MAIN = main_path(PACK)


def test_each_main_level_has_a_real_name_that_is_shown_only_once_it_is_won() -> None:
    assert set(MAIN) <= set(summaries.REAL_NAMES)
    progress = MemoryHome({"last-city": 1, "flight-computers": 2}).progress()
    names = summaries.achievements(PACK, progress)
    assert (2, "Byzantine faults in hardware") in names
    assert (0, "The post office") in names
    assert "still hold 13 levels" in summaries.farewell(PACK, progress)


def test_the_ending_follows_the_last_level_or_the_last_gap() -> None:
    gaps, whole = (MemoryHome(dict.fromkeys(ids, 1)) for ids in (MAIN[-4:], MAIN))
    assert not summaries.is_ending_due(PACK, MemoryHome({"last-city": 1}), "last-city")
    assert summaries.is_ending_due(PACK, gaps, "last-city")
    assert not summaries.is_ending_due(PACK, gaps, "post-office")
    assert summaries.is_ending_due(PACK, whole, "post-office")
    summaries.mark_ending_shown(PACK, whole)
    assert not summaries.is_ending_due(PACK, whole, "post-office")


def test_whoever_won_the_path_of_7be87469_keeps_the_summaries_and_the_victory() -> None:
    released = (
        "the-last-word first-page one-more-receipt the-three-tents the-urn council dead-or-slow watchtowers "
        "ballot-after-ballot chain-of-seals flight-computers open-sesame pay-once treaty granary-key same-page "
        "three-scribes road"
    )
    progress = MemoryHome(dict.fromkeys(released.split(), 3)).progress()
    assert all(complete(chapter, progress) for chapter in PACK.chapters)
    assert "I resign" in summaries.farewell(PACK, progress)
    assert summaries.unwon(PACK, progress) == [
        "third-round",
        "seventh-general",
        "vote-again",
        "last-spring",
        "borrowed-seals",
        "post-office",
        "one-man-one-vote",
        "last-city",
    ]


def test_whoever_won_the_path_of_825033cb_keeps_the_summaries_and_the_victory() -> None:
    released = (
        "the-last-word first-page the-three-tents retreat-to-be-safe council dead-or-slow hung-vote "
        "sealed-orders bad-sensor open-sesame expired-lease treaty same-page"
    )
    progress = MemoryHome(dict.fromkeys(released.split(), 3)).progress()
    assert all(complete(chapter, progress) for chapter in PACK.chapters[:8])
    assert "I resign" in summaries.farewell(PACK, progress)


@pytest.mark.soak
async def test_the_ending_fits_a_small_screen() -> None:
    async with studio((80, 24), home=MemoryHome(dict.fromkeys(MAIN, 2))) as there:
        await there.app.push_screen(PathEnd())
        await there.pilot.pause()
        assert there.app.screen.query_one("VerticalScroll").max_scroll_y == 0
