"""Base classes for dialogs."""

from typing import Final, cast

from textual import events, on
from textual.await_complete import AwaitComplete
from textual.binding import Binding
from textual.containers import Vertical, VerticalScroll
from textual.content import Content
from textual.screen import ModalScreen, Screen
from textual.widgets import Input, Static

from tui.app.game_app import GameApp
from tui.app.stylesheets import STYLES

_KEY_NAMES: Final = {"esc": "escape"}
"""A key as a dialog names it -> Textual's name."""


def titled_box(title: str | Content, classes: str = "") -> Vertical:
    """The frame of a dialog. The title is never read as markup."""
    box = Vertical(classes=f"dialog {classes}")
    box.border_title = Content(title) if isinstance(title, str) else title
    return box


def steady(field: Input) -> Input:
    """Stop a field's cursor from blinking."""
    field.cursor_blink = False
    return field


class ClosesOnce[Result](Screen[Result]):
    """A screen whose `dismiss` closes this screen only.

    Textual's `dismiss` removes the topmost screen, whichever it is: if it is called twice, it closes two.

    Put this class last among the bases, since Textual takes the default styles from the first.
    """

    def dismiss(self, result: Result | None = None) -> AwaitComplete:
        """Close this screen if it is the topmost one."""
        return super().dismiss(result) if self.is_active else AwaitComplete()


class Dialog[Result](ModalScreen[Result]):
    """A small modal window."""

    CSS_PATH = str(STYLES / "dialog.tcss")
    BINDINGS = [Binding("ctrl+z", "app.suspend_process", show=False, system=True)]

    @property
    def game(self) -> GameApp:
        return cast("GameApp", self.app)

    @on(events.ScreenResume)
    def _keep_styles(self, event: events.ScreenResume) -> None:
        """See `GameScreen._keep_styles`."""
        event.refresh_styles = False

    def on_key(self, event: events.Key) -> None:
        """Tell the player if a key has no effect."""
        self.game.keyboard.explain_if_unused(event)

    def on_click(self, event: events.Click) -> None:
        """A click on a key or its label is the same as pressing the key."""
        key = event.style.meta.get("key", "")
        if self.is_active and key.isascii() and key.isalnum():
            self.app.simulate_key(_KEY_NAMES.get(key, key))

    def dismiss(self, result: Result | None = None) -> AwaitComplete:
        """Close this dialog if it is the topmost screen; see `ClosesOnce`."""
        return super().dismiss(result) if self.is_active else AwaitComplete()

    def complain(self, text: Content) -> None:
        """Say what is wrong with the text in the dialog's field, until that is edited."""
        complaint, field = self.query_one("#complaint", Static), self.query_one(Input)

        def hide() -> None:
            complaint.remove_class("-said").update()

        self.game.notices.track(complaint, lambda: (self.is_attached, field.value), hide)
        complaint.add_class("-said").update(text)

    @on(Input.Changed)
    def _field_edited(self) -> None:
        self.game.notices.remove_outdated()

    def action_close(self) -> None:
        self.dismiss(None)

    def action_scroll(self, rows: int) -> None:
        self.query_one(VerticalScroll).scroll_relative(y=rows, animate=False)

    def action_page(self, pages: int) -> None:
        """Scroll by pages, with one line of overlap."""
        self.action_scroll(pages * max(1, self.query_one(VerticalScroll).size.height - 1))


class Reading[Result](Dialog[Result]):
    """A dialog with scrollable text."""

    AUTO_FOCUS = None
    BINDINGS = [
        ("up", "scroll(-1)", "up"),
        ("down", "scroll(1)", "down"),
        ("pageup", "page(-1)", "up"),
        ("pagedown", "page(1)", "down"),
        ("home", "page(-1000)", "first line"),
        ("end", "page(1000)", "last line"),
    ]
