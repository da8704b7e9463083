"""Finds the key scopes that are in effect."""

from collections.abc import Sequence
from typing import Any

from tui.app.input.keymap import Scope


def active_scopes(stack: Sequence[Any]) -> tuple[Scope, ...]:
    """The scopes of the topmost game screen. A result adds its own."""
    return next(((each._scope, each.SCOPE) for each in reversed(stack) if hasattr(each, "_scope")), ())
