"""Moves run in the worker: keys keep their order, escape cancels, and the UI thread stays free."""

import asyncio
from collections.abc import Iterator
from pathlib import Path
from threading import Event

import pytest
from textual import events
from textual.app import App

from engine.oracle.question import SearchLimits
from levels.game.moves import Hint
from levels.game.session import Session
from levels.stage.turns import Stopped
from tests.tui.app.screens.board.oracle_helpers import quick, until
from tests.tui.app.screens.player import PlayScreen, player
from tests.tui.small_pack import PACK
from tui.app.screens import worker

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("unpainted")]


@pytest.fixture
def may_play(monkeypatch: pytest.MonkeyPatch) -> Iterator[Event]:
    """Moves hang while this event is cleared."""
    event, compute = Event(), Session.compute_step
    event.set()
    monkeypatch.setattr(Session, "compute_step", lambda *given: event.wait(20) and compute(*given))
    monkeypatch.setattr(worker, "HOLD_SECONDS", 0)
    yield event
    event.set()


@pytest.mark.usefixtures("ring")
async def test_a_burst_of_keys_reaches_the_dialog_that_a_move_opens(tmp_path: Path, monkeypatch) -> None:
    monkeypatch.setattr(PlayScreen, "_has_failed", True)  # A claim needs a failed try.
    async with player(tmp_path, pack=PACK, lesson=(), start="lies") as traitor:
        await traitor.begin()
        for key in "rsui42":
            traitor.app.post_message(events.Key(key, key))
        await traitor.settled()
        assert dict(traitor.session.drafts) == {0: "retreat"}
        assert traitor.screen.focused.value == "42"


@pytest.mark.parametrize(("last", "drafts"), [("", {0: "retreat", 2: "retreat"}), ("escape", {})])
async def test_keys_queue_behind_a_slow_move_and_escape_drops_them(
    tmp_path: Path, may_play: Event, last: str, drafts: dict[int, str]
) -> None:
    async with player(tmp_path, pack=PACK, lesson=(), start="lies") as traitor:
        await traitor.begin()
        may_play.clear()
        await quick(traitor, "r")
        await until(traitor, "esc stops it.")
        await quick(traitor, f"3 r u 4 r {last}")
        assert not traitor.session.drafts
        may_play.set()
        await traitor.settled()
        assert isinstance(traitor.screen, PlayScreen)
        assert dict(traitor.session.drafts) == drafts


async def test_a_worker_runs_in_a_plain_textual_app() -> None:
    async with App().run_test() as pilot:
        results: list[int] = []
        worker.Worker(pilot.app.screen).start(lambda _: 42, results.append, worker.Wait())
        await pilot.app.workers.wait_for_complete()
        await pilot.pause()
        assert results == [42]


async def test_the_guard_notices_the_oracle_on_the_ui_thread(
    tmp_path: Path, ui_thread_calls: list[str]
) -> None:
    async with player(tmp_path, pack=PACK, lesson=(), start="lies") as traitor:
        await traitor.begin()
        assert not ui_thread_calls
        traitor.screen.call_later(lambda: traitor.session.play(Hint()))
        await traitor.settled()
    assert {call.split()[0] for call in ui_thread_calls} >= {"play", "solve", "ask"}
    ui_thread_calls.clear()


async def test_a_job_that_is_stopped_by_closing_the_app_reports_no_error(tmp_path: Path) -> None:
    """The browser page closes the app to change the student ID, even while a level is opening."""
    began, may_end, errors = Event(), Event(), list[Exception]()

    def work(limits: SearchLimits) -> None:
        began.set()
        may_end.wait(20)
        if limits.stopped:
            raise Stopped

    async with player(tmp_path, pack=PACK, lesson=(), start="lies") as you:
        jobs = worker.Worker(you.screen)
        jobs.start(work, print, worker.BACKGROUND, errors.append)
        await asyncio.to_thread(began.wait, 20)
        you.app.workers.cancel_all()
        may_end.set()
        while jobs.busy:
            await you.pilot.pause()
        assert errors == []
