"""The variables that the player wants to see first, or not at all."""

from typing import Final, Literal

Choice = Literal["pinned", "hidden"]
Pins = dict[str, Choice]
"""The player's choice for each variable, by its name. The board decides about all others."""

_NEXT: Final[dict[Choice | None, Choice]] = {None: "pinned", "pinned": "hidden"}


def cycle(pins: Pins, name: str) -> None:
    """Switch a variable to its next setting: from automatic to pinned, to hidden, and back to automatic."""
    if following := _NEXT.get(pins.pop(name, None)):
        pins[name] = following
