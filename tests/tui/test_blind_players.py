"""Nobody wins a level on the main path without reading the screen, except the very first."""

import pytest

from levels.format.campaign import shipped
from tests.soak import larger, soak
from tests.tui.blind import blind_players, winners

pytestmark = pytest.mark.usefixtures("unpainted")

FIRST, *MAIN_PATH = (id for chapter in shipped().chapters for id in chapter.names if id not in chapter.curious)


@pytest.mark.parametrize("every", [soak(6), *larger(1)])
@pytest.mark.parametrize("id", MAIN_PATH)
@pytest.mark.usefixtures("shared_answers")
async def test_no_blind_player_wins(id, every, tmp_path):
    players = list(blind_players())[MAIN_PATH.index(id) % every :: every]
    assert await winners(id, tmp_path, players) == []


async def test_a_blind_player_who_wins_is_noticed(tmp_path):
    players = [each for each in blind_players() if each[0] == "a enter"]
    assert await winners("the-order", tmp_path, players) == ["a enter"]
