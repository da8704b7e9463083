"""An opening move by an oracle does not block the screen and can be cancelled; such games can be resumed."""

from pathlib import Path
from threading import Event
from typing import Any

import pytest

from engine.oracle.agent import Oracle
from levels.format.load import loads
from levels.war_room import Setting
from tests.levels.cast_oracle_helpers import EVENINGS
from tests.tui.app.screens.player import Player, PlayScreen, player
from tui.app.screens import loading
from tui.app.screens.loading import Opening
from tui.app.screens.war_room.screen import WarRoomScreen

SETTING = Setting(
    {"protocol": "oral-messages", "generals": 4, "depth": 1, "order": "attack", "traitors": [0, 3]},
    {"traitor:0": "oracle", "traitor:3": "you"},
)


async def until_told(somebody: Player, words: str) -> None:
    """Until the screen says so; what it waits for comes from another thread."""
    for _ in range(500):
        if words in somebody.shown():
            return
        await somebody.pilot.pause()
    raise AssertionError(f"never said “{words}”: {somebody.shown()}")


def until_stopped(self: Oracle, run: Any, choice: Any) -> int:
    """Thinks until it is stopped."""
    while not self.limits.stopped:
        assert self.limits.on_progress is not None
        self.limits.on_progress(4_321)
        Event().wait(0.01)
    return int(choice.honest)


@pytest.fixture
def undecided(monkeypatch: pytest.MonkeyPatch) -> None:
    """An oracle that thinks until it is stopped."""
    monkeypatch.setattr(Oracle, "pick", until_stopped)
    monkeypatch.setattr("tui.app.screens.worker.HOLD_SECONDS", 0.001)
    monkeypatch.setattr(loading, "ANNOUNCE_SECONDS", 0.001)


@pytest.mark.usefixtures("undecided")
async def test_opening_move_shows_progress_and_can_be_cancelled(tmp_path: Path) -> None:
    async with player(tmp_path, setting=SETTING) as somebody:
        assert isinstance(somebody.screen, Opening)
        await until_told(somebody, "4,321 positions")
        await somebody.pilot.press("x", "enter", "escape")
        await somebody.settled()
        assert isinstance(somebody.screen, WarRoomScreen)
        assert "oral-messages" in somebody.shown()
    assert not list(tmp_path.glob("transcripts/*"))


@pytest.mark.soak
async def test_game_against_an_oracle_resumes_where_it_left_off(tmp_path: Path) -> None:
    async with player(tmp_path, setting=SETTING) as somebody:
        await somebody.settled()
        assert isinstance(somebody.screen, PlayScreen)
        await somebody.press("r escape")
        await somebody.press("g")
        assert isinstance(somebody.screen, PlayScreen)
        assert somebody.screen.session.drafts == {0: "retreat"}
        await somebody.press("g")
        assert somebody.screen.session.over


@pytest.mark.soak
@pytest.mark.usefixtures("ring")
async def test_cancelled_stage_start_can_be_retried(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    async with player(tmp_path) as somebody:
        somebody.app.open_level(loads(EVENINGS, "beside.toml"))
        await somebody.settled()
        await somebody.press("enter r down r enter")
        assert somebody.session.status == "between"
        await somebody.press("end")
        with monkeypatch.context() as slow:
            slow.setattr(Oracle, "pick", until_stopped)
            await somebody.pilot.press("enter")
            await somebody.pilot.press("escape")
            await somebody.settled()
        assert somebody.session.status == "between"
        await somebody.press("enter")
        assert somebody.session.stage == 1


async def test_enter_does_not_send_hidden_letters(tmp_path: Path) -> None:
    async with player(tmp_path, (60, 20), start="three-all") as somebody:
        await somebody.press("w")
        assert somebody.footer["enter"] == "back"
        before = somebody.session.run.picks
        await somebody.press("a")
        assert somebody.sentence == "Close this page first, with esc."
        assert not somebody.session.drafts
        await somebody.press("enter")
        assert somebody.session.run.picks == before
        assert not somebody.board.opened
