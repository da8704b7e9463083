"""The apps behind `strategikon present`. They exit when the lecturer leaves the presentation."""

from typing import Any

from levels.game.session import Session
from levels.war_room.setting import Setting
from tui.app.main import StrategikonApp
from tui.app.screens.war_room.cluster import ClusterScreen
from tui.view.hall.presentation import Presentation


class PresentingApp(StrategikonApp):
    OPENS_OWN_SCREEN = True

    def __init__(self, show: Presentation, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self._show = show

    def on_mount(self) -> None:
        """Open the presentation. Textual also calls the base class's handler."""
        self.present(self._show)

    def show_campaign(self, level: str = "") -> None:
        """Exit, because there is no campaign to return to."""
        self.exit()


class ClusterPresentingApp(StrategikonApp):
    """Shows the running cluster of its `setting` in large type."""

    def show_board(self, session: Session) -> None:
        self.show_screen(ClusterScreen(session, large=True))

    def return_to_war_room(self, setting: Setting | None) -> None:
        self.exit()
