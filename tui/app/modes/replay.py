"""The app for viewing recorded games. It saves nothing."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import TYPE_CHECKING, Any

from tui.app.main import StrategikonApp
from tui.app.screens.dialogs import Notice
from tui.app.screens.loading import load_game
from tui.view.campaign.cards import chapter_name

if TYPE_CHECKING:
    from engine.oracle.question import SearchLimits
    from levels.game.recording import RecordedPlay
    from levels.game.session import Session
    from levels.war_room import Setting

GameLoader = Callable[["SearchLimits"], "RecordedPlay"]
"""Loads a recorded game by replaying its moves."""


class ReplayApp(StrategikonApp):
    """Shows recorded games in turn, and exits when the user leaves."""

    OPENS_OWN_SCREEN = True

    def __init__(self, plays: Sequence[GameLoader], **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self._plays = plays

    def on_mount(self) -> None:
        """Open the first game. Textual also calls the base class's handler."""
        self._show(0)

    def _show(self, at: int) -> None:
        load_game(self, self._plays[at], partial(self._shown, at), partial(self._failed, at), back=self.exit)

    def _shown(self, at: int, play: "Session") -> None:
        if play.level is not None:
            play.update_position(chapter=chapter_name(self.pack, play.level.id))
        self.replay(play, place=(at + 1, len(self._plays)), turn=lambda by: self._show(at + by))

    def _failed(self, at: int, error: Exception) -> None:
        """Show why a game cannot be loaded, then continue with the next."""
        onward = partial(self._show, at + 1) if at + 1 < len(self._plays) else self.exit
        self.push_screen(Notice("This game cannot be replayed", [str(error)]), lambda _: onward())

    def show_campaign(self, level: str = "") -> None:
        """Exit, because there is no campaign to return to."""
        self.exit()

    def show_war_room(self, setting: "Setting | None" = None) -> None:
        """Exit, because there is no war room to return to."""
        self.exit()
