"""The boards of the first lesson can be drawn, with their goals visible."""

from pathlib import Path

import pytest

from levels.format import campaign
from levels.game import opening
from levels.store.home import Home
from tests.soak import soak
from tests.tui.app.screens.player import Player
from tui.app.main import StrategikonApp
from tui.app.screens.board.play import PlayScreen
from tui.app.widgets.board import BoardView
from tui.view.draw.goal import Goal
from tui.view.draw.lines import fit

pytestmark = pytest.mark.usefixtures("unpainted", "ordered_keys")


@pytest.mark.parametrize(
    ("size", "levels"), [((60, 20), 2), *(soak(size, None) for size in ((60, 20), (80, 24), (120, 36)))]
)
async def test_every_level_opens_with_its_goal_visible(
    size: tuple[int, int], levels: int | None, tmp_path: Path
) -> None:
    pack = campaign.shipped()
    app = StrategikonApp(home=Home(tmp_path), pack=pack, matches=opening, lesson=campaign.FIRST_LESSON)
    app.animation_level = "none"
    async with app.run_test(size=size) as pilot:
        for id in [id for id in campaign.FIRST_LESSON if not pack.level(id).is_page][:levels]:
            app.open_level(pack.level(id))
            await pilot.pause()
            await pilot.pause()
            assert isinstance(app.screen, PlayScreen), id
            view = app.screen.query_one(BoardView)
            goal = next(panel.body for panel in app.screen.board.panels if isinstance(panel.body, Goal))
            assert (
                fit(goal.sentence, size[0] - 2, app.glyphs)
                in app.screen.query_one("HeaderLine").render_line(0).text
            ), id
            assert view.focused_panel is not None


@pytest.mark.soak
async def test_an_unfinished_game_resumes_at_the_same_move(tmp_path: Path) -> None:
    # One home: a play that another window holds open is not offered.
    home = Home(tmp_path)
    for begins in (True, False):
        app = StrategikonApp(home=home, pack=campaign.shipped(), lesson=campaign.FIRST_LESSON)
        app.animation_level = "none"
        async with app.run_test(size=(80, 24)) as pilot:
            if begins:
                app.open_level(campaign.shipped().level("last-word"))
                await pilot.pause()
                await pilot.press("x", "enter")
                await Player(app, pilot).onwards()
                await pilot.press("enter", "escape", "q")
            else:
                await pilot.press("g")
                await pilot.pause()
                assert isinstance(app.screen, PlayScreen)
                assert "Letter 2" in app.screen.board.status
