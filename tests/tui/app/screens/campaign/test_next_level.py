"""How the campaign recommends the next level."""

import pytest

from levels.format.campaign import FIRST_LESSON, shipped
from tui.app.widgets.status import StatusLine
from tui.capture.screenshots import MemoryHome, studio
from tui.view.campaign.cards import optional_ids
from tui.view.campaign.tracks import recommended

ROAD = [id for chapter in shipped().chapters for id in chapter.names if id not in optional_ids(chapter)]


@pytest.mark.parametrize(
    ("left", "words"),
    [
        ("post-office", "Next up: The post office."),
        ("", "You have won the whole main path! a opens free play. Next up: March at dawn"),
    ],
)
@pytest.mark.usefixtures("unpainted", "no_campaign")
async def test_only_main_path_levels_are_announced_as_next_on_the_path(left: str, words: str) -> None:
    async with studio((80, 24), home=MemoryHome({id: 3 for id in ROAD if id != left})) as there:
        there.app.show_campaign("endless")
        await there.pilot.pause()
        assert there.app.screen.query_one(StatusLine).text.startswith(words)


@pytest.mark.parametrize(
    ("won", "just_now", "then"),
    [
        ((), "", FIRST_LESSON[0]),
        ((), FIRST_LESSON[1], FIRST_LESSON[2]),
        ((), FIRST_LESSON[-1], FIRST_LESSON[0]),
        # Somebody begins in the middle: he is not sent back to the first level.
        ((), ROAD[7], ROAD[8]),
        ((ROAD[8],), ROAD[7], ROAD[9]),
        (("the-voting-urn",), "who-lied", "third-round"),
        ((), ROAD[-1], FIRST_LESSON[0]),
    ],
)
def test_following_level_is_recommended_before_skipped_ones(won, just_now, then):
    progress = MemoryHome(dict.fromkeys(won, 3)).progress()
    assert recommended(shipped(), progress, FIRST_LESSON, just_now) == then
