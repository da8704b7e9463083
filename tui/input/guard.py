"""Decides whether a key press was meant for the screen that is shown, or for the one before it.

Most terminals do not report key releases, so this relies on timing. Callers supply all timestamps.
"""

from math import inf

DOUBLE_PRESS_SECONDS = 0.7
"""Seconds within which a second press is a repeat. Keyboards wait up to 0.66 s before they auto-repeat."""

REACTION_SECONDS = 0.25
"""Seconds that a player needs to react to a new screen, or to the notice that a key was ignored."""

AUTO_REPEAT = 0.1
"""Presses closer together than this many seconds come from a held key."""


class InputGuard:
    """Filters out double presses, held keys and unbracketed pastes that spill over to a new screen."""

    def __init__(self) -> None:
        self._screen: object = None
        self._shown_at = -inf
        self._key = ""
        self._pressed_at = -inf
        self._carried_over = False
        """Whether the last key began on an earlier screen."""
        self._ignored = False

    def show(self, screen: object, now: float) -> None:
        """Record what the player sees. Nothing changes if it equals what they saw before."""
        if screen != self._screen:
            self._screen, self._shown_at, self._carried_over = screen, now, True

    def accepts(self, key: str, at: float, *, text: bool = False) -> bool:
        """Record a key press, and return whether it should act.

        `at` is its arrival time, which may be well before it is handled. `text` is whether it would only type a
        character; text may be typed ahead.
        """
        same = key == self._key
        gap = at - self._pressed_at if same else inf
        carried_over = same and self._carried_over
        if text:
            ignored = carried_over and gap < AUTO_REPEAT
        elif at < self._shown_at:
            # The very first key cannot have been meant for an earlier screen.
            ignored = bool(self._key)
        elif carried_over:
            ignored = (
                gap < (REACTION_SECONDS if self._ignored else DOUBLE_PRESS_SECONDS)
                or at < self._shown_at + REACTION_SECONDS
            )
        else:
            # Holding enter would dispatch one round after another.
            ignored = key == "enter" and gap < AUTO_REPEAT
        self._key, self._pressed_at, self._ignored = key, at, ignored
        self._carried_over = ignored or (text and carried_over)
        return not ignored
