"""Applies and saves the player's settings: theme, symbols, keys, motion and cursor."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from typing import TYPE_CHECKING, Any

from textual import events
from textual.app import App
from textual.css.query import NoMatches
from textual.filter import LineFilter
from textual.screen import Screen

from tui.app.input.key_bindings import KeyBindings
from tui.app.input.keyboard import HJKL, Keyboard
from tui.app.input.keymap import BY_ID, Scope
from tui.app.input.own_keys import on_screen, validate_bindings
from tui.app.look.repaint import Painted, Repaint
from tui.app.look.spelling import AsciiFilter
from tui.app.look.theme import NIGHT, depth_of, themes
from tui.app.notices import Notices
from tui.app.widgets.selectable import HIDE, SHOW, cursor_of
from tui.textual_internals import CompositorUpdate, driver_of
from tui.view.draw.glyphs import ASCII, UNICODE, Glyphs

if TYPE_CHECKING:
    from rich.console import RenderableType

    from levels.store.home import Home
    from levels.store.records import Setting as Value


@lru_cache(maxsize=32)
def _glyphs_for(ascii: bool, keyring: KeyBindings) -> Glyphs:
    glyphs = ASCII if ascii else UNICODE
    return replace(glyphs, keys=keyring.names) if keyring.changed else glyphs


class Preferences(App[None]):
    """An app that follows the settings in `home`. The other arguments override them for this run."""

    def __init__(
        self, home: "Home", theme: str | None, ascii: bool | None, keys: Mapping[str, str] | None
    ) -> None:
        super().__init__()
        self.home = home
        self._ascii_filter = AsciiFilter()
        self._painted: Painted = defaultdict(dict)
        settings = home.settings
        self.ascii = bool(settings.get("ascii", False)) if ascii is None else ascii
        changed = {name[4:]: str(value) for name, value in settings.items() if name.startswith("key.")}
        self._own_keys, self._refused_keys = validate_bindings({**changed, **(keys or {})})
        self.notices = Notices(self)
        self.keyboard = Keyboard(self, self.notices, lambda: self.keyring)
        self.keyring = self._bind_keys(hjkl=settings.get("hjkl") is True)
        self.cursor_visible = settings.get("cursor") is True
        if settings.get("motion") is False:
            self.animation_level = "none"
        for each in themes(depth_of(self)):
            self.register_theme(each)
        wanted = theme or f"strategikon-{settings.get('theme', 'night')}"
        self._set_initial_theme(wanted if wanted in self.available_themes else NIGHT)

    def _bind_keys(self, hjkl: bool) -> KeyBindings:
        """The custom key bindings. With hjkl, the commands on those letters move to uppercase."""
        taken = {key for keys in self._own_keys.values() for key in keys.split(",")}
        capitals = {letter: letter.upper() for letter in HJKL if hjkl and letter.upper() not in taken}
        moved = {id: capitals[command.keys[0]] for id, command in BY_ID.items() if command.keys[0] in capitals}
        self.keyboard.hjkl = hjkl
        return KeyBindings(moved | self._own_keys)

    @property
    def keyring(self) -> KeyBindings:
        """The key bindings of the topmost game screen."""
        return on_screen(self._keyring, *active_scopes(self.screen_stack))

    @keyring.setter
    def keyring(self, keyring: KeyBindings) -> None:
        self._keyring = keyring

    @property
    def _keymap(self) -> Mapping[str, str]:
        """Textual reads this for every key, so it follows the screen. `set_keymap` can still add to it."""
        return {**self.keyring.changed, **self._added_keymap}

    @_keymap.setter
    def _keymap(self, keymap: Mapping[str, str]) -> None:
        self._added_keymap = keymap

    def _set_initial_theme(self, theme: str) -> None:
        """Set the first theme, before there is a screen.

        Setting `theme` normally would reparse all style sheets and redo the layout.
        """
        self.set_reactive(App.theme, theme)
        dark = self.current_theme.dark
        self.set_class(dark, "-dark-mode", update=False)
        self.set_class(not dark, "-light-mode", update=False)
        self.stylesheet.set_variables(self.get_css_variables())

    @property
    def glyphs(self) -> Glyphs:
        return _glyphs_for(self.ascii, self.keyring)

    @property
    def warnings(self) -> list[str]:
        """The current warnings about the data folder and invalid key bindings."""
        return [*self.home.warnings, *filter(None, [self._refused_keys])]

    @property
    def motion(self) -> bool:
        return self.animation_level != "none"

    def get_line_filters(self) -> Sequence[LineFilter]:
        """Textual's filters, plus the ASCII filter in ASCII mode."""
        filters = super().get_line_filters()
        return [*filters, self._ascii_filter] if self.ascii else filters

    def _display(self, screen: Screen[Any], renderable: "RenderableType | None") -> None:
        """Draw what has changed in a frame, and leave the terminal's cursor on the selection."""
        if renderable is not None and screen.is_active and screen.is_mounted:
            self.keyboard.note_screen()
            self.notices.remove_outdated()
            # While the game exits, a screen loses its widgets before its last frame.
            with suppress(NoMatches):
                self.cursor_position = cursor_of(screen)
            if self.cursor_visible and self.is_running and (driver := driver_of(self)) is not None:
                # Textual hides it again whenever the game returns from the background.
                driver.write(SHOW)
        if isinstance(renderable, CompositorUpdate):
            renderable = Repaint(renderable, self._painted)
        super()._display(screen, renderable)

    def on_resize(self, event: events.Resize) -> None:
        # A terminal that shrinks and grows back at once loses text, but gets no full frame.
        self._painted.clear()

    # Changing a setting.

    def save(self, **changed: "Value") -> None:
        """Save settings. If that fails, `home.warning` says why."""
        self.home.save_settings({**self.home.settings, **changed})

    def draw_in_ascii(self, ascii: bool) -> None:
        self.ascii = ascii
        self.set_class(ascii, "-ascii")
        self.save(ascii=ascii)
        self._redraw_screens()

    def use_hjkl(self, hjkl: bool) -> None:
        self.keyring = self._bind_keys(hjkl)
        self.save(hjkl=hjkl)
        self._redraw_screens()

    def show_cursor(self, visible: bool) -> None:
        """Show or hide the terminal's cursor. It follows the selection either way."""
        self.cursor_visible = visible
        self.save(cursor=visible)
        if (driver := driver_of(self)) is not None:
            driver.write(SHOW if visible else HIDE)

    def _redraw_screens(self) -> None:
        for screen in self.screen_stack:
            redraw = getattr(screen, "redraw", None)
            if redraw is not None:
                redraw()
            screen.refresh(layout=True)
        self.refresh_css(animate=False)


def active_scopes(stack: Sequence[Any]) -> tuple[Scope, ...]:
    """The scopes of the topmost game screen. A result adds its own."""
    return next(
        ((each.current_scope, each.SCOPE) for each in reversed(stack) if hasattr(each, "current_scope")), ()
    )
