"""Shows a protocol that has survived the first attack, while the longer one goes on."""

from collections.abc import Callable

from textual.app import ComposeResult
from textual.containers import VerticalScroll
from textual.widgets import Static

from levels.typed.rulings import Ruling
from tui.app.look.rich_text import keys_line
from tui.app.screens.animator import Animator
from tui.app.screens.pages.dialogs import content_of
from tui.app.screens.pages.storm import FRAME_ROWS, MAX_ROWS, MIN_ROWS, Show, Storm
from tui.app.screens.window import Reading, titled_box
from tui.app.screens.worker import Worker
from tui.app.widgets.drawn import Drawn
from tui.view.debugger.win import contender_lines
from tui.view.draw.lines import InkLine


class Contender(Reading[None]):
    """`ruling` has the name and the score that a win would have. Nothing is recorded here.

    `bar` draws the search's progress for a width. Leaving calls `stop`.
    """

    KEYS = (("esc", "stop the attack, and edit"),)
    BINDINGS = [("escape,e,q", "stop", "stop")]

    def __init__(
        self, ruling: Ruling, bar: Callable[[int], InkLine], stop: Callable[[], None], show: Show | None
    ) -> None:
        super().__init__()
        self._ruling, self._stop, self._has_ended = ruling, stop, False
        self._show = show
        self.animator = Animator(self)
        self._storm = Storm(self, self.animator, Worker(self))
        self.bar = Drawn(lambda width, _: [bar(width)], "still-trying")

    def compose(self) -> ComposeResult:
        with titled_box("So far, so good. The enemy is still trying"):
            yield Drawn(lambda width, height: self._storm.frame(self._ruling, width, height), "storm")
            with VerticalScroll(can_focus=False):
                yield Static(id="win")
            yield self.bar
            yield Static(keys_line(*self.KEYS), classes="keys")

    def on_mount(self) -> None:
        self.on_resize()
        self._storm.start(self._ruling, show=self._show)

    def on_resize(self) -> None:
        lines = list(contender_lines(self._ruling, self.app.size.width - 6))
        spare = self.app.size.height - FRAME_ROWS - len(lines) - 1
        self.query_one("#storm").styles.height = max(MIN_ROWS, min(spare, MAX_ROWS))
        self.query_one("#win", Static).update(content_of(lines))

    def end(self) -> None:
        """Close now or, if another dialog is on top, as soon as that has closed."""
        self._has_ended = True
        self.dismiss(None)

    def on_screen_resume(self) -> None:
        if self._has_ended:
            self.dismiss(None)

    def action_stop(self) -> None:
        self.dismiss(None)
        self._stop()
