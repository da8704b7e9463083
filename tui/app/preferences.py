"""Applies and saves the player's settings (theme, symbols, keys, motion and cursor), and filters keys."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from math import inf
from typing import TYPE_CHECKING, Any

from textual import events
from textual._compositor import CompositorUpdate
from textual._time import get_time
from textual.app import App
from textual.css.query import NoMatches
from textual.filter import LineFilter
from textual.screen import Screen

from tui.app.input.guard import AUTO_REPEAT, InputGuard
from tui.app.input.key_bindings import KeyBindings
from tui.app.input.keymap import BY_ID, Scope, layout_hint, shown
from tui.app.input.own_keys import on_screen, validate_bindings
from tui.app.look.repaint import Painted, Repaint
from tui.app.look.spelling import AsciiFilter
from tui.app.look.theme import NIGHT, depth_of, themes
from tui.app.notices import Notices
from tui.app.widgets.selectable import HIDE, SHOW, cursor_of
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
            if self.cursor_visible and self._running and self._driver is not None:
                # Textual hides it again whenever the game returns from the background.
                self._driver.write(SHOW)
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
        if self._driver is not None:
            self._driver.write(SHOW if visible else HIDE)

    def _redraw_screens(self) -> None:
        for screen in self.screen_stack:
            redraw = getattr(screen, "redraw", None)
            if redraw is not None:
                redraw()
            screen.refresh(layout=True)
        self.refresh_css(animate=False)


# App-wide input handling: drops auto-repeat, maps hjkl to arrows, and explains unused keys.

HJKL = {"h": "left", "j": "down", "k": "up", "l": "right"}

_UNGUARDED = {"up", "down", "backspace", "tab", "shift+tab", "ctrl+c", "ctrl+q", "ctrl+z"}
"""Keys that are harmless, or that must always work."""

_ONLY_SKIP = {"enter", "space", "escape", "click"}
"""Input that only skips an animation, unless it was typed ahead. Enter acts if the screen `takes_moves`."""

_MODIFIERS = ("_shift", "_control", "_alt", "_super", "_hyper", "_meta", "_lock", "<ignore>")
"""Suffixes of the keys that the kitty protocol reports, although they mean nothing on their own."""


class Keyboard:
    """Filters the app's input, and explains input that has no effect.

    A screen can define `takes_text` if it reads text without an input field, and `input_context` if it shows
    several pages that each count as a separate screen. Its `final_keys` are those whose effect cannot be
    undone. If it has `skip_animation`, keys and clicks call it, and its `_harmful_keys` do no more.
    If it `edits_text`, typing may repeat.

    `guard` is None without a terminal, since scripted keys are never accidental. `clock` must be the clock that
    timestamps events. `hjkl` makes those letters act as arrow keys.
    """

    def __init__(self, app: App[Any], notices: Notices, keyring: Callable[[], KeyBindings]) -> None:
        self._game, self._notices, self._keyring = app, notices, keyring
        self.guard: InputGuard | None = None
        self.clock: Callable[[], float] = get_time
        self.hjkl = False
        self._last_key = ""
        self._heard_at = -inf

    def note_screen(self) -> None:
        """Tell the guard which screen is shown."""
        if self.guard is not None:
            screen = self._game.screen
            self.guard.show((screen, getattr(screen, "input_context", None)), self.clock())

    def note_arrival(self) -> None:
        """Record that a key has reached the app. On a busy machine that is later than its timestamp."""
        self._heard_at = self.clock()

    def delay(self, event: events.Key, later: Iterable[events.Key]) -> float:
        """The seconds to wait before it is clear whether this key is held down."""
        return max(0, self._heard_at + AUTO_REPEAT - self.clock()) if self._is_held(event, later) is None else 0

    def _is_held(self, event: events.Key, later: Iterable[events.Key]) -> bool | None:
        edits = getattr(self._game.screen, "edits_text", False) and (event.is_printable or event.key == "enter")
        if self.guard is None or edits or self.translate(event).key in _UNGUARDED:
            return False
        self.note_screen()
        return self.guard.is_held(event.key, event.time, ((each.key, each.time) for each in later))

    @property
    def _typing(self) -> bool:
        # Only input fields ever have the focus.
        return self._game.screen.focused is not None or getattr(self._game.screen, "takes_text", False)

    def translate(self, event: events.Key) -> events.Key:
        """The arrow key that a letter stands for, or else the key itself."""
        moves = self.hjkl and event.key in HJKL and not self._typing
        if moves and event.key not in self._game.screen.active_bindings:
            return events.Key(HJKL[event.key], None)
        return event

    def filter(self, event: events.Event, later: Iterable[events.Key] = ()) -> events.Event | None:
        """Return the event to pass to the screen, or None to drop it. `later` are the keys behind it."""
        if isinstance(event, events.Paste) and not self._typing:
            self.explain("Pasted text was ignored: there is no field for it.")
            return None
        if isinstance(event, events.MouseDown) and not self._accepts_click(event):
            # Releasing the button must not complete a click either.
            self._game._mouse_down_widget = None
            return None
        if not isinstance(event, events.Key):
            return event
        if event.key.endswith(_MODIFIERS) or not self._accepts_key(event, later):
            return None
        return self.translate(event)

    def _accepts_key(self, event: events.Key, later: Iterable[events.Key]) -> bool:
        guard, key = self.guard, event.key
        if guard is None:
            return self._acts(key)
        self.note_screen()
        held, ahead = bool(self._is_held(event, later)), guard.is_typed_ahead(event.time)
        final = key in getattr(self._game.screen, "final_keys", ())
        if guard.accepts(key, event.time, final=final, held=held):
            return self._acts(key, ahead)
        if held:
            self.explain(f"{shown(key)} was held down, so its repeats were ignored.")
        else:
            self.explain(f"Ignored a second {shown(key)}. Press it again to confirm.")
        return False

    def _accepts_click(self, event: events.MouseDown) -> bool:
        """A click is aimed at what is visible, so unlike a key it cannot be typed ahead."""
        if (guard := self.guard) is not None:
            self.note_screen()
            if not (guard.accepts(f"click {event.x},{event.y}", event.time) and guard.was_shown(event.time)):
                self.explain("The screen changed as you clicked. Click again.")
                return False
        return self._acts("click")

    def _acts(self, key: str, typed_ahead: bool = False) -> bool:
        """End the notice and any animation, and return whether the key should also do its usual job."""
        screen = self._game.screen
        self.explain("")
        skip_film = getattr(screen, "skip_animation", None)
        repeated, self._last_key = key == self._last_key, key
        only_skip = *_ONLY_SKIP, *getattr(screen, "_harmful_keys", ())
        if skip_film is None or not skip_film() or key not in only_skip or typed_ahead:
            return True
        # The player follows the footer's "any key: skip", and has not seen the next round yet.
        return key == "enter" and not repeated and getattr(screen, "takes_moves", False)

    def explain_if_unused(self, event: events.Key) -> None:
        """Report that a key does nothing, unless the screen has handled it or has a binding for it."""
        screen, key = self._game.screen, self._keyring().key
        # Textual binds tab on every screen, but there is never a second field to go to.
        bound = {
            name for name, each in screen.active_bindings.items() if "app.focus_" not in each.binding.action
        }
        if event._stop_propagation or event.key in bound:
            return
        character = (event.character or "").strip() if event.is_printable and "+" not in event.key else ""
        unused = f"{character or shown(event.key)} does nothing here."
        if screen.is_modal:
            self.explain(f"{unused} Use one of the keys above.")
        elif character.isalpha() and (why := layout_hint(character, bound)):
            self.explain(why)
        elif getattr(screen, "edits_text", False):
            self.explain(f"{unused} Press {key('page-menu')} for the menu, or {self._help_key} for help.")
        elif character in HJKL:
            self.explain(f"{unused} To move with hjkl, turn it on in the settings ({key('settings')}).")
        else:
            self.explain(f"{unused} Press {self._help_key} for a list of keys.")

    @property
    def _help_key(self) -> str:
        keyring = self._keyring()
        return keyring.key_while_typing("help") if self._typing else keyring.key("help")

    def explain(self, text: str) -> None:
        """Show a notice on the current screen. "" removes it."""
        self._notices.show(self._game.screen, text)


def active_scopes(stack: Sequence[Any]) -> tuple[Scope, ...]:
    """The scopes of the topmost game screen. A result adds its own."""
    return next(
        ((each.current_scope, each.SCOPE) for each in reversed(stack) if hasattr(each, "current_scope")), ()
    )
