"""Messages, Votes and Outcome on the tent board of the main path."""

import pytest

from levels.session import moves
from tests.levels.stages import at_stage
from tests.soak import soak
from tests.tui.screens.player import player
from tui.view.game_board import board_of
from tui.view.panels.body import RenderContext
from tui.view.panels.lines import plain
from tui.view.scenes.film import Animation

WINS = {
    "one-of-three": ("a enter r enter", "space enter", "right enter space enter", "left enter space enter"),
    "your-own-lies": (
        "2 a 3 a 4 a enter",
        "down down enter left*5 enter down enter",
        "space up right right enter",
        "right right down right enter",
    ),
    "sealing-wax": ("down*3 enter", "enter right enter down down right*3 enter", "r enter"),
    "borrowed-seals": ("enter r enter", "space enter right space right space enter", "enter right right enter"),
}
"""The keys that win each stage."""


def assert_overview(you):
    shown = you.shown()
    assert [shown.count(f"─ {title}") for title in ("Messages", "Votes", "Outcome")] == [1, 1, 1], shown
    assert not you.board.stage._hidden, shown


@pytest.mark.parametrize("size", [(80, 24), soak((120, 36))], ids=str)
@pytest.mark.parametrize("id", WINS)
@pytest.mark.usefixtures("shared_answers")
async def test_each_section_is_on_the_screen_once_and_whole(id, size, tmp_path):
    async with player(tmp_path, size) as you:
        await you.play(id)
        for keys in WINS[id]:
            assert_overview(you)
            for key in keys.split():
                await you.press(key)
                assert_overview(you)
            if not you.is_over:
                await you.onwards()
        assert you.stars == 3


async def test_a_traitor_sees_the_tallies_change_for_free(tmp_path):
    async with player(tmp_path) as you:
        await you.play("your-own-lies")
        assert you.says("at L2 R (A) A A R R R 3:4 RETREAT")
        await you.press("space")
        assert you.says("at L2 A (A) A A R R R 4:3 ATTACK")
        assert you.says("A split army!")
        assert not you.match.step.position.score.helped


async def test_one_key_changes_all_that_a_general_is_told_and_one_takes_it_back(tmp_path):
    async with player(tmp_path) as you:
        await you.play("your-own-lies")
        you.skip_stage()
        you.skip_stage()
        await you.press("down space")
        assert you.says("in L4's tent")
        assert you.says("RETREAT in 2 rows: L1 L2")
        await you.press("u")
        assert you.says("RETREAT in 0 rows")
        await you.press("right space")
        assert you.says("RETREAT in 1 row: L1")


async def test_left_leads_from_one_lieutenant_to_the_other(tmp_path):
    async with player(tmp_path) as you:
        await you.play("retreat-to-be-safe")
        await you.press("right left")
        assert you.says("‹L2 Secundus›")


def test_the_rows_arrive_one_by_one():
    session = at_stage("your-own-lies", 2)
    before = board_of(session).scene
    session.play(moves.Draft(0, "my row of notes"))
    session.play(moves.Dispatch())
    film = Animation(before, board_of(session).scene)
    frames = [
        " ".join(map(plain, film.at(tick).draw(RenderContext(80, 17)).lines)) for tick in range(film.ticks)
    ]
    assert list(dict.fromkeys(frame.count("his row") for frame in frames)) == list(range(7))
    assert any("[RAAA-RR]" in frame for frame in frames)


async def test_the_ring_has_a_vote_table_only_while_the_votes_panel_is_hidden(tmp_path):
    async with player(tmp_path, start="three-all") as you:
        await you.begin()
        for size, has_panel in (((80, 24), False), ((120, 36), True), ((80, 24), False)):
            await you.resize(*size)
            assert ("─ Votes" in you.shown(), "votes to" in you.shown()) == (has_panel, not has_panel)
