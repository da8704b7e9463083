"""The notice shown while the terminal is too small."""

from typing import cast

from textual.app import ComposeResult
from textual.binding import Binding
from textual.content import Content
from textual.geometry import Size
from textual.screen import Screen
from textual.widgets import Static

from tui.app.game_app import MIN_HEIGHT, MIN_WIDTH, GameApp
from tui.app.input.keymap import BY_ID


class SmallScreen(Screen[None]):
    """Covers the game until the terminal is large enough again. The screens below keep their state."""

    AUTO_FOCUS = None
    BINDINGS = [Binding(",".join(BY_ID["quit"].keys), "app.quit", show=False, id="quit")]
    CSS = """
    SmallScreen { align: center middle; background: $background; color: $foreground; }
    SmallScreen Static { width: 100%; text-align: center; padding: 0 1; }
    """

    def __init__(self, width: int, height: int) -> None:
        super().__init__()
        self._width, self._height = width, height

    def compose(self) -> ComposeResult:
        yield Static(self._sentence(), id="sentence")

    def _sentence(self) -> Content:
        key = cast("GameApp", self.app).keyring.key("quit")
        return Content(
            f"Strategikon needs {MIN_WIDTH} columns and {MIN_HEIGHT} rows; "
            f"this terminal has {self._width}x{self._height}: enlarge it to continue, or quit with {key}."
        )

    def show(self, width: int, height: int) -> None:
        self._width, self._height = width, height
        if self.is_mounted:
            self.query_one("#sentence", Static).update(self._sentence())


def cover_while_small(app: GameApp, size: Size) -> None:
    """Show the notice if the terminal is too small, and close it if not."""
    small = size.width < MIN_WIDTH or size.height < MIN_HEIGHT
    if isinstance(app.screen, SmallScreen):
        if small:
            app.screen.show(*size)
        else:
            app.pop_screen()
    elif small and type(app.screen) is not Screen:
        app.push_screen(SmallScreen(*size))
