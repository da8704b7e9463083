"""A win keeps its sprites at 80x24 unless Messages needs their lines, and acts out the result."""

import re
from collections import defaultdict
from unittest.mock import patch

import pytest

from levels.format.campaign import shipped
from levels.game import moves
from tests.levels.stages import shown_stage
from tests.paths import BOTH_PATHS
from tests.tui.app.screens.attacker import break_it
from tests.tui.app.screens.player import Player, player
from tests.tui.readable.moments import moments
from tests.tui.snapshots.states import solved
from tui.capture.screenshots import studio
from tui.view.board import pixels
from tui.view.board.bands import HEADS
from tui.view.draw.body import RenderContext
from tui.view.draw.glyphs import UNICODE
from tui.view.game_board import board_of

pytestmark = pytest.mark.usefixtures("shared_answers")

PIXELS = re.compile("[▀▄█]")


def assert_sprites(shown):
    cast, _, rest = shown.partition("─ Messages")
    rows = re.split(r"\n─ (?:Votes|Outcome)", rest)[0].splitlines()[1:]
    empty = sum(not each[: 40 if "Orders" in shown else None].strip("│ ") for each in rows)
    heads = sum(bool(PIXELS.search(each)) for each in cast.splitlines())
    assert heads >= HEADS or empty < HEADS or "folded" in rest, shown


@pytest.mark.usefixtures("no_campaign")
@pytest.mark.parametrize("id", [id for id in BOTH_PATHS if not shipped().level(id).is_page])
@pytest.mark.slow
async def test_the_win_of_every_stage_keeps_its_sprites(id):
    session, wins = shown_stage(id, 1), {}
    for number in range(shipped().nights_to_win(id) or len(session.level.stages)):
        if number:
            session.play(moves.NextStage())
        solved(session)
        wins[f"stage {number + 1}"] = session.step
    async with studio((80, 24)) as game:
        async for _ in moments(game, session, wins):
            assert game.app.screen.result
            assert_sprites(Player(game.app, game.pilot).shown())


@pytest.mark.parametrize("id", [id for id in BOTH_PATHS if shipped().level(id).is_page])
async def test_a_broken_page_keeps_its_sprites(tmp_path, id):
    async with player(tmp_path, start=id) as you:
        await break_it(you)
        assert_sprites(you.shown())


@pytest.mark.parametrize("stage", [1, 2])
def test_a_general_who_attacks_marches_towards_the_city_and_the_other_stays(stage):
    solved(session := shown_stage("one-last-letter", stage))
    scene, walked = board_of(session).scene, defaultdict(list)
    cast = [each.name for each in scene.content.worlds[0].cast]
    with patch.object(pixels, "paint", lambda _, x, y, figure, *__: walked[figure.name].append(x)):
        for tick in range(scene.ticks(scene) - 1):
            scene.frame(scene, tick).draw(RenderContext(80, 18, UNICODE))
    [city] = set(walked[cast[1]])
    marcher, sleeper = ([abs(x - city) for x in walked[cast[at]]] for at in ((0, 2) if stage == 1 else (2, 0)))
    assert marcher == sorted(marcher, reverse=True)
    assert marcher[-1] < marcher[0] / 2
    assert len(set(sleeper)) == 1
