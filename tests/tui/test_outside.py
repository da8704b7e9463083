"""Failures outside the screens: settings, disks, streams and games that cannot be resumed."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from textual.widgets import Input, Static

from levels.game import moves, opening
from levels.game.move_rules import Refused
from levels.game.play import play
from levels.store.home import Home
from tests.tui.app_helpers import SMALL, match_of, settled, status
from tests.tui.small_pack import PACK, leave_unfinished
from tui.app.main import StrategikonApp
from tui.app.screens.board.briefing import BriefingScreen
from tui.app.screens.board.play import PlayScreen
from tui.app.screens.campaign.screen import CampaignScreen
from tui.app.screens.dialogs import Argue
from tui.capture.screenshots import MemoryHome

Make = Callable[..., StrategikonApp]
FULL = "This game is not being saved: the disk is full."

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("unpainted", "ordered_keys")]


@pytest.mark.parametrize("theme", ["dusk", 5, None, "", "\x1b"])
async def test_unknown_theme_falls_back_to_the_default(small_app: Make, theme: Any) -> None:
    app = small_app(home=MemoryHome(theme=theme))
    async with app.run_test(size=SMALL):
        assert app.theme == "strategikon-night"


@pytest.mark.soak
@pytest.mark.usefixtures("ring")
async def test_claim_accepts_only_digits_and_asks_again_if_rejected(
    small_app: Make, monkeypatch: pytest.MonkeyPatch
) -> None:
    given: list[int] = []

    def refuse(session: Any, move: moves.Move, limits: Any) -> Any:
        if isinstance(move, moves.Argue):
            given.append(move.number)
            raise Refused("That is no answer.")
        return play(session.step.position, move, limits)

    monkeypatch.setattr("levels.game.session.Session.compute_step", refuse)
    monkeypatch.setattr(PlayScreen, "_has_failed", True)
    app = small_app(start="lies")
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("enter", "i")
        await pilot.press(*"-5+_1.2345678")
        assert app.screen.query_one(Input).value == "512345"
        await pilot.press("enter")
        await settled(app, pilot)
        assert given == [512345]
        assert isinstance(app.screen, Argue)
        assert "That is no answer." in str(app.screen.query_one("#complaint", Static).render())


async def test_warning_during_a_game_is_shown_once(small_app: Make) -> None:
    home = MemoryHome()
    app = small_app(start="the-order", home=home)
    async with app.run_test(size=SMALL) as pilot:
        await pilot.pause()
        home._warn(FULL)
        await pilot.press("a")
        assert status(app) == FULL
        await pilot.press("r")
        assert status(app) != FULL


async def test_warning_at_the_end_of_a_game_is_shown(small_app: Make) -> None:
    home = MemoryHome()
    app = small_app(start="the-order", home=home)
    async with app.run_test(size=SMALL) as pilot:
        await pilot.pause()
        await pilot.press("r")
        home._warn(FULL)
        match_of(app).dispatch()
        app.show_board(match_of(app))
        await pilot.pause()
        assert app.screen.result.debrief
        assert status(app) == FULL


@pytest.mark.soak
async def test_stale_game_does_not_hide_the_others(
    small_app: Make, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    real = opening.resume

    def resume(path: object, *rest: Any) -> Any:
        if rest[0].id == "lies":
            raise Refused("The level has changed since this was played.")
        return real(path, *rest)

    monkeypatch.setattr(opening, "resume", resume)
    home = leave_unfinished(Home(tmp_path), "the-order", "lies")
    app = small_app(home=home)
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("g")
        assert match_of(app).level.id == "the-order"
    app = small_app(home=leave_unfinished(Home(tmp_path / "other"), "lies"))
    async with app.run_test(size=SMALL) as pilot:
        await pilot.press("enter")
        assert isinstance(app.screen, CampaignScreen)
        assert status(app) == "Three lies: The level has changed since this was played."
        await pilot.press("enter")
        assert isinstance(app.screen, BriefingScreen)


@pytest.mark.parametrize(
    ("given", "id"),
    [({"start": "lies"}, "lies"), ({"level": PACK.level("lies")}, "lies"), ({"start": "lesson"}, "last-word")],
)
async def test_unfinished_level_is_offered(
    small_app: Make, tmp_path: Path, given: dict[str, Any], id: str
) -> None:
    app = small_app(home=leave_unfinished(Home(tmp_path), id, "the-order"), **given)
    async with app.run_test(size=SMALL) as pilot:
        await pilot.pause()
        assert isinstance(app.screen, CampaignScreen)
        await pilot.press("enter")
        assert match_of(app).level.id == id
