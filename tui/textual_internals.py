"""The private parts of Textual that the game needs. Check these first when you upgrade Textual.

No other module imports `textual._*`, or reads a private attribute of another Textual object. Our subclasses
of Textual's classes also override or use these private members of their own:

- `App`: `_display`, `_handle_exception`, `_clipboard`, `_exit`, `_keymap`
- `Screen`: `_bindings`, `_screen_resized`
- `Widget`: `_border_title`, `_border_subtitle`, `_clear_arrangement_cache`, `_default_layout`
- the drivers and the parser, in `tui.app.input.driver` and `tui.web.page.driver`
"""

from typing import Any

from textual._compositor import CompositorUpdate, LayoutUpdate
from textual._context import active_app, active_message_pump
from textual._parser import Parser
from textual._time import get_time
from textual._xterm_parser import XTermParser
from textual.app import App
from textual.driver import Driver
from textual.keys import _character_to_key
from textual.message import Message
from textual.screen import Screen
from textual.strip import Strip

__all__ = [
    "CompositorUpdate", "LayoutUpdate", "Parser", "XTermParser", "active_app", "active_message_pump",
    "cancel_click", "crash_of", "driver_of", "get_time", "is_stopped", "key_name", "strips_of",
]  # fmt: skip


def crash_of(app: App[Any]) -> Exception | None:
    """The unhandled exception that ended an app."""
    return app._exception


def driver_of(app: App[Any]) -> Driver | None:
    """What writes to the terminal; None before the app runs."""
    return app._driver


def cancel_click(app: App[Any]) -> None:
    """Forget where the mouse button went down, so that releasing it is no click."""
    app._mouse_down_widget = None


def is_stopped(message: Message) -> bool:
    """Whether a handler has called the message's `stop`."""
    return message._stop_propagation


def key_name(character: str) -> str:
    """The name of the key that types a character, such as "question_mark"."""
    return _character_to_key(character)


def strips_of(screen: Screen[Any]) -> list[Strip]:
    """The rendered lines of a screen."""
    return screen._compositor.render_strips()
