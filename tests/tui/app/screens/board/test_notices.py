"""A notice stays while the state that it describes lasts, and no longer."""

from pathlib import Path
from threading import Event

import pytest

from tests.tui.app.screens.board.oracle_helpers import until
from tests.tui.app.screens.player import player
from tests.tui.app.screens.war_room.cluster_helpers import live
from tui.app.screens.worker import Wait

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("unpainted")]


@pytest.fixture(autouse=True)
def no_timeout(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("tui.app.notices.NOTICE_SECONDS", 600)


async def test_nothing_to_send_ends_when_the_clock_waits_for_messages(tmp_path: Path) -> None:
    async with live(tmp_path, "pbft-traitor") as you:
        await you.watch("The clock waits for you")
        await you.press("enter enter")
        assert you.sentence.startswith("There is nothing to send.")
        while not you.screen._waiting:
            you.screen.clock.advance(0.2)
            await you.heard()
        assert you.sentence.startswith("The clock waits for you")


@pytest.mark.parametrize(("key", "refusal"), [("request", "takes a client request"), ("drop", "none to drop")])
async def test_a_refusal_in_the_cluster_lasts_until_the_key_would_work(
    tmp_path: Path, key: str, refusal: str
) -> None:
    async with live(tmp_path) as you:
        await you.press(you.app.keyring.key(key))
        you.screen.clock.advance(0.1)
        await you.heard()
        assert refusal in you.sentence
        await you.watch("leads term 1", seconds=0.5)


@pytest.mark.parametrize("change", ["resize", "another screen", "a move"])
async def test_a_notice_on_the_board_ends_without_a_key(tmp_path: Path, change: str) -> None:
    async with player(tmp_path, start="last-word") as you:
        board = you.screen
        await you.press("f9")
        board.redraw()
        assert "does nothing here" in you.sentence
        if change == "resize":
            await you.resize(120, 36)
        elif change == "another screen":
            board.do_describe()
        else:
            board.action_command("cycle")
        await you.settled()
        assert "does nothing here" not in board.view.story.text


async def test_progress_ends_with_its_job(tmp_path: Path) -> None:
    async with player(tmp_path, start="one-last-letter") as you:
        story, done = you.sentence, Event()
        you.screen.worker.start(lambda _: done.wait(20), lambda _: None, Wait())
        await until(you, "Thinking")
        done.set()
        await you.settled()
        assert you.sentence == story


async def test_a_toast_stays_with_its_screen(tmp_path: Path) -> None:
    async with player(tmp_path) as you:
        await you.press("ctrl+c")
        assert you.app._notifications
        await you.press("enter")
        assert not you.app._notifications


async def test_an_error_in_a_field_ends_when_the_text_is_edited(tmp_path: Path) -> None:
    async with player(tmp_path) as you:
        you.screen.do_from_a_friend()
        await you.settled()
        await you.press("x enter")
        complaint = you.screen.query_one("#complaint")
        assert str(complaint.content)
        await you.press("backspace")
        assert not str(complaint.content)
