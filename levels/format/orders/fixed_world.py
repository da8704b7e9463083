"""The world that the player's attack has to imitate."""

from typing import NamedTuple

from engine.language.setup import Setup


class FixedWorld(NamedTuple):
    """See `WorldTable`. The only goal of the `setups` is the one that picks the run."""

    victim: str
    setups: tuple[Setup, ...]
    title: tuple[str, str]
