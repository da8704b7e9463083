"""`strategikon play FILE --watch`: what authors see when they save a level."""

import os
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from levels.format.campaign import shipped
from levels.game.session import Session
from levels.store.home import Home
from tests.sessions import hints_shown
from tests.tui.app_helpers import SMALL, settled, status
from tui.app.modes.watch import MAX_MISSING_POLLS, FileErrors, WatchingApp
from tui.app.screens.board.briefing import BriefingScreen
from tui.app.screens.board.play import PlayScreen
from tui.app.screens.campaign.screen import CampaignScreen
from tui.cli.commands.new_level import TEMPLATE
from tui.cli.entry import run
from tui.view.game_board import board_of

pytestmark = pytest.mark.usefixtures("unpainted", "ordered_keys")

LEVEL = TEMPLATE.format(id="mine", title="Mine")
SCENARIO = LEVEL[LEVEL.index("[scenario]") : LEVEL.index("[player]")]


@pytest.fixture
def watch(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Callable[[str], WatchingApp]:
    """An app that watches mine.toml with this content. It looks only when a test tells it to."""
    monkeypatch.setattr(WatchingApp, "check", lambda _: None)
    monkeypatch.setattr("tui.app.modes.watch.POLL_SECONDS", 1e6)

    def make(text: str) -> WatchingApp:
        file = tmp_path / "mine.toml"
        if text:
            file.write_text(text, encoding="utf-8")
        app = WatchingApp(str(file), home=Home(tmp_path / "home"), pack=shipped())
        app.animation_level = "none"
        return app

    return make


async def saved(app: WatchingApp, pilot: Any, text: str) -> None:
    """Save the file as editors do: a new one takes the place of the old one."""
    new = Path(app.file).with_suffix(".new")
    new.write_text(text, encoding="utf-8")
    os.replace(new, app.file)
    await looked(app, pilot, 2)


async def looked(app: WatchingApp, pilot: Any, times: int) -> None:
    for _ in range(times):
        app.poll_file()
    await settled(app, pilot)


def play_of(app: WatchingApp) -> Session:
    assert isinstance(app.screen, PlayScreen)
    return app.screen.session


async def test_the_board_shows_the_new_text(watch: Callable[[str], WatchingApp]) -> None:
    app = watch(LEVEL)
    async with app.run_test(size=SMALL) as pilot:
        await settled(app, pilot)
        assert isinstance(app.screen, PlayScreen)
        await saved(app, pilot, LEVEL.replace("What the player needs", "All that he needs"))
        assert isinstance(app.screen, PlayScreen)
        assert app.screen.board.story.startswith("All that he needs")


@pytest.mark.usefixtures("ring")
async def test_errors_cover_the_board_until_the_file_is_fixed(watch: Callable[[str], WatchingApp]) -> None:
    app = watch(LEVEL)
    async with app.run_test(size=SMALL) as pilot:
        await settled(app, pilot)
        await pilot.press("r", "down", "r", "down")
        play = app.screen
        await saved(app, pilot, LEVEL.replace("depth = 1", "depth = one").replace("[0, 6]", "[0, 9]"))
        assert isinstance(app.screen, FileErrors)
        text = str(app.screen._text())
        assert "line 12, column 9: “depth” must be a whole number, not “one”" in text
        assert "line 14, column 16: there is no general 9" in text
        await saved(app, pilot, LEVEL.replace("generals = 7", "generals = 8"))
        assert app.screen is play, "the panel and the cursor stay"
        assert [move["label"] for move in app._moves] == ["retreat", "retreat"]
        assert "L7" in " ".join(map(str, board_of(play_of(app)).describe))
        assert status(app) == "Reloaded the file."


@pytest.mark.soak
@pytest.mark.usefixtures("ring")
async def test_moves_that_are_no_longer_possible_are_counted(watch: Callable[[str], WatchingApp]) -> None:
    app = watch(LEVEL)
    async with app.run_test(size=SMALL) as pilot:
        await settled(app, pilot)
        await pilot.press("r", "down", "r", "enter")
        assert len(app._moves) == 3
        bet = '[bet]\nquestion = "How many?"\noptions = ["one", "two"]\nanswer = "two"\n\n[text]'
        await saved(app, pilot, LEVEL.replace("[text]", bet))
        assert isinstance(app.screen, BriefingScreen)
        assert status(app).endswith("3 of your 3 moves are no longer valid.")


@pytest.mark.soak
async def test_requested_hints_survive_a_reload(watch: Callable[[str], WatchingApp]) -> None:
    app = watch(LEVEL)
    async with app.run_test(size=SMALL) as pilot:
        await settled(app, pilot)
        await pilot.press("h", "y")
        await settled(app, pilot)
        await pilot.press("enter", "r")
        made = [move["move"] for move in app._moves]
        assert made == ["hint", "set"]
        await saved(app, pilot, LEVEL.replace("generals = 7", "generals = 8"))
        await settled(app, pilot)
        assert [move["move"] for move in app._moves] == made
        assert len(hints_shown(play_of(app))) == 1


async def test_unchanged_file_is_not_reloaded(
    watch: Callable[[str], WatchingApp], monkeypatch: pytest.MonkeyPatch
) -> None:
    app = watch(LEVEL)
    async with app.run_test(size=SMALL) as pilot:
        await looked(app, pilot, MAX_MISSING_POLLS + 2)
        with monkeypatch.context() as patch:
            patch.setattr("tui.app.modes.watch.read_bytes", lambda *_: pytest.fail("it was read"))
            await looked(app, pilot, 3)
        await saved(app, pilot, LEVEL.replace("What the player needs", "All that he needs"))
        assert isinstance(app.screen, PlayScreen)
        assert app.screen.board.story.startswith("All that he needs")


@pytest.mark.soak
async def test_briefly_missing_file_is_tolerated(watch: Callable[[str], WatchingApp]) -> None:
    app = watch(LEVEL)
    async with app.run_test(size=SMALL) as pilot:
        await settled(app, pilot)
        folder = Path(app.file).parent
        away = folder.rename(folder.with_name("away"))
        await looked(app, pilot, MAX_MISSING_POLLS - 1)
        assert isinstance(app.screen, PlayScreen)
        await looked(app, pilot, 1)
        assert isinstance(app.screen, FileErrors)
        away.rename(folder)
        await looked(app, pilot, 2)
        assert isinstance(app.screen, PlayScreen)


@pytest.mark.soak
async def test_file_may_start_out_invalid_or_missing(
    watch: Callable[[str], WatchingApp],
) -> None:
    app = watch("")
    async with app.run_test(size=SMALL) as pilot:
        await settled(app, pilot)
        assert isinstance(app.screen, FileErrors)
        await pilot.press("enter")
        assert isinstance(app.screen, CampaignScreen)
        await saved(app, pilot, LEVEL[:40])
        assert isinstance(app.screen, FileErrors)
        await saved(app, pilot, SCENARIO)
        assert board_of(play_of(app)).header.title == "mine"


@pytest.mark.soak
@pytest.mark.usefixtures("few_random_plays")
async def test_failed_checks_are_reported_during_the_game(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    said: list[str] = []
    monkeypatch.setattr(WatchingApp, "notify", lambda _, text, **__: said.append(text))
    file = tmp_path / "mine.toml"
    file.write_text(LEVEL.replace("par = 3", "par = 5"), encoding="utf-8")
    app = WatchingApp(str(file), home=Home(tmp_path / "home"), pack=shipped())
    async with app.run_test(size=SMALL) as pilot:
        await settled(app, pilot)
    assert said == ["line 25: par is not 5: the oracle proves 3. Run `strategikon check --fix` to correct it"]


@pytest.mark.parametrize("arguments", [["last-word"], [], ["mine.toml"]])
def test_unwatchable_arguments_are_rejected(arguments: list[str], capsys: pytest.CaptureFixture[str]) -> None:
    assert run(["play", *arguments, "--watch"]) == 2
    assert "--watch needs" in capsys.readouterr().err
