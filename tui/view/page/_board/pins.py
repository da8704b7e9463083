"""The variables that the player wants to see first, or not at all."""

from typing import Final, Literal

Choice = Literal["pinned", "hidden"]
Pins = dict[str, Choice]
"""By the name of the variable. The board decides about all others."""

_NEXT: Final[dict[Choice | None, Choice]] = {None: "pinned", "pinned": "hidden"}


def cycle(pins: Pins, name: str) -> None:
    """Pin a variable, hide a pinned one, and leave a hidden one to the board again."""
    if following := _NEXT.get(pins.pop(name, None)):
        pins[name] = following
