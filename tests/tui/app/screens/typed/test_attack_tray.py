"""An attack on code has the controls of the paths: sprites, and a tray of moves with digits."""

import pytest

from levels.format.campaign import shipped
from levels.format.page.page import page_of
from tests.soak import soak_except
from tests.tui.app.screens.attacker import break_it, make
from tests.tui.app.screens.hands import Mouse
from tests.tui.app.screens.player import player
from tui.view.typed.board.attack import frame_of
from tui.view.typed.board.board import figure_of

pytestmark = pytest.mark.slow

REAL_BUGS = (
    *("signed-update", "expired-lease", "stale-read", "high-watermark"),
    *("lost-entry", "catching-up", "forked-chain", "the-fast-track"),
)


@pytest.mark.parametrize("controls", ["digits", "clicks", "shortcuts"])
@pytest.mark.parametrize("id", soak_except(REAL_BUGS, "stale-read", "signed-update"))
async def test_each_real_bug_is_broken_at_par(id, controls, tmp_path):
    async with player(tmp_path, start=id) as you:
        if controls == "clicks":
            you.hands = Mouse(you)
        await break_it(you, by_digit=controls != "shortcuts")
        assert len(you.screen.now.decisions) == page_of(shipped().level(id)).file.attack.par


async def test_space_takes_the_first_move_and_the_arrows_follow_the_columns(tmp_path):
    async with player(tmp_path, start="stale-read") as you:
        await you.press("enter")
        screen = you.screen
        assert you.says("1 Ask it to write")
        await you.press("space right down")
        assert you.says("COPY to S2")
        await you.press("9")
        assert you.says("No option has that digit")
        await you.press("space")
        assert list(map(str, screen.now.decisions)) == ["ask S1 write", "talk S1 S2"]
        await you.press("up")
        assert "‹S2›" in you.shown()


async def test_a_shortcut_with_several_meanings_lists_them_in_the_tray(tmp_path):
    async with player(tmp_path, start="high-watermark") as you:
        await you.press("enter")
        screen = you.screen
        await you.press("k")
        assert you.says("2 Stop A for good")
        await you.press("escape")
        assert you.screen is screen
        assert you.says("1 Ask it to write")
        await you.press("k 2")
        assert str(screen.now.decision) == "kill A"
        assert "‹A› dead" in you.shown()


@pytest.mark.parametrize("keys", ["9 2", "enter up enter down enter"])
async def test_the_last_move_can_be_made_on_the_smallest_screen(keys, tmp_path):
    async with player(tmp_path, (60, 20), start="stale-read") as you:
        await you.press(f"enter 1 1 {keys}")
        assert str(you.screen.now.decision) == "ask S1 12"


async def test_a_digit_keeps_its_meaning(tmp_path):
    async with player(tmp_path, start="stale-read") as you:
        await you.press("enter right 5")
        assert you.says("“Talk with S3” is not possible now")
        await you.press("3 5 5")
        assert list(map(str, you.screen.now.decisions)) == ["timeout S2", "talk S2 S3"]


@pytest.mark.parametrize("id", soak_except(REAL_BUGS, "stale-read"))
async def test_the_chart_stays_on_a_small_screen(id, tmp_path):
    async with player(tmp_path, (80, 24), start=id) as you:
        await you.press("enter")
        for decision in you.screen.page.target.solution:
            await make(you, decision)
            assert "─ Messages" in you.shown()


@pytest.mark.parametrize("key", ["t", "pagedown"])
async def test_code_that_has_no_room_is_shown_on_request(key, tmp_path):
    async with player(tmp_path, (80, 24), start="stale-read") as you:
        await you.press("enter 3")
        assert "─ Code" not in you.shown()
        await you.press(key)
        assert "on timer():" in you.shown()
        await you.press("escape")
        assert you.says("1 Ask it to write")


async def test_no_move_is_made_while_an_earlier_step_is_shown(tmp_path):
    async with player(tmp_path, start="stale-read") as you:
        await you.press("enter 1")
        await you.strike("[")
        await you.press("1 space")
        assert you.says("To make a move, first go back")
        assert len(you.screen.now.decisions) == 1


async def test_a_new_leader_gets_the_consuls_sprite(tmp_path):
    async with player(tmp_path, start="stale-read") as you:
        await you.press("enter")
        screen, target = you.screen, you.screen.page.target

        def sprites():
            processes = frame_of(screen.program, screen.now).processes
            return [figure_of(each, target.table.sprites).sprite for each in processes]

        assert sprites() == ["caesar", "person", "woman"]
        for decision in target.solution[:2]:
            await make(you, decision)
        assert sprites() == ["caesar", "caesar", "woman"]


async def test_the_tray_is_plain_in_ascii_and_names_a_rebound_digit(tmp_path):
    async with player(tmp_path, start="stale-read", ascii=True, keys={"attack-hold": "1"}) as you:
        await you.press("enter")
        assert you.shown().isascii()
        assert you.says("! Ask it to write")
        await you.strike("!")
        await you.settled()
        assert str(you.screen.now.decision) == "ask S1 write"
