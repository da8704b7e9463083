"""What the war room's two screens share: lists that can be clicked, and resuming an unfinished game."""

from textual import events
from textual.message import Message
from textual.widgets import Static

from levels import war_room
from levels.game.move_rules import Refused
from levels.store.progress import Unfinished
from levels.store.recorder import Busy
from levels.store.transcript import TranscriptError
from tui.app.screens.base import GameScreen
from tui.app.stylesheets import STYLES


class Lines(Static):
    """A list that posts `Clicked` when a line is clicked."""

    class Clicked(Message):
        def __init__(self, list_id: str | None, place: int) -> None:
            super().__init__()
            self.list_id, self.place = list_id, place

    def on_click(self, event: events.Click) -> None:
        self.post_message(self.Clicked(self.id, event.y))


class WarRoomBase(GameScreen):
    """Offers to resume the latest war room game. Subclasses draw themselves in `redraw`."""

    CSS_PATH = str(STYLES / "war_room.tcss")
    HORIZONTAL_BREAKPOINTS = [(0, "-slim"), (76, "-narrow"), (120, "-wide")]

    def __init__(self) -> None:
        super().__init__()
        self._unfinished: list[Unfinished] = []
        """Unfinished war room games, newest first."""

    def redraw(self) -> None:
        raise NotImplementedError

    def on_mount(self) -> None:
        plays = self.game.home.progress().unfinished
        self._unfinished = [play for play in plays if play.level_id == war_room.ID]
        self.redraw()
        if self._unfinished:
            key = self.game.keyring.key("go-on")
            what = war_room.title_of(self._unfinished[0].path) or "A game"
            text = f"{what} is unfinished: {key} resumes where you left off."
            self.game.notices.show(self, text, about=lambda: self._unfinished[:1], timed=False)

    def on_resize(self) -> None:
        self.after_refresh_if_open(self.redraw)

    def inactive_commands(self) -> set[str]:
        return set() if self._unfinished else {"go-on"}

    def do_go_on(self) -> None:
        """Resume the latest game that loads. Drop any that fail, and report the first error."""
        self._resume_latest("")

    def _resume_latest(self, why: str) -> None:
        if not self._unfinished:
            self.redraw()
            self.announce(why or "There is no war room game to resume.")
            return

        def failed(error: Exception) -> None:
            if not isinstance(error, (Busy, TranscriptError, Refused)):
                raise error
            self._unfinished.pop(0)
            self._resume_latest(why or str(error).splitlines()[0])

        self.game.resume_setting(self._unfinished[0], failed)
