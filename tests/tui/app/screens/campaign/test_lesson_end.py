"""The first lesson's summary appears once, after its last level, and can be reopened from the palette."""

import io

import pytest

from levels.certification.reference_play import follow
from levels.format.campaign import FIRST_LESSON, shipped
from levels.game import opening
from levels.game.session import LevelSession
from tests.soak import soak
from tui.app.screens.board.play import PlayScreen
from tui.app.screens.campaign.after_win import ChapterEnd, LessonEnd
from tui.capture.screenshots import MemoryHome, studio
from tui.plain import Ended, PlainGame
from tui.plain.campaign import campaign
from tui.plain.menu_numbers import numbered_cards
from tui.view.game_board import board_of

ALL_BUT_THE_LAST = dict.fromkeys(FIRST_LESSON[:-1], 3)

ALL_BUT_A_SHORT_ONE = {id: 3 for id in FIRST_LESSON if id != "one-last-letter"}
WIN_THE_SHORT_ONE = "x\nc\nx\nc\nc\nx\nimpossible\nyes\n4\nsubmit\n"

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("unpainted", "ordered_keys")]


def won(id: str = "one-last-letter") -> LevelSession:
    """A level of the lesson, just won."""
    session = LevelSession(shipped().level(id))
    follow(session)
    assert session.status == "won"
    board_of(session)  # In the game, the worker builds it.
    return session


@pytest.mark.parametrize(
    ("also_won", "summaries", "following"),
    [({}, [LessonEnd], "seventh-general"), ({"seventh-general": 3}, [ChapterEnd, LessonEnd], "two-emperors")],
)
async def test_summaries_are_offered_and_never_interrupt(also_won, summaries, following) -> None:
    async with studio((80, 24), home=MemoryHome(ALL_BUT_THE_LAST | also_won)) as there:
        app, pilot = there.app, there.pilot
        app.show_board(won(FIRST_LESSON[-1]))
        await pilot.pause()
        footer = dict(app.screen.footer_keys())
        assert (footer["enter"], footer["s"]) == ("next level", "summary")
        for key, screen in zip(("s", "escape", "escape"), (*summaries, PlayScreen), strict=False):
            await pilot.press(key)
            await pilot.pause()
            assert isinstance(app.screen, screen)
        await pilot.press("enter")
        await app.workers.wait_for_complete()
        await pilot.pause()
        assert app.screen.session.level.id == following


async def test_no_chapter_summary_interrupts_the_lesson() -> None:
    async with studio((80, 24), home=MemoryHome(ALL_BUT_THE_LAST)) as there:
        there.app.show_board(won("three-worlds"))
        await there.pilot.pause()
        await there.pilot.press("enter")
        await there.settled()
        assert there.app.screen.session.level.id == "third-round"


@pytest.mark.soak
@pytest.mark.parametrize("complete", [True, soak(False)])
async def test_palette_reopens_the_summary_once_the_lesson_is_won(complete) -> None:
    home = MemoryHome(dict.fromkeys(FIRST_LESSON, 1) if complete else ALL_BUT_THE_LAST)
    async with studio((80, 24), home=home) as there:
        await there.pilot.press("ctrl+p", *"lesson complete")
        await there.pilot.pause(0.3)
        await there.pilot.press("enter")
        await there.pilot.pause()
        assert isinstance(there.app.screen, LessonEnd) == complete


def test_plain_mode_prints_the_summary_after_the_last_level() -> None:
    out, home, pack = io.StringIO(), MemoryHome(ALL_BUT_A_SHORT_ONE), shipped()
    game = PlainGame(io.StringIO(WIN_THE_SHORT_ONE), out, opening.Refused, home=home)
    campaign(game, opening, home, pack, "", list(FIRST_LESSON))
    text = " ".join(out.getvalue().split("First lesson complete")[1].split())
    for id in FIRST_LESSON:
        assert pack.level(id).title in text
    assert "You earned 9 of 12 stars. Next: The seventh general" in text


@pytest.mark.soak
def test_plain_campaign_prints_the_summary_once() -> None:
    out, home, pack = io.StringIO(), MemoryHome(ALL_BUT_A_SHORT_ONE), shipped()
    listed, newer = numbered_cards(pack, scripted=True)
    number = (
        len(listed) + 4 + [card.id for card in newer].index("one-last-letter")
    )  # After three other entries.
    typed = f"{number}\n{WIN_THE_SHORT_ONE}" * 2
    with pytest.raises(Ended):
        campaign(PlainGame(io.StringIO(typed), out, opening.Refused, home=home), opening, home, pack, "")
    assert out.getvalue().count("First lesson complete") == 1
