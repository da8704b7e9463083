"""Every level of the shipped campaign is won with three stars, with keys alone, at 80x24."""

from pathlib import Path

import pytest

from levels.format.campaign import shipped
from tests.levels.typed.ids import ON_A_BOARD
from tests.soak import soak_except
from tests.tui.app.screens.hands import routes
from tests.tui.app.screens.player import CampaignScreen, Player, player
from tests.tui.app.screens.reference_keys import assert_selection_is_visible, assert_shows, win_stage

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shared_answers")]

SAMPLE = ("twenty-envoys", "the-fourth-general", "columns-of-truth", "one-administrator", "the-receipt")
"""Short levels with different scenes. The snapshots show the start and result of every scene."""


def check_first_board(someone: Player) -> None:
    stage = someone.board.stage
    assert stage.scene is not None, someone.shown()
    assert {at for at, _ in routes(stage)} == set(stage.scene.choices()), someone.shown()
    if stage.scene.choices():  # Before the quiet run of an attack, there is nothing to select.
        assert_selection_is_visible(someone)
    assert_shows(someone, someone.body("goal").sentence)


@pytest.mark.parametrize("id", soak_except(ON_A_BOARD, *SAMPLE))
async def test_level_is_won_with_the_keyboard_alone(id: str, tmp_path: Path) -> None:
    level = shipped().level(id)
    async with player(tmp_path, start=id) as someone:
        for stage in range(len(level.stages)):
            if stage and stage == shipped().nights_to_win(id):
                assert someone.home.progress().stars(id) == 3
                await someone.press("E")
            elif stage:
                await someone.onwards()
            check_first_board(someone)
            await win_stage(someone)
            assert someone.session.status in ("between", "won"), someone.shown()
            assert_shows(someone, someone.screen.result.ending.headline)
        assert someone.stars == 3, someone.result
        assert someone.says("V I C T O R Y ◆ ◆ ◆")
    assert someone.home.progress().stars(id) == 3
    assert someone.home.progress().unfinished == ()


async def test_after_a_win_the_campaign_shows_the_stars(tmp_path: Path) -> None:
    async with player(tmp_path) as someone:
        await someone.play("the-fourth-general")
        await win_stage(someone)
        await someone.press("escape")
        assert isinstance(someone.screen, CampaignScreen)
        assert someone.screen.road.ids[someone.screen.road.cursor] == "the-fourth-general"
        assert "3 of 3 stars" in someone.shown()
