"""What the parts of the editor may use of its screen, and how they report a problem."""

from typing import Protocol

from engine.simulator.host import SimulatorUnavailableError
from levels.format.io.errors import LevelErrors
from levels.game.move_rules import Refused
from levels.game.session import Session
from tui.app.game_app import GameApp
from tui.app.widgets.code_editor import CodeEditor
from tui.view.draw.lines import Tone


class Host(Protocol):
    """The members of `PageScreen` that its parts use."""

    session: Session
    editor: CodeEditor

    @property
    def game(self) -> GameApp: ...

    @property
    def is_active(self) -> bool: ...

    def redraw(self) -> None: ...

    def announce(self, text: str, tone: Tone = ...) -> None: ...


def tell(screen: Host, text: str) -> None:
    """Show a notice on the top screen, since a hint can be asked for from the screen of a run."""
    screen.game.notices.show(screen.game.screen, text, timed=False)


def report_error(screen: Host, error: Exception) -> None:
    """Tell the player why a job has failed. An unexpected error is a bug, and is raised again."""
    if not isinstance(error, SimulatorUnavailableError | Refused | LevelErrors):
        raise error
    screen.redraw()
    tell(
        screen,
        error.in_one_line if isinstance(error, SimulatorUnavailableError) else str(error).splitlines()[0],
    )
