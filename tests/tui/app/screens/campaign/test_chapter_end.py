"""The end of a chapter: its summary, and a table for starting the remaining levels."""

import io
from dataclasses import replace

import pytest

from levels.certification.reference_play import follow
from levels.format.campaign import Chapter, shipped
from levels.game import opening
from levels.game.encore import before_encore
from levels.game.session import LevelSession
from levels.store.progress import Progress
from tests.tui.app.screens.player import player
from tui.app.screens.board.play import PlayScreen
from tui.app.screens.campaign.after_win import ChapterEnd
from tui.capture.screenshots import MemoryHome, studio
from tui.plain import PlainGame
from tui.plain import campaign as plain_campaign
from tui.view.campaign.summaries import summary_rows
from tui.view.game_board import board_of

PACK = shipped()


def fallacies() -> Chapter:
    return next(chapter for chapter in PACK.chapters if chapter.closing)


def road(but: str = "") -> dict[str, int]:
    """Three stars for each level in its table, except `free`."""
    return {id: 3 for id, _ in fallacies().closing.rows if id not in ("free", but)}


def won(id: str) -> LevelSession:
    """A level, just won by its reference."""
    session = LevelSession(before_encore(PACK, PACK.level(id)))
    follow(session)
    assert session.status == "won"
    board_of(session)  # The game builds it in a worker, since it needs a search.
    return session


async def test_a_summary_that_is_cut_names_its_scroll_keys_and_follows_the_cursor(tmp_path) -> None:
    async with player(tmp_path) as you:
        for lines in (1, 30):
            chapter = replace(fallacies(), summary="\n".join(["A line."] * lines))
            await you.app.push_screen(ChapterEnd(chapter, Progress((), road()), "", False))
            await you.settled()
            assert you.says("up down choose a level")
            assert you.says("pgup pgdn scroll") == (lines == 30)
            await you.press("up")
            assert you.says("› ○")
            await you.press("escape")


def test_each_level_has_a_row_that_is_ticked_once_won() -> None:
    heads, lines = summary_rows(fallacies(), Progress((), road(but="endless")), "endless")
    assert [line.level for line in lines if not line.won] == ["free"]
    assert len({sum(map(len, cells)) for cells in (heads, *(line.cells for line in lines))}) == 1


@pytest.mark.soak
@pytest.mark.usefixtures("unpainted")
async def test_after_the_last_required_level_an_optional_one_can_be_chosen(monkeypatch) -> None:
    async with studio((80, 24), pack=PACK, home=MemoryHome(road(but="who-goes-there"))) as there:
        app, pilot = there.app, there.pilot
        app.show_board(won("who-goes-there"))
        await pilot.pause()
        await pilot.press("s")
        await pilot.pause()
        assert isinstance(app.screen, ChapterEnd)
        # The cursor begins below the table, where enter goes on; its last open line is the nearest.
        left = [row.level for row in app.screen._rows if not row.won]
        await pilot.press("up", "enter")
        await app.workers.wait_for_complete()
        await pilot.pause()
        assert isinstance(app.screen, PlayScreen)
        assert app.screen.session.level.id == left[-1]


@pytest.mark.soak
@pytest.mark.parametrize("number", [4, 6, 7, 8])
async def test_a_summary_fits_a_small_terminal(number) -> None:
    chapter = next(each for each in shipped().chapters if each.number == number)
    async with studio((80, 24)) as there:
        await there.app.push_screen(ChapterEnd(chapter, Progress((), dict.fromkeys(PACK.ids, 3)), "", False))
        await there.settled()
        assert there.app.screen.query_one("VerticalScroll").max_scroll_y == 0


def test_plain_mode_prints_the_summary_once() -> None:
    out, home = io.StringIO(), MemoryHome({"who-goes-there": 3})
    game = PlainGame(io.StringIO(), out, opening.Refused, home=home)
    for _ in range(2):
        plain_campaign._print_summaries(game, home, PACK, "who-goes-there")
    assert out.getvalue().count("Eight Fallacies: summary") == 1
    assert "not won yet: Nine gold" in " ".join(out.getvalue().split())
