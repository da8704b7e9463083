"""Fits the player's key bindings to one screen."""

from copy import copy
from functools import lru_cache

from tui.app.input.keymap import KeyBindings, Scope


@lru_cache(maxsize=32)
def on_screen(keyring: KeyBindings, *scopes: Scope) -> KeyBindings:
    """The bindings in which a default key moves only if it clashes in one of these `scopes`."""
    if not keyring._own:
        return keyring
    fitted = copy(keyring)
    fitted._fit_to(scopes)
    return fitted
