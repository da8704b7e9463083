"""A dialog that offers a list."""

from collections.abc import Sequence

from textual import events
from textual.app import ComposeResult
from textual.containers import VerticalScroll
from textual.geometry import Offset
from textual.widgets import Static

from tui.app.look.rich_text import keys_line
from tui.app.screens.window import Dialog, titled_box
from tui.app.widgets.choice_list import Choices
from tui.view.draw.glyphs import spell
from tui.view.draw.lines import wrap

_MAX_WIDTH = 68


def _wrapped(text: str) -> str:
    """Long options may differ only at their ends, so none is cut."""
    return text if len(text) <= _MAX_WIDTH else "\n  ".join(wrap(text, _MAX_WIDTH - 2))


class Menu(Dialog[int | None]):
    """Returns the index of the chosen option. `verb` is the label of enter."""

    AUTO_FOCUS = None
    BINDINGS = [
        ("up", "move(-1)", "up"),
        ("down", "move(1)", "down"),
        ("home", "move(-1000)", "first"),
        ("end", "move(1000)", "last"),
        ("enter,space", "choose", "choose"),
        ("escape,q", "dismiss", "cancel"),
    ]

    def __init__(self, title: str, options: Sequence[str], verb: str) -> None:
        super().__init__()
        self._title, self.options = title, tuple(options)
        self.KEYS: tuple[tuple[str, str], ...] = (("enter", verb), ("up down", "choose"), ("esc", "cancel"))

    @property
    def cursor_screen_offset(self) -> Offset:
        return self.query_one(Choices).cursor_screen_offset

    def compose(self) -> ComposeResult:
        glyphs = self.game.glyphs
        with titled_box(spell(self._title, glyphs)):
            with VerticalScroll(can_focus=False):
                texts = [_wrapped(spell(each, glyphs)) for each in self.options]
                yield Choices(texts, ascii=self.game.ascii)
            yield Static(keys_line(*self.KEYS), classes="keys")

    def action_move(self, step: int) -> None:
        """A single step wraps around at either end."""
        choices = self.query_one(Choices)
        choices.move((choices.cursor + step) % len(self.options) - choices.cursor if abs(step) == 1 else step)
        self.query_one(VerticalScroll).scroll_to_region(choices.cursor_region, animate=False)

    def action_choose(self) -> None:
        self.dismiss(self.query_one(Choices).cursor)

    def on_choices_clicked(self) -> None:
        self.action_choose()

    def on_click(self, event: events.Click) -> None:
        if event.widget is self:
            self.dismiss(None)
