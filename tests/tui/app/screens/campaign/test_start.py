"""The first screen shows the player's current progress."""

from pathlib import Path

from levels.store.home import Home
from tests.levels.store.home_helpers import GO, WON, play
from tests.tui.app.screens.player import PlayScreen, player


async def test_new_progress_is_shown_immediately(tmp_path: Path) -> None:
    home = Home(tmp_path)
    play(home, "one-last-letter", GO, WON).close()
    home.progress()
    play(home, "chain-of-worlds", GO, WON).close()
    async with player(tmp_path) as somebody:
        # The next level is that of the lesson after the two.
        assert somebody.screen.road.card.id == "three-worlds"
        assert "Recommended next." in somebody.shown()


async def test_early_key_press_sees_the_saved_games(tmp_path: Path) -> None:
    async with player(tmp_path, start="the-fourth-general") as somebody:
        await somebody.begin()
        await somebody.press("space")
        drafts = somebody.session.drafts
    async with player(tmp_path) as somebody:
        await somebody.press("enter")
        assert isinstance(somebody.screen, PlayScreen)
        assert somebody.session.drafts == drafts != {}


async def test_unwritable_home_is_reported_immediately(tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    async with player(tmp_path / "file" / "home") as somebody:
        assert somebody.sentence.endswith("is not a folder: nothing will be saved.")
