"""`present --phones`, from the command line to a scripted phone on 127.0.0.1."""

from io import StringIO
from pathlib import Path
from random import Random

import pytest

from levels.lecture.room.lecture import restore, save
from levels.lecture.room.room import Room
from tests.tui.app.screens.player import Player
from tui.app.modes.room import RoomApp
from tui.cli import hosting, launch
from tui.cli.entry import run
from tui.web.phones.demo import Bot


@pytest.fixture
def started(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> list[RoomApp]:
    """Collects the apps that the command would run."""
    apps: list[RoomApp] = []
    monkeypatch.setenv("STRATEGIKON_HOME", str(tmp_path))
    monkeypatch.setattr(launch, "no_terminal", lambda: False)
    monkeypatch.setattr(hosting, "local_addresses", lambda: ["192.0.2.7"])
    monkeypatch.setattr(hosting, "prepare_terminal", lambda: False)
    monkeypatch.setattr(hosting, "run_app", lambda app: apps.append(app) or 0)
    return apps


@pytest.mark.soak
@pytest.mark.usefixtures("retired_levels_start")
async def test_a_phone_from_host_votes_in_secret(tmp_path: Path, started: list[RoomApp]) -> None:
    room = Room()
    token = room.join(room.code)
    save(room, tmp_path / "room.json")
    launch.present("three-tents", phones=True, address="127.0.0.1", port=0)
    (app,) = started
    async with app.run_test(size=(80, 24)) as pilot:
        while len(app.screen_stack) < 2:
            await pilot.pause()
        lecturer = Player(app, pilot)

        def counts() -> list[str]:
            lines = str(app.projector.query_one("#wall").content).splitlines()
            return [line.split()[-1] for line in lines if line.strip()][-4:]

        async with Bot(app.server.address, "", token) as phone:
            await lecturer.press("enter*9")
            assert app.activity.polling.show.page.vote == "p0"
            await phone.until(lambda view: "Which decision is safe" in str(view["questions"]))
            await phone.answer(Random(0), [1])
            app.tick()
            assert restore(tmp_path / "room.json").votes == (0, 1, 0, 0)
            assert lecturer.sentence.startswith("Voted by phone: 1 of 1.")
            assert counts() == ["__"] * 4

            await lecturer.press("c")
            assert "Scan with your phone" in lecturer.shown()
            await lecturer.press("escape 2 enter 3 enter enter enter")
            assert counts() == ["2", "4", "0", "0"]
            assert lecturer.sentence == "The vote has ended: 1 by phone, 5 by hand."
            await phone.until(lambda view: view["phase"] == "closed")

            await lecturer.press("b")
            assert not app.projector.query_one("#wall").display
            await lecturer.press("b n")
            assert "This clears all votes." in lecturer.shown()
            await lecturer.press("escape ?")
            assert "c shows the QR code" in lecturer.shown()
            assert "ctrl+p" not in "".join(str(text.content) for text in app.screen.query("Static"))
            await lecturer.press("escape")
            assert counts() == ["2", "4", "0", "0"]

            await lecturer.press("v enter")
            await phone.until(lambda view: view["questions"])
            assert counts() == ["2", "3", "__", "__"]

            # With no hands to count, one key ends the vote and one turns the page.
            await lecturer.press("enter")
            await phone.until(lambda view: "What do you do?" in str(view["questions"]))
            await phone.answer(Random(0), [0])
            await lecturer.press("enter enter")
            assert (app.activity.polling.show.page.of, app.activity.polling.show.page.deed) == (
                "of 1 of you",
                "marched alone",
            )

            await lecturer.press("n enter")
            assert app.activity.polling.show.saved_state == ""


@pytest.mark.parametrize(
    ("options", "message"),
    [("--phones", "was not opened"), ("--phones --plain", "count hands"), ("--port 9000", "add --phones")],
)
def test_refusals_start_no_server(
    started: list[RoomApp],
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    options: str,
    message: str,
) -> None:
    monkeypatch.setattr("sys.stdin", StringIO("\n"))
    assert run(["present", "three-tents", *options.split()]) == 2
    assert message in capsys.readouterr().err
    assert not started
