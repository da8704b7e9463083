"""Messages, Votes and Outcome on the tent board of the main path."""

from levels.session import moves
from tests.levels.stages import at_stage
from tests.tui.screens.player import PlayScreen, player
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
        assert you.says("L3's table")
        assert you.says("Under L4: 5A 1R")
        await you.press("u")
        assert you.says("Under L4: 6A 0R")
        await you.press("down space")
        assert you.says("L4's table")
        assert you.says("Under L3: 5A 1R")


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


async def test_a_table_among_six_generals_has_a_tie_that_the_one_among_seven_beside_it_lacks(tmp_path):
    async with player(tmp_path) as you:
        await you.app.push_screen(PlayScreen(at_stage("your-own-lies", 3)))
        await you.press("up up space down down enter down space")
        assert you.says("Votes: L3 among 6, and 7")
        assert "Under L4: 2A 2R, tie!│Under L4: 3A 2R" in you.shown()
        assert "1A 4R: he retreats   │4A 2R: he attacks" in you.shown()


async def test_each_wrong_seal_is_explained_in_its_own_words(tmp_path):
    async with player(tmp_path) as you:
        await you.app.push_screen(PlayScreen(at_stage("sealing-wax", 2)))
        causes = set()
        for keys in ("space down down enter", "right enter", "right enter", "right right enter"):
            await you.press(keys)
            causes.add(you.screen.board.scene.cause)
        assert len(causes) == 4
        assert all("an old RETREAT. Its seal" in each for each in causes)


async def test_a_forgery_from_the_menu_is_rejected_with_its_reason(tmp_path):
    async with player(tmp_path) as you:
        await you.play("sealing-wax")
        await you.press("space down down enter")
        assert you.says("Nobody would take that: the seal of C does not match this letter.")
        assert you.says("[ATTACK (C L2)]")
