"""Keys that arrive in a burst, as on a slow connection, act as if typed one by one. Nothing closes twice."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from textual import events
from textual.screen import ModalScreen

import tui.app.screens.board.play
import tui.app.screens.campaign.command_palette
import tui.app.screens.war_room.screen
from tests.soak import soak
from tests.tui.app.screens.player import Player, PlayScreen, SmallScreen, keys, player
from tests.tui.app.screens.reference_keys import win_stage
from tui.app.screens.campaign.command_palette import Palette
from tui.app.screens.dialogs import Find
from tui.app.screens.war_room.screen import WarRoomScreen
from tui.app.screens.window import ClosesOnce, Dialog

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("unpainted")]


async def burst(somebody: Player, text: str) -> None:
    """Send keys without a pause between them."""
    for name in keys(text):
        somebody.app.post_message(events.Key(name, name if len(name) == 1 else None))
    await somebody.settled()


def standing(somebody: Player) -> tuple[Any, ...]:
    """What a player sees."""
    return [type(screen) for screen in somebody.app.screen_stack], somebody.shown()


@pytest.mark.parametrize(
    ("level", "text"),
    [
        soak("the-pedlar", "/ enter*3"),
        ("the-pedlar", "/ c a p enter"),
        soak("the-pedlar", "/ c a p escape d escape"),
        soak("last-word", "d enter x"),
        soak("last-word", "f4 down enter escape*2"),
        soak("last-word", "f5 escape*2"),
        soak("last-word", "f5 pageup escape*2"),
        soak("three-all", "i escape down i enter"),
        # Each of these plans is judged while the next key arrives.
        ("never-changing", "space down space down*2 space up right"),
        soak("", "w f tab down*2 enter backspace 7 enter*2"),
        soak("", "w f s enter*2"),
        soak("", "w f s m i n e escape*2"),
        soak("", "? escape ? escape enter"),
    ],
)
async def test_burst_of_keys_equals_the_same_keys_one_by_one(tmp_path: Path, level: str, text: str) -> None:
    seen = []
    for send in (burst, Player.press):
        async with player(tmp_path / send.__name__, start=level or None) as somebody:
            await send(somebody, text)
            seen.append(standing(somebody))
    assert seen[0] == seen[1]


@pytest.mark.soak
@pytest.mark.usefixtures("number_claims")
async def test_burst_types_the_number_of_a_claim(tmp_path: Path) -> None:
    await test_burst_of_keys_equals_the_same_keys_one_by_one(tmp_path, "three-all", "i 3 backspace 4 enter")


@pytest.mark.soak
async def test_a_key_pressed_while_the_next_stage_opens_acts_there(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async with player(tmp_path, start="change-of-view") as road:
        await win_stage(road)
        await burst(road, "enter")
        await win_stage(road)
        assert road.session.status == "between"
        await burst(road, "enter enter")
        assert (road.session.stage, road.session.status) == (2, "lost")


def below(kind: type) -> Iterator[type]:
    """All classes that inherit from one."""
    for each in kind.__subclasses__():
        yield each
        yield from below(each)


def test_every_dialog_dismisses_only_itself() -> None:
    windows = {kind for kind in below(ModalScreen) if kind.__module__.startswith("tui.")}
    assert {
        Find,
        Palette,
        tui.app.screens.war_room.screen.Write,
        tui.app.screens.board.play.Argue,
    } <= windows
    assert [kind for kind in windows if kind.dismiss not in (ClosesOnce.dismiss, Dialog.dismiss)] == []


async def test_dismissing_a_dialog_twice_closes_it_once(tmp_path: Path) -> None:
    async with player(tmp_path, start="the-pedlar") as somebody:
        await somebody.press("/")
        window = somebody.screen
        assert isinstance(window, Find)
        window.dismiss("one")
        window.dismiss("two")
        await somebody.settled()
        assert isinstance(somebody.screen, PlayScreen)
        assert somebody.panel.search == "one"


@pytest.mark.soak
async def test_a_click_that_hits_nothing_leaves_the_palette_open(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        await burst(somebody, "f5")
        somebody.screen.post_message(events.Click(None, 200, 10, 0, 0, 1, False, False, False, 200, 10))
        await somebody.settled()
        assert isinstance(somebody.screen, Palette)


# Terminals that are too small.


@pytest.mark.soak
async def test_palette_opens_once_and_never_over_the_size_notice(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        for size in ((50, 10), (80, 24), (51, 10), (80, 24)):
            await somebody.resize(*size)
            await burst(somebody, "f5*2")
            assert isinstance(somebody.screen, SmallScreen if size[0] < 60 else Palette)
            assert [type(screen) for screen in somebody.app.screen_stack].count(Palette) <= 1
        await burst(somebody, "escape*2")
        assert len(somebody.app.screen_stack) == 1


@pytest.mark.soak
async def test_screen_opened_in_a_small_terminal_stays_under_the_size_notice(tmp_path: Path) -> None:
    async with player(tmp_path) as somebody:
        await somebody.resize(50, 10)
        somebody.app.show_war_room()
        await somebody.settled()
        assert isinstance(somebody.screen, SmallScreen)
        await somebody.resize(80, 24)
        assert isinstance(somebody.screen, WarRoomScreen)
