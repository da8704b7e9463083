"""Messages, Votes and Outcome on the tent board of the main path."""

from levels.session import moves
from tests.levels.stages import at_stage
from tests.tui.screens.player import player
from tui.view.game_board import board_of
from tui.view.panels.body import RenderContext
from tui.view.panels.lines import plain
from tui.view.scenes.film import Animation


async def test_a_traitor_sees_the_tallies_change_for_free(tmp_path):
    async with player(tmp_path) as you:
        await you.play("your-own-lies")
        assert you.says("at L2 R (A) A A R R R 3:4")
        await you.press("space")
        assert you.says("at L2 A (A) A A R R R 4:3")
        assert you.says("L2 attacks"), you.shown()
        assert not you.match.step.position.score.helped


async def test_votes_shows_the_table_of_the_selected_receiver(tmp_path):
    async with player(tmp_path) as you:
        await you.play("your-own-lies")
        you.skip_stage()
        you.skip_stage()
        await you.press("down space")
        assert you.says("in L3's tent")
        assert you.says("RETREAT in 1 row: L2")
        await you.press("u")
        assert you.says("RETREAT in 0 rows")
        await you.press("down space")
        assert you.says("in L4's tent")
        assert you.says("RETREAT in 1 row: L1")


def test_the_outcome_is_withheld_until_the_letters_have_travelled():
    session = at_stage("your-own-lies", 1)
    before = board_of(session).scene
    session.play(moves.Dispatch())
    film = Animation(before, board_of(session).scene)
    *running, last = (
        " ".join(map(plain, film.at(tick).draw(RenderContext(80, 17)).lines)) for tick in range(film.ticks)
    )
    assert len(set(running)) > 5
    assert not any("The loyal agree" in each for each in running)
    assert "The loyal agree" in last
