"""App-wide input handling: drops auto-repeat, maps hjkl to arrows, and explains unused keys."""

from collections.abc import Callable, Iterable
from math import inf
from typing import Any

from textual import events
from textual.app import App

from tui.app.input.guard import AUTO_REPEAT, InputGuard
from tui.app.input.key_bindings import KeyBindings
from tui.app.input.keymap import layout_hint, shown
from tui.app.notices import Notices
from tui.textual_internals import cancel_click, get_time, is_stopped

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
            cancel_click(self._game)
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
        if is_stopped(event) or event.key in bound:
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
