"""Validates the custom key bindings in settings.json."""

import unicodedata
from collections.abc import Mapping
from copy import copy
from functools import lru_cache
from typing import get_args

from textual.keys import Keys

from levels.format.io.sanitize import clean
from tui.app.input.key_bindings import KeyBindings, joined_later
from tui.app.input.keymap import BY_ID, Scope, scope_commands, shown
from tui.textual_internals import key_name

_NAMES = {key.value for key in Keys} | {f"f{number}" for number in range(1, 25)}
_NAMES |= {key_name(each) for each in "+-/<>@\\_"}  # These differ from their Unicode names.
_MODIFIERS = {"shift", "ctrl", "alt", "super", "hyper", "meta"}


def validate_bindings(changed: Mapping[str, str]) -> tuple[dict[str, str], str]:
    """Return the valid bindings, and an error message for the first invalid one (or "").

    `changed` maps command ids to comma-separated keys.
    """
    found: dict[str, tuple[str, ...]] = {}
    why = ""
    for id, keys in changed.items():
        names = tuple(_name(key.strip()) for key in keys.split(",") if key.strip())
        if id not in BY_ID:
            why = why or f"settings.json: there is no command “{clean(id, 40)}”."
        elif not names or "" in names:
            why = (
                why
                or f"settings.json: key.{id} = “{clean(keys, 40)}” names no key; it stays {_default_key(id)}."
            )
        else:
            found[id] = names
    while clash := _find_conflict(found):
        refused, other, key = clash
        del found[refused]
        why = why or (
            f"settings.json: key.{refused} cannot be {shown(key)}, the key of “{BY_ID[other].title}”; "
            f"it stays {_default_key(refused)}."
        )
    return {id: ",".join(names) for id, names in found.items()}, why


def _default_key(id: str) -> str:
    return shown(BY_ID[id].keys[0])


def _name(key: str) -> str:
    """The Textual name of a key, or "" if it is unknown."""
    if len(key) == 1:
        return key_name(key)
    *modifiers, last = key.lower().split("+")
    if not _MODIFIERS.issuperset(modifiers):
        return ""
    if last == "esc":
        last = "escape"
    if len(last) == 1 or last in _NAMES:
        return "+".join([*modifiers, last])
    try:
        # Textual names symbols after their Unicode names, as in question_mark.
        return key_name(unicodedata.lookup(last.replace("_", " ")))
    except KeyError:
        return ""


def _find_conflict(found: Mapping[str, tuple[str, ...]]) -> tuple[str, str, str] | None:
    """Find two rebound commands with the same key on one screen: (the second, the first, their key)."""
    for scope in get_args(Scope):
        users: dict[tuple[str, int], str] = {}
        for command in scope_commands(scope):
            for key in found.get(command.id, ()):
                first = users.setdefault((key, joined_later(command.id, scope)), command.id)
                if first != command.id:
                    return command.id, first, key
    return None


# Fits the player's key bindings to one screen.


@lru_cache(maxsize=32)
def on_screen(keyring: KeyBindings, *scopes: Scope) -> KeyBindings:
    """The bindings in which a default key moves only if it clashes in one of these `scopes`."""
    if not keyring.own:
        return keyring
    fitted = copy(keyring)
    fitted.fit_to(scopes)
    return fitted
